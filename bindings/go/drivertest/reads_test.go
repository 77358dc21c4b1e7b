package drivertest

import (
	"context"
	"database/sql"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/jackc/pgx/v5/stdlib"
	"github.com/lib/pq"

	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/pgxhook"
)

const readerDSN = "postgres://reader:reader-pass@/postgres?sslmode=disable"

// openReads returns a pool of eight with a Watcher of its own.
func openReads(l *lab, driver, dsn string) *sql.DB {
	must := func(err error) {
		if err != nil {
			l.t.Fatal(err)
		}
	}
	watcher, err := patroni.Watch(within(l.t, time.Minute), l.source, patroni.Scope("demo"))
	must(err)
	l.t.Cleanup(func() { watcher.Close() })
	var db *sql.DB
	if driver == "pgxpool" {
		config, err := pgxpool.ParseConfig(dsn + "&pool_max_conns=8")
		must(err)
		pgxhook.Follow(config, watcher, patroni.Replica)
		pool, err := pgxpool.NewWithConfig(context.Background(), config)
		must(err)
		l.t.Cleanup(pool.Close)
		db = stdlib.OpenDBFromPool(pool)
	} else {
		connector, err := patroni.NewConnector(watcher, pq.NewConnector, dsn, patroni.Replica)
		must(err)
		db = sql.OpenDB(connector)
		db.SetMaxIdleConns(8)
	}
	l.t.Cleanup(func() { db.Close() })
	return db
}

// shares uses eight connections at the same time, and counts them by the port of their server.
func shares(t *testing.T, db *sql.DB) map[string]int {
	counts := map[string]int{}
	for range 8 {
		conn, err := db.Conn(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		var port string
		if err := conn.QueryRowContext(t.Context(), "SHOW port").Scan(&port); err != nil {
			t.Fatal(err)
		}
		counts[port]++
	}
	return counts
}

func TestReadsSkipAFullReplicaAndSpreadLater(t *testing.T) {
	l := startLab(t)
	full := l.do("fill")
	all := map[string]*sql.DB{}
	for _, driver := range []string{"pgxpool", "pq"} {
		all[driver] = openReads(l, driver, readerDSN)
		if counts := shares(t, all[driver]); counts[full] != 0 {
			t.Fatal(driver, counts)
		}
		err := openReads(l, driver, strings.Replace(readerDSN, "reader-pass", "wrong", 1)).Ping()
		if err == nil || !strings.Contains(err.Error(), "password authentication failed") {
			t.Fatal(driver, err)
		}
	}
	l.do("empty")
	for start := time.Now(); len(all) > 0; time.Sleep(200 * time.Millisecond) {
		for driver, db := range all {
			if counts := shares(t, db); counts[full] >= 3 && counts[full] <= 5 {
				t.Log(driver, counts, "after", time.Since(start))
				delete(all, driver)
			} else if time.Since(start) > 5*time.Minute {
				t.Fatal(driver, counts)
			}
		}
	}
}
