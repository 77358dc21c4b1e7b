package drivertest

import (
	"net"
	"strconv"
	"testing"
	"time"

	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/patronitest"
)

func TestPoolsOnFakeCluster(t *testing.T) {
	forEachPool(t, func(t *testing.T, open openPool) {
		database := serve(t)
		cluster := patronitest.New(t, patronitest.Database(database.listener.Addr().String()))
		run := open(cluster.Watch(), patroni.Primary)
		for logins := 1; logins <= 3; logins++ {
			if err := run(within(t, 5*time.Second), ""); err != nil || database.logins() != logins {
				t.Fatal("each failover must replace the connection: ", database.logins(), err)
			}
			cluster.FailOver()
		}
	})
}

// The fake cluster has no system identifier, so a real database must pass for each of its members.
func TestFakeClusterWithRealDatabase(t *testing.T) {
	database := must(startLab(t, "single").watcher.Select(within(t, time.Minute), patroni.Primary))
	cluster := patronitest.New(t, patronitest.Database(net.JoinHostPort(database.Host, strconv.Itoa(database.Port))))
	watcher := cluster.Watch()
	for name, open := range adapters {
		pool, ctx := open(t, watcher, dsn), within(t, time.Minute)
		for range 2 {
			if err := pool.run(ctx, 1, func(tx tx) error { return tx.exec(ctx, "SELECT 1") }); err != nil {
				t.Error(name, ": ", err)
			}
			cluster.FailOver()
		}
	}
}
