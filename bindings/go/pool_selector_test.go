package patroni

import (
	"net"
	"testing"
	"time"
)

func mustSelect(t *testing.T, pool *PoolSelector) Selection {
	t.Helper()
	selection, err := pool.Select(within(t, time.Minute))
	if err != nil {
		t.Fatal(err)
	}
	return selection
}

func TestPoolReusesTheAnswerAboutItsPrimary(t *testing.T) {
	w := startSimulator(t).watch()
	pool := w.NewPoolSelector(Primary)
	last, questions := mustSelect(t, pool), w.lastID.Load()
	for range 1000 {
		next := mustSelect(t, pool)
		if next.Generation <= last.Generation || !w.IsCurrent(next) {
			t.Fatal("the generation is used or stale:", next.Generation)
		}
		last = next
	}
	if asked := w.lastID.Load() - questions; asked > 100 { // It asks while a line of patctl is unread.
		t.Error("questions:", asked)
	}
}

func TestReuseEnds(t *testing.T) {
	for name, end := range map[string]func(*Watcher, Selection){
		"a report":   func(w *Watcher, s Selection) { w.ReportError(s, net.ErrClosed) },
		"a reselect": func(w *Watcher, _ Selection) { w.handle(nil, line{Event: "reselect"}) },
	} {
		w := startSimulator(t).watch()
		pool := w.NewPoolSelector(Primary)
		before := mustSelect(t, pool)
		end(w, before)
		if _, holds := pool.reuseAnswer(); holds {
			t.Error("the answer holds after", name)
		}
	}
}

func TestReuseNeedsThePermissionOfTheSameProcess(t *testing.T) {
	w := startSimulator(t).watch()
	selection := mustSelect(t, w.NewPoolSelector(Primary))
	expired, older := selection, selection
	expired.permit = new(permit)
	expired.permit.Store(&grant{end: time.Now()})
	older.run--
	if !w.isConfirmed(selection) || w.isConfirmed(expired) || w.isConfirmed(older) {
		t.Error(w.isConfirmed(selection), w.isConfirmed(expired), w.isConfirmed(older))
	}
}

func TestReuseEndsWithAFailover(t *testing.T) {
	s := startSimulator(t)
	w := s.watch()
	pool := w.NewPoolSelector(Primary)
	before, ctx := mustSelect(t, pool), within(t, time.Minute)
	s.do("kill pg1")
	s.do("run 10")
	for w.IsCurrent(before) && ctx.Err() == nil {
		time.Sleep(10 * time.Millisecond)
	}
	if after := mustSelect(t, pool); after.Member.Name == "pg1" {
		t.Error("it has selected the former primary")
	}
}

func TestOnlyTheExpectedIdentifierNeedsNoQuestion(t *testing.T) {
	w := startSimulator(t).watch()
	pool := w.NewPoolSelector(Primary)
	selection := mustSelect(t, pool)
	selection.systemIdentifier = "7001" // A simulated cluster has none.
	for identifier, expected := range map[string]uint64{"7001": 0, "42": 1, "": 1} {
		before := w.lastID.Load()
		err := pool.CheckIdentity(within(t, time.Minute), selection, func(string) (string, error) { return identifier, nil })
		if asked := w.lastID.Load() - before; err != nil || asked != expected {
			t.Errorf("%q: %d questions, %v", identifier, asked, err)
		}
	}
}
