package patroni

import (
	"errors"
	"math"
	"testing"
	"time"
)

func TestLongWaitLeavesTimeForItsReason(t *testing.T) {
	if wait := *remainingWait(within(t, time.Hour)); wait > 3599 || wait < 3570 {
		t.Errorf("patctl waits for %v s of an hour", wait)
	}
}

func TestBackendPort(t *testing.T) {
	watcher := watch(t, "postgres://127.0.0.1:5433")
	selection, err := watcher.Select(within(t, time.Minute), Primary, BackendPort(6432))
	if err != nil || selection.Port != 6432 || !selection.HasPooler() || requestAbout("report", selection).Postgres.Port != 5433 {
		t.Error(selection, err)
	}
	if selection, err = watcher.Select(within(t, time.Minute), Primary); err != nil || selection.Port != 5433 || selection.HasPooler() {
		t.Error(selection, err)
	}
	for _, port := range []int{-1, 0, 65536} {
		if _, err := watcher.Select(within(t, time.Minute), Primary, BackendPort(port)); !errors.Is(err, ErrConfig) {
			t.Error(port, err)
		}
	}
}

func TestMaxLagSeconds(t *testing.T) {
	watcher := startSimulator(t).watch()
	for _, limit := range []float64{0.5, 10, math.Inf(1)} {
		selection, err := watcher.Select(within(t, time.Minute), Replica, MaxLagSeconds(limit), NoPrimary())
		if err != nil {
			t.Fatal(limit, err)
		}
		if age := selection.Member.LagSeconds; !math.IsInf(limit, 1) && (age == nil || *age != 0) {
			t.Errorf("%v: %+v", limit, selection.Member)
		}
	}
	for _, limit := range []float64{-1, math.Inf(-1), math.NaN()} {
		if _, err := watcher.Select(within(t, time.Minute), Replica, MaxLagSeconds(limit)); !errors.Is(err, ErrConfig) {
			t.Error(limit, err)
		}
	}
	status, err := watcher.Status(within(t, time.Minute))
	if err != nil {
		t.Fatal(err)
	}
	for _, member := range status.Clusters[0].Members {
		if member.Role == "replica" && (member.LagSeconds == nil || *member.LagSeconds != 0) {
			t.Errorf("%+v", member)
		}
	}
}
