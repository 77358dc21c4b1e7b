package patronitest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math"
	"net"
	"os"
	"runtime"
	"strings"
	"testing"
	"time"

	"libpatroni.internal/patroni"
)

func TestMain(m *testing.M) {
	slog.SetDefault(slog.New(slog.NewTextHandler(io.Discard, nil)))
	os.Exit(m.Run())
}

func within(t *testing.T, limit time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	t.Cleanup(cancel)
	return ctx
}

func choose(t *testing.T, w *patroni.Watcher, target patroni.Target, options ...patroni.SelectOption) patroni.Selection {
	t.Helper()
	selection, err := w.Select(within(t, 10*time.Second), target, options...)
	if err != nil {
		t.Fatal(err)
	}
	return selection
}

// The test never waits. With -race, it also shows that the cut happens before FailOver returns.
func TestChangesAreSeenOnReturn(t *testing.T) {
	c := New(t)
	c.Watch().Close()
	watchers := []*patroni.Watcher{c.Watch(), c.Watch(patroni.Scope("demo"))}
	for round := 0; round < 100; round++ {
		w := watchers[round%2]
		old, reader, isCut := choose(t, w, patroni.Primary), choose(t, w, patroni.Replica), false
		if !w.IsCurrent(old) {
			t.Fatal("a new connection is stale")
		}
		w.OnCut(old, func() { isCut = true })
		next := c.FailOver()
		if state := w.Cluster(""); next == old.Member.Name || state.Writable != next || len(state.Members) != 3 {
			t.Fatalf("%s: %+v", next, state)
		}
		if !isCut || w.IsCurrent(old) || !w.IsCurrent(reader) {
			t.Fatal(isCut, w.IsCurrent(old), w.IsCurrent(reader))
		}
	}
}

func TestFrozenPrimary(t *testing.T) {
	c := New(t)
	w := c.Watch()
	old := choose(t, w, patroni.Primary)
	c.Freeze("pg1")
	if _, err := w.Select(within(t, 50*time.Millisecond), patroni.Primary); !errors.Is(err, patroni.ErrTimeout) || w.IsCurrent(old) {
		t.Error(err, w.IsCurrent(old))
	}
	waiting, ctx := make(chan string), within(t, 10*time.Second)
	go func() {
		next, _ := w.Select(ctx, patroni.Primary)
		waiting <- next.Member.Name
	}()
	time.Sleep(20 * time.Millisecond)
	c.Lag("pg2", 1)
	if next := c.FailOver(); next != "pg3" || <-waiting != "pg3" || len(w.Cluster("").Members) != 2 {
		t.Error(next, w.Cluster(""))
	}
	if got := choose(t, w, patroni.Replica, patroni.MaxLag(0)); got.Member.Name != "pg3" {
		t.Error("without a matching replica, reads go to the primary: ", got.Member.Name)
	}
	if _, err := w.Select(within(t, 50*time.Millisecond), patroni.Replica, patroni.MaxLag(0), patroni.NoPrimary()); !errors.Is(err, patroni.ErrTimeout) {
		t.Error(err)
	}
	c.Thaw("pg1")
	reader := choose(t, w, patroni.Replica)
	w.ReportError(reader, io.EOF)
	if again := choose(t, w, patroni.Replica); again.Member.Name != "pg1" || w.IsCurrent(reader) || !w.IsCurrent(again) {
		t.Error(again.Member.Name, w.IsCurrent(reader), w.IsCurrent(again))
	}
	if _, err := w.Prepare(ctx, "switchover"); !errors.Is(err, patroni.ErrUnsupported) {
		t.Error(err)
	}
	if _, err := w.Select(ctx, patroni.Primary, patroni.Scope("shop")); !errors.Is(err, patroni.ErrConfig) {
		t.Error(err)
	}
}

