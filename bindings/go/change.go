package patroni

import (
	"context"
	"encoding/json"
	"time"
)

// ChangeResult describes a change that has succeeded.
type ChangeResult struct {
	Kind       OutcomeKind `json:"kind"`    // OutcomeDone or OutcomeScheduled.
	Reason     Reason      `json:"reason"`  // ReasonNone, or why there was nothing to do.
	Message    string      `json:"message"` // For display.
	ServerText string      `json:"server_text"`
	NewLeader  string      `json:"new_leader"` // After a leader change.
	Verified   bool        `json:"verified"`   // The cluster shows the result. Otherwise only a member has reported it.
	Warnings   []string    `json:"warnings"`   // Side effects and risks. Read them after Drain, before you stop the host.

	NewLeaderAlias string `json:"new_leader_alias"` // The name of NewLeader in registrator. Empty with any other source.
}

// changeAnswer is the answer to "execute".
type changeAnswer struct {
	Result  *ChangeResult `json:"result"`
	Failure *Error        `json:"failure"`
}

// ChangeOption is an option of every change: Scope, CitusGroup, Login, Timeout or NoWait.
type ChangeOption interface{ change(*request) }

type changeOption func(*request)

func (o changeOption) change(r *request) { o(r) }
func (s Scope) change(r *request)        { r.Scope = string(s) }

// CitusGroup is Group for a change.
func CitusGroup(group int) ChangeOption {
	return changeOption(Group(group).choose)
}

// Login sets the credentials for the REST API for one change. It takes precedence over
// APICredentials and the configuration file.
func Login(user, passwordFile string) ChangeOption {
	return changeOption(func(r *request) {
		r.Command = arguments(r.Command).text("api-user", user).text("api-password-file", passwordFile)
	})
}

// Timeout limits the work of patctl. The default is five minutes for each step.
func Timeout(limit time.Duration) ChangeOption {
	return changeOption(func(r *request) { r.Command = arguments(r.Command).seconds("timeout", limit) })
}

// NoWait returns without checking that the cluster shows the result.
func NoWait() ChangeOption {
	return changeOption(func(r *request) { r.Command = arguments(r.Command).flag("no-wait", true) })
}

// Switchover promotes another member while the leader is running, and waits until the cluster shows the result.
//
// Like all changes, it returns an error unless it has succeeded completely: ErrRejected, ErrUnsupported, ErrIncomplete, ErrUnknown or another
// Kind. If the Delivery is MayHaveBeenSent, the change may be complete or still running. A change is never repeated.
//
// When the context ends, no further step begins, and an announced change is withdrawn. The call then waits up to 10 s for the result. Its error
// is ErrCancelled or ErrTimeout, and says what was done. It also matches ErrIncomplete or ErrUnknown if they apply. Patroni can miss a withdrawal
// in the last loop_wait, which is ErrUnknown.
func (w *Watcher) Switchover(ctx context.Context, change Switchover, options ...ChangeOption) (*ChangeResult, error) {
	return w.carryOut(ctx, change, options)
}

// CancelSwitchover cancels the scheduled switchover. If there is none, it succeeds with
// ReasonNothingToDo.
func (w *Watcher) CancelSwitchover(ctx context.Context, options ...ChangeOption) (*ChangeResult, error) {
	return w.carryOut(ctx, CancelSwitchover{}, options)
}

// Failover promotes a member, even without a leader. Commits that it has not received are lost.
func (w *Watcher) Failover(ctx context.Context, change Failover, options ...ChangeOption) (*ChangeResult, error) {
	return w.carryOut(ctx, change, options)
}

// Restart restarts PostgreSQL, on the leader last.
func (w *Watcher) Restart(ctx context.Context, change Restart, options ...ChangeOption) (*ChangeResult, error) {
	return w.carryOut(ctx, change, options)
}

// CancelRestart cancels scheduled restarts. If there are none, it succeeds with ReasonNothingToDo.
func (w *Watcher) CancelRestart(ctx context.Context, change CancelRestart, options ...ChangeOption) (*ChangeResult, error) {
	return w.carryOut(ctx, change, options)
}

// RollingRestart restarts one replica at a time, then switches over.
func (w *Watcher) RollingRestart(ctx context.Context, change RollingRestart, options ...ChangeOption) (*ChangeResult, error) {
	return w.carryOut(ctx, change, options)
}

// Drain moves the leader off a host. Without a Scope, it does so in each cluster that the Watcher follows.
func (w *Watcher) Drain(ctx context.Context, change Drain, options ...ChangeOption) (*ChangeResult, error) {
	return w.carryOut(ctx, change, options)
}

// Reinit deletes the data directory of a replica, and copies the data again.
func (w *Watcher) Reinit(ctx context.Context, change Reinit, options ...ChangeOption) (*ChangeResult, error) {
	return w.carryOut(ctx, change, options)
}

// Reload makes members read their configuration files again.
func (w *Watcher) Reload(ctx context.Context, change Reload, options ...ChangeOption) (*ChangeResult, error) {
	return w.carryOut(ctx, change, options)
}

// EditConfig changes the dynamic configuration. The result is Verified once the DCS has it; its Message names members that have not confirmed it.
func (w *Watcher) EditConfig(ctx context.Context, change EditConfig, options ...ChangeOption) (*ChangeResult, error) {
	return w.carryOut(ctx, change, options)
}

// Pause pauses automatic failover.
func (w *Watcher) Pause(ctx context.Context, options ...ChangeOption) (*ChangeResult, error) {
	return w.carryOut(ctx, Pause{}, options)
}

// Resume resumes automatic failover.
func (w *Watcher) Resume(ctx context.Context, options ...ChangeOption) (*ChangeResult, error) {
	return w.carryOut(ctx, Resume{}, options)
}

func (w *Watcher) carryOut(ctx context.Context, change Change, options []ChangeOption) (*ChangeResult, error) {
	r, err := requestFor(change, options)
	if err != nil {
		return nil, err
	}
	return w.apply(ctx, r)
}

func requestFor(change Change, options []ChangeOption) (request, error) {
	command, err := change.command()
	if err != nil {
		return request{}, &Error{Kind: ErrConfig, Message: err.Error(), Delivery: NotSent}
	}
	r := request{Command: []string{command[0]}}
	for _, option := range options {
		option.change(&r)
	}
	r.Command = append(r.Command, command[1:]...) // After "--", there can be no option.
	return r, nil
}

func (w *Watcher) apply(ctx context.Context, r request) (*ChangeResult, error) {
	r.Ask = "execute"
	answer, _, err := query[changeAnswer](ctx, w, r, false)
	switch {
	case err != nil:
		return nil, err
	case answer.Failure != nil:
		return nil, answer.Failure
	case answer.Result == nil:
		return nil, &Error{Kind: ErrProtocol, Message: "patctl follow returned no result. Check the cluster", Delivery: MayHaveBeenSent}
	}
	return answer.Result, nil
}

// stoppedError returns the error of a change whose context has ended. It is nil if the change has succeeded anyway.
func stoppedError(ctx context.Context, received line) error {
	failure := received.Error
	if failure == nil {
		var answer changeAnswer
		if err := json.Unmarshal(received.Answer, &answer); err != nil || answer.Failure == nil {
			return nil // The caller reads the answer.
		}
		failure = answer.Failure
	}
	stopped := *failure
	stopped.Kind, stopped.cause = contextKind(ctx), failure
	return &stopped
}
