package patroni

import (
	"errors"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// newSocketPath does not use t.TempDir, because a socket's path has at most 107 bytes.
func newSocketPath(t *testing.T) string {
	t.Helper()
	directory, err := os.MkdirTemp("", "follow")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(directory) })
	return filepath.Join(directory, "socket")
}

// share starts a shared patctl follow for all clusters.
func (s *simulator) share(path string) (kill func()) {
	s.t.Helper()
	cmd := exec.Command(os.Getenv("PATCTL"), "follow", s.source(), "--listen", "unix:"+path)
	cmd.Stderr = os.Stderr
	if err := cmd.Start(); err != nil {
		s.t.Fatal(err)
	}
	kill = func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	}
	s.t.Cleanup(kill)
	eventually(s.t, "patctl follow listens", func() bool {
		socket, err := net.Dial("unix", path)
		return err == nil && socket.Close() == nil
	})
	return kill
}

func TestSharedWithScope(t *testing.T) {
	s := startSimulator(t)
	s.do("cluster other 4.1 etcd3")
	path := newSocketPath(t)
	s.share(path)
	goroutines, files, processes := runtime.NumGoroutine(), openFiles(t), len(children(t))
	ctx := within(t, 30*time.Second)
	all, w := watch(t, "unix://"+path), watch(t, "unix:"+path, Scope("demo"))
	if len(children(t)) != processes {
		t.Error("a process was started")
	}
	if other, err := all.Select(ctx, Primary, Scope("other")); err != nil || other.Scope != "other" {
		t.Error(other, err)
	}
	primary, err := w.Select(ctx, Primary)
	if err != nil || primary.Scope != "demo" || !w.IsCurrent(primary) {
		t.Fatal(primary, err)
	}
	if _, err := w.Select(ctx, Primary, Scope("other")); !errors.Is(err, ErrConfig) {
		t.Error("connections to an ignored cluster would never become stale: ", err)
	}
	if cluster := w.Cluster(""); cluster == nil || cluster.Scope != "demo" || w.Cluster("other") != nil || all.Cluster("other") == nil {
		t.Error(cluster, w.Cluster("other"), all.Cluster("other"))
	}
	if status, err := w.Status(ctx); err != nil || len(status.Clusters) != 1 || status.Clusters[0].Scope != "demo" {
		t.Error(status, err)
	}
	if _, err := w.Prepare(ctx, "switchover"); !errors.Is(err, ErrUnsupported) {
		t.Error(err)
	}
	w.ReportError(primary, sqlError("57P02"))
	eventually(t, "the connection is stale", func() bool { return !w.IsCurrent(primary) })
	w.Close()
	all.Close()
	eventually(t, "all goroutines and files have ended", func() bool { return runtime.NumGoroutine() <= goroutines && openFiles(t) <= files })
}

// The failover happens while the Watcher has no connection.
func TestSharedRestarts(t *testing.T) {
	s := startSimulator(t)
	path := newSocketPath(t)
	kill := s.share(path)
	w, direct := watch(t, "unix:"+path, Scope("demo")), s.watch()
	old, err := w.Select(within(t, 10*time.Second), Primary)
	if err != nil {
		t.Fatal(err)
	}
	reader, err := w.Select(within(t, 10*time.Second), Replica)
	if err != nil {
		t.Fatal(err)
	}
	var isCut atomic.Bool
	defer w.OnCut(old, func() { isCut.Store(true) })()

	kill()
	if _, err := w.Select(within(t, 300*time.Millisecond), Primary); !errors.Is(err, ErrTimeout) {
		t.Error(err)
	}
	s.do("run 20")
	s.do("kill pg1")
	if _, err := direct.Select(within(t, 30*time.Second), Primary, Names("pg2", "pg3")); err != nil {
		t.Fatal(err)
	}
	s.share(path)
	next, err := w.Select(within(t, 30*time.Second), Primary)
	if err != nil || next.Member.Name == "pg1" || !w.IsCurrent(next) {
		t.Error(next, err)
	}
	if !isCut.Load() || w.IsCurrent(old) || w.IsCurrent(reader) {
		t.Error("earlier connections must be stale: ", isCut.Load(), w.IsCurrent(old), w.IsCurrent(reader))
	}
}

func TestSharedStartFails(t *testing.T) {
	path := newSocketPath(t)
	for _, wrong := range []struct {
		source   string
		option   WatchOption
		expected string
	}{
		{"unix:" + path, Program("patctl"), "do not apply"},
		{"unix:" + path, Arguments("--insecure"), "do not apply"},
		{"unix:socket", Scope("demo"), "not absolute"},
		{"unix:" + path, Scope("demo"), "--listen is running"},
	} {
		if _, err := Watch(within(t, 5*time.Second), wrong.source, wrong.option); !errors.Is(err, ErrConfig) || !strings.Contains(err.Error(), wrong.expected) {
			t.Error(wrong.expected, err)
		}
	}
	hung, err := net.Listen("unix", path)
	if err != nil {
		t.Fatal(err)
	}
	defer hung.Close()
	if _, err := Watch(within(t, 5*time.Second), "unix:"+path, maxSilence(100*time.Millisecond)); err == nil || !strings.Contains(err.Error(), "printed nothing for") {
		t.Error(err)
	}
}
