package drivertest

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"
	"github.com/lib/pq"

	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/pgxhook"
)

var openPgx = new(stdlib.Driver).OpenConnector

// tx is a transaction of any driver.
type tx struct {
	ctx    context.Context // The argument of the function.
	exec   execute
	commit func() error
}

// adapter is a pool for the primary.
type adapter struct {
	run     func(ctx context.Context, attempts uint, work func(tx) error) error
	exec    execute
	insert  func(ctx context.Context, query string, number int64) error // With an argument. database/sql prepares it for odd numbers.
	inUse   func() int
	connect func(context.Context) error // Opens a connection, and closes it.
}

// adapters take a data source name with options.
var adapters = map[string]func(*testing.T, *patroni.Watcher, string, ...patroni.SelectOption) adapter{
	"pgxpool": func(t *testing.T, watcher *patroni.Watcher, dsn string, options ...patroni.SelectOption) adapter {
		pool := openPgxpool(t, watcher, dsn, patroni.Primary, options...)
		return adapter{
			run: func(ctx context.Context, attempts uint, work func(tx) error) error {
				return pgxhook.RunTransaction(ctx, pool, pgxhook.TransactionOptions{MaxAttempts: attempts}, func(ctx context.Context, inner pgx.Tx) error {
					exec := func(ctx context.Context, query string) error { return errorOf(inner.Exec(ctx, query)) }
					return work(tx{ctx, exec, func() error { return inner.Commit(ctx) }})
				})
			},
			exec: func(ctx context.Context, query string) error { return errorOf(pool.Exec(ctx, query)) },
			insert: func(ctx context.Context, query string, number int64) error {
				return errorOf(pool.Exec(ctx, query, number))
			},
			inUse: func() int { return int(pool.Stat().AcquiredConns()) },
			connect: func(ctx context.Context) error {
				conn, err := pool.Acquire(ctx)
				if err == nil {
					conn.Hijack().Close(ctx)
				}
				return err
			},
		}
	},
	"stdlib": func(t *testing.T, watcher *patroni.Watcher, dsn string, options ...patroni.SelectOption) adapter {
		return sqlAdapter(t, must(patroni.NewConnector(watcher, openPgx, dsn, patroni.Primary, options...)))
	},
	"pq": func(t *testing.T, watcher *patroni.Watcher, dsn string, options ...patroni.SelectOption) adapter {
		dsn, _, _ = strings.Cut(dsn, "&default_query_exec_mode")
		return sqlAdapter(t, must(patroni.NewConnector(watcher, pq.NewConnector, dsn, patroni.Primary, options...)))
	},
}

func errorOf[T any](_ T, err error) error { return err }

func sqlAdapter(t *testing.T, connector driver.Connector) adapter {
	db := sql.OpenDB(connector)
	t.Cleanup(func() { db.Close() })
	return adapter{
		run: func(ctx context.Context, attempts uint, work func(tx) error) error {
			return patroni.RunTransaction(ctx, db, patroni.TransactionOptions{MaxAttempts: attempts}, func(ctx context.Context, inner *sql.Tx) error {
				return work(tx{ctx, func(ctx context.Context, query string) error { return errorOf(inner.ExecContext(ctx, query)) }, inner.Commit})
			})
		},
		exec: func(ctx context.Context, query string) error { return errorOf(db.ExecContext(ctx, query)) },
		insert: func(ctx context.Context, query string, number int64) error {
			if number%2 == 0 {
				return errorOf(db.ExecContext(ctx, query, number))
			}
			prepared, err := db.PrepareContext(ctx, query)
			if err != nil {
				return err
			}
			defer prepared.Close()
			return errorOf(prepared.ExecContext(ctx, number))
		},
		inUse: func() int { return db.Stats().InUse },
		connect: func(ctx context.Context) error {
			conn, err := connector.Connect(ctx)
			if err == nil {
				conn.Close()
			}
			return err
		},
	}
}

// outcome is "committed", "failed", "retryable" or "unknown".
func outcome(err error) string {
	switch {
	case err == nil:
		return "committed"
	case patroni.OutcomeIsUnknown(err):
		return "unknown"
	case patroni.ErrorIsRetryable(err):
		return "retryable"
	}
	return "failed"
}

