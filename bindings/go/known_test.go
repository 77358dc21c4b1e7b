package patroni

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"
)

// newCache gives later Watchers an empty cache, as in a new container.
func newCache(t *testing.T) { t.Setenv("XDG_CACHE_HOME", t.TempDir()) }

// register writes the entries of registrator, and returns their source.
func (s *simulator) register() string {
	s.do("register postgres")
	return "registrator+etcd://" + s.address + "/postgres-8008"
}

func TestForgetMember(t *testing.T) {
	newCache(t)
	s := startSimulator(t)
	w := watch(t, s.register())
	expect := func(expected bool, name string, options ...SelectOption) {
		t.Helper()
		if isForgotten, err := w.ForgetMember(within(t, time.Minute), name, options...); isForgotten != expected || err != nil {
			t.Error(isForgotten, err)
		}
	}
	expect(false, "pg3")
	s.do("kill pg3")
	expect(false, "pg4")
	expect(false, "pg3", Scope("other"))
	expect(false, "pg3", Scope("demo"), Group(1))
	expect(true, "pg3", Scope("demo"))
	expect(true, "container-pg3")
	if cluster := onlyCluster(t, w); len(cluster.Members) != 2 {
		t.Error(cluster)
	}
}

func TestKnownFileReplacesALostCache(t *testing.T) {
	newCache(t)
	s := startSimulator(t)
	source, path := s.register(), filepath.Join(t.TempDir(), "known")
	w := watch(t, source, KnownFile(path))
	onlyCluster(t, w)
	if err := w.SaveKnown(within(t, time.Minute), path); err != nil {
		t.Fatal(err)
	}
	w.Close()
	s.do("kill pg3")
	s.do("advance 40000")
	newCache(t)
	if member := onlyCluster(t, watch(t, source, KnownFile(path))).Member("pg3"); member == nil || member.Alias != "container-pg3" {
		t.Error(member)
	}
}

func TestInvalidKnownFile(t *testing.T) {
	s := startSimulator(t)
	path := filepath.Join(t.TempDir(), "known")
	if err := os.WriteFile(path, []byte("invalid"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := Watch(within(t, time.Minute), s.source(), KnownFile(path)); !errors.Is(err, ErrConfig) {
		t.Error(err)
	}
}

func TestFailedSaveLeavesNoFile(t *testing.T) {
	w, parent := startSimulator(t).watch(), t.TempDir()
	if err := os.Mkdir(filepath.Join(parent, "directory"), 0o700); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"directory", "missing/known"} {
		if err := w.SaveKnown(within(t, time.Minute), filepath.Join(parent, name)); !errors.Is(err, ErrConfig) {
			t.Error(name, err)
		}
	}
	if files, _ := os.ReadDir(parent); len(files) != 1 {
		t.Error(files)
	}
}

func TestKnownMembersOfASharedProcess(t *testing.T) {
	socket, path := newSocketPath(t), filepath.Join(t.TempDir(), "known")
	startSimulator(t).share(socket)
	w, ctx := watch(t, "unix:"+socket, Scope("demo")), within(t, time.Minute)
	if err := w.SaveKnown(ctx, path); err != nil {
		t.Error(err)
	}
	if _, err := w.ForgetMember(ctx, "pg3"); !errors.Is(err, ErrUnsupported) {
		t.Error(err)
	}
	if _, err := Watch(ctx, "unix:"+socket, KnownFile(path)); !errors.Is(err, ErrConfig) {
		t.Error(err)
	}
}
