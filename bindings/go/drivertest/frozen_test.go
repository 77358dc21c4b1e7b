//go:build unix

package drivertest

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/lib/pq"

	"libpatroni.internal/patroni"
)

// The application is frozen just before its commits. The old primary keeps running without its Patroni.
func TestFrozenApplication(t *testing.T) {
	if source := os.Getenv("FROZEN_SOURCE"); source != "" {
		runApplication(t, source)
		return
	}
	l := startLab(t)
	db := openSQL(t, l, pq.NewConnector, dsn)
	must(db.Exec("CREATE TABLE written (pool text, number bigint)"))

	application := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestFrozenApplication$")
	application.Env = append(os.Environ(), "FROZEN_SOURCE="+l.source)
	input, output := must(application.StdinPipe()), bufio.NewReader(must(application.StdoutPipe()))
	if err := application.Start(); err != nil {
		t.Fatal(err)
	}
	for range adapters {
		if line, _ := output.ReadString('\n'); !strings.HasPrefix(line, "inserted") {
			t.Fatal(line, string(must(io.ReadAll(output))))
		}
	}
	_ = application.Process.Signal(syscall.SIGSTOP)
	waitForOther(t, l, l.do("freeze"))
	defer l.do("thaw")
	input.Close()
	_ = application.Process.Signal(syscall.SIGCONT)
	if report := must(io.ReadAll(output)); application.Wait() != nil {
		t.Error(string(report))
	}
	for name := range adapters {
		if missing := missingRows(t, db, name, []int64{1, 2}); len(missing) != 1 || missing[0] != 1 {
			t.Errorf("%s: only the second attempt must have a row, but these are missing: %v", name, missing)
		}
	}
}

// runApplication commits at the end of its input. A commit on the old primary would be lost, or have an unknown outcome.
func runApplication(t *testing.T, source string) {
	watcher := must(patroni.Watch(t.Context(), source))
	defer watcher.Close()
	waitForInput := sync.OnceFunc(func() { _, _ = io.ReadAll(os.Stdin) })
	var callers sync.WaitGroup
	for name, open := range adapters {
		pool, ctx := open(t, watcher, dsn), within(t, 5*time.Minute)
		callers.Go(func() {
			attempt := 0
			err := pool.run(ctx, 0, func(tx tx) error {
				attempt++
				if err := tx.exec(ctx, fmt.Sprintf("INSERT INTO written VALUES ('%s', %d)", name, attempt)); err != nil {
					return err
				}
				fmt.Println("inserted")
				waitForInput()
				return nil
			})
			if err != nil {
				t.Error(name, ": ", err)
			}
		})
	}
	callers.Wait()
}
