package patronitest_test

import (
	"context"
	"testing"

	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/patronitest"
)

func TestFailover(t *testing.T) {
	cluster := patronitest.New(t) // pg1 is the primary; pg2 and pg3 are replicas.
	watcher := cluster.Watch()
	expect := func(name string, target patroni.Target, options ...patroni.SelectOption) {
		t.Helper()
		if got, err := watcher.Select(context.Background(), target, options...); err != nil || got.Member.Name != name {
			t.Fatalf("expected %s, got %q: %v", name, got.Member.Name, err)
		}
	}
	cluster.LagSeconds("pg2", 30)
	expect("pg3", patroni.Replica, patroni.MaxLagSeconds(10))
	cluster.Freeze("pg3")
	expect("pg2", patroni.Replica)
	cluster.FailOver()
	expect("pg2", patroni.Primary)
}