func TestTransactionWithEachSQLState(t *testing.T) {
	rows := strings.Split(strings.TrimSpace(string(must(os.ReadFile("../../../conformance/sqlstates.txt")))), "\n")[1:]
	for name, open := range adapters {
		primary := serve(t)
		pool := open(t, watch(t, primary), simpleDSN)
		expect := func(what string, attempts uint, expected string) {
			t.Helper()
			runs := 0
			err := pool.run(within(t, time.Minute), attempts, func(tx tx) error {
				runs++
				return tx.exec(t.Context(), "insert")
			})
			if got := fmt.Sprint(outcome(err), " after ", runs); got != expected {
				t.Errorf("%s, %s: %s instead of %s: %v", name, what, got, expected, err)
			}
		}
		for _, row := range rows {
			columns := strings.Fields(row)
			state, severity, meaning := columns[0], columns[1], columns[2]
			atCommit := map[string]string{
				"failed": "failed after 1", "unknown": "unknown after 1", "no_login": "unknown after 1",
				"conflict": "committed after 2", "read_only": "committed after 2", "rolled_back": "committed after 2",
			}[meaning]
			if name == "pq" && meaning == "rolled_back" { // lib/pq hides the SQLSTATE when a session ends.
				atCommit = "unknown after 1"
			}
			primary.fail("commit", 1, state, severity)
			expect("COMMIT: "+row, 0, atCommit)

			beforeCommit := "committed after 2"
			switch {
			case state == "08007", state == "40003": // The server itself does not know the outcome.
				beforeCommit = "unknown after 1"
			case severity == "ERROR" && (meaning == "failed" || meaning == "unknown"):
				beforeCommit = "failed after 1"
			}
			primary.fail("insert", 1, state, severity)
			expect("INSERT: "+row, 0, beforeCommit)

			if meaning == "no_login" {
				pool = open(t, watch(t, primary), simpleDSN)
				primary.refuse(1, state, "")
				expect("login: "+row, 0, "committed after 1")
			}
		}
		primary.fail("commit", 9, "40001", "ERROR")
		expect("a lasting conflict", 0, "retryable after 3")
		expect("five attempts", 5, "retryable after 5")
		primary.fail("insert", 9, "57P01", "FATAL")
		expect("each connection is lost", 0, "retryable after 3")
	}
}

func TestAFunctionWithACommitStatementIsNotRepeated(t *testing.T) {
	for name, open := range adapters {
		for what, statements := range map[string][]string{"no response": {"COMMIT"}, "a new transaction": {"COMMIT", "BEGIN", "insert"}} {
			primary := serve(t)
			if len(statements) > 1 {
				primary.fail("insert", 1, "40001", "ERROR")
			}
			runs := 0
			err := open(t, watch(t, primary), simpleDSN).run(within(t, time.Minute), 0, func(tx tx) (err error) {
				runs++
				for _, statement := range statements {
					err = tx.exec(t.Context(), statement)
				}
				return err
			})
			if got := fmt.Sprint(outcome(err), " after ", runs); got != "unknown after 1" {
				t.Errorf("%s, %s: %s: %v", name, what, got, err)
			}
		}
	}
}

func TestAFunctionThatHasCommittedAnotherTransactionIsNotRepeated(t *testing.T) {
	succeed, fail := func(tx) error { return nil }, func(tx) error { return errors.New("out of stock") }
	primary, replica := serve(t), serve(t)
	watcher := watch(t, primary, replica)
	replica.fail("insert", 0, "", "") // It now accepts COMMIT.
	readOnly := func(target patroni.Target, isReadOnly bool) func(context.Context) error {
		db := sql.OpenDB(must(patroni.NewConnector(watcher, openPgx, simpleDSN, target)))
		t.Cleanup(func() { db.Close() })
		pool, forPgx := openPgxpool(t, watcher, simpleDSN, target), pgxhook.TransactionOptions{}
		if isReadOnly {
			forPgx.AccessMode = pgx.ReadOnly
		}
		return func(ctx context.Context) error {
			return errors.Join(
				patroni.RunTransaction(ctx, db, patroni.TransactionOptions{ReadOnly: isReadOnly}, func(context.Context, *sql.Tx) error { return nil }),
				pgxhook.RunTransaction(ctx, pool, forPgx, func(context.Context, pgx.Tx) error { return nil }))
		}
	}
	for name, open := range adapters {
		pool, shared := open(t, watcher, simpleDSN), within(t, time.Minute)
		for _, one := range []struct {
			name          string
			call          func(context.Context) error
			inner, result string
		}{
			{"committed", func(ctx context.Context) error { return pool.run(ctx, 0, succeed) }, "committed", "unknown after 1"},
			{"unknown", func(ctx context.Context) error { return pool.run(ctx, 0, func(tx tx) error { return tx.commit() }) }, "unknown", "unknown after 1"},
			{"two levels down", func(ctx context.Context) error {
				return pool.run(ctx, 0, func(tx tx) error { return errors.Join(pool.run(tx.ctx, 0, succeed), fail(tx)) })
			}, "failed", "unknown after 1"},
			{"rolled back", func(ctx context.Context) error { return pool.run(ctx, 0, fail) }, "failed", "committed after 2"},
			{"read-only", readOnly(patroni.Primary, true), "committed", "committed after 2"},
			{"on a replica", readOnly(patroni.Replica, false), "committed", "committed after 2"},
			{"of another caller", func(context.Context) error { return pool.run(shared, 0, succeed) }, "committed", "committed after 2"},
		} {
			primary.fail("insert", 1, "40001", "ERROR")
			runs := 0
			err := pool.run(shared, 0, func(tx tx) error {
				runs++
				if err := one.call(tx.ctx); outcome(err) != one.inner {
					t.Errorf("%s, %s: the inner call: %v", name, one.name, err)
				}
				return tx.exec(tx.ctx, "insert")
			})
			if got := fmt.Sprint(outcome(err), " after ", runs); got != one.result {
				t.Errorf("%s, %s: %s instead of %s: %v", name, one.name, got, one.result, err)
			}
		}
	}
}