func TestDatabase(t *testing.T) {
	echo, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer echo.Close()
	go func() {
		if socket, err := echo.Accept(); err == nil {
			defer socket.Close()
			_, _ = io.Copy(socket, socket)
		}
	}()
	c := New(t, Database(echo.Addr().String()))
	reader := choose(t, c.Watch(), patroni.Replica)
	socket, err := net.Dial("tcp", net.JoinHostPort(reader.Host, fmt.Sprint(reader.Port)))
	if err != nil {
		t.Fatal(err)
	}
	defer socket.Close()
	responds := func(limit time.Duration) bool {
		_ = socket.SetDeadline(time.Now().Add(limit))
		_, _ = socket.Write([]byte{1})
		_, err := socket.Read(make([]byte, 1))
		return err == nil
	}
	if !responds(10 * time.Second) {
		t.Error("the member does not forward")
	}
	if c.Freeze("pg2"); responds(100 * time.Millisecond) {
		t.Error("a frozen member responds")
	}
	if c.Thaw("pg2"); !responds(10 * time.Second) {
		t.Error("the member is still frozen")
	}
	c.Freeze("pg2") // The end of the test must not wait for the member.
}

type failingTest struct {
	testing.TB
	message string
}

func (f *failingTest) Fatal(parts ...any) {
	f.message = fmt.Sprint(parts...)
	runtime.Goexit()
}

func (f *failingTest) Fatalf(format string, values ...any) { f.Fatal(fmt.Sprintf(format, values...)) }

func TestMisuseFailsTheTest(t *testing.T) {
	for expected, misuse := range map[string]func(*Cluster){
		`no member "pg4"`:       func(c *Cluster) { c.Freeze("pg4") },
		"no failover candidate": func(c *Cluster) { c.Freeze("pg2"); c.Freeze("pg3"); c.FailOver() },
	} {
		failing, ended := &failingTest{TB: t}, make(chan struct{})
		go func() {
			defer close(ended)
			misuse(New(failing))
		}()
		if <-ended; !strings.Contains(failing.message, expected) {
			t.Errorf("%q instead of %q", failing.message, expected)
		}
	}
}

// The fake stands for a cluster with a DCS as its source.
func TestMembersHaveTheirPatroniName(t *testing.T) {
	watcher := New(t).Watch()
	if member := watcher.Cluster("").Member("pg2"); member.PatroniName != "pg2" || member.Alias != "" {
		t.Error(member)
	}
	status, err := watcher.Status(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	if member := status.Clusters[0].Member("pg2"); member.PatroniName != "pg2" || member.Alias != "" {
		t.Error(member)
	}
}

func TestLagSeconds(t *testing.T) {
	c := New(t)
	w := c.Watch()
	c.LagSeconds("pg2", 3600)
	c.LagSeconds("pg3", 30)
	expect := func(name string, options ...patroni.SelectOption) {
		t.Helper()
		if got := choose(t, w, patroni.Replica, options...); got.Member.Name != name {
			t.Errorf("expected %s, got %s", name, got.Member.Name)
		}
	}
	expect("pg3")
	expect("pg3", patroni.MaxLagSeconds(30))
	expect("pg1", patroni.MaxLagSeconds(29))
	expect("pg2", patroni.MaxLagSeconds(math.Inf(1)))
	expect("pg2", patroni.Names("pg1", "pg2"))
	c.LagSeconds("pg3", 61)
	expect("pg1")
	expect("pg2", patroni.NoPrimary())
	if _, err := w.Select(within(t, 50*time.Millisecond), patroni.Replica, patroni.MaxLagSeconds(60), patroni.NoPrimary()); !errors.Is(err, patroni.ErrTimeout) {
		t.Error(err)
	}
	status, err := w.Status(within(t, time.Minute))
	if err != nil {
		t.Fatal(err)
	}
	if members := status.Clusters[0].Members; members[0].LagSeconds != nil || *members[2].LagSeconds != 61 || members[2].LagSecondsAtLeast != 61 {
		t.Errorf("%+v", members)
	}
}

func TestBackendPort(t *testing.T) {
	if got := choose(t, New(t).Watch(), patroni.Primary, patroni.BackendPort(6432)); got.Port != 6432 || !got.HasPooler() {
		t.Error(got)
	}
}
