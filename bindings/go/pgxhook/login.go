package pgxhook

import (
	"context"
	"errors"
	"io"
	"net"
	"strconv"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"
	"github.com/jackc/pgx/v5/pgxpool"

	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/internal/login"
)

const (
	checkTime   = 30 * time.Second // For the identity query. pgxpool has no deadline for a new connection.
	goodbyeTime = time.Second      // For the end of a trial login.
)

// follower chooses the servers of one pool.
//
// pgxpool never repeats a failed login. So unless a server is known to accept logins, BeforeConnect waits until a trial login succeeds.
type follower struct {
	watcher  *patroni.Watcher
	target   patroni.Target
	selector *patroni.PoolSelector
	config   *pgxpool.Config

	accepting sync.Map // The addresses whose last login has succeeded, and that have lost no connection since.
}

// trialKey is in the context of BeforeConnect for a trial login. Its value is the selection.
type trialKey struct{}

func addressOf(selection patroni.Selection) string {
	return net.JoinHostPort(selection.Host, strconv.Itoa(selection.Port))
}

// choose waits for a member that accepts logins. ctx ends when the pool is closed.
//
// The wait ends with the caller of Acquire, but a running login continues. Otherwise, callers with short deadlines would never fill the pool.
func (f *follower) choose(ctx context.Context, config *pgx.ConnConfig, isInBackground bool) (chosen patroni.Selection, err error) {
	if selection, isTrial := ctx.Value(trialKey{}).(patroni.Selection); isTrial {
		return selection, nil
	}
	wait, cancel := withCaller(ctx, endOfWait(ctx))
	defer cancel()
	if chosen, err = f.selector.Select(wait); err != nil {
		return chosen, err
	}
	if isInBackground {
		wait, cancel = context.WithTimeout(wait, backgroundRetries)
		defer cancel()
	}
	err = f.selector.Connect(wait, chosen, func(selection patroni.Selection) error {
		chosen = selection
		if _, isAccepting := f.accepting.Load(addressOf(selection)); isAccepting {
			return nil
		}
		return f.tryLogin(ctx, config.Copy(), selection)
	})
	return chosen, err
}

// tryLogin logs in as the pool does, and logs out. It calls the whole chain of BeforeConnect, because a later hook can set the password or a tunnel.
func (f *follower) tryLogin(ctx context.Context, config *pgx.ConnConfig, selection patroni.Selection) error {
	if err := f.config.BeforeConnect(context.WithValue(ctx, trialKey{}, selection), config); err != nil {
		return err
	}
	config.AfterConnect = nil
	conn, err := pgx.ConnectConfig(ctx, config) // The program's tracer sees the attempt.
	if err != nil {
		return err
	}
	logOut(ctx, conn.PgConn())
	return nil
}

// logOut waits until the server has ended the session, which could otherwise take the last free connection from the next login.
func logOut(ctx context.Context, conn *pgconn.PgConn) {
	raw, err := conn.Hijack()
	if err != nil {
		conn.Close(ctx)
		return
	}
	defer raw.Conn.Close()
	_ = raw.Conn.SetDeadline(time.Now().Add(goodbyeTime))
	raw.Frontend.Send(&pgproto3.Terminate{})
	if raw.Frontend.Flush() == nil {
		_, _ = io.Copy(io.Discard, raw.Conn)
	}
}

// configure prepares the config of one connection. ctx ends when the pool is closed.
func (f *follower) configure(ctx context.Context, config *pgx.ConnConfig, selection patroni.Selection) error {
	if err := setAddress(config, selection); err != nil {
		return err
	}
	if selection.NeedsPoolerMode() {
		setPoolerMode(config)
	}
	s := newSession(f, selection)
	s.install(&config.Config)
	validate := config.ValidateConnect
	config.ValidateConnect = func(attempt context.Context, conn *pgconn.PgConn) error {
		if validate != nil {
			if err := validate(attempt, conn); err != nil {
				return err
			}
		}
		return s.confirm(ctx, conn) // Without ConnectTimeout, because the query can wait in the queue of a pooler.
	}
	return nil
}

// confirm follows the login. It fails if the connection is stale, or has reached another cluster.
func (s *session) confirm(ctx context.Context, conn *pgconn.PgConn) error {
	s.opened(conn)
	ctx, cancel := context.WithTimeout(ctx, checkTime)
	defer cancel()
	isCurrent := func() bool { return s.watcher.IsCurrent(s.selection) }
	isStillCurrent, err := login.WhileCurrent(ctx, isCurrent, func(ctx context.Context) error { return s.checkIdentity(ctx, conn) })
	if !isStillCurrent {
		err = &patroni.Error{Kind: patroni.ErrReset, Message: login.StaleMessage(s.selection.Member.Name), Delivery: patroni.NotSent}
	}
	if err != nil {
		s.rejection.Store(&err)
		s.doubtServer()
		return err
	}
	s.accepting.Store(addressOf(s.selection), true)
	return nil
}

func (s *session) checkIdentity(ctx context.Context, conn *pgconn.PgConn) error {
	err := s.selector.CheckIdentity(ctx, s.selection, func(query string) (string, error) { return queryValue(ctx, conn, query) })
	if patroni.OutcomeIsUnknown(err) { // The connection has ended, but the program has sent nothing.
		message := "the new connection to " + s.selection.Member.Name + " has failed: " + err.Error()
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
