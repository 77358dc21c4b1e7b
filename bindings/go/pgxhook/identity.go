package pgxhook

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"libpatroni.internal/patroni"
)

const (
	checkTime  = 30 * time.Second // pgxpool has no deadline for a new connection.
	retryDelay = 100 * time.Millisecond
)

// identityCheck checks the new connections of one pool.
//
// pgxpool never repeats a failed login, but it replaces an unusable connection a few times. So a connection to a wrong server is retired instead,
// and its replacement waits until a trial login has reached the cluster.
type identityCheck struct {
	selector    *patroni.PoolSelector
	hasRejected atomic.Bool // The last connection.
}

// confirm returns false if the connection must be retired.
func (c *identityCheck) confirm(ctx context.Context, selection patroni.Selection, conn *pgconn.PgConn) (bool, error) {
	ctx, cancel := context.WithTimeout(ctx, checkTime)
	defer cancel()
	err := c.selector.CheckIdentity(ctx, selection, func(query string) (string, error) { return queryValue(ctx, conn, query) })
	if err != nil && !errors.Is(err, patroni.ErrConflict) {
		return false, err
	}
	c.hasRejected.Store(err != nil)
	return err == nil, nil
}

// awaitCluster returns immediately unless the last connection was rejected.
func (c *identityCheck) awaitCluster(ctx context.Context, config *pgx.ConnConfig, next func(context.Context) (*session, error)) error {
	ctx, cancel := context.WithTimeout(ctx, checkTime)
	defer cancel()
	for c.hasRejected.Load() {
		time.Sleep(retryDelay)
		s, err := next(ctx)
		if err != nil {
			return err
		}
		trial := config.Copy()
		trial.AfterConnect = nil
		if err := setAddress(trial, s.selection); err != nil {
			return err
		}
		s.install(&trial.Config)
		conn, err := pgconn.ConnectConfig(ctx, &trial.Config)
		if err != nil {
			return err
		}
		conn.Close(ctx)
	}
	return nil
}

// queryValue uses the simple protocol, which works with PgBouncer.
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
