// Package drivertest tests the drivers with a real cluster, so that package patroni itself does not import them.
package drivertest

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"libpatroni.internal/patroni"
)

// lab is the cluster of lab.py.
type lab struct {
	t       testing.TB
	input   io.Writer
	output  *bufio.Scanner
	source  string
	watcher *patroni.Watcher
}

func startLab(t testing.TB, arguments ...string) *lab {
	t.Helper()
	if os.Getenv("PATCTL") == "" {
		t.Skip("set $PATCTL to the program of scripts/build dev")
	}
	cmd := exec.Command("python3", append([]string{"lab.py"}, arguments...)...)
	cmd.Stderr = os.Stderr
	input, _ := cmd.StdinPipe()
	output, _ := cmd.StdoutPipe()
	if err := cmd.Start(); err != nil {
		t.Skip("the lab needs Python: ", err)
	}
	t.Cleanup(func() {
		input.Close()
		_ = cmd.Wait()
	})
	l := &lab{t: t, input: input, output: bufio.NewScanner(output)}
	l.output.Scan()
	source := l.output.Text()
	if !strings.Contains(source, "://") {
		t.Skip("no lab: ", source, " (scripts/lab-install)")
	}
	watcher, err := patroni.Watch(within(t, 10*time.Second), source, patroni.Scope("demo"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { watcher.Close() })
	l.source, l.watcher = source, watcher
	return l
}

// do executes a command, and returns its output: usually the name of the primary before it.
func (l *lab) do(command string) string {
	l.t.Helper()
	fmt.Fprintln(l.input, command)
	if !l.output.Scan() {
		l.t.Fatal("the lab has ended")
	}
	l.t.Log(command, l.output.Text())
	return l.output.Text()
}

func within(t testing.TB, limit time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	t.Cleanup(cancel)
	return ctx
}
