package drivertest

import (
	"context"
	"database/sql"
	"errors"
	"sync"
	"testing"
	"time"

	"github.com/lib/pq"

	"libpatroni.internal/patroni"
)

// observer looks at the server through its own pool.
type observer struct {
	*testing.T
	db *sql.DB
}

func (o observer) do(statement string) { must(o.db.Exec(statement)) }

func (o observer) count(source string) (count int) {
	o.Helper()
	if err := o.db.QueryRow("SELECT count(*) FROM " + source).Scan(&count); err != nil {
		o.Fatal(err)
	}
	return count
}

// lock blocks each INSERT. unlock returns when no statement uses the table any longer.
func (o observer) lock() (unlock func()) {
	holder := must(o.db.Begin())
	o.Cleanup(func() { _ = holder.Rollback() })
	must(holder.Exec("LOCK orders"))
	return func() {
		_ = holder.Rollback()
		o.do("DO $$BEGIN LOCK orders; END$$")
	}
}

const (
	insertOrder = "INSERT INTO orders VALUES (1)"
	blocked     = "pg_locks WHERE NOT granted"
)

// giveUp cancels the call when the server shows that it is waiting.
func (o observer) giveUp(waiting string, call func(context.Context) error) error {
	ctx, cancel := context.WithCancel(o.Context())
	defer cancel()
	ended := make(chan error, 1)
	go func() { ended <- call(ctx) }()
	waitUntil(o.T, "the call waits", func() bool { return o.count(waiting) > 0 })
	cancel()
	return <-ended
}

func TestCallThatHasEndedLeavesNothingRunning(t *testing.T) {
	l := startLab(t, "single")
	db := openSQL(t, l, pq.NewConnector, dsn)
	must(db.Exec("CREATE TABLE orders (n int)"))
	for name, open := range adapters {
		t.Run(name+"/lock", func(t *testing.T) { testGivingUpBehindLock(observer{t, db}, open(t, l.watcher, dsn)) })
		t.Run(name+"/limit", func(t *testing.T) {
			testSessionLimit(observer{t, db}, open(t, l.watcher, dsn+"&application_name=limited"))
		})
		t.Run(name+"/cut", func(t *testing.T) {
			watcher := must(patroni.Watch(t.Context(), l.source))
			defer watcher.Close()
			testCutBehindLock(observer{t, db}, watcher, open(t, watcher, dsn))
		})
	}

	// No standby has this name. Patroni leaves the setting alone, because its synchronous mode is off.
	must(db.Exec("ALTER SYSTEM SET synchronous_standby_names = 'absent'"))
	must(db.Exec("SELECT pg_reload_conf()"))
	for name, open := range adapters {
		t.Run(name+"/standby", func(t *testing.T) { testGivingUpOnStandby(observer{t, db}, open(t, l.watcher, dsn)) })
	}
}

func testGivingUpBehindLock(o observer, pool adapter) {
	unlock := o.lock()
	err := o.giveUp(blocked, func(ctx context.Context) error { return pool.exec(ctx, insertOrder) })
	expectClass(o.T, "autocommit", err, false, true)
	waitUntil(o.T, "the statement has ended", func() bool { return o.count(blocked) == 0 })

	err = o.giveUp(blocked, func(ctx context.Context) error {
		return pool.run(ctx, 0, func(tx tx) error { return tx.exec(ctx, insertOrder) })
	})
	expectClass(o.T, "transaction", err, false, false)
	waitUntil(o.T, "the transaction has ended", func() bool { return o.count(blocked) == 0 })

	// The lock is released as soon as the caller has its error.
	_ = o.giveUp(blocked, func(ctx context.Context) error {
		defer unlock()
		return pool.exec(ctx, insertOrder)
	})
	if o.count("orders") != 0 {
		o.Error("an INSERT was committed after its caller had given up")
	}
}

func testSessionLimit(o observer, pool adapter) {
	const callers, ending = 4, 4
	defer o.lock()()
	var calls sync.WaitGroup
	for range callers {
		calls.Go(func() {
			for range 10 {
				if pool.exec(within(o, 100*time.Millisecond), insertOrder) == nil {
					o.Error("the table is locked")
				}
			}
		})
	}
	calls.Wait()
	if count := o.count("pg_stat_activity WHERE application_name = 'limited' AND state = 'active'"); count > callers+ending {
		o.Errorf("%d callers have left %d sessions", callers, count)
	}
	waitUntil(o.T, "all statements have ended", func() bool { return o.count(blocked) == 0 })
}

// The pool closes the connection, although its server is healthy.
func testCutBehindLock(o observer, watcher *patroni.Watcher, pool adapter) {
	defer o.lock()()
	ended := make(chan error, 1)
	go func() { ended <- pool.exec(o.Context(), insertOrder) }()
	waitUntil(o.T, "the call waits", func() bool { return o.count(blocked) > 0 })
	if err := watcher.ForgetCluster(o.Context(), "demo"); err != nil {
		o.Fatal(err)
	}
	if err := <-ended; err == nil {
		o.Error("the statement must fail")
	}
	waitUntil(o.T, "the statement has ended", func() bool { return o.count(blocked) == 0 })
}

// PostgreSQL confirms a commit if its wait for the standby is cancelled.
func testGivingUpOnStandby(o observer, pool adapter) {
	const waiting = "pg_stat_activity WHERE wait_event = 'SyncRep'"
	waitUntil(o.T, "commits wait", func() bool { return pool.exec(within(o, 300*time.Millisecond), insertOrder) != nil })
	for what, call := range map[string]func(context.Context) error{
		"autocommit": func(ctx context.Context) error { return pool.exec(ctx, insertOrder) },
		"prepared":   func(ctx context.Context) error { return pool.insert(ctx, "INSERT INTO orders VALUES ($1)", 1) },
		"transaction": func(ctx context.Context) error {
			return pool.run(ctx, 0, func(tx tx) error { return tx.exec(ctx, insertOrder) })
		},
	} {
		waitUntil(o.T, "no commit waits", func() bool { return o.count(waiting) == 0 })
		err := o.giveUp(waiting, call)
		if expectClass(o.T, what, err, false, true); !errors.Is(err, context.Canceled) {
			o.Error(what, ": ", err)
		}
	}
	waitUntil(o.T, "no commit waits", func() bool { return o.count(waiting) == 0 })
}
