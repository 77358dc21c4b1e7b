// Package transaction has the retry loop of patroni.RunTransaction and pgxhook.RunTransaction. conformance/sqlstates.txt has its rules.
package transaction

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"libpatroni.internal/patroni/internal/readonly"
)

const (
	defaultAttempts = 3
	firstPause      = 20 * time.Millisecond // It doubles with each attempt.
	maxPause        = time.Second
	rollbackTime    = 2 * time.Second
)

// RecoveryQuery returns true on a server that is no primary.
const RecoveryQuery = "SELECT pg_catalog.pg_is_in_recovery()"

// The transaction status in PostgreSQL's message ReadyForQuery.
const (
	StatusIdle   = 'I'
	StatusOpen   = 'T'
	StatusFailed = 'E'
	StatusBusy   = '*' // Not from the server: the driver is still reading a result.
)

// Session is one connection of a pool, for one attempt.
type Session[Tx any] interface {
	Begin(context.Context) (Tx, error)
	// IsForWrites is false for a read-only transaction, and in a pool for another target than the primary.
	IsForWrites() bool
	// State sends nothing. status is the last one that the server has reported, or 0 if the driver hides it.
	State() (status byte, isClosed bool)
	// HasOwnCommit is true after a statement for which HasCommit is. State does not show one without a response, or one that begins a transaction.
	HasOwnCommit() bool
	// Commit and Rollback return ErrEnded if the program has called one of them itself. Commit returns the result of Refused if it has rolled back instead.
	Commit(context.Context) error
	Rollback(context.Context) error
	IsInRecovery(context.Context) (bool, error)
	Release()
}

var (
	ErrEnded = errors.New("the function has ended the transaction itself. Remove its commit or rollback")

	errSwallowed = errors.New("a statement has failed, but the function has returned no error. Return that error, or use a savepoint")
	errBusy      = errors.New("the function has returned before the end of a result. Close its rows or batch results")
	errClosed    = errors.New("the connection was lost before the commit")
)

// Loop runs transactions on one pool.
type Loop[Tx any] struct {
	Acquire     func(context.Context) (Session[Tx], error)
	MaxAttempts uint // 0 means the default.

	// The functions of package patroni, which imports this one.
	ErrorIsRetryable, OutcomeIsUnknown func(error) bool

	IsFailedLogin func(error) bool // For a pool that does not repeat a login itself, or nil.
}

// Run repeats work until it is committed, or must not be repeated.
func (l Loop[Tx]) Run(ctx context.Context, work func(context.Context, Tx) error) error {
	if l.MaxAttempts == 0 {
		l.MaxAttempts = defaultAttempts
	}
	ctx, own := beginCall(ctx)
	for attempt, pause := uint(1), firstPause; ; attempt, pause = attempt+1, min(2*pause, maxPause) {
		failure := l.attempt(ctx, own, work)
		switch {
		case failure == nil:
			return nil
		case failure.Outcome == Failed && !l.ErrorIsRetryable(failure.cause) && !l.OutcomeIsUnknown(failure.cause) && ctx.Err() == nil:
			return failure.cause // Unchanged, so that the program can compare it.
		case failure.Outcome == Retryable && own.hasInnerCommit.Load():
			return &Error{Outcome: Unknown, cause: failure.cause, hasInnerCommit: true}
		case !failure.isWorthRepeating || attempt >= l.MaxAttempts || !sleep(ctx, pause):
			failure.attempts = attempt
			if ctx.Err() != nil && !errors.Is(failure.cause, ctx.Err()) { // lib/pq reports only the cancelled statement.
				failure.cause = fmt.Errorf("%w: %w", ctx.Err(), failure.cause)
			}
			return failure
		}
	}
}

// sleep waits between half and all of this time, so that conflicting transactions part. It returns false if the context ends.
func sleep(ctx context.Context, most time.Duration) bool {
	select {
	case <-time.After(most/2 + rand.N(most/2)):
	case <-ctx.Done():
	}
	return ctx.Err() == nil
}

