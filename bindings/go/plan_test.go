package patroni

import (
	"errors"
	"testing"
	"time"
)

func TestOutdatedPlanIsRefused(t *testing.T) {
	w := startSimulator(t).watch()
	ctx := within(t, time.Minute)
	var plans []*Plan
	for _, candidate := range []string{"pg2", "pg3", "pg1"} {
		plan, err := w.Prepare(ctx, "switchover", "--candidate="+candidate)
		if err != nil {
			t.Fatal(err)
		}
		plans = append(plans, plan)
	}
	if _, err := plans[0].Apply(ctx); err != nil {
		t.Fatal(err)
	}
	for _, plan := range plans[1:] {
		_, err := plan.Apply(ctx)
		if failure, ok := errors.AsType[*Error](err); !ok || failure.Kind != ErrRejected || failure.Reason != "conflict" {
			t.Error(err)
		}
	}
}
