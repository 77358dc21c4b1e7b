package drivertest

import (
	"context"
	"database/sql"
	"errors"
	"net"
	"testing"
	"time"

	"github.com/lib/pq"

	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/patronitest"
)

// The members of the fake cluster close each connection, or there is no primary.
func TestCancellationIsNoTimeout(t *testing.T) {
	down := must(net.Listen("tcp", "127.0.0.1:0"))
	defer down.Close()
	go func() {
		for client, err := down.Accept(); err == nil; client, err = down.Accept() {
			client.Close()
		}
	}()
	for _, hasPrimary := range []bool{true, false} {
		cluster := patronitest.New(t, patronitest.Database(down.Addr().String()))
		watcher := cluster.Watch()
		if !hasPrimary {
			cluster.Freeze("pg1")
		}
		for _, name := range []string{"pq", "stdlib"} {
			ctx, cancel := context.WithCancel(t.Context())
			time.AfterFunc(150*time.Millisecond, cancel)
			if err := pools[name](t, watcher, patroni.Primary)(ctx, ""); !errors.Is(err, context.Canceled) || patroni.ErrorIsRetryable(err) {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
}

func TestClosingAPoolCancelsItsWaitingCalls(t *testing.T) {
	cluster := patronitest.New(t, patronitest.Database(serve(t).listener.Addr().String()))
	watcher := cluster.Watch()
	cluster.Freeze("pg1")

	connector := must(patroni.NewConnector(watcher, pq.NewConnector, fakeDSN, patroni.Primary))
	db := sql.OpenDB(connector)
	time.AfterFunc(time.Second, func() { db.Close() })
	if _, err := db.ExecContext(within(t, 20*time.Second), ""); err == nil || errors.Is(err, context.DeadlineExceeded) {
		t.Error("database/sql: ", err)
	}

	pool := openPgxpool(t, watcher, fakeDSN, patroni.Primary)
	time.AfterFunc(time.Second, pool.Close)
	if _, err := pool.Exec(within(t, 20*time.Second), ""); err == nil || errors.Is(err, context.DeadlineExceeded) {
		t.Error("pgxpool: ", err)
	}

	cluster.FailOver()
	again := sql.OpenDB(connector)
	defer again.Close()
	if _, err := again.ExecContext(within(t, 20*time.Second), ""); err != nil {
		t.Error("the connector must stay usable: ", err)
	}
}
