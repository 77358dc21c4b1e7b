package pgxhook

import (
	"context"
	"errors"
	"net"
	"os"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/internal/readonly"
	"libpatroni.internal/patroni/internal/socket"
)

const (
	key = "libpatroni.internal/patroni" // In the CustomData of a connection.

	// A replica with a slower login is reported before the login ends, so that other connections use another replica. A login needs up to ten
	// round trips.
	slowLogin       = 500 * time.Millisecond
	loginRoundTrips = 10
)

// session is one connection of the pool, from the first attempt to connect.
type session struct {
	*follower
	selection   patroni.Selection
	slowLogin   time.Duration
	isOpen      atomic.Bool // The login has succeeded.
	isForWrites bool
	isRetired   atomic.Bool           // Only this connection is stale.
	rejection   atomic.Pointer[error] // Why the connection was not confirmed.
	link        *link                 // Set before isOpen. nil if the program's own hooks hide it.
	conn        *pgconn.PgConn        // Set before isOpen.

	hasSkippedStandby atomic.Bool // A commit has stopped waiting for its synchronous standby. PostgreSQL confirms it anyway.
}

func newSession(f *follower, selection patroni.Selection) *session {
	s := &session{follower: f, selection: selection, slowLogin: connectTime, isForWrites: f.target == patroni.Primary}
	if !s.isForWrites {
		s.slowLogin = slowLogin
		if roundTrip := selection.Member.RoundTrip; roundTrip != nil {
			s.slowLogin += loginRoundTrips * time.Duration(*roundTrip) * time.Microsecond
		}
	}
	return s
}

// sessionOf returns nil for a connection of a pool without Follow.
func sessionOf(conn *pgx.Conn) *session {
	if s, isOpen := conn.PgConn().CustomData()[key].(*session); isOpen {
		return s
	}
	if l := linkOf(conn.PgConn().Conn()); l != nil {
		return l.session
	}
	return nil
}

// isUsable reports whether a connection can be handed out. Connections from before Follow are always usable.
func isUsable(conn *pgx.Conn) bool {
	s := sessionOf(conn)
	if s == nil || !s.isRetired.Load() && s.watcher.IsCurrent(s.selection) && !patroni.HasEnded(conn.PgConn().Conn()) {
		return true
	}
	s.doubtServer()
	return false
}

// doubtServer makes the next connection to this server begin with a trial login.
func (s *session) doubtServer() { s.accepting.Delete(addressOf(s.selection)) }

// mayCommit checks the permission first, because a cut can be among the lines that are waiting.
func (s *session) mayCommit() bool {
	return s.watcher.MayWrite(s.selection) && s.cutError() == nil
}

// cutError returns nil unless the connection was closed while in use.
func (s *session) cutError() error {
	if s.link == nil || s.link.cutError.Load() == nil {
		return nil
	}
	return *s.link.cutError.Load()
}

// install sets the hooks in the config of this connection.
func (s *session) install(config *pgconn.Config) {
	dial, onError, onNotice := config.DialFunc, config.OnPgError, config.OnNotice
	if ip := s.selection.IP; ip != "" {
		config.LookupFunc = func(context.Context, string) ([]string, error) { return []string{ip}, nil }
	}
	config.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
		connect := func(ctx context.Context) (net.Conn, error) { return dial(ctx, network, address) }
		if rejection := s.rejection.Load(); rejection != nil { // pgx would log in to the same server again, without TLS.
			return nil, *rejection
		}
		if s.isOpen.Load() {
			return s.dialToCancel(ctx, connect)
		}
		return s.dial(ctx, connect)
	}
	config.OnNotice = func(conn *pgconn.PgConn, notice *pgconn.Notice) {
		if notice.Routine == "SyncRepWaitForLSN" { // That warning has no SQLSTATE of its own, and its text can be translated.
			s.hasSkippedStandby.Store(true)
		}
		if onNotice != nil {
			onNotice(conn, notice)
		}
	}
	config.OnPgError = func(conn *pgconn.PgConn, err *pgconn.PgError) bool {
		if err.SeverityUnlocalized != "ERROR" {
			s.doubtServer()
		}
		if err.Code == readonly.State {
			s.reportReadOnly(conn, err)
		} else {
			s.report(err)
		}
		return onError == nil || onError(conn, err)
	}
}

// opened is called after the login.
func (s *session) opened(conn *pgconn.PgConn) {
	if s.link = linkOf(conn.Conn()); s.link != nil {
		s.link.slow.Stop()
	}
	s.conn = conn
	s.isOpen.Store(true)
	conn.CustomData()[key] = s
}

