package drivertest

import (
	"context"
	"errors"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/multitracer"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/pgxhook"
)

type recorder struct {
	queries    atomic.Int64
	loginError atomic.Value // Its text.
}

func (r *recorder) TraceQueryStart(ctx context.Context, _ *pgx.Conn, _ pgx.TraceQueryStartData) context.Context {
	r.queries.Add(1)
	return ctx
}

func (*recorder) TraceQueryEnd(context.Context, *pgx.Conn, pgx.TraceQueryEndData) {}

func (*recorder) TraceConnectStart(ctx context.Context, _ pgx.TraceConnectStartData) context.Context {
	return ctx
}

func (r *recorder) TraceConnectEnd(_ context.Context, data pgx.TraceConnectEndData) {
	if data.Err != nil {
		r.loginError.Store(data.Err.Error())
	}
}

// chain adds a BeforeConnect that runs after the existing one.
func chain(config *pgxpool.Config, change func(*pgx.ConnConfig)) {
	earlier := config.BeforeConnect
	config.BeforeConnect = func(ctx context.Context, one *pgx.ConnConfig) error {
		if earlier != nil {
			if err := earlier(ctx, one); err != nil {
				return err
			}
		}
		change(one)
		return nil
	}
}

func poolWith(t *testing.T, watcher *patroni.Watcher, target patroni.Target, before, after func(*pgxpool.Config)) *pgxpool.Pool {
	config := must(pgxpool.ParseConfig(simpleDSN))
	before(config)
	pgxhook.Follow(config, watcher, target)
	after(config)
	pool := must(pgxpool.NewWithConfig(t.Context(), config))
	t.Cleanup(pool.Close)
	return pool
}

func unchanged(*pgxpool.Config) {}

func TestHooksBeforeAndAfterFollow(t *testing.T) {
	for _, order := range []string{"before", "after"} {
		t.Run(order, func(t *testing.T) {
			tracer, primary := new(recorder), serve(t)
			var dials, hooks atomic.Int64
			before, after := unchanged, func(config *pgxpool.Config) {
				config.ConnConfig.Tracer = tracer
				config.AfterConnect = func(context.Context, *pgx.Conn) error { hooks.Add(1); return nil }
				chain(config, func(one *pgx.ConnConfig) {
					one.User = "rotated"
					dial := one.DialFunc
					one.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
						dials.Add(1)
						return dial(ctx, network, address)
					}
					one.AfterConnect = func(context.Context, *pgconn.PgConn) error { hooks.Add(1); return nil }
				})
			}
			if order == "before" {
				before, after = after, before
			}
			pool := poolWith(t, watch(t, primary), patroni.Primary, before, after)

			primary.refuse(1, "28P01", "wrong password")
			err := pool.Ping(within(t, time.Minute))
			if _, isOfPgx := err.(*pgconn.ConnectError); !isOfPgx || strings.Count(err.Error(), "failed to connect") != 1 {
				t.Fatal("the error must be that of pgx: ", err)
			}
			if traced := tracer.loginError.Load(); traced != err.Error() {
				t.Error("the tracer must see the failed login: ", traced)
			}

			primary.refuse(2, "57P03", "the database system is starting up")
			conn := must(pool.Acquire(within(t, time.Minute)))
			defer conn.Release()
			if _, err := conn.Exec(t.Context(), ""); err != nil || tracer.queries.Load() != 1 || conn.Conn().Config().Tracer != tracer {
				t.Error("the connection must have the program's tracer: ", err)
			}
			if primary.logins() != 4 || dials.Load() != 5 || hooks.Load() != 2 || primary.started[3]["user"] != "rotated" {
				t.Errorf("%d dials, %d calls of AfterConnect, logins: %v", dials.Load(), hooks.Load(), primary.started)
			}
		})
	}
}