func TestACommitThatHasStoppedWaitingForItsStandbyIsUnknown(t *testing.T) {
	pool := openPgxpool(t, watch(t, serve(t)), simpleDSN, patroni.Primary)
	for _, one := range [][2]string{{"skipping", "unknown"}, {"other", "committed"}} {
		options := pgxhook.TransactionOptions{TxOptions: pgx.TxOptions{CommitQuery: one[0]}}
		if err := pgxhook.RunTransaction(t.Context(), pool, options, func(context.Context, pgx.Tx) error { return nil }); outcome(err) != one[1] {
			t.Errorf("%s: %v", one[0], err)
		}
	}
}

func testTransactionHazards(t *testing.T, pool, observer adapter) {
	const terminate = "SELECT pg_terminate_backend(pg_backend_pid())"
	own := errors.New("out of stock")
	var cancel context.CancelFunc
	for _, one := range []struct {
		name     string
		then     func(ctx context.Context, tx tx) error // After an INSERT.
		expected string
		rows     int
		cause    error
	}{
		{"success", func(context.Context, tx) error { return nil }, "committed after 1", 1, nil},
		{"own error", func(context.Context, tx) error { return own }, "failed after 1", 0, own},
		{"own EOF", func(context.Context, tx) error { return fmt.Errorf("GET: %w", io.EOF) }, "failed after 1", 0, io.EOF},
		{"own dial", func(context.Context, tx) error { return &net.OpError{Op: "dial", Err: own} }, "failed after 1", 0, own},
		{"panic", func(context.Context, tx) error { panic(own) }, "failed after 1", 0, own},
		{"swallowed error", func(ctx context.Context, tx tx) error { _ = tx.exec(ctx, "SELECT 1 / 0"); return nil }, "failed after 1", 0, nil},
		{"swallowed loss", func(ctx context.Context, tx tx) error { _ = tx.exec(ctx, terminate); return nil }, "retryable after 3", 0, nil},
		{"loss", func(ctx context.Context, tx tx) error { return tx.exec(ctx, terminate) }, "retryable after 3", 0, nil},
		{"savepoint", func(ctx context.Context, tx tx) error {
			_ = tx.exec(ctx, "SAVEPOINT s; SELECT 1 / 0")
			return tx.exec(ctx, "ROLLBACK TO s")
		}, "committed after 1", 1, nil},
		{"read-only by choice", func(ctx context.Context, tx tx) error {
			return tx.exec(ctx, "SET TRANSACTION READ ONLY; DELETE FROM hazards")
		}, "failed after 1", 0, nil},
		{"cancelled", func(context.Context, tx) error { cancel(); return nil }, "failed after 1", 0, context.Canceled},
		{"cancelled statement", func(ctx context.Context, tx tx) error {
			time.AfterFunc(50*time.Millisecond, cancel)
			return tx.exec(ctx, "SELECT pg_sleep(60)")
		}, "failed after 1", 0, context.Canceled},
		{"timeout of a statement", func(_ context.Context, tx tx) error {
			return tx.exec(within(t, 50*time.Millisecond), "SELECT pg_sleep(60)")
		}, "failed after 1", 0, nil},
		{"own Commit", func(_ context.Context, tx tx) error { return tx.commit() }, "unknown after 1", 1, nil},
		{"own Commit, then cancelled", func(_ context.Context, tx tx) error { defer cancel(); return tx.commit() }, "unknown after 1", 1, nil},
		{"own Commit, then a conflict", func(_ context.Context, tx tx) error {
			return errors.Join(tx.commit(), &pq.Error{Severity: "ERROR", Code: "40001"})
		}, "unknown after 1", 1, nil},
		{"own COMMIT, then a conflict", func(ctx context.Context, tx tx) error {
			return errors.Join(tx.exec(ctx, "COMMIT"), tx.exec(ctx, "DO $$BEGIN RAISE SQLSTATE '40001'; END$$"))
		}, "unknown after 1", 1, nil},
		{"own Commit is lost", func(ctx context.Context, tx tx) error {
			return errors.Join(tx.exec(ctx, "INSERT INTO fatal VALUES (1)"), tx.commit())
		}, "unknown after 1", 0, nil},
		{"own COMMIT, then a loss", func(ctx context.Context, tx tx) error {
			return errors.Join(tx.exec(ctx, "COMMIT"), tx.exec(ctx, terminate))
		}, "unknown after 1", 1, nil},
	} {
		var ctx context.Context
		ctx, cancel = context.WithCancel(t.Context())
		runs := 0
		err := func() (err error) {
			defer func() {
				if reason := recover(); reason != nil {
					err = reason.(error)
				}
			}()
			return pool.run(ctx, 0, func(tx tx) error {
				runs++
				return errors.Join(tx.exec(ctx, "INSERT INTO hazards VALUES (1)"), one.then(ctx, tx))
			})
		}()
		cancel()
		if got := fmt.Sprint(outcome(err), " after ", runs); got != one.expected || one.cause != nil && !errors.Is(err, one.cause) {
			t.Errorf("%s: %s instead of %s: %v", one.name, got, one.expected, err)
		}
		// TRUNCATE waits for a transaction that is still open.
		check := fmt.Sprintf("DO $$BEGIN ASSERT (SELECT count(*) FROM hazards) = %d; TRUNCATE hazards; END$$", one.rows)
		if err := observer.exec(within(t, 30*time.Second), check); err != nil {
			t.Fatalf("%s: expected %d rows: %v", one.name, one.rows, err)
		}
	}
	if err := pool.run(t.Context(), 0, func(tx) error { return own }); err != own {
		t.Error("the error must be unchanged: ", err)
	}
	waitUntil(t, "all connections are released", func() bool { return pool.inUse() == 0 })
}

