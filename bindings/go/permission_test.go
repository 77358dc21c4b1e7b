package patroni

import (
	"testing"
	"time"
)

func TestSilenceClosesWriteConnections(t *testing.T) {
	s := startSimulator(t)
	path := newSocketPath(t)
	kill := s.share(path)
	w, ctx := watch(t, "unix:"+path, Scope("demo")), within(t, 90*time.Second)
	choose := func(target Target) Selection {
		selection, err := w.Select(ctx, target)
		if err != nil {
			t.Fatal(err)
		}
		return selection
	}
	writer, reader := choose(Primary), choose(Replica)
	cut := make(chan struct{})
	defer w.OnCut(writer, func() { close(cut) })()
	kill()
	select {
	case <-cut:
	case <-ctx.Done():
		t.Fatal("the write connection is still open")
	}
	if w.IsCurrent(writer) || !w.IsCurrent(reader) {
		t.Error("only the write connection must be stale")
	}
	s.share(path)
	if !w.IsCurrent(choose(Primary)) {
		t.Error("writes do not resume")
	}
}

func TestLinesThatRenewThePermission(t *testing.T) {
	w := newWatcher(nil, nil, watchSettings{})
	first, second := newProcess(1, 0), newProcess(2, 0)
	writer := Selection{pool: poolKey{clusterKey: keyOf("demo", nil), isForWrites: true}}
	alive := func(seconds float64) line { return line{Event: "alive", At: time.Now(), WritePermission: &seconds} }
	dated := func(offset time.Duration, seconds float64) line {
		return line{Event: "alive", At: time.Now().Add(offset).Round(0), WritePermission: &seconds}
	}
	w.handle(first, alive(0))
	writer.permit = w.permission.onSelected(writer.pool.clusterKey)
	for _, step := range []struct {
		what     string
		from     *process
		received line
		hasEnded bool
	}{
		{"a renewal", first, alive(3600), false},
		{"a line that has waited too long", first, dated(-2*time.Hour, 3600), true},
		{"a line that has waited", first, dated(-time.Minute, 3600), false},
		{"a line from the future", first, dated(time.Hour, 0), true},
		{"a shorter time", first, alive(0), true},
		{"a new process", second, alive(3600), true},
		{"it knows no primary", second, line{Event: "current", Scope: "demo", Cluster: &Cluster{}}, true},
		{"it has found the primary", second, line{Event: "writable", Scope: "demo", Cluster: &Cluster{Writable: "pg1"}}, false},
		{"its next line", second, alive(0), true},
		{"a fake cluster", second, line{Event: "alive"}, false},
	} {
		w.handle(step.from, step.received)
		if writer.permit.hasEnded(time.Now()) != step.hasEnded {
			t.Error(step.what)
		}
	}
}
