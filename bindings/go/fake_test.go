package patroni_test

import (
	"context"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/patronitest"
)

// record returns the events of a failover in two lists, because their order between the lists depends on timing. The first list has the events for
// writes, in order. The second list has the events of the DCS, sorted. State and timeline changes are omitted.
func record(t *testing.T, w *patroni.Watcher, change func()) (writes, keys []string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	old, err := w.Select(ctx, patroni.Primary)
	if err != nil {
		t.Fatal(err)
	}
	events := w.Events(ctx)
	change()
	for event := range events {
		name := event.Member
		if name != "pg1" {
			name = "replica"
		}
		switch event.Kind {
		case "not_writable", "cut", "writable":
			writes = append(writes, string(event.Kind)+" "+name)
		case "lock_lost", "lock_moved", "role", "member_left":
			keys = append(keys, string(event.Kind)+" "+name)
		}
		if slices.Contains(writes, "writable replica") && slices.Contains(keys, "member_left pg1") {
			slices.Sort(keys)
			if w.IsCurrent(old) {
				t.Error("the old connection is valid")
			}
			return writes, keys
		}
	}
	t.Fatal("the failover is incomplete: ", writes, keys)
	return nil, nil
}

func TestFakeFailsOverLikePatctl(t *testing.T) {
	watcher, do := patroni.Simulate(t)
	realWrites, realKeys := record(t, watcher, func() { do("run 10"); do("kill pg1") })
	for name, change := range map[string]func(*patronitest.Cluster){
		"FailOver":            func(c *patronitest.Cluster) { c.FailOver() },
		"Freeze and FailOver": func(c *patronitest.Cluster) { c.Freeze("pg1"); c.FailOver() },
	} {
		fake := patronitest.New(t)
		writes, keys := record(t, fake.Watch(), func() { change(fake) })
		if !slices.Equal(writes, realWrites) || !slices.Equal(keys, realKeys) {
			t.Errorf("%s: %q %q, but patctl sends %q %q", name, writes, keys, realWrites, realKeys)
		}
	}
}

func TestReadmeShowsTheTestedFake(t *testing.T) {
	readme, _ := os.ReadFile("README.md")
	test, _ := os.ReadFile("patronitest/readme_test.go")
	if _, function, isFound := strings.Cut(string(test), "\nfunc "); !isFound || !strings.Contains(string(readme), function) {
		t.Error("README.md must show the test in patronitest/readme_test.go")
	}
}
