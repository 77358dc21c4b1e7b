package patroni

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"net"
	"sync/atomic"

	"libpatroni.internal/patroni/internal/readonly"
	"libpatroni.internal/patroni/internal/socket"
	"libpatroni.internal/patroni/internal/transaction"
)

// conn wraps a connection of the driver and detects when it is stale. It has every optional interface. If the driver lacks one, conn behaves as
// database/sql does without it.
type conn struct {
	driver.Conn
	watcher   *Watcher
	selection Selection
	life      context.Context // Ends when the connection must be closed, even while it is in use. Its cause is the error for the caller.
	guard     *HangGuard
	cut       func(reason error)
	forget    func()
	dialer    *dialer
	socket    net.Conn    // nil if the driver hides it.
	pgx       pgxConn     // nil for another driver.
	isRetired atomic.Bool // Only this connection is stale.
	hasTx     bool        // From BeginTx until Commit or Rollback.
	ownCommit atomic.Bool // A statement of the last transaction was a COMMIT.

	skipsPrepare func(query string) bool // See poolerMode.
}

func newConn(watcher *Watcher, selection Selection) *conn {
	life, end := context.WithCancelCause(context.Background())
	dialer := newDialer(selection)
	cut := func(reason error) {
		end(reason)
		dialer.cut()
	}
	stop := watcher.OnCut(selection, func() { cut(CutError(selection)) })
	guard := watcher.NewHangGuard(selection, nil, cut)
	return &conn{watcher: watcher, selection: selection, life: life, guard: guard, dialer: dialer, cut: cut, forget: func() {
		stop()
		end(net.ErrClosed)
	}}
}

// connect logs in.
func (c *conn) connect(ctx context.Context, connector driver.Connector) (err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(c.life, cancel)()
	stop := context.AfterFunc(ctx, c.dialer.close)
	c.Conn, err = connector.Connect(ctx)
	isInTime := stop()
	if err == nil && isInTime {
		c.pgx = pgxOf(c.Conn)
		if c.socket = c.dialer.opened(); c.socket == nil && c.pgx != nil {
			c.socket = c.pgx.Conn()
		}
		if c.guard == nil { // MaxHang replaces the limits of TCP.
			socket.LimitWaits(c.socket)
		}
		return nil
	}
	if err == nil {
		c.Conn.Close()
	}
	switch {
	case c.life.Err() != nil && !c.selection.pool.isForWrites:
		return &Error{Kind: ErrReset, Message: "the connection attempt was cancelled, because " + c.selection.Member.Name + " is not responding", Delivery: NotSent}
	case c.life.Err() != nil:
		return &Error{Kind: ErrReset, Message: "the connection attempt was cancelled, because " + c.selection.Member.Name + " is no longer the primary", Delivery: NotSent}
	case !isInTime && !errors.Is(err, ctx.Err()):
		return loginError{ctx.Err()} // The error of lib/pq only shows that its socket was closed.
	}
	return err
}

// loginError is the error of a context or a connection that ended during a login.
type loginError struct{ cause error }

func (e loginError) Error() string { return e.cause.Error() + " while logging in" }
func (e loginError) Unwrap() error { return e.cause }

var errCut = errors.New("cut")

// begin returns the context for a call that waits for the server. It ends with the caller's context, or when the connection must be closed. done
// reports the error of the call, and returns the error for the caller.
func (c *conn) begin(caller context.Context) (ctx context.Context, done func(error) error) {
	ctx, cancel := context.WithCancelCause(caller)
	stop := context.AfterFunc(c.life, func() { cancel(errCut) })
	c.guard.Begin()
	return ctx, func(err error) error {
		defer cancel(nil)
		c.guard.End()
		if !stop() {
			// Even after a success: a former primary can acknowledge a write that is lost.
			return context.Cause(c.life)
		}
		if err != nil && caller.Err() == nil {
			c.report(err)
		}
		return err
	}
}

