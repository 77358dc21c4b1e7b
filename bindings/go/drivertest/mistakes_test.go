package drivertest

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/stdlib"
	"github.com/lib/pq"

	"libpatroni.internal/patroni"
)

// session is a connection that a pool has lent.
type session struct {
	exec    func(query string, arguments ...any) error
	number  func(query string) (int, error)
	release func()
}

type lender func() (session, error)

var lenders = map[string]func(t *testing.T, watcher *patroni.Watcher, dsn string, target patroni.Target) lender{
	"pgxpool": func(t *testing.T, watcher *patroni.Watcher, dsn string, target patroni.Target) lender {
		pool := openPgxpool(t, watcher, dsn, target)
		return func() (session, error) {
			ctx := within(t, 2*time.Minute)
			conn, err := pool.Acquire(ctx)
			return session{
				exec: func(query string, arguments ...any) error {
					_, err := conn.Exec(ctx, query, arguments...)
					return err
				},
				number: func(query string) (n int, err error) {
					err = conn.QueryRow(ctx, query).Scan(&n)
					return n, err
				},
				release: func() { conn.Release() },
			}, err
		}
	},
	"stdlib": func(t *testing.T, watcher *patroni.Watcher, dsn string, target patroni.Target) lender {
		return sqlLender(t, watcher, new(stdlib.Driver).OpenConnector, dsn, target)
	},
	"pq": func(t *testing.T, watcher *patroni.Watcher, dsn string, target patroni.Target) lender {
		return sqlLender(t, watcher, pq.NewConnector, dsn, target)
	},
}

