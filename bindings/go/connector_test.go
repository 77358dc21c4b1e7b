package patroni

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"strings"
	"testing"
	"time"
)

// plainDriver has only the required functions. The statement "hang" runs until its context ends, and "lost" ends the connection.
// Others fail with their text as SQLSTATE.
type plainDriver struct {
	dsn      string
	hasEnded *bool
}

func (d plainDriver) Open(string) (driver.Conn, error) { return nil, errors.New("not supported") }
func (d plainDriver) Connect(context.Context) (driver.Conn, error) {
	return plainDriver{d.dsn, new(bool)}, nil
}
func (d plainDriver) IsValid() bool                             { return !*d.hasEnded }
func (d plainDriver) Driver() driver.Driver                     { return d }
func (d plainDriver) Prepare(query string) (driver.Stmt, error) { return plainStmt{d, query}, nil }
func (d plainDriver) Close() error                              { return nil }
func (d plainDriver) Begin() (driver.Tx, error)                 { return d, nil }
func (d plainDriver) Commit() error                             { return nil }
func (d plainDriver) Rollback() error                           { return nil }

var lostStatements int

type plainStmt struct {
	driver plainDriver
	query  string
}

func (s plainStmt) Close() error                              { return nil }
func (s plainStmt) NumInput() int                             { return 0 }
func (s plainStmt) Query([]driver.Value) (driver.Rows, error) { return &plainRows{s.driver.dsn}, nil }
func (s plainStmt) Exec([]driver.Value) (driver.Result, error) {
	return nil, errors.New("without a context")
}
func (s plainStmt) ExecContext(ctx context.Context, _ []driver.NamedValue) (driver.Result, error) {
	if s.query == "hang" {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	if s.query == "lost" {
		lostStatements++
		return nil, driver.ErrBadConn
	}
	*s.driver.hasEnded = strings.HasPrefix(s.query, "57P")
	return nil, sqlError(s.query)
}

type plainRows struct{ value string }

func (r *plainRows) Columns() []string { return []string{"dsn"} }
func (r *plainRows) Close() error      { return nil }
func (r *plainRows) Next(values []driver.Value) error {
	if r.value == "" {
		return errors.New("no more")
	}
	values[0], r.value = r.value, ""
	return nil
}

func openPlain(t *testing.T, w *Watcher) *sql.DB {
	t.Helper()
	connector, err := NewConnector(w, func(dsn string) (plainDriver, error) { return plainDriver{dsn: dsn}, nil }, "dbname=shop", Primary)
	if err != nil {
		t.Fatal(err)
	}
	db := sql.OpenDB(connector)
	t.Cleanup(func() { db.Close() })
	return db
}

func whereTo(t *testing.T, db *sql.DB) string {
	t.Helper()
	var dsn string
	if err := db.QueryRowContext(within(t, 20*time.Second), "where").Scan(&dsn); err != nil {
		t.Fatal(err)
	}
	return dsn
}

func TestLostWriteIsNotRepeated(t *testing.T) {
	lostStatements = 0
	_, err := openPlain(t, startSimulator(t).watch()).ExecContext(within(t, 20*time.Second), "lost")
	if lostStatements != 1 || !OutcomeIsUnknown(err) {
		t.Errorf("the statement ran %d times: %v", lostStatements, err)
	}
}

func TestPoolFollows(t *testing.T) {
	s := startSimulator(t)
	w := s.watch()
	db := openPlain(t, w)
	before := whereTo(t, db)
	if again := whereTo(t, db); again != before || !strings.HasPrefix(before, "dbname=shop host='127.0.0.1' port=") {
		t.Error(before, again)
	}
	plan, err := w.Prepare(within(t, time.Minute), "switchover", "--candidate=pg2")
	if err != nil {
		t.Fatal(err)
	}

	failed := make(chan error)
	go func() {
		_, err := db.Exec("hang")
		failed <- err
	}()
	time.Sleep(100 * time.Millisecond)
	if _, err = plan.Apply(within(t, time.Minute)); err != nil {
		t.Fatal(err)
	}
	var failure *Error
	if err := <-failed; !errors.As(err, &failure) || failure.Kind != ErrReset || failure.Delivery != MayHaveBeenSent {
		t.Error("the statement on the old primary must end: ", err)
	}
	if after := whereTo(t, db); after == before {
		t.Error("the connection has not changed: ", after)
	}
}

func TestPoolReports(t *testing.T) {
	db := openPlain(t, startSimulator(t).watch())
	whereTo(t, db)
	_, _ = db.Exec("23505")
	time.Sleep(100 * time.Millisecond)
	whereTo(t, db)
	if closed := db.Stats().MaxIdleClosed; db.Stats().OpenConnections != 1 || closed != 0 {
		t.Errorf("%+v", db.Stats())
	}
	_, err := db.Exec("57P02")
	if !errors.Is(err, sqlError("57P02")) {
		t.Error("errors of the driver must not change: ", err)
	}
	eventually(t, "the connection is dropped", func() bool {
		lent, err := db.Conn(within(t, 10*time.Second))
		if err != nil {
			t.Fatal(err)
		}
		defer lent.Close()
		generation := uint64(0)
		_ = lent.Raw(func(inner any) error {
			generation = inner.(*conn).selection.Generation
			return nil
		})
		return generation > 1
	})
}

// Without the Watcher, stale connections would not be detected.
func TestPoolAfterClose(t *testing.T) {
	w := startSimulator(t).watch()
	db := openPlain(t, w)
	whereTo(t, db)
	selected, err := w.Select(within(t, 10*time.Second), Primary)
	if err != nil {
		t.Fatal(err)
	}
	w.Close()
	var dsn string
	if err := db.QueryRowContext(within(t, 10*time.Second), "where").Scan(&dsn); !errors.Is(err, ErrClosed) {
		t.Error("the pool continues without the Watcher: ", dsn, err)
	}
	if w.IsCurrent(selected) {
		t.Error("a closed Watcher cannot know that")
	}
}

func TestCallerGivesUp(t *testing.T) {
	w := startSimulator(t).watch()
	db := openPlain(t, w)
	whereTo(t, db)
	if _, err := db.ExecContext(within(t, 50*time.Millisecond), "hang"); !errors.Is(err, context.DeadlineExceeded) {
		t.Error(err)
	}
	tx, err := db.BeginTx(within(t, 10*time.Second), nil)
	if err != nil || tx.Commit() != nil {
		t.Error(err)
	}
	if _, err := db.BeginTx(within(t, 10*time.Second), &sql.TxOptions{ReadOnly: true}); err == nil {
		t.Error("this driver has no such transactions")
	}
}

func TestWrongDataSourceName(t *testing.T) {
	open := func(dsn string) (plainDriver, error) { return plainDriver{dsn: dsn}, nil }
	if _, err := NewConnector(nil, open, "postgres://app@/shop?hostaddr=127.0.0.1", Primary); !errors.Is(err, ErrConfig) {
		t.Error(err)
	}
}