func waitUntil(t *testing.T, what string, isTrue func() bool) {
	t.Helper()
	for end := time.Now().Add(time.Minute); !isTrue(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("waited in vain until ", what)
		}
	}
}

// A row in the table fatal ends the session during COMMIT.
const hazardsSetup = `
CREATE TABLE hazards (n int);
CREATE TABLE fatal (n int);
CREATE FUNCTION terminate() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN PERFORM pg_terminate_backend(pg_backend_pid()), pg_sleep(60); END$$;
CREATE CONSTRAINT TRIGGER at_commit AFTER INSERT ON fatal INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION terminate()`

func TestTransactionHazards(t *testing.T) {
	l := startLab(t, "single")
	observer := adapters["pq"](t, l.watcher, dsn)
	if err := observer.exec(t.Context(), hazardsSetup); err != nil {
		t.Fatal(err)
	}
	for name, open := range adapters {
		t.Run(name, func(t *testing.T) { testTransactionHazards(t, open(t, l.watcher, dsn), observer) })
	}
	t.Run("open rows", func(t *testing.T) {
		pool := openPgxpool(t, l.watcher, dsn, patroni.Primary)
		err := pgxhook.RunTransaction(t.Context(), pool, pgxhook.TransactionOptions{}, func(ctx context.Context, tx pgx.Tx) error {
			return errorOf(tx.Query(ctx, "SELECT 1"))
		})
		expectClass(t, "open rows", err, false, false)
	})
	t.Run("options", func(t *testing.T) {
		const check = "DO $$BEGIN ASSERT current_setting('transaction_isolation') || current_setting('transaction_read_only') = 'serializableon'; END$$"
		forSQL := patroni.TransactionOptions{Isolation: sql.LevelSerializable, ReadOnly: true}
		forPgx := pgxhook.TransactionOptions{TxOptions: pgx.TxOptions{IsoLevel: pgx.Serializable, AccessMode: pgx.ReadOnly}}
		db, pool := openSQL(t, l, pq.NewConnector, dsn), openPgxpool(t, l.watcher, dsn, patroni.Primary)
		if err := errors.Join(
			patroni.RunTransaction(t.Context(), db, forSQL, func(ctx context.Context, tx *sql.Tx) error { return errorOf(tx.ExecContext(ctx, check)) }),
			pgxhook.RunTransaction(t.Context(), pool, forPgx, func(ctx context.Context, tx pgx.Tx) error { return errorOf(tx.Exec(ctx, check)) }),
		); err != nil {
			t.Error(err)
		}
	})
}
