package pgxhook

import (
	"context"
	"errors"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/internal/transaction"
)

// TransactionOptions are the options of RunTransaction. The zero value has the defaults.
type TransactionOptions struct {
	pgx.TxOptions
	MaxAttempts uint // Including the first. 0 means 3.
}

// RunTransaction is patroni.RunTransaction for pgxpool. It repeats a transaction that has certainly failed, and never a commit whose outcome is
// unknown. work must have no effect outside of the transaction, and must neither commit nor roll back. It can use tx.Begin for a savepoint.
func RunTransaction(ctx context.Context, pool *pgxpool.Pool, options TransactionOptions, work func(context.Context, pgx.Tx) error) error {
	acquire := func(ctx context.Context) (transaction.Session[pgx.Tx], error) {
		conn, err := pool.Acquire(asCaller(ctx))
		return &poolSession{conn: conn, options: options.TxOptions}, err
	}
	loop := transaction.Loop[pgx.Tx]{
		Acquire: acquire, MaxAttempts: options.MaxAttempts, ErrorIsRetryable: patroni.ErrorIsRetryable, OutcomeIsUnknown: patroni.OutcomeIsUnknown,
		IsFailedLogin: func(err error) bool { return errors.As(err, new(*pgconn.ConnectError)) },
	}
	return loop.Run(ctx, work)
}

var errSkippedStandby = errors.New("the commit was cancelled while it waited for a synchronous standby, so a failover can discard it")

type poolSession struct {
	conn    *pgxpool.Conn
	options pgx.TxOptions
	tx      pgx.Tx

	hasOwnCommit bool
}

func (s *poolSession) Begin(ctx context.Context) (tx pgx.Tx, err error) {
	s.tx, err = s.conn.BeginTx(ctx, s.options)
	return watchedTx{s.tx, s}, err
}

func (s *poolSession) IsForWrites() bool {
	own := sessionOf(s.conn.Conn())
	return s.options.AccessMode != pgx.ReadOnly && (own == nil || own.isForWrites)
}

func (s *poolSession) HasOwnCommit() bool { return s.hasOwnCommit }

func (s *poolSession) State() (status byte, isClosed bool) {
	conn := s.conn.Conn().PgConn()
	if conn.IsBusy() {
		return transaction.StatusBusy, false
	}
	return conn.TxStatus(), conn.IsClosed() || patroni.HasEnded(conn.Conn())
}

func (s *poolSession) Commit(ctx context.Context) error {
	own := sessionOf(s.conn.Conn())
	if own == nil {
		return endError(s.tx.Commit(ctx))
	}
	if own.mayCommit() {
		own.hasSkippedStandby.Store(false)
		if err := s.tx.Commit(ctx); err != nil || !own.hasSkippedStandby.Load() {
			return endError(err)
		}
		return errSkippedStandby
	}
	if err := s.Rollback(ctx); errors.Is(err, transaction.ErrEnded) {
		return err
	}
	message := transaction.RefusalMessage(own.selection.Member.Name)
	return transaction.Refused(&patroni.Error{Kind: patroni.ErrReset, Message: message, Delivery: patroni.NotSent})
}

func (s *poolSession) Rollback(ctx context.Context) error { return endError(s.tx.Rollback(ctx)) }

func endError(err error) error {
	if errors.Is(err, pgx.ErrTxClosed) {
		return transaction.ErrEnded
	}
	return err
}

func (s *poolSession) IsInRecovery(ctx context.Context) (bool, error) {
	value, err := queryValue(ctx, s.conn.Conn().PgConn(), transaction.RecoveryQuery)
	return value == "t", err
}

func (s *poolSession) Release() { s.conn.Release() }
