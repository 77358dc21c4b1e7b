package drivertest

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lib/pq"

	"libpatroni.internal/patroni"
)

// The port of the connection string is ignored.
const pooledDSN = "postgres://postgres:super-pass@:1/postgres?sslmode=disable"

// keepWriting runs transactions and opens connections with each adapter. Only a commit may fail. The function that it returns waits for more rows.
func keepWriting(t *testing.T, l *lab, options ...patroni.SelectOption) (waitForRows func()) {
	var isStopped atomic.Bool
	var callers sync.WaitGroup
	var writers []*pool
	observer := openSQL(t, l, pq.NewConnector, dsn)
	for name, open := range adapters {
		name, one := fmt.Sprint(name, len(options)), open(t, l.watcher, pooledDSN, options...)
		writer := &pool{name: name, insert: func(ctx context.Context, number int64) error {
			return one.run(ctx, 0, func(tx tx) error {
				return tx.exec(ctx, fmt.Sprintf("INSERT INTO written VALUES ('%s', %d)", name, number))
			})
		}}
		writers = append(writers, writer)
		for range 3 {
			callers.Go(func() { writer.write(&isStopped) })
		}
		connecting := open(t, l.watcher, pooledDSN, options...)
		mayFail := strings.HasPrefix(name, "pgxpool") // It does not repeat a login that fails after the wait.
		callers.Go(func() {
			for ; !isStopped.Load(); time.Sleep(20 * time.Millisecond) {
				if err := connecting.connect(context.Background()); err != nil && !(mayFail && patroni.ErrorIsRetryable(err)) {
					t.Errorf("%s has not waited: %v", name, err)
				}
			}
		})
	}
	t.Cleanup(func() {
		isStopped.Store(true)
		callers.Wait()
		for _, one := range writers {
			t.Logf("%s: %d rows acknowledged, %d tried; last error: %v", one.name, len(one.acknowledged), one.last.Load(), one.lastError)
			if missing := missingRows(t, observer, one.name, one.acknowledged); len(missing)+len(one.retryable)+len(one.unexplained) > 0 {
				t.Errorf("%s: missing rows %v, failed rows %v, other errors %v", one.name, missing, one.retryable, one.unexplained)
			}
		}
	})
	return func() {
		for _, one := range writers {
			expected := one.count.Load() + 30
			waitUntil(t, one.name+" writes", func() bool { return one.count.Load() >= expected })
		}
	}
}

// testDefaultsBehindPgBouncer has more clients than PgBouncer has sessions. Each client has its own statement, so a mix-up misplaces a row.
func testDefaultsBehindPgBouncer(t *testing.T, l *lab, pool adapter) {
	const clients, rows = 8, 100
	observer := adapters["pq"](t, l.watcher, dsn)
	if err := observer.exec(t.Context(), "DROP TABLE IF EXISTS placed; CREATE TABLE placed (client bigint, number bigint PRIMARY KEY)"); err != nil {
		t.Fatal(err)
	}
	var callers sync.WaitGroup
	for client := range int64(clients) {
		callers.Go(func() {
			for row := range int64(rows) {
				if err := pool.insert(within(t, time.Minute), fmt.Sprintf("INSERT INTO placed VALUES (%d, $1)", client), client*rows+row); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	callers.Wait()
	check := fmt.Sprintf("DO $$BEGIN ASSERT (SELECT count(*) FROM placed WHERE client = number / %d) = %d; END$$", rows, clients*rows)
	if err := observer.exec(t.Context(), check); err != nil {
		t.Error("rows are missing or misplaced: ", err)
	}
}

func TestBehindPgBouncer(t *testing.T) {
	l := startLab(t, "pgbouncer")
	number := must(strconv.Atoi(l.do("poolers")))
	port := patroni.BackendPort(number)
	if err := adapters["pq"](t, l.watcher, dsn).exec(t.Context(), "CREATE TABLE written (pool text, number bigint)"); err != nil {
		t.Fatal(err)
	}
	if selection := must(l.watcher.Select(within(t, time.Minute), patroni.Primary, patroni.Pooler())); selection.Port != number || !selection.HasPooler() {
		t.Fatal("Pooler has selected port ", selection.Port)
	}
	for name, open := range adapters {
		t.Run(name+"/BackendPort", func(t *testing.T) { testDefaultsBehindPgBouncer(t, l, open(t, l.watcher, pooledDSN, port)) })
		t.Run(name+"/Pooler", func(t *testing.T) { testDefaultsBehindPgBouncer(t, l, open(t, l.watcher, pooledDSN, patroni.Pooler())) })
		t.Run(name+"/describe_exec", func(t *testing.T) {
			testDefaultsBehindPgBouncer(t, l, open(t, l.watcher, pooledDSN+"&default_query_exec_mode=describe_exec", port))
		})
	}
	for name, open := range adapters {
		for _, wrong := range []struct{ old, new, cause string }{
			{"super-pass", "wrong", "authentication failed"},
			{"/postgres?", "/unknown?", "no such database"},
			{"/postgres?", "/dropped?", "does not exist"},
			{"sslmode", "options=-cstatement_timeout%3D5000&sslmode", "unsupported startup parameter"},
			{"sslmode", "TimeZone=Nowhere&sslmode", "invalid server parameter"},
		} {
			if name == "pq" && wrong.cause == "invalid server parameter" { // It follows the login, and lib/pq then hides a FATAL error.
				continue
			}
			err := open(t, l.watcher, strings.Replace(pooledDSN, wrong.old, wrong.new, 1), port).connect(t.Context())
			expectClass(t, name+": "+wrong.new, err, false, false)
			if !strings.Contains(fmt.Sprint(err), wrong.cause) {
				t.Errorf("%s: the cause %q is missing: %v", name, wrong.cause, err)
			}
		}
		// Statement mode: the identity query must leave no prepared statement on the server.
		statements := open(t, l.watcher, strings.Replace(dsn, "/postgres?", "/statements?", 1), port)
		if err := statements.exec(t.Context(), "DO $$BEGIN ASSERT NOT EXISTS (SELECT FROM pg_prepared_statements); END$$"); err != nil {
			t.Error(name, err)
		}
		if err := open(t, l.watcher, pooledDSN, patroni.BackendPort(1)).connect(within(t, 300*time.Millisecond)); err == nil {
			t.Error(name, " has connected without a pooler")
		}
	}
	for _, member := range must(l.watcher.Status(t.Context())).Clusters[0].Members {
		read := connect(t, l.watcher, pq.NewConnector, dsn, patroni.Any, patroni.Names(member.Name), port)
		if err := read(within(t, time.Minute), "SELECT 1"); err != nil {
			t.Error(member.Name, err)
		}
	}

	waitForRows := keepWriting(t, l, port)
	waitForRows()
	old := l.do("primary")
	admin := must(patroni.Watch(t.Context(), l.source, patroni.APICredentials("admin", "s3cret")))
	defer admin.Close()
	if result, err := admin.Switchover(within(t, 2*time.Minute), patroni.Switchover{}); err != nil || result.NewLeader == old {
		t.Fatal(result, err)
	}
	waitForRows()
}
