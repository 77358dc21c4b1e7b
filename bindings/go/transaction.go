package patroni

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"

	"libpatroni.internal/patroni/internal/transaction"
)

// TransactionOptions are the options of RunTransaction. The zero value has the defaults.
type TransactionOptions struct {
	Isolation   sql.IsolationLevel
	ReadOnly    bool
	MaxAttempts uint // Including the first. 0 means 3.
}

// RunTransaction calls work in a transaction, and commits it if work returns nil. After an error or a panic, it rolls back.
//
// It repeats the transaction after a serialization failure or a deadlock, and if the connection or the primary is lost before the commit. So work
// must have no effect outside of the transaction, and must neither commit nor roll back. Wrap the errors of its statements with %w.
//
// work gets a context that is derived from ctx. Pass it to everything that work calls. If another RunTransaction with that context has committed on
// a primary, work is not repeated, and OutcomeIsUnknown is true instead of ErrorIsRetryable.
//
// Just before COMMIT, it checks Watcher.MayWrite, so a program that was frozen does not commit on a former primary.
//
// It never repeats a commit whose outcome is unknown. OutcomeIsUnknown is true for that error, for SQLSTATE 40003 and 08007 from any statement, and
// if work has ended the transaction itself. After any other error, the transaction was not committed, and ErrorIsRetryable reports whether a later
// call can succeed. Use errors.Is and errors.As for the cause.
func RunTransaction(ctx context.Context, db *sql.DB, options TransactionOptions, work func(context.Context, *sql.Tx) error) error {
	acquire := func(ctx context.Context) (transaction.Session[*sql.Tx], error) {
		connection, err := db.Conn(ctx)
		return &sqlSession{conn: connection, options: sql.TxOptions{Isolation: options.Isolation, ReadOnly: options.ReadOnly}}, err
	}
	loop := transaction.Loop[*sql.Tx]{Acquire: acquire, MaxAttempts: options.MaxAttempts, ErrorIsRetryable: ErrorIsRetryable, OutcomeIsUnknown: OutcomeIsUnknown}
	return loop.Run(ctx, work)
}

// sqlSession gives its transaction a context that can end only during Begin, Commit and Rollback. Otherwise, database/sql would roll back on its own,
// and sql.ErrTxDone would not show whether the program has committed.
type sqlSession struct {
	conn    *sql.Conn
	options sql.TxOptions
	tx      *sql.Tx
	own     *conn              // nil unless the pool has a Connector.
	cancel  context.CancelFunc // Of the transaction.
}

func (s *sqlSession) Begin(ctx context.Context) (tx *sql.Tx, err error) {
	_ = s.conn.Raw(func(raw any) error { // BeginTx returns the same error.
		s.own, _ = raw.(*conn)
		return nil
	})
	var life context.Context
	life, s.cancel = context.WithCancel(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, s.cancel)
	s.tx, err = s.conn.BeginTx(life, &s.options)
	if !stop() {
		return nil, ctx.Err()
	}
	return s.tx, err
}

func (s *sqlSession) IsForWrites() bool {
	return !s.options.ReadOnly && (s.own == nil || s.own.selection.pool.isForWrites)
}

func (s *sqlSession) State() (status byte, isClosed bool) {
	err := s.conn.Raw(func(raw any) error {
		connection, _ := raw.(driver.Conn)
		if own, isOwn := raw.(*conn); isOwn {
			connection, isClosed = own.Conn, own.life.Err() != nil || own.socket != nil && HasEnded(own.socket)
		}
		pgx := pgxOf(connection)
		validator, isValidator := connection.(driver.Validator)
		status = transactionStatus(connection, pgx)
		isClosed = isClosed || pgx != nil && pgx.IsClosed() || isValidator && !validator.IsValid()
		return nil
	})
	return status, isClosed || err != nil
}

func (s *sqlSession) HasOwnCommit() bool { return s.own != nil && s.own.ownCommit.Load() }

func (s *sqlSession) Commit(ctx context.Context) error   { return s.end(ctx, s.tx.Commit) }
func (s *sqlSession) Rollback(ctx context.Context) error { return s.end(ctx, s.tx.Rollback) }

func (s *sqlSession) end(ctx context.Context, statement func() error) error {
	stop := context.AfterFunc(ctx, s.cancel)
	err := statement()
	if stop() && errors.Is(err, sql.ErrTxDone) {
		return transaction.ErrEnded
	}
	return err
}

func (s *sqlSession) IsInRecovery(ctx context.Context) (isInRecovery bool, err error) {
	err = s.conn.QueryRowContext(ctx, transaction.RecoveryQuery).Scan(&isInRecovery)
	return isInRecovery, err
}

func (s *sqlSession) Release() {
	s.cancel()
	s.conn.Close()
}
