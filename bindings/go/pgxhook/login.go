package pgxhook

import (
	"context"
	"errors"
	"net"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/internal/login"
)

const checkTime = 30 * time.Second // For the identity query. pgxpool has no deadline for a new connection.

// opening opens one connection of a pool, in two steps:
//
//  1. In BeforeConnect, prepare selects a member. Later hooks of the program see its address, and can change the config.
//  2. When pgx starts to connect, connect logs in with the final config, as often as necessary. handover gives pgx the open connection.
//
// pgxpool never repeats a failed login, and the fallbacks of pgx cannot replace the second step. Their number and their names for TLS are fixed before
// the first attempt, and errors.As finds the first of their errors instead of the last. A trial login cannot either: the server can stop after it.
type opening struct {
	watcher        *patroni.Watcher
	target         patroni.Target
	selector       *patroni.PoolSelector
	end            time.Time // Of the wait.
	isInBackground bool      // No call of Acquire is waiting.

	first        patroni.Selection
	hasOwnLogins bool // The second step has begun, so each attempt has its own session.
}

// prepare is the first step. ctx ends when the pool is closed.
func (o *opening) prepare(ctx context.Context, config *pgx.ConnConfig) (err error) {
	wait, cancel := withCaller(ctx, o.end)
	defer cancel()
	if o.first, err = o.selector.Select(wait); err != nil {
		return err
	}
	if err := setAddress(config, o.first); err != nil {
		return err
	}
	o.watchLoginOfPgx(&config.Config)
	config.Tracer = newHandover(config.Tracer, o.connect)
	return nil
}

// watchLoginOfPgx has an effect only if a later hook replaces the tracer. pgx then makes one attempt by itself, which also needs a session.
func (o *opening) watchLoginOfPgx(config *pgconn.Config) {
	own, watched := *config, *config
	s := newSession(o.watcher, o.first, o.target)
	s.install(&watched)
	hooks := func() *pgconn.Config {
		if o.hasOwnLogins {
			return &own
		}
		return &watched
	}
	config.LookupFunc = func(ctx context.Context, host string) ([]string, error) { return hooks().LookupFunc(ctx, host) }
	config.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
		return hooks().DialFunc(ctx, network, address)
	}
	config.OnPgError = func(conn *pgconn.PgConn, err *pgconn.PgError) bool {
		return hooks().OnPgError == nil || hooks().OnPgError(conn, err)
	}
	config.AfterConnect = func(ctx context.Context, conn *pgconn.PgConn) (err error) {
		if !o.hasOwnLogins {
			err = o.confirm(ctx, s, conn)
		}
		if err != nil || own.AfterConnect == nil {
			return err
		}
		return own.AfterConnect(ctx, conn)
	}
}

// connect is the second step. It gives the config the address and the hooks of the open connection.
//
// The wait ends with the caller of Acquire, but a running login continues. Otherwise, callers with short deadlines would never fill the pool.
func (o *opening) connect(ctx context.Context, config *pgx.ConnConfig) (opened *pgconn.HijackedConn, err error) {
	o.hasOwnLogins = true
	logIn := func(selection patroni.Selection) (err error) {
		attempt := config.Copy()
		if selection.Host != o.first.Host || selection.Port != o.first.Port {
			if err := setAddress(attempt, selection); err != nil {
				return err
			}
		}
		attempt.AfterConnect = nil // The program's hook must not run on a wrong server.
		if opened, err = o.logIn(ctx, &attempt.Config, selection); err == nil {
			attempt.AfterConnect = config.AfterConnect
			*config = *attempt
		}
		return err
	}
	if config.Host != o.first.Host || int(config.Port) != o.first.Port {
		err = logIn(o.first) // A later hook has changed the address. Its choice for another member is unknown.
		return opened, err
	}
	end := o.end
	if o.isInBackground {
		end = time.Now().Add(backgroundRetries)
	}
	wait, cancel := withCaller(ctx, end)
	defer cancel()
	err = o.selector.Connect(wait, o.first, logIn)
	return opened, err
}

// logIn makes one attempt. It adds the hooks of the session to the config.
func (o *opening) logIn(ctx context.Context, config *pgconn.Config, selection patroni.Selection) (*pgconn.HijackedConn, error) {
	s := newSession(o.watcher, selection, o.target)
	s.install(config)
	conn, err := pgconn.ConnectConfig(ctx, config)
	if err != nil {
		return nil, err
	}
	if err := o.confirm(ctx, s, conn); err != nil {
		return nil, err
	}
	return conn.Hijack()
}

// confirm follows the login. It closes a connection that is stale, or has reached another cluster.
func (o *opening) confirm(ctx context.Context, s *session, conn *pgconn.PgConn) error {
	s.opened(conn)
	selection := s.selection
	ctx, cancel := context.WithTimeout(ctx, checkTime)
	defer cancel()
	isCurrent := func() bool { return o.watcher.IsCurrent(selection) }
	isStillCurrent, err := login.WhileCurrent(ctx, isCurrent, func(ctx context.Context) error { return o.check(ctx, selection, conn) })
	if !isStillCurrent {
		err = &patroni.Error{Kind: patroni.ErrReset, Message: login.StaleMessage(selection.Member.Name), Delivery: patroni.NotSent}
	}
	if err != nil {
		conn.Close(ctx)
	}
	return err
}

// check confirms the cluster, and leaves no unread data in the connection.
func (o *opening) check(ctx context.Context, selection patroni.Selection, conn *pgconn.PgConn) error {
	err := o.selector.CheckIdentity(ctx, selection, func(query string) (string, error) { return queryValue(ctx, conn, query) })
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
