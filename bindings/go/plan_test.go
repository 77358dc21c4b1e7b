package patroni

import (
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
	if outcome, err := plans[0].Execute(ctx); err != nil || outcome.ExitCode != 0 {
		t.Fatal(outcome, err)
	}
	for _, plan := range plans[1:] {
		outcome, err := plan.Execute(ctx)
		if err != nil || outcome.ExitCode != 1 || outcome.Steps[0].Result.Reason != "conflict" {
			t.Error(outcome, err)
		}
	}
}
