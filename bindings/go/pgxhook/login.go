package pgxhook

import (
	"context"
	"errors"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/internal/login"
)

const checkTime = 30 * time.Second // For the identity query. pgxpool has no deadline for a new connection.

// logins opens the connections of one pool.
//
// pgxpool never repeats a failed login, and has no hook that could. So the logins happen in BeforeConnect, and pgx gets the open connection.
type logins struct {
	watcher  *patroni.Watcher
	target   patroni.Target
	selector *patroni.PoolSelector
}

// connect changes the config so that pgx gets a new connection to the cluster. ctx ends when the pool is closed.
//
// The wait ends with the caller of Acquire, but a running login continues. Otherwise, callers with short deadlines would never fill the pool.
func (l *logins) connect(ctx context.Context, config *pgx.ConnConfig) error {
	wait, cancel := withCaller(ctx)
	defer cancel()
	return l.selector.Connect(wait, func(selection patroni.Selection) error {
		attempt := config.Copy()
		if err := setAddress(attempt, selection); err != nil {
			return err
		}
		attempt.AfterConnect = nil // The program's hook must not run on a wrong server.
		opened, err := l.logIn(ctx, &attempt.Config, selection)
		if err != nil {
			return err
		}
		attempt.AfterConnect = config.AfterConnect
		*config = *attempt
		handOver(opened, config)
		return nil
	})
}

// logIn makes one attempt. It adds the hooks of the session to the config.
func (l *logins) logIn(ctx context.Context, config *pgconn.Config, selection patroni.Selection) (*pgconn.HijackedConn, error) {
	s := newSession(l.watcher, selection, l.target)
	s.install(config)
	conn, err := pgconn.ConnectConfig(ctx, config)
	if err != nil {
		return nil, err
	}
	s.opened(conn)

	ctx, cancel := context.WithTimeout(ctx, checkTime)
	defer cancel()
	isCurrent := func() bool { return l.watcher.IsCurrent(selection) }
	isStillCurrent, err := login.WhileCurrent(ctx, isCurrent, func(ctx context.Context) error { return l.check(ctx, selection, conn) })
	if !isStillCurrent {
		err = &patroni.Error{Kind: patroni.ErrReset, Message: login.StaleMessage(selection.Member.Name), Delivery: patroni.NotSent}
	}
	if err != nil {
		conn.Close(ctx)
		return nil, err
	}
	return conn.Hijack()
}

// check confirms the cluster, and leaves no unread data in the connection.
func (l *logins) check(ctx context.Context, selection patroni.Selection, conn *pgconn.PgConn) error {
	err := l.selector.CheckIdentity(ctx, selection, func(query string) (string, error) { return queryValue(ctx, conn, query) })
	if err == nil {
		err = conn.SyncConn(ctx)
	}
	if patroni.OutcomeIsUnknown(err) { // The connection has ended, but the program has sent nothing.
		message := "the new connection to " + selection.Member.Name + " has failed: " + err.Error()
		return &patroni.Error{Kind: patroni.ErrReset, Message: message, Delivery: patroni.NotSent}
	}
	return err
}

// queryValue uses the simple protocol, which works in every mode of PgBouncer.
func queryValue(ctx context.Context, conn *pgconn.PgConn, query string) (string, error) {
	results, err := conn.Exec(ctx, query).ReadAll()
	var refusal *pgconn.PgError
	if errors.As(err, &refusal) && !conn.IsClosed() {
		return "", nil
	}
	if err != nil || len(results) == 0 || len(results[0].Rows) == 0 || len(results[0].Rows[0]) == 0 {
		return "", err
	}
	return string(results[0].Rows[0][0]), nil
}
