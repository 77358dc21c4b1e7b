package drivertest

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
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

func TestPqBehindAPoolerNeedsBinaryParameters(t *testing.T) {
	watcher, port := watch(t, serve(t)), patroni.BackendPort(6432)
	for dsn, isRefused := range map[string]bool{
		fakeDSN: true, "password='binary_parameters=yes'": true, fakeDSN + "&binary_parameters=yes": false, "user=app binary_parameters=no": false,
	} {
		_, err := patroni.NewConnector(watcher, pq.NewConnector, dsn, patroni.Primary, port)
		if isRefused != (err != nil) || isRefused && (!errors.Is(err, patroni.ErrConfig) || !strings.Contains(err.Error(), "binary_parameters=yes")) {
			t.Error(dsn, ": ", err)
		}
	}
	if _, err := patroni.NewConnector(watcher, openPgx, fakeDSN, patroni.Primary, port); err != nil {
		t.Error("pgx needs no setting: ", err)
	}
}
