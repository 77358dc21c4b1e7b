package patroni

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestEachChange(t *testing.T) {
	w := startSimulator(t).watch()
	ctx := within(t, 5*time.Minute)
	done := func(result *ChangeResult, err error) *ChangeResult {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return result
	}
	config := func() *Config {
		t.Helper()
		config, err := w.Config(ctx, Scope("demo"))
		if err != nil {
			t.Fatal(err)
		}
		return config
	}
	if result := done(w.Switchover(ctx, Switchover{Candidate: "pg2", Leader: "pg1"}, Timeout(time.Minute))); result.NewLeader != "pg2" || !result.Verified {
		t.Error(result)
	}
	if history, err := w.History(ctx); err != nil || len(history.Entries) != 1 || history.Entries[0].NewLeader != "pg2" {
		t.Error(history, err)
	}
	if result := done(w.Failover(ctx, Failover{Candidate: "pg3"})); result.NewLeader != "pg3" {
		t.Error(result)
	}
	if result := done(w.Drain(ctx, Drain{Host: "pg1", Anyway: true}, Scope("demo"))); result.Reason != "nothing_to_do" || len(result.Warnings) == 0 {
		t.Error(result)
	}
	if result := done(w.RollingRestart(ctx, RollingRestart{})); result.NewLeader == "" {
		t.Error(result)
	}
	done(w.Reload(ctx, Reload{Role: RoleReplica}))
	done(w.Reinit(ctx, Reinit{Member: "pg3"}))
	if result := done(w.Restart(ctx, Restart{Members: []string{"pg3"}, At: time.Now().Add(time.Hour)})); result.Kind != "scheduled" {
		t.Error(result)
	}
	const prefix = `%m <"%u"> \ # é: `
	done(w.EditConfig(ctx, EditConfig{Settings: map[string]any{"ttl": 40}, Parameters: map[string]any{"log_line_prefix": prefix, "wal_level": nil}}, NoWait()))
	if now := config(); now.TTL != 40 || now.Parameters["log_line_prefix"] != prefix || now.Parameters["wal_level"] != "" {
		t.Error(now)
	}
	if done(w.Pause(ctx)); !config().Paused {
		t.Error("not paused")
	}
	if done(w.Resume(ctx)); config().Paused {
		t.Error("still paused")
	}
}

func TestCancelledChangeIsWithdrawn(t *testing.T) {
	w := startSimulator(t).watch()
	isAnnounced := func() bool {
		status, err := w.Status(within(t, time.Minute))
		return err == nil && status.Clusters[0].ScheduledSwitchover != nil
	}
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	ended := make(chan error)
	go func() {
		_, err := w.Drain(ctx, Drain{Host: "pg1", Announce: time.Minute, Anyway: true})
		ended <- err
	}()
	eventually(t, "the switchover is announced", isAnnounced)
	cancel()
	err := <-ended
	var failure *Error
	if !errors.Is(err, context.Canceled) || !errors.Is(err, ErrRejected) || !errors.As(err, &failure) || failure.Reason != "cancelled" {
		t.Error(err)
	}
	if isAnnounced() {
		t.Error("the switchover is still announced")
	}
}

func TestNoChangeAfterTheEndOfTheContext(t *testing.T) {
	w := startSimulator(t).watch()
	if _, err := w.Select(within(t, time.Minute), Primary); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	for attempt := 0; attempt < 20; attempt++ {
		var failure *Error
		if _, err := w.Pause(ctx); !errors.As(err, &failure) || failure.Kind != ErrCancelled || failure.Delivery != NotSent {
			t.Fatal(err)
		}
	}
}

func TestRejectedChangeIsAnError(t *testing.T) {
	w := startSimulator(t).watch()
	ctx := within(t, time.Minute)
	expect := func(kind Kind, reason Reason) func(*ChangeResult, error) {
		return func(result *ChangeResult, err error) {
			t.Helper()
			var failure *Error
			if result != nil || !errors.As(err, &failure) || failure.Kind != kind || failure.Reason != reason || ErrorIsRetryable(err) {
				t.Error(result, err)
			}
		}
	}
	expect(ErrRejected, "candidate_unknown")(w.Switchover(ctx, Switchover{Candidate: "--anyway"}))
	expect(ErrConfig, "")(w.Drain(ctx, Drain{Host: "--anyway"}))
	expect(ErrConfig, "")(w.Restart(ctx, Restart{Members: []string{}}))
	expect(ErrConfig, "")(w.EditConfig(ctx, EditConfig{}))

	plan, err := w.Plan(ctx, Switchover{Candidate: "pg2"})
	if err != nil || plan.Refusal != "" {
		t.Fatal(plan, err)
	}
	if _, err := w.Switchover(ctx, Switchover{Candidate: "pg3"}); err != nil {
		t.Fatal(err)
	}
	expect(ErrRejected, "conflict")(plan.Apply(ctx))
}