func TestLaterHookSeesAndChangesTheAddress(t *testing.T) {
	primary, proxy := serve(t), serve(t)
	portOf := func(s *server) uint16 { return uint16(s.listener.Addr().(*net.TCPAddr).Port) }
	pool := poolWith(t, watch(t, primary), patroni.Primary, unchanged, func(config *pgxpool.Config) {
		chain(config, func(one *pgx.ConnConfig) {
			if one.Port == portOf(primary) {
				one.Port = portOf(proxy)
			}
		})
	})
	if err := pool.Ping(within(t, time.Minute)); err != nil || primary.logins() != 0 || proxy.logins() != 1 {
		t.Error(primary.logins(), proxy.logins(), err)
	}
}

func TestLaterHookSetsATracer(t *testing.T) {
	for name, set := range map[string]func(*pgx.ConnConfig, *recorder){
		"replaced": func(one *pgx.ConnConfig, own *recorder) { one.Tracer = own },
		"extended": func(one *pgx.ConnConfig, own *recorder) { one.Tracer = multitracer.New(one.Tracer, own) },
	} {
		tracer, primary := new(recorder), serve(t)
		watcher := watch(t, primary)
		earlier := func(config *pgxpool.Config) { config.ConnConfig.Tracer = new(recorder) }
		pool := poolWith(t, watcher, patroni.Primary, earlier, func(config *pgxpool.Config) {
			chain(config, func(one *pgx.ConnConfig) { set(one, tracer) })
		})
		if _, err := pool.Exec(within(t, time.Minute), ""); err != nil || tracer.queries.Load() != 1 || primary.logins() != 1 {
			t.Error(name, tracer.queries.Load(), primary.logins(), err)
		}
		watcher.Close()
		if err := pool.Ping(within(t, time.Minute)); !errors.Is(err, patroni.ErrClosed) {
			t.Error(name, ": a stale connection was handed out: ", err)
		}
	}
}

// pgxpool does not repeat a login, and a server that has accepted the last one gets no trial.
func TestLoginFailsAfterTheWait(t *testing.T) {
	primary := serve(t)
	pool := adapters["pgxpool"](t, watch(t, primary), simpleDSN)
	if err := pool.connect(within(t, time.Minute)); err != nil {
		t.Fatal(err)
	}
	primary.refuse(3, "57P03", "the database system is shutting down")
	expectClass(t, "Acquire", pool.connect(within(t, time.Minute)), true, false)
	if err := pool.connect(within(t, time.Minute)); err != nil {
		t.Error("the next call must wait: ", err)
	}
	primary.refuse(3, "08P01", "server login has been failing")
	primary.fail("commit", 0, "", "")
	if err := pool.run(within(t, time.Minute), 0, func(tx) error { return nil }); err != nil {
		t.Error("RunTransaction must repeat the login: ", err)
	}
}

func TestCloseEndsAWaitingLogin(t *testing.T) {
	primary := serve(t)
	primary.refuse(100000, "57P03", "the database system is starting up")
	pool := poolWith(t, watch(t, primary), patroni.Primary, unchanged, unchanged)
	ctx, ended := within(t, time.Hour), make(chan error)
	go func() { ended <- pool.Ping(ctx) }()
	waitUntil(t, "the login is repeated", func() bool { return primary.logins() > 1 })
	pool.Close()
	if err := <-ended; err == nil {
		t.Error("the server has refused each login")
	}
}

// Close waits for the connections that pgxpool opens in the background, and does not cancel them.
func TestMinConnsDelayCloseOnlyBriefly(t *testing.T) {
	primary := serve(t)
	primary.refuse(1000, "57P03", "the database system is starting up")
	pool := poolWith(t, watch(t, primary), patroni.Primary, unchanged, func(config *pgxpool.Config) { config.MinConns = 1 })
	waitUntil(t, "the pool connects", func() bool { return primary.logins() > 0 })
	pool.Close()
	if count := primary.logins(); count > 60 { // At most ten in a second.
		t.Errorf("Close has waited for %d logins", count)
	}
}
