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
const pooledDSN = "postgres://postgres:super-pass@:1/postgres?sslmode=disable&default_query_exec_mode=exec"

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
		callers.Go(func() {
			for ; !isStopped.Load(); time.Sleep(20 * time.Millisecond) {
				if err := connecting.connect(context.Background()); err != nil {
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

func TestSwitchoverBehindPgBouncer(t *testing.T) {
	l := startLab(t, "pgbouncer")
	port := patroni.BackendPort(must(strconv.Atoi(l.do("poolers"))))
	if err := adapters["pq"](t, l.watcher, dsn).exec(t.Context(), "CREATE TABLE written (pool text, number bigint)"); err != nil {
		t.Fatal(err)
	}
	for name, open := range adapters {
		for _, wrong := range [][2]string{{"super-pass", "wrong"}, {"/postgres?", "/unknown?"}, {"/postgres?", "/dropped?"}} {
			err := open(t, l.watcher, strings.Replace(pooledDSN, wrong[0], wrong[1], 1), port).connect(t.Context())
			expectClass(t, name+": "+wrong[1], err, false, false)
		}
		// Statement mode, and pgx with prepared statements: the identity query must leave none on the server.
		statements := open(t, l.watcher, strings.Replace(dsn, "/postgres?", "/statements?", 1), port)
		if err := statements.exec(t.Context(), "DO $$BEGIN ASSERT NOT EXISTS (SELECT FROM pg_prepared_statements); END$$"); err != nil {
			t.Error(name, err)
		}
		if err := open(t, l.watcher, pooledDSN, patroni.BackendPort(1)).connect(within(t, 300*time.Millisecond)); err == nil {
			t.Error(name, " has connected without a pooler")
		}
	}
	for _, member := range must(l.watcher.Status(t.Context())).Clusters[0].Members {
		read := connect(t, l.watcher, pq.NewConnector, dsn+"&binary_parameters=yes", patroni.Any, patroni.Names(member.Name), port)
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
