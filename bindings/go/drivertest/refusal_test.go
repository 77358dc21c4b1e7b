package drivertest

import (
	"context"
	"database/sql"
	"testing"
	"time"

	"github.com/lib/pq"

	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/patronitest"
)

// A statement that was not sent can be repeated, unless that would repeat a commit of the program.
func TestStatementAfterFailover(t *testing.T) {
	type executor interface {
		ExecContext(context.Context, string, ...any) (sql.Result, error)
	}
	for _, one := range []struct {
		name        string
		prepare     func(*testing.T, *sql.Conn) executor
		isRetryable bool
	}{
		{"without a transaction", func(_ *testing.T, conn *sql.Conn) executor { return conn }, true},
		{"in a transaction", func(t *testing.T, conn *sql.Conn) executor { return must(conn.BeginTx(t.Context(), nil)) }, true},
		{"after a transaction", func(t *testing.T, conn *sql.Conn) executor {
			if err := must(conn.BeginTx(t.Context(), nil)).Commit(); err != nil {
				t.Fatal(err)
			}
			return conn
		}, true},
		{"after the program's own COMMIT", func(t *testing.T, conn *sql.Conn) executor {
			tx := must(conn.BeginTx(t.Context(), nil))
			must(tx.Exec("COMMIT"))
			return tx
		}, false},
	} {
		for _, driver := range []string{"stdlib", "pq"} {
			t.Run(driver+" "+one.name, func(t *testing.T) {
				database := serve(t)
				database.fail("commit", 0, "", "") // COMMIT succeeds.
				cluster := patronitest.New(t, patronitest.Database(database.listener.Addr().String()))
				watcher := cluster.Watch()
				connector := must(patroni.NewConnector(watcher, pq.NewConnector, fakeDSN, patroni.Primary))
				if driver == "stdlib" {
					connector = must(patroni.NewConnector(watcher, openPgx, fakeDSN, patroni.Primary))
				}
				db := sql.OpenDB(connector)
				t.Cleanup(func() { db.Close() })
				conn := must(db.Conn(within(t, time.Minute)))
				t.Cleanup(func() { conn.Close() })
				session := one.prepare(t, conn)

				cluster.FailOver()
				_, err := session.ExecContext(within(t, time.Minute), "INSERT")
				if patroni.ErrorIsRetryable(err) != one.isRetryable || patroni.OutcomeIsUnknown(err) == one.isRetryable {
					t.Error(err)
				}
			})
		}
	}
}