func (s *session) dial(ctx context.Context, connect func(context.Context) (net.Conn, error)) (net.Conn, error) {
	slow := time.AfterFunc(s.slowLogin, func() { s.reportFailedLogin(os.ErrDeadlineExceeded) })
	dialing, cut := context.WithCancel(ctx)
	defer cut()
	stop := s.watcher.OnCut(s.selection, cut)
	conn, err := connect(dialing)
	stop()
	if err != nil {
		slow.Stop()
		if dialing.Err() != nil && ctx.Err() == nil {
			return nil, patroni.CutError(s.selection)
		}
		s.report(err)
		return nil, err
	}
	made := &link{Conn: conn, session: s, login: ctx, slow: slow}
	made.guard = s.watcher.NewHangGuard(s.selection, connect, made.cut)
	if made.guard == nil { // MaxHang replaces the limits of TCP.
		socket.LimitWaits(conn)
	}
	made.forget = s.watcher.OnCut(s.selection, func() { made.cut(patroni.CutError(s.selection)) })
	return made, nil
}

// dialToCancel is called when a statement is cancelled, and for each failed connection. pgxpool replaces the connection only after pgx has sent
// this request.
func (s *session) dialToCancel(ctx context.Context, connect func(context.Context) (net.Conn, error)) (net.Conn, error) {
	if ctx.Value(detachedKey{}) != nil {
		return socket.DialToCancel(ctx, connect, func(error) {})
	}
	if err := s.cutError(); err != nil {
		go s.cancelDetached()
		return nil, err
	}
	return socket.DialToCancel(ctx, connect, func(err error) {
		s.reportFailedLogin(err)
		if s.link != nil {
			s.link.Conn.Close()
		}
	})
}

// detachedKey is in the context of cancelDetached.
type detachedKey struct{}

// cancelDetached cancels the statement of a connection that was cut. The host may be down, so the pool must not wait for that.
func (s *session) cancelDetached() {
	_ = s.conn.CancelRequest(context.WithValue(context.Background(), detachedKey{}, true))
}

func (s *session) report(err error) {
	if s.isOpen.Load() {
		s.watcher.ReportError(s.selection, err)
	} else {
		s.reportFailedLogin(err)
	}
}

func (s *session) reportReadOnly(conn *pgconn.PgConn, err error) {
	switch readonly.CauseOf(s.selection.HasPooler(), conn.ParameterStatus) {
	case readonly.Standby:
		s.report(err)
	case readonly.Unknown:
		if s.isForWrites {
			s.isRetired.Store(true)
			s.reportFailedLogin(err) // With this SQLSTATE, patctl only queries the member.
		}
	}
}

func (s *session) reportFailedLogin(err error) {
	s.doubtServer()
	failed := s.selection
	failed.Generation = 0
	s.watcher.ReportError(failed, err)
}

// link reports when the connection breaks.
type link struct {
	net.Conn
	session   *session
	login     context.Context
	slow      *time.Timer // Reports a login that takes too long.
	forget    func()
	isGivenUp atomic.Bool
	cutError  atomic.Pointer[error] // Why the connection was closed while in use.
	guard     *patroni.HangGuard
}

func linkOf(conn net.Conn) *link {
	for {
		switch outer := conn.(type) {
		case *link:
			return outer
		case interface{ NetConn() net.Conn }: // Such as a *tls.Conn.
			conn = outer.NetConn()
		default:
			return nil
		}
	}
}

// NetConn is for patroni.HasEnded.
func (l *link) NetConn() net.Conn { return l.Conn }

func (l *link) cut(reason error) {
	l.cutError.Store(&reason)
	l.session.doubtServer()
	l.Conn.Close()
}

// SetDeadline is called by pgx when a context has ended, and before it closes the connection. Errors after that do not concern the server.
func (l *link) SetDeadline(end time.Time) error {
	l.isGivenUp.Store(!end.IsZero())
	return l.Conn.SetDeadline(end)
}

func (l *link) Read(buffer []byte) (int, error) {
	l.guard.Begin()
	size, err := l.Conn.Read(buffer)
	l.guard.End()
	return size, l.check(err)
}

// Write checks the permission, because any statement can commit.
func (l *link) Write(text []byte) (int, error) {
	if s := l.session; l.cutError.Load() == nil && !s.watcher.MayWrite(s.selection) {
		l.cut(patroni.CutError(s.selection))
	}
	l.guard.Begin()
	size, err := l.Conn.Write(text)
	l.guard.End()
	return size, l.check(err)
}

func (l *link) check(err error) error {
	if err == nil {
		return nil
	}
	if reason := l.cutError.Load(); reason != nil {
		return *reason
	}
	isLogin := !l.session.isOpen.Load()
	if isLogin && !errors.Is(l.login.Err(), context.Canceled) || !isLogin && !l.isGivenUp.Load() {
		l.session.doubtServer()
		l.session.report(err)
	}
	return err
}

func (l *link) Close() error {
	l.slow.Stop()
	l.forget()
	return l.Conn.Close()
}
