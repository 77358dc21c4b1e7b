package patroni

import (
	"context"
	"encoding/json"
	"slices"
)

// Step is a change to one cluster.
type Step struct {
	Action   string   `json:"action"` // "switchover", "restart", ...
	Scope    string   `json:"scope"`
	Group    *int     `json:"group"`
	Summary  string   `json:"summary"`  // `switch over from "pg1" to "pg2"`
	Warnings []string `json:"warnings"` // Side effects.
	Result   *Result  `json:"outcome"`  // nil in a plan that was not refused.
	Verified bool     `json:"verified"` // The cluster shows the result.
	Error    *Error   `json:"error"`

	Fingerprint string `json:"fingerprint"` // Identifies the plan; empty if it was refused.
}

// Result is the result of a Step.
type Result struct {
	Kind      string `json:"kind"`       // "done", "scheduled", "rejected", "unsupported", "unknown".
	Reason    string `json:"reason"`     // For programs.
	Message   string `json:"message"`    // For display.
	NewLeader string `json:"new_leader"` // After a switchover or failover.
}

// Plan is a change that has not been carried out.
type Plan struct {
	Steps   []Step
	Refusal string // Why the change is impossible, or empty.

	watcher *Watcher
	change  request
}

// Outcome is the result of a Plan.
type Outcome struct {
	ExitCode int    `json:"exit_code"` // Of patctl (docs/operations/cli.md): 0 is success.
	Steps    []Step `json:"steps"`
	Message  string `json:"message"` // Other output of patctl.
}

// Prepare returns what a patctl command would do. It changes nothing:
//
//	plan, err := watcher.Prepare(ctx, "switchover", "--candidate=pg2")
//
// docs/operations/cli.md has the commands that change a cluster. Omit the cluster name.
func (w *Watcher) Prepare(ctx context.Context, command ...string) (*Plan, error) {
	return w.PrepareFor(ctx, "", command...)
}

// PrepareFor is Prepare for one of several followed clusters.
func (w *Watcher) PrepareFor(ctx context.Context, scope Scope, command ...string) (*Plan, error) {
	change := request{Ask: "prepare", Scope: string(scope), Command: command}
	outcome, err := w.change(ctx, change)
	if err != nil {
		return nil, err
	}
	change.Command = slices.Insert(slices.Clone(command), 1, conditionsOf(outcome)...)
	plan := &Plan{Steps: outcome.Steps, watcher: w, change: change}
	if outcome.ExitCode != 0 {
		plan.Refusal = "patctl: " + outcome.Message
		for _, step := range outcome.Steps {
			if step.Result != nil {
				plan.Refusal = step.Result.Message
			} else if step.Error != nil {
				plan.Refusal = step.Error.Message
			}
		}
	}
	return plan, nil
}

// conditionsOf returns the options with which patctl refuses every other plan.
func conditionsOf(plan *Outcome) []string {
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

// Execute carries out the change, unless the cluster no longer matches the plan. If the Delivery of an error is MayHaveBeenSent, for example because the context
// ended, the change may be complete or still running.
func (p *Plan) Execute(ctx context.Context) (*Outcome, error) {
	change := p.change
	change.Ask = "execute"
	return p.watcher.change(ctx, change)
}

func (w *Watcher) change(ctx context.Context, change request) (*Outcome, error) {
	answer, _, err := w.ask(ctx, change, change.Ask == "prepare")
	if err != nil {
		return nil, err
	}
	var outcome Outcome
	if err := json.Unmarshal(answer.Answer, &outcome); err != nil {
		return nil, &Error{Kind: ErrProtocol, Message: err.Error(), Delivery: Answered}
	}
	if outcome.ExitCode != 0 && len(outcome.Steps) == 0 {
		return nil, errorOf(outcome.Message)
	}
	return &outcome, nil
}

// Status is the current state of all clusters, as in `patctl status`.
type Status struct {
	Clusters []ClusterStatus `json:"clusters"`
	// The whole document: docs/schema/status-1.json. With a shared patctl follow, it has all clusters of that process.
	Document json.RawMessage `json:"-"`
}

// ClusterStatus is the state of one cluster.
type ClusterStatus struct {
	Scope    string    `json:"scope"`
	Verdict  string    `json:"verdict"` // "ok", "degraded", "no_leader", "split", "unknown".
	Primary  string    `json:"primary"` // Empty if there is none.
	Problems []Problem `json:"problems"`
}

// Problem is a problem of a cluster or member.
type Problem struct {
	Kind     string `json:"kind"`     // See docs/reference/status.md.
	Member   string `json:"member"`   // Empty for the whole cluster.
	Severity string `json:"severity"` // "warning", or "critical" if writes are impossible or can be lost.
	Message  string `json:"message"`
}

// Status queries every member, which can take seconds. Use Select to decide where to connect.
func (w *Watcher) Status(ctx context.Context) (*Status, error) {
	answer, _, err := w.ask(ctx, request{Ask: "status"}, true)
	if err != nil {
		return nil, err
	}
	status := Status{Document: answer.Answer}
	if err := json.Unmarshal(answer.Answer, &status); err != nil {
		return nil, &Error{Kind: ErrProtocol, Message: err.Error(), Delivery: Answered}
	}
	status.Clusters = slices.DeleteFunc(status.Clusters, func(one ClusterStatus) bool { return w.isOtherCluster(one.Scope) })
	return &status, nil
}
