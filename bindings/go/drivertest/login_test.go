package drivertest

import (
	"context"
	"database/sql/driver"
	"errors"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/jackc/pgx/v5/stdlib"
	"github.com/jackc/pgx/v5/tracelog"
	"github.com/lib/pq"

	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/patronitest"
	"libpatroni.internal/patroni/pgxhook"
)

func TestTemporaryRefusalsAreRepeated(t *testing.T) {
	forEachPool(t, func(t *testing.T, open openPool) {
		for message, state := range map[string]string{
			"the database system is starting up":                                  "57P03",
			"server login has been failing, try again later (server_login_retry)": "08P01",
			`database "password authentication failed" is disabled`:               "08P01",
		} {
			primary := serve(t)
			primary.refuse(2, state, message)
			if err := open(watch(t, primary), patroni.Primary)(within(t, time.Minute), ""); err != nil || primary.logins() != 3 {
				t.Errorf("%s: %d logins: %v", message, primary.logins(), err)
			}
		}
	})
}

func TestRejectedLoginsAreNotRepeated(t *testing.T) {
	forEachPool(t, func(t *testing.T, open openPool) {
		for message, state := range map[string]string{
			`database "the database system is starting up" does not exist`: "3D000",
			"SASL authentication failed":                                   "08P01",
			"no such database: no more connections allowed":                "08P01",
		} {
			primary := serve(t)
			primary.refuse(1, state, message)
			expectClass(t, message, open(watch(t, primary), patroni.Primary)(within(t, time.Minute), ""), false, false)
		}
	})
}

func TestAcquireEndsWithItsCaller(t *testing.T) {
	cluster := patronitest.New(t, patronitest.Database(serve(t).listener.Addr().String()))
	config := must(pgxpool.ParseConfig(simpleDSN))
	var traced atomic.Int64
	count := func(context.Context, tracelog.LogLevel, string, map[string]any) { traced.Add(1) }
	config.ConnConfig.Tracer = &tracelog.TraceLog{Logger: tracelog.LoggerFunc(count), LogLevel: tracelog.LogLevelInfo}
	pgxhook.Follow(config, cluster.Watch(), patroni.Primary)
	follow := config.BeforeConnect
	ended := make(chan error, 2)
	config.BeforeConnect = func(ctx context.Context, one *pgx.ConnConfig) error {
		err := follow(ctx, one)
		ended <- err
		return err
	}
	pool := must(pgxpool.NewWithConfig(t.Context(), config))
	defer pool.Close()

	cluster.Freeze("pg1")
	ctx, cancel := context.WithCancel(within(t, time.Hour))
	time.AfterFunc(100*time.Millisecond, cancel)
	if _, err := pool.Acquire(ctx); !errors.Is(err, context.Canceled) {
		t.Error(err)
	}
	if err := <-ended; !errors.Is(err, patroni.ErrCancelled) {
		t.Error("the wait has continued without its caller: ", err)
	}
	cluster.FailOver()
	before := traced.Load()
	if _, err := pool.Exec(within(t, time.Minute), ""); err != nil || traced.Load() == before {
		t.Error("the program's tracer must see the statement: ", err)
	}
}

func TestWrongBackendPort(t *testing.T) {
	watcher := watch(t, serve(t))
	err := pools["pgxpool"](t, watcher, patroni.Primary, patroni.BackendPort(70000))(within(t, time.Minute), "")
	if !errors.Is(err, patroni.ErrConfig) || !strings.Contains(err.Error(), "70000") {
		t.Error(err)
	}
	if _, err := patroni.NewConnector(watcher, openPgx, fakeDSN, patroni.Primary, patroni.BackendPort(0)); !errors.Is(err, patroni.ErrConfig) {
		t.Error(err)
	}
}

func TestModeBehindAPooler(t *testing.T) {
	primary := serve(t)
	watcher, port := watch(t, primary), patroni.BackendPort(primary.listener.Addr().(*net.TCPAddr).Port)
	for _, one := range []struct{ given, expected string }{
		{fakeDSN, "binary_parameters=yes"},
		{fakeDSN + "&binary_parameters=no", "binary_parameters=no"},
	} {
		var last string
		open := func(dsn string) (*pq.Connector, error) {
			last = dsn
			return pq.NewConnector(dsn)
		}
		if err := connect(t, watcher, open, one.given, patroni.Primary, port)(within(t, time.Minute), ""); err != nil || !strings.HasSuffix(last, one.expected) {
			t.Error(last, err)
		}
		if err := connect(t, watcher, open, fakeDSN, patroni.Primary)(within(t, time.Minute), ""); err != nil || strings.Contains(last, "binary") {
			t.Error("there is no pooler: ", last, err)
		}
	}
	inConfig := func(dsn string) (driver.Connector, error) {
		config := must(pgx.ParseConfig(dsn))
		config.DefaultQueryExecMode = pgx.QueryExecModeDescribeExec
		return stdlib.GetConnector(*config), nil
	}
	if err := connect(t, watcher, inConfig, fakeDSN, patroni.Primary, port)(within(t, time.Minute), ""); !errors.Is(err, patroni.ErrConfig) {
		t.Error("the unsafe mode must be refused: ", err)
	}
}
