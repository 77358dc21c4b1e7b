package patroni

import (
	"context"
	"slices"
	"strings"
)

// Step is a change to one cluster.
type Step struct {
	Action   string   `json:"action"` // "switchover", "restart", ...
	Scope    string   `json:"scope"`
	Group    *int     `json:"group"`
	Summary  string   `json:"summary"`  // `switch over from "pg1" to "pg2"`
	Warnings []string `json:"warnings"` // Side effects.
	Notices  []string `json:"notices"`  // Other warnings, such as those for a whole rolling restart or drain.
	Notes    []string `json:"notes"`    // Facts that are no warning, such as a check that could not run.
	Result   *Result  `json:"outcome"`  // In a plan, only for a refusal or if there is nothing to do.
	Verified bool     `json:"verified"` // The cluster shows the result.
	Error    *Error   `json:"error"`
	Problem  string   `json:"problem"` // A bad effect of a step that was carried out, such as blocked commits.

	Fingerprint string `json:"fingerprint"` // Identifies the plan; empty if it was refused.
}

// Result is the result of a Step.
type Result struct {
	Kind      OutcomeKind `json:"kind"`
	Reason    Reason      `json:"reason"`
	Message   string      `json:"message"`    // For display.
	NewLeader string      `json:"new_leader"` // After a switchover or failover.

	NewLeaderAlias string `json:"new_leader_alias"` // The name of NewLeader in registrator. Empty with any other source.
}

// Plan is a change that has not been carried out.
type Plan struct {
	Steps   []Step
	Refusal string // Why the change is impossible or doubtful, or empty.
	// Despite the Refusal, Apply can make the change, but it may fail or do harm: read the warnings.
	IsDoubtful bool

	watcher *Watcher
	change  request
}

// planAnswer is the answer to "prepare".
type planAnswer struct {
	ExitCode int    `json:"exit_code"`
	Steps    []Step `json:"steps"`
	Message  string `json:"message"` // Other output of patctl.
}

// Plan returns what a change would do. It changes nothing:
//
//	plan, err := watcher.Plan(ctx, patroni.Switchover{Candidate: "pg2"})
func (w *Watcher) Plan(ctx context.Context, change Change, options ...ChangeOption) (*Plan, error) {
	r, err := requestFor(change, options)
	if err != nil {
		return nil, err
	}
	return w.prepare(ctx, r)
}

// Prepare is Plan for any command of patctl that changes a cluster:
//
//	plan, err := watcher.Prepare(ctx, "switchover", "--candidate=pg2")
//
// docs/reference/commands.md has the commands that change a cluster. Omit the cluster name.
func (w *Watcher) Prepare(ctx context.Context, command ...string) (*Plan, error) {
	return w.PrepareFor(ctx, "", command...)
}

// PrepareFor is Prepare for one of several followed clusters.
func (w *Watcher) PrepareFor(ctx context.Context, scope Scope, command ...string) (*Plan, error) {
	return w.prepare(ctx, request{Scope: string(scope), Command: command})
}

func (w *Watcher) prepare(ctx context.Context, change request) (*Plan, error) {
	change.Ask = "prepare"
	answer, _, err := query[planAnswer](ctx, w, change, true)
	if err != nil {
		return nil, err
	}
	if answer.ExitCode != 0 && len(answer.Steps) == 0 {
		return nil, errorOf(answer.Message)
	}
	change.Command = slices.Insert(slices.Clone(change.Command), 1, conditionsOf(answer)...)
	plan := &Plan{Steps: answer.Steps, watcher: w, change: change}
	if answer.ExitCode != 0 {
		for _, step := range answer.Steps {
			if step.Result != nil {
				plan.Refusal = step.Result.Message
			} else if step.Error != nil {
				plan.Refusal = step.Error.Message
			}
		}
		if plan.Refusal == "" {
			plan.Refusal, plan.IsDoubtful = doubtsOf(answer), true
		}
	}
	return plan, nil
}

func doubtsOf(plan *planAnswer) string {
	doubts := []string{"the change may fail or do harm"}
	for _, step := range plan.Steps {
		doubts = append(doubts, step.Notices...)
		doubts = append(doubts, step.Warnings...)
	}
	return strings.Join(doubts, "; ")
}

// conditionsOf returns the options with which patctl refuses every other plan.
func conditionsOf(plan *planAnswer) []string {
	var options []string
	for _, step := range plan.Steps {
		if step.Fingerprint != "" {
			options = append(options, "--if-plan="+step.Fingerprint)
		}
	}
	if len(options) == 0 {
		return []string{"--if-plan=none"}
	}
	return options
}

// Apply carries out the change, unless the cluster no longer matches the plan. Its results and errors are those of Watcher.Switchover.
func (p *Plan) Apply(ctx context.Context) (*ChangeResult, error) {
	return p.watcher.apply(ctx, p.change)
}