func sqlLender[C driver.Connector](t *testing.T, watcher *patroni.Watcher, open func(string) (C, error), dsn string, target patroni.Target) lender {
	db := sql.OpenDB(must(patroni.NewConnector(watcher, open, dsn, target)))
	t.Cleanup(func() { db.Close() })
	return func() (session, error) {
		ctx := within(t, 2*time.Minute)
		conn, err := db.Conn(ctx)
		return session{
			exec: func(query string, arguments ...any) error {
				_, err := conn.ExecContext(ctx, query, arguments...)
				return err
			},
			number: func(query string) (n int, err error) {
				err = conn.QueryRowContext(ctx, query).Scan(&n)
				return n, err
			},
			release: func() { conn.Close() },
		}, err
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// run returns the error of the last statement.
func (lend lender) run(statements ...string) (err error) {
	one := must(lend())
	defer one.release()
	for _, statement := range statements {
		err = one.exec(statement)
	}
	return err
}

func (lend lender) backends() map[int]bool {
	found := map[int]bool{}
	for range 2 {
		one := must(lend())
		defer one.release()
		found[must(one.number("SELECT pg_backend_pid()"))] = true
	}
	return found
}

// unreadable is an argument whose error looks like that of a lost connection.
type unreadable struct{}

func (unreadable) Value() (driver.Value, error) {
	return nil, fmt.Errorf("upload: %w", io.ErrUnexpectedEOF)
}

// settle returns when patctl has answered the earlier reports, and has sent what follows from them.
func (l *lab) settle() {
	for range 2 {
		must(l.watcher.Select(within(l.t, time.Minute), patroni.Primary))
	}
}

const mistakesSetup = `
CREATE TABLE written (n int);
CREATE EXTENSION dblink;
CREATE EXTENSION postgres_fdw;
CREATE SERVER down FOREIGN DATA WRAPPER postgres_fdw OPTIONS (host '127.0.0.1', port '1');
CREATE USER MAPPING FOR postgres SERVER down;
CREATE FOREIGN TABLE remote (n int) SERVER down;
CREATE USER limited PASSWORD 'super-pass' CONNECTION LIMIT 0;
CREATE USER outsider PASSWORD 'super-pass';
COPY (SELECT unnest(string_to_array(E'host all outsider all reject\n' || pg_read_file('pg_hba.conf'), E'\n'))) TO PROGRAM 'cat > new && mv new pg_hba.conf';
SELECT pg_reload_conf()`

// Mistakes of the caller must affect neither other connections nor the primary.
func TestMistakesOfTheCaller(t *testing.T) {
	l := startLab(t)
	if err := lenders["pq"](t, l.watcher, dsn, patroni.Primary).run(mistakesSetup); err != nil {
		t.Fatal(err)
	}
	for name, open := range lenders {
		t.Run(name+"/statements", func(t *testing.T) { testFailedStatements(t, l, open(t, l.watcher, dsn, patroni.Primary)) })
		t.Run(name+"/read-only", func(t *testing.T) { testReadOnly(t, l, name, open(t, l.watcher, dsn, patroni.Primary)) })
		t.Run(name+"/transaction", func(t *testing.T) {
			testOpenTransaction(t, open(t, l.watcher, dsn, patroni.Primary), open(t, l.watcher, dsn, patroni.Primary))
		})
		t.Run(name+"/logins", func(t *testing.T) {
			testRejectedLogins(t, l, func(dsn string) lender { return open(t, l.watcher, dsn, patroni.Primary) })
		})
	}
	t.Run("hung replicas", func(t *testing.T) { testHungReplicas(t, l) })
}

func testFailedStatements(t *testing.T, l *lab, lend lender) {
	for statement, expected := range map[string]string{
		"DO $$BEGIN RAISE SQLSTATE '08P01'; END$$":       "08P01",
		"DO $$BEGIN RAISE SQLSTATE '08006'; END$$":       "08006",
		"DO $$BEGIN RAISE SQLSTATE '57P02'; END$$":       "57P02",
		"SELECT * FROM remote":                           "08001",
		"SELECT dblink_connect('host=127.0.0.1 port=1')": "08001",
	} {
		before := lend.backends()
		err := lend.run(statement)
		var server interface{ SQLState() string }
		if !errors.As(err, &server) || server.SQLState() != expected {
			t.Errorf("%s: %v", statement, err)
		}
		expectClass(t, statement, err, false, true) // In autocommit, a foreign server may have committed.
		if l.settle(); !maps.Equal(before, lend.backends()) {
			t.Errorf("%s has closed connections", statement)
		}
	}
	before := lend.backends()
	one := must(lend())
	if err := one.exec("SELECT $1::text", unreadable{}); !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Error(err)
	}
	if err := one.exec("SELECT $1::int, $2::int", 1); err == nil || patroni.ErrorIsRetryable(err) {
		t.Error("too few parameters: ", err)
	}
	one.release()
	if l.settle(); !maps.Equal(before, lend.backends()) {
		t.Error("a wrong argument has closed connections")
	}
	expectClass(t, "a terminated session", lend.run("SELECT pg_terminate_backend(pg_backend_pid())"), false, true)
}

func testReadOnly(t *testing.T, l *lab, name string, lend lender) {
	before := lend.backends()
	closed := func() int {
		l.settle()
		earlier := before
		before = lend.backends()
		maps.DeleteFunc(earlier, func(pid int, _ bool) bool { return before[pid] })
		return len(earlier)
	}
	if lend.run("DO $$BEGIN SET TRANSACTION READ ONLY; INSERT INTO written VALUES (0); END$$") == nil {
		t.Error("the statement must fail")
	}
	expected := 0
	if name == "pq" { // It does not show the parameters of its session, which may be read-only as a whole.
		expected = 1
	}
	if count := closed(); count != expected {
		t.Errorf("a read-only transaction has closed %d connections", count)
	}
	expectClass(t, "a read-only session", lend.run("SET default_transaction_read_only = on", "INSERT INTO written VALUES (0)"), true, false)
	if count := closed(); count != 1 {
		t.Errorf("a read-only session has closed %d connections", count)
	}
}

func testOpenTransaction(t *testing.T, lend, other lender) {
	observer := must(other())
	defer observer.release()
	for _, statement := range []string{"INSERT INTO written VALUES (1)", "SELECT 1 / 0"} {
		_ = lend.run("BEGIN", statement)
		end := time.Now().Add(10 * time.Second)
		for must(observer.number("SELECT count(*) FROM pg_stat_activity WHERE state LIKE 'idle in transaction%'")) > 0 {
			if time.Sleep(10 * time.Millisecond); time.Now().After(end) {
				t.Fatalf("%s: the transaction is still open", statement)
			}
		}
	}
}

func testRejectedLogins(t *testing.T, l *lab, open func(dsn string) lender) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	withdrawn := make(chan bool)
	events := l.watcher.Events(ctx)
	go func() {
		isWithdrawn := false
		for event := range events {
			isWithdrawn = isWithdrawn || event.Kind == "not_writable"
		}
		withdrawn <- isWithdrawn
	}()
	for _, change := range [][2]string{
		{"super-pass", "wrong"}, {":super-pass", ""}, {"//postgres", "//unknown"}, {"@/postgres", "@/unknown"},
		{"//postgres", "//limited"}, {"//postgres", "//outsider"}, {"disable", "require"},
	} {
		_, err := open(strings.Replace(dsn, change[0], change[1], 1))()
		expectClass(t, change[1], err, change[1] == "//limited", false)
	}
	l.settle()
	if cancel(); <-withdrawn {
		t.Error("the primary was withdrawn")
	}
}

// The pools have no MaxHang.
func testHungReplicas(t *testing.T, l *lab) {
	must(l.watcher.Select(within(t, time.Minute), patroni.Replica, patroni.NoPrimary()))
	lent := map[*lender]session{}
	for _, open := range lenders {
		lend := open(t, l.watcher, dsn, patroni.Replica)
		lent[&lend] = must(lend())
	}
	l.do("hang")
	start := time.Now()
	failures := make(chan error)
	for _, one := range lent {
		go func() {
			defer one.release()
			failures <- one.exec("SELECT 1")
		}()
	}
	for range lent {
		if err := <-failures; !errors.Is(err, patroni.ErrReset) && !strings.Contains(fmt.Sprint(err), "conn closed") || strings.Contains(err.Error(), "writes") {
			t.Error(err)
		}
	}
	t.Logf("the reads ended after %.1f s", time.Since(start).Seconds())
	l.do("resume")
	for lend := range lent {
		if err := lend.run("SELECT 1"); err != nil {
			t.Error(err)
		}
	}
}
