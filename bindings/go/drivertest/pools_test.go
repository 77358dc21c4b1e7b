package drivertest

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/jackc/pgx/v5/stdlib"
	"github.com/lib/pq"

	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/pgxhook"
)

const (
	fakeDSN   = "postgres://app@/shop?sslmode=disable"
	simpleDSN = fakeDSN + "&default_query_exec_mode=simple_protocol" // For pgx.
)

// execute runs a statement on a connection of a pool.
type execute func(ctx context.Context, query string) error

type openPool func(*patroni.Watcher, patroni.Target, ...patroni.SelectOption) execute

var pools = map[string]func(t testing.TB, watcher *patroni.Watcher, target patroni.Target, options ...patroni.SelectOption) execute{
	"pgxpool": func(t testing.TB, watcher *patroni.Watcher, target patroni.Target, options ...patroni.SelectOption) execute {
		pool := openPgxpool(t, watcher, simpleDSN, target, options...)
		return func(ctx context.Context, query string) error {
			_, err := pool.Exec(ctx, query)
			return err
		}
	},
	"OpenDBFromPool": func(t testing.TB, watcher *patroni.Watcher, target patroni.Target, options ...patroni.SelectOption) execute {
		db := stdlib.OpenDBFromPool(openPgxpool(t, watcher, simpleDSN, target, options...))
		t.Cleanup(func() { db.Close() })
		return func(ctx context.Context, query string) error {
			_, err := db.ExecContext(ctx, query)
			return err
		}
	},
	"stdlib": func(t testing.TB, watcher *patroni.Watcher, target patroni.Target, options ...patroni.SelectOption) execute {
		return connect(t, watcher, new(stdlib.Driver).OpenConnector, simpleDSN, target, options...)
	},
	"pq": func(t testing.TB, watcher *patroni.Watcher, target patroni.Target, options ...patroni.SelectOption) execute {
		return connect(t, watcher, pq.NewConnector, fakeDSN, target, options...)
	},
}

func openPgxpool(t testing.TB, watcher *patroni.Watcher, dsn string, target patroni.Target, options ...patroni.SelectOption) *pgxpool.Pool {
	t.Helper()
	config, err := pgxpool.ParseConfig(dsn)
	if err != nil {
		t.Fatal(err)
	}
	pgxhook.Follow(config, watcher, target, options...)
	pool, err := pgxpool.NewWithConfig(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(pool.Close)
	return pool
}

func connect[C driver.Connector](
	t testing.TB, watcher *patroni.Watcher, open func(string) (C, error), dsn string, target patroni.Target, options ...patroni.SelectOption,
) execute {
	t.Helper()
	connector, err := patroni.NewConnector(watcher, open, dsn, target, options...)
	if err != nil {
		t.Fatal(err)
	}
	db := sql.OpenDB(connector)
	db.SetMaxIdleConns(4)
	t.Cleanup(func() { db.Close() })
	return func(ctx context.Context, query string) error {
		_, err := db.ExecContext(ctx, query)
		return err
	}
}

// forEachPool runs a test for all drivers at the same time.
func forEachPool(t *testing.T, test func(t *testing.T, open openPool)) {
	for name, open := range pools {
		t.Run(name, func(t *testing.T) {
			test(t, func(watcher *patroni.Watcher, target patroni.Target, options ...patroni.SelectOption) execute {
				return open(t, watcher, target, options...)
			})
		})
	}
}

func TestEndedConnectionIsNotHandedOut(t *testing.T) {
	forEachPool(t, func(t *testing.T, open openPool) {
		primary := serve(t)
		run := open(watch(t, primary), patroni.Primary)
		for range 3 {
			if err := run(within(t, 5*time.Second), ""); err != nil {
				t.Fatal("the server is running: ", err)
			}
			if count := primary.end("57P01", all); count != 1 {
				t.Errorf("%d sessions instead of 1", count)
			}
			time.Sleep(20 * time.Millisecond)
		}
	})
}

// pg_terminate_backend is not a shutdown.
func TestOtherConnectionsStay(t *testing.T) {
	forEachPool(t, func(t *testing.T, open openPool) {
		primary := serve(t)
		run := open(watch(t, primary), patroni.Primary)
		failures := func() (count int) {
			ended := make(chan error)
			for range 3 {
				go func() { ended <- run(within(t, 5*time.Second), "sleep") }()
			}
			for range 3 {
				if <-ended != nil {
					count++
				}
			}
			return count
		}
		if count := failures(); count != 0 {
			t.Fatal(count)
		}
		time.AfterFunc(100*time.Millisecond, func() { primary.end("57P01", 1) })
		if count := failures(); count != 1 {
			t.Error("one session was terminated, but this number of statements failed: ", count)
		}
		time.Sleep(50 * time.Millisecond)
		if count := failures(); count != 0 || primary.logins() != 4 {
			t.Errorf("%d statements failed, and there were %d logins", count, primary.logins())
		}
	})
}

func TestHungReplica(t *testing.T) {
	forEachPool(t, func(t *testing.T, open openPool) {
		nearest, other := serve(t), serve(t)
		nearest.hang(true)
		run := open(watch(t, serve(t), nearest, other), patroni.Replica)
		failed := 0
		for ; run(within(t, time.Second), "") != nil; failed++ {
			if failed == 2 {
				t.Fatal("no statement reaches the healthy replica")
			}
		}
	})
}

// A failure within a very short deadline must not affect the member.
func TestShortDeadline(t *testing.T) {
	nearest, other := serve(t), serve(t)
	run := pools["stdlib"](t, watch(t, serve(t), nearest, other), patroni.Replica)
	nearest.hang(true)
	if run(within(t, 20*time.Millisecond), "") == nil {
		t.Fatal("the statement must fail")
	}
	nearest.hang(false)
	if err := run(within(t, 5*time.Second), ""); err != nil || nearest.logins() != 1 {
		t.Error("the nearest replica is healthy: ", err)
	}
}

// Running statements must not block the connections of the pool for long when their host hangs.
func TestHostHangsLater(t *testing.T) {
	forEachPool(t, func(t *testing.T, open openPool) {
		nearest, other := serve(t), serve(t)
		run := open(watch(t, serve(t), nearest, other), patroni.Replica)
		if err := run(within(t, 5*time.Second), ""); err != nil {
			t.Fatal(err)
		}
		nearest.hang(true)
		start := time.Now()
		failed := make(chan error)
		for range 20 {
			go func() { failed <- run(within(t, 500*time.Millisecond), "hang") }()
		}
		for range 20 {
			if err := <-failed; err == nil {
				t.Error("the statement must fail")
			}
		}
		for run(within(t, 500*time.Millisecond), "") != nil {
		}
		if took := time.Since(start); took > 5*time.Second {
			t.Errorf("statements work again after %v", took)
		} else {
			t.Log(took)
		}
	})
}
