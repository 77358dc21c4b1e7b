package drivertest

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/stdlib"
	"github.com/lib/pq"

	"libpatroni.internal/patroni"
)

const dsn = "postgres://postgres:super-pass@/postgres?sslmode=disable"

// pool writes rows with the numbers 1, 2, ... from three goroutines until it is stopped, and records the acknowledged ones.
type pool struct {
	name   string
	insert func(ctx context.Context, number int64) error

	last, count  atomic.Int64
	mu           sync.Mutex
	acknowledged []int64
	lastError    error
	retryable    []int64 // These rows must not exist.
	unexplained  []error // Neither retryable nor of unknown outcome.
}

func (p *pool) write(isStopped *atomic.Bool) {
	for !isStopped.Load() {
		number := p.last.Add(1)
		ctx, cancel := context.WithTimeout(context.Background(), 60*time.Second)
		err := p.insert(ctx, number)
		cancel()
		p.mu.Lock()
		if err == nil {
			p.acknowledged = append(p.acknowledged, number)
			p.count.Add(1)
		} else {
			p.lastError = err
			if patroni.ErrorIsRetryable(err) {
				p.retryable = append(p.retryable, number)
			} else if !patroni.OutcomeIsUnknown(err) {
				p.unexplained = append(p.unexplained, err)
			}
		}
		p.mu.Unlock()
		time.Sleep(5 * time.Millisecond)
	}
}

func openSQL[C driver.Connector](t *testing.T, l *lab, open func(string) (C, error), dsn string) *sql.DB {
	t.Helper()
	connector, err := patroni.NewConnector(l.watcher, open, dsn, patroni.Primary)
	if err != nil {
		t.Fatal(err)
	}
	db := sql.OpenDB(connector)
	t.Cleanup(func() { db.Close() })
	return db
}

func sqlPool(name string, db *sql.DB) *pool {
	return &pool{name: name, insert: func(ctx context.Context, number int64) error {
		_, err := db.ExecContext(ctx, "INSERT INTO written VALUES ($1, $2)", name, number)
		return err
	}}
}

func TestNoRowIsLost(t *testing.T) {
	l := startLab(t)
	libpq := openSQL(t, l, pq.NewConnector, "user=postgres password=super-pass dbname=postgres sslmode=disable host=nowhere")
	if _, err := libpq.Exec("CREATE TABLE written (pool text, number bigint)"); err != nil {
		t.Fatal(err)
	}
	direct := openPgxpool(t, l.watcher, dsn, patroni.Primary)
	fromPool := stdlib.OpenDBFromPool(openPgxpool(t, l.watcher, dsn, patroni.Primary))
	defer fromPool.Close()
	pools := []*pool{
		sqlPool("pq", libpq),
		sqlPool("OpenDBFromPool", fromPool),
		sqlPool("stdlib", openSQL(t, l, new(stdlib.Driver).OpenConnector, dsn)),
		{name: "pgxpool", insert: func(ctx context.Context, number int64) error {
			_, err := direct.Exec(ctx, "INSERT INTO written VALUES ('pgxpool', $1)", number)
			return err
		}},
	}

	var isStopped atomic.Bool
	var writers sync.WaitGroup
	for _, one := range pools {
		for range 3 {
			writers.Go(func() { one.write(&isStopped) })
		}
	}
	waitForRows := func() {
		t.Helper()
		start := time.Now()
		for _, one := range pools {
			for expected := one.count.Load() + 200; one.count.Load() < expected; time.Sleep(10 * time.Millisecond) {
				if time.Since(start) > 100*time.Second {
					t.Fatalf("%s does not write: %v", one.name, one.lastError)
				}
			}
		}
		t.Logf("all pools write after %.1f s", time.Since(start).Seconds())
	}
	defer writers.Wait()
	defer isStopped.Store(true)
	waitForRows()
	old := l.do("freeze")
	waitForOther(t, l, old)
	waitForRows()
	l.do("thaw")
	old = l.do("kill")
	waitForOther(t, l, old)
	waitForRows()
	isStopped.Store(true)
	writers.Wait()

	for _, one := range pools {
		t.Logf("%s: %d rows acknowledged, %d tried; last error: %v", one.name, len(one.acknowledged), one.last.Load(), one.lastError)
		if missing := missingRows(t, libpq, one.name, one.acknowledged); len(missing) > 0 {
			t.Errorf("%s: %d acknowledged rows are missing: %v", one.name, len(missing), missing)
		}
		if missing := missingRows(t, libpq, one.name, one.retryable); len(missing) < len(one.retryable) {
			t.Errorf("%s: some of the rows %v exist, although their errors were retryable", one.name, one.retryable)
		}
		if len(one.unexplained) > 0 {
			t.Errorf("%s: errors without a class: %v", one.name, one.unexplained)
		}
	}
}

func waitForOther(t *testing.T, l *lab, old string) {
	t.Helper()
	for event := range l.watcher.Events(within(t, 100*time.Second)) {
		if event.Cluster.Writable != "" && event.Cluster.Writable != old {
			return
		}
	}
	t.Fatal("there was no failover")
}

func missingRows(t *testing.T, db *sql.DB, pool string, numbers []int64) []int64 {
	t.Helper()
	rows, err := db.Query("SELECT number FROM written WHERE pool = $1", pool)
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	found := map[int64]bool{}
	for rows.Next() {
		var number int64
		if err := rows.Scan(&number); err != nil {
			t.Fatal(err)
		}
		if found[number] {
			t.Errorf("%s: row %d was written twice", pool, number)
		}
		found[number] = true
	}
	if rows.Err() != nil {
		t.Fatal(rows.Err())
	}
	var missing []int64
	for _, number := range numbers {
		if !found[number] {
			missing = append(missing, number)
		}
	}
	return missing
}