// attempt returns nil after a confirmed commit.
func (l Loop[Tx]) attempt(ctx context.Context, own *call, work func(context.Context, Tx) error) (failure *Error) {
	session, err := l.Acquire(ctx)
	if err != nil { // The pool has already waited, unless the server has rejected the login.
		return l.notBegun(err, isNoLogin(stateOf(err)) || l.IsFailedLogin != nil && l.IsFailedLogin(err))
	}
	defer session.Release()
	tx, err := session.Begin(ctx)
	if err != nil {
		return l.notBegun(err, true)
	}
	hasReturned := false
	defer func() {
		if !hasReturned { // A panic, or runtime.Goexit.
			_ = rollBack(ctx, session)
		}
		mayBeCommitted := hasReturned && (failure == nil || failure.Outcome == Unknown) || session.HasOwnCommit()
		if mayBeCommitted && session.IsForWrites() {
			own.noteCommit()
		}
	}()
	err = work(ctx, tx)
	hasReturned = true

	switch status, isClosed := session.State(); {
	case status == StatusIdle || session.HasOwnCommit():
		_ = rollBack(ctx, session) // The driver may still have an open transaction.
		return unknown(errors.Join(ErrEnded, err))
	case err != nil:
		return l.abandon(ctx, session, err)
	case ctx.Err() != nil:
		return l.abandon(ctx, session, ctx.Err())
	case isClosed:
		return l.abandon(ctx, session, errClosed)
	case status == StatusFailed:
		return l.abandon(ctx, session, errSwallowed)
	case status == StatusBusy:
		return l.abandon(ctx, session, errBusy)
	}
	return l.commit(ctx, session)
}

func (l Loop[Tx]) notBegun(err error, isWorthRepeating bool) *Error {
	if !l.ErrorIsRetryable(err) && !l.OutcomeIsUnknown(err) {
		return failed(err)
	}
	return &Error{Outcome: Retryable, cause: err, isWorthRepeating: isWorthRepeating}
}

// abandon rolls back. An error such as io.EOF can be from the program's own code, so only a failed rollback shows that the connection is lost.
func (l Loop[Tx]) abandon(ctx context.Context, session Session[Tx], err error) *Error {
	rollbackErr := rollBack(ctx, session)
	canBeLoss := err == errClosed || l.OutcomeIsUnknown(err) || l.ErrorIsRetryable(err)
	switch {
	case errors.Is(rollbackErr, ErrEnded):
		return unknown(errors.Join(ErrEnded, err))
	case IsUnresolved(stateOf(err)):
		return unknown(err)
	case ctx.Err() != nil:
		return &Error{Outcome: Retryable, cause: err}
	case isCancelled(err): // The drivers close the connection when a statement's context ends.
		return failed(err)
	case rollbackErr != nil && canBeLoss:
		return repeatable(err)
	}
	return rejected(ctx, session, err)
}

func rollBack[Tx any](ctx context.Context, session Session[Tx]) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), rollbackTime)
	defer cancel()
	return session.Rollback(ctx)
}

// commit counts an error as a rejection only if it is the server's response.
func (l Loop[Tx]) commit(ctx context.Context, session Session[Tx]) *Error {
	err := session.Commit(ctx)
	var refusal *Error
	switch state := stateOf(err); {
	case errors.As(err, &refusal):
		return refusal
	case err == nil && ctx.Err() != nil: // If the driver cancels the wait for a synchronous standby, PostgreSQL reports success.
		return unknown(ctx.Err())
	case err == nil:
		return nil
	case state == "" || isNoLogin(state) || l.OutcomeIsUnknown(err):
		return unknown(err)
	}
	return rejected(ctx, session, err)
}

// rejected judges the error of a transaction that was rolled back.
func rejected[Tx any](ctx context.Context, session Session[Tx], err error) *Error {
	switch stateOf(err) {
	case "40001", "40P01":
		return repeatable(err)
	case readonly.State:
		if isInRecovery, queryErr := session.IsInRecovery(ctx); isInRecovery || queryErr != nil {
			return repeatable(err)
		}
	}
	return failed(err)
}

// IsUnresolved is true if the server itself does not know the outcome: statement_completion_unknown or transaction_resolution_unknown.
func IsUnresolved(state string) bool { return state == "40003" || state == "08007" }

// isCancelled is also true for query_canceled, which lib/pq returns instead of the context's error.
func isCancelled(err error) bool {
	return errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) || stateOf(err) == "57014"
}

func isNoLogin(state string) bool { return state == "53300" || state == "57P03" }

// stateOf returns "" unless the error is from the server.
func stateOf(err error) string {
	var server interface{ SQLState() string }
	if errors.As(err, &server) {
		return server.SQLState()
	}
	return ""
}