// report passes on the errors that concern the server.
func (c *conn) report(err error) {
	if state, _ := stateOf(err, true); state != readonly.State {
		if !c.isOpen() {
			c.watcher.ReportError(c.selection, err)
		}
		return
	}
	switch readonly.CauseOf(c.selection.HasPooler(), c.parameter) {
	case readonly.Standby:
		c.watcher.ReportError(c.selection, err)
	case readonly.Unknown:
		if c.selection.pool.isForWrites {
			c.isRetired.Store(true)
			unconnected := c.selection
			unconnected.Generation = 0 // patctl queries the member, and clears nothing.
			c.watcher.ReportError(unconnected, err)
		}
	}
}

// isReusable is false for a stale connection, and within a transaction, which the next caller would continue.
func (c *conn) isReusable() bool {
	return c.life.Err() == nil && !c.isRetired.Load() && !c.isInTransaction() && !c.isClosedByPgx() && c.watcher.IsCurrent(c.selection)
}

// mayCommit checks the permission first, because a cut can be among the lines that are waiting.
func (c *conn) mayCommit() bool {
	return c.watcher.MayWrite(c.selection) && c.life.Err() == nil
}

// refuse cuts the connection instead of sending a statement, and returns notSent. If a statement of the program has ended its sql.Tx, the outcome
// is unknown instead: that may have been a commit, which a repetition would duplicate.
func (c *conn) refuse(notSent error) error {
	hasEndedItself := c.hasTx && (c.ownCommit.Load() || transactionStatus(c.Conn, c.pgx) == transaction.StatusIdle)
	c.cut(CutError(c.selection)) // The server rolls back, and nothing waits for a hung host.
	if hasEndedItself {
		return context.Cause(c.life)
	}
	return notSent
}

// beginStatement is begin for a statement that can write, and so can commit. lib/pq returns driver.ErrBadConn even after it has sent the
// statement. database/sql would then run the statement a second time.
func (c *conn) beginStatement(caller context.Context, query string) (context.Context, func(error) error, error) {
	if !c.selection.pool.isForWrites {
		ctx, done := c.begin(caller)
		return ctx, done, nil
	}
	if !c.mayCommit() {
		message := "the statement was not sent, because " + c.selection.Member.Name + " may no longer be the primary"
		return nil, nil, c.refuse(&Error{Kind: ErrReset, Message: message, Delivery: NotSent})
	}
	if c.hasTx && transaction.HasCommit(query) {
		c.ownCommit.Store(true)
	}
	ctx, done := c.begin(caller)
	return ctx, func(err error) error {
		if err = done(err); errors.Is(err, driver.ErrBadConn) {
			return &Error{Kind: ErrReset, Message: "the connection to " + c.selection.Member.Name + " ended during a statement", Delivery: MayHaveBeenSent}
		}
		return unlessCancelled(caller, err)
	}, nil
}

// unlessCancelled replaces a success after the end of the context. lib/pq then sends a cancel request, and waits for the response. If the commit was
// waiting for a synchronous standby, PostgreSQL confirms it, although a failover would lose it.
func unlessCancelled(caller context.Context, err error) error {
	if err == nil {
		return caller.Err()
	}
	return err
}

// IsValid is called when the connection comes back to the pool.
func (c *conn) IsValid() bool {
	inner, isValidator := c.Conn.(driver.Validator)
	return c.isReusable() && (!isValidator || inner.IsValid())
}

// ResetSession is called before the connection is handed out again.
func (c *conn) ResetSession(ctx context.Context) error {
	if !c.isReusable() || c.socket != nil && HasEnded(c.socket) {
		return driver.ErrBadConn
	}
	inner, isResetter := c.Conn.(driver.SessionResetter)
	if !isResetter {
		return nil
	}
	ctx, done := c.begin(ctx)
	err := inner.ResetSession(ctx)
	if done(nil) != nil || err != nil { // Not reported, because the program may have left a transaction open.
		return driver.ErrBadConn
	}
	return nil
}

func (c *conn) Close() error {
	if c.isClosedByPgx() && c.selection.pool.isForWrites && c.life.Err() == nil {
		socket.AwaitCancel(c.pgx.CleanupDone())
	}
	c.forget()
	return c.Conn.Close()
}

// Unwrap returns the driver's connection, for use within sql.Conn.Raw.
func (c *conn) Unwrap() driver.Conn { return c.Conn }

