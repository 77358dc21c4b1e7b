package drivertest

import (
	"database/sql"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/stdlib"
	"github.com/lib/pq"

	"libpatroni.internal/patroni"
)

func expectClass(t *testing.T, what string, err error, isRetryable, isUnknown bool) {
	t.Helper()
	if err == nil || patroni.ErrorIsRetryable(err) != isRetryable || patroni.OutcomeIsUnknown(err) != isUnknown {
		t.Errorf("%s: retryable %v, unknown %v: %v", what, patroni.ErrorIsRetryable(err), patroni.OutcomeIsUnknown(err), err)
	}
}

func TestErrorsOfDrivers(t *testing.T) {
	forEachPool(t, func(t *testing.T, open openPool) {
		primary := serve(t)
		run := open(watch(t, primary), patroni.Primary)
		expectClass(t, "serialization failure", run(within(t, 5*time.Second), "fail 40001"), true, false)
		expectClass(t, "duplicate key", run(within(t, 5*time.Second), "fail 23505"), false, false)
		expectClass(t, "lost connection", run(within(t, 5*time.Second), "exit"), false, true)
		primary.mu.Lock()
		if primary.exits != 1 {
			t.Errorf("the statement ran %d times", primary.exits)
		}
		primary.mu.Unlock()

		down := serve(t)
		down.listener.Close()
		expectClass(t, "refused connection", open(watch(t, down), patroni.Primary)(within(t, 5*time.Second), ""), true, false)
	})
}

func TestLostCommit(t *testing.T) {
	for name, open := range map[string]func(*lab) *sql.DB{
		"pq":     func(l *lab) *sql.DB { return openSQL(t, l, pq.NewConnector, fakeDSN) },
		"stdlib": func(l *lab) *sql.DB { return openSQL(t, l, new(stdlib.Driver).OpenConnector, fakeDSN) },
	} {
		tx, err := open(&lab{watcher: watch(t, serve(t))}).BeginTx(within(t, 5*time.Second), nil)
		if err != nil {
			t.Fatal(name, err)
		}
		expectClass(t, name, tx.Commit(), false, true)
	}
}
