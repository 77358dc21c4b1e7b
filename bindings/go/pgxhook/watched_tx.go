package pgxhook

import (
	"context"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"libpatroni.internal/patroni/internal/transaction"
)

// watchedTx notices a COMMIT statement of the function of RunTransaction.
type watchedTx struct {
	pgx.Tx
	session *poolSession
}

func (t watchedTx) note(sql string) {
	if transaction.HasCommit(sql) {
		t.session.hasOwnCommit = true
	}
}

func (t watchedTx) Begin(ctx context.Context) (pgx.Tx, error) {
	savepoint, err := t.Tx.Begin(ctx)
	if err != nil {
		return nil, err
	}
	return watchedTx{savepoint, t.session}, nil
}

func (t watchedTx) Exec(ctx context.Context, sql string, arguments ...any) (pgconn.CommandTag, error) {
	t.note(sql)
	return t.Tx.Exec(ctx, sql, arguments...)
}

func (t watchedTx) Query(ctx context.Context, sql string, arguments ...any) (pgx.Rows, error) {
	t.note(sql)
	return t.Tx.Query(ctx, sql, arguments...)
}

func (t watchedTx) QueryRow(ctx context.Context, sql string, arguments ...any) pgx.Row {
	t.note(sql)
	return t.Tx.QueryRow(ctx, sql, arguments...)
}

func (t watchedTx) SendBatch(ctx context.Context, batch *pgx.Batch) pgx.BatchResults {
	for _, query := range batch.QueuedQueries {
		t.note(query.SQL)
	}
	return t.Tx.SendBatch(ctx, batch)
}
