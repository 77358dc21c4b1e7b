package drivertest

import (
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