func TestDoubtfulPlanHasARefusal(t *testing.T) {
	s := startSimulator(t)
	w := s.watch()
	ctx := within(t, time.Minute)
	if plan, err := w.Plan(ctx, Switchover{Candidate: "nosuch"}); err != nil || plan.Refusal == "" || plan.IsDoubtful {
		t.Error(plan, err)
	}
	s.do("run 0.01") // The key of the member must not expire.
	s.do("kill pg2")
	if plan, err := w.Plan(ctx, Restart{}); err != nil || plan.Refusal == "" || !plan.IsDoubtful {
		t.Error(plan, err)
	}
}

func TestResumeAcceptsALossOnlyWithAnyway(t *testing.T) {
	for _, anyway := range []bool{false, true} {
		command, err := Resume{Anyway: anyway}.command()
		if err != nil || slices.Contains(command, "--anyway") != anyway {
			t.Error(anyway, command, err)
		}
	}
}

func TestDurationsKeepTheirUnit(t *testing.T) {
	command, err := EditConfig{
		Settings:   map[string]any{"ttl": 40 * time.Second, "postgresql": map[string]any{"parameters": map[string]time.Duration{"lock_timeout": time.Minute}}},
		Parameters: map[string]any{"statement_timeout": 1500 * time.Millisecond},
	}.command()
	want := arguments{"edit-config", `--set=postgresql={"parameters":{"lock_timeout":"60s"}}`, "--set=ttl=40", `--pg=statement_timeout="1500ms"`}
	if err != nil || !slices.Equal(command, want) {
		t.Error(command, err)
	}
}

func TestDemotionWithoutPartnerNeedsTheAcceptedLoss(t *testing.T) {
	w := startSimulator(t).watch()
	ctx := within(t, time.Minute)
	demotion := EditConfig{Settings: map[string]any{"standby_cluster": map[string]any{"host": "127.0.0.1", "port": 1}}}
	if _, err := w.EditConfig(ctx, demotion, NoWait()); err == nil || !strings.Contains(err.Error(), "accept-data-loss") {
		t.Fatal(err)
	}
	demotion.AcceptDataLoss = true
	if _, err := w.EditConfig(ctx, demotion, NoWait()); err != nil {
		t.Fatal(err)
	}
}

func TestCancelScheduledSwitchover(t *testing.T) {
	w := startSimulator(t).watch()
	ctx := within(t, time.Minute)
	at := time.Now().Add(time.Hour).Truncate(time.Second)
	if _, err := w.Switchover(ctx, Switchover{Candidate: "pg2", At: at}); err != nil {
		t.Fatal(err)
	}
	if scheduled := onlyCluster(t, w).ScheduledSwitchover.At.Time; !scheduled.Equal(at) {
		t.Error(scheduled)
	}
	result, err := w.CancelSwitchover(ctx, Scope("demo"))
	if err != nil || result.Kind != OutcomeDone || result.Reason != ReasonNone {
		t.Fatal(result, err)
	}
	if scheduled := onlyCluster(t, w).ScheduledSwitchover; scheduled != nil {
		t.Error(scheduled)
	}
	if result, err := w.CancelSwitchover(ctx); err != nil || result.Reason != ReasonNothingToDo {
		t.Error(result, err)
	}
}

func TestCancelScheduledRestart(t *testing.T) {
	w := startSimulator(t).watch()
	ctx := within(t, time.Minute)
	expectScheduled := func(expected ...string) {
		t.Helper()
		var names []string
		for _, member := range onlyCluster(t, w).Members {
			if member.ScheduledRestart != nil && !member.ScheduledRestart.At.Time.IsZero() {
				names = append(names, member.Name)
			}
		}
		if !slices.Equal(names, expected) {
			t.Fatal(names)
		}
	}
	if _, err := w.Restart(ctx, Restart{At: time.Now().Add(time.Hour), AcceptDowntime: true}); err != nil {
		t.Fatal(err)
	}
	if _, err := w.CancelRestart(ctx, CancelRestart{Members: []string{}}); !errors.Is(err, ErrConfig) {
		t.Error("an empty list must not stand for all members: ", err)
	}
	expectScheduled("pg1", "pg2", "pg3")

	if _, err := w.CancelRestart(ctx, CancelRestart{Members: []string{"pg2"}}); err != nil {
		t.Fatal(err)
	}
	expectScheduled("pg1", "pg3")

	if _, err := w.CancelRestart(ctx, CancelRestart{Role: RoleReplica}); err != nil {
		t.Fatal(err)
	}
	expectScheduled("pg1")

	plan, err := w.Plan(ctx, CancelRestart{})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := plan.Apply(ctx); err != nil {
		t.Fatal(err)
	}
	expectScheduled()

	if result, err := w.CancelRestart(ctx, CancelRestart{}); err != nil || result.Reason != ReasonNothingToDo {
		t.Error(result, err)
	}
}

func onlyCluster(t *testing.T, w *Watcher) ClusterStatus {
	t.Helper()
	status, err := w.Status(within(t, time.Minute))
	if err != nil || len(status.Clusters) != 1 {
		t.Fatal(status, err)
	}
	return status.Clusters[0]
}
