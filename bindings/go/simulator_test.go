package patroni

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// simulator is a cluster "demo" with the members pg1 (the primary), pg2 and pg3.
type simulator struct {
	t       *testing.T
	address string
	input   io.Writer
	output  *bufio.Scanner
}

func startSimulator(t *testing.T) *simulator {
	t.Helper()
	program := os.Getenv("SIMULATED_ETCD")
	if program == "" || os.Getenv("PATCTL") == "" {
		t.Skip("set $PATCTL and $SIMULATED_ETCD to the programs of scripts/build dev")
	}
	cmd := exec.Command(program)
	input, _ := cmd.StdinPipe()
	output, _ := cmd.StdoutPipe()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		input.Close()
		_ = cmd.Wait()
	})
	s := &simulator{t, "", input, bufio.NewScanner(output)}
	s.output.Scan()
	s.address = s.output.Text()
	s.do("cluster demo 4.1 etcd3")
	s.do("run 1")
	return s
}

func (s *simulator) do(command string) {
	s.t.Helper()
	fmt.Fprintln(s.input, command)
	if s.output.Scan(); s.output.Text() != "ok" {
		s.t.Fatalf("%s: %s", command, s.output.Text())
	}
}

func (s *simulator) source() string { return "etcd3://" + s.address }

func (s *simulator) watch(options ...WatchOption) *Watcher {
	s.t.Helper()
	return watch(s.t, s.source(), options...)
}

var quiet = slog.New(slog.NewTextHandler(io.Discard, nil))

func watch(t *testing.T, source string, options ...WatchOption) *Watcher {
	t.Helper()
	w, err := Watch(within(t, 10*time.Second), source, append([]WatchOption{Logger(quiet)}, options...)...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { w.Close() })
	return w
}

func within(t *testing.T, limit time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	t.Cleanup(cancel)
	return ctx
}

func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for end := time.Now().Add(20 * time.Second); !holds(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("never: " + what)
		}
	}
}

// children returns the child processes.
func children(t *testing.T) []string {
	t.Helper()
	var pids []string
	threads, _ := filepath.Glob("/proc/self/task/*/children")
	for _, thread := range threads {
		text, _ := os.ReadFile(thread)
		pids = append(pids, strings.Fields(string(text))...)
	}
	if len(pids) == 0 {
		t.Skip("only Linux lists the children of a process")
	}
	return pids
}