func (c *conn) Ping(ctx context.Context) error {
	inner, isPinger := c.Conn.(driver.Pinger)
	if !isPinger {
		return nil
	}
	ctx, done := c.begin(ctx)
	return done(inner.Ping(ctx))
}

func (c *conn) CheckNamedValue(value *driver.NamedValue) error {
	if inner, isChecker := c.Conn.(driver.NamedValueChecker); isChecker {
		return inner.CheckNamedValue(value)
	}
	return driver.ErrSkip
}

func (c *conn) ExecContext(ctx context.Context, query string, args []driver.NamedValue) (driver.Result, error) {
	inner, isExecer := c.Conn.(driver.ExecerContext)
	if !isExecer {
		return nil, driver.ErrSkip
	}
	ctx, done, err := c.beginStatement(ctx, query)
	if err != nil {
		return nil, err
	}
	result, err := inner.ExecContext(ctx, query, args)
	return result, done(err)
}

func (c *conn) QueryContext(ctx context.Context, query string, args []driver.NamedValue) (driver.Rows, error) {
	inner, isQueryer := c.Conn.(driver.QueryerContext)
	if !isQueryer {
		return nil, driver.ErrSkip
	}
	ctx, done, err := c.beginStatement(ctx, query)
	if err != nil {
		return nil, err
	}
	return newRows(done)(inner.QueryContext(ctx, query, args))
}

func (c *conn) Prepare(query string) (driver.Stmt, error) {
	return c.PrepareContext(context.Background(), query)
}

func (c *conn) PrepareContext(ctx context.Context, query string) (driver.Stmt, error) {
	if c.skipsPrepare != nil && c.skipsPrepare(query) {
		return unprepared{c, query}, nil
	}
	ctx, done := c.begin(ctx)
	var prepared driver.Stmt
	var err error
	if inner, isPreparer := c.Conn.(driver.ConnPrepareContext); isPreparer {
		prepared, err = inner.PrepareContext(ctx, query)
	} else {
		prepared, err = c.Conn.Prepare(query)
	}
	if err = done(err); err != nil {
		return nil, err
	}
	return &stmt{prepared, c, query}, nil
}

func (c *conn) Begin() (driver.Tx, error) { return c.BeginTx(context.Background(), driver.TxOptions{}) }

// BeginTx keeps its context until the end of the transaction, because drivers use it until then.
func (c *conn) BeginTx(caller context.Context, options driver.TxOptions) (driver.Tx, error) {
	inner, isBeginner := c.Conn.(driver.ConnBeginTx)
	if !isBeginner && (options.ReadOnly || options.Isolation != driver.IsolationLevel(sql.LevelDefault)) {
		return nil, errors.New("patroni: the driver does not support these transaction options")
	}
	ctx, done := c.begin(caller)
	var begun driver.Tx
	var err error
	if isBeginner {
		begun, err = inner.BeginTx(ctx, options)
	} else {
		//lint:ignore SA1019 Such a driver has no other function.
		begun, err = c.Conn.Begin()
	}
	if err != nil {
		return nil, done(err)
	}
	c.guard.End() // An idle transaction does not wait for the server.
	c.hasTx = true
	c.ownCommit.Store(false)
	return &tx{begun, c, caller, done}, nil
}

type tx struct {
	driver.Tx
	conn   *conn
	caller context.Context
	done   func(error) error
}

func (t *tx) Commit() error {
	c := t.conn
	if !c.selection.pool.isForWrites {
		return t.end(t.Tx.Commit)
	}
	if c.mayCommit() {
		return unlessCancelled(t.caller, t.end(t.Tx.Commit))
	}
	err := c.refuse(transaction.Refused(&Error{Kind: ErrReset, Message: transaction.RefusalMessage(c.selection.Member.Name), Delivery: NotSent}))
	_ = t.Rollback()
	return err
}

func (t *tx) Rollback() error { return t.end(t.Tx.Rollback) }

func (t *tx) end(statement func() error) error {
	t.conn.hasTx = false
	t.conn.guard.Begin()
	return t.done(statement())
}
