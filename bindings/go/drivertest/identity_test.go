package drivertest

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/jackc/pgx/v5/stdlib"
	"github.com/lib/pq"

	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/pgxhook"
)

// realPools returns a pool of each driver. watch is called for each of them.
func realPools(t *testing.T, watch func() *patroni.Watcher, user string, target patroni.Target) []execute {
	dsn := "postgres://" + user + ":super-pass@/postgres?sslmode=disable"
	config := must(pgxpool.ParseConfig(dsn))
	config.AfterConnect = func(ctx context.Context, conn *pgx.Conn) error {
		var name string
		if err := conn.QueryRow(ctx, "SHOW cluster_name").Scan(&name); name != "demo" {
			t.Errorf("the hook of the program has run on %q: %v", name, err)
		}
		return nil
	}
	pgxhook.Follow(config, watch(), target)
	pool := must(pgxpool.NewWithConfig(t.Context(), config))
	t.Cleanup(pool.Close)
	onPool := func(ctx context.Context, query string) error {
		_, err := pool.Exec(ctx, query)
		return err
	}
	return []execute{onPool, connect(t, watch(), new(stdlib.Driver).OpenConnector, dsn, target), connect(t, watch(), pq.NewConnector, dsn, target)}
}

func TestIdentity(t *testing.T) {
	l := startLab(t, "single")
	shared := func() *patroni.Watcher { return l.watcher }
	own := func() *patroni.Watcher {
		watcher := must(patroni.Watch(t.Context(), l.source))
		t.Cleanup(func() { watcher.Close() })
		return watcher
	}
	expect := func(what string, pools []execute, isRight func(error) bool) {
		var all sync.WaitGroup
		for number, run := range pools {
			all.Go(func() {
				if err := run(t.Context(), "SELECT 1"); !isRight(err) {
					t.Errorf("%s, pool %d: %v", what, number, err)
				}
			})
		}
		all.Wait()
	}
	works := func(err error) bool { return err == nil }

	pools := append(realPools(t, own, "postgres", patroni.Primary), realPools(t, own, "postgres", patroni.Replica)...)
	expect("its own server", pools, works)
	if err := pools[0](within(t, time.Minute), "CREATE USER refused PASSWORD 'super-pass'; REVOKE EXECUTE ON FUNCTION pg_control_system FROM PUBLIC"); err != nil {
		t.Fatal(err)
	}
	refused := realPools(t, shared, "refused", patroni.Primary)
	expect("the query is refused", refused, works)

	if err := l.watcher.ForgetCluster(t.Context(), "demo"); err != nil {
		t.Fatal(err)
	}
	expect("a new pool", realPools(t, shared, "postgres", patroni.Primary), works)
	expect("an old pool", refused, func(err error) bool { return errors.Is(err, patroni.ErrNotFound) })

	l.do("swap")
	expect("another cluster", pools, func(err error) bool { return err != nil && strings.Contains(err.Error(), "system identifier") })
	l.do("swap back")
	expect("its own server again", pools, works)
}
