package drivertest

import (
	"database/sql/driver"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"

	"libpatroni.internal/patroni"
)

const podName = "demo-0.invalid"

func TestPodIsReachedAtItsAddress(t *testing.T) {
	t.Setenv("FAKE_POD", podName)
	forEachPool(t, func(t *testing.T, open openPool) {
		watcher := watch(t, serve(t), serve(t))
		for _, target := range []patroni.Target{patroni.Primary, patroni.Replica} {
			if err := open(watcher, target)(within(t, 10*time.Second), ""); err != nil {
				t.Error(target, err)
			}
		}
	})
}

func TestPgxKeepsTheNameOfThePodForTheCertificate(t *testing.T) {
	t.Setenv("FAKE_POD", podName)
	t.Setenv("PGSSLMODE", "verify-full") // The connection string overrides it, but the Connector must expect a check of the name.
	var last string
	open := func(dsn string) (driver.Connector, error) {
		last = dsn
		config, err := pgx.ParseConfig(dsn)
		if err != nil {
			return nil, err
		}
		config.LookupFunc = patroni.LookupHost
		return stdlib.GetConnector(*config), nil
	}
	if err := connect(t, watch(t, serve(t)), open, simpleDSN, patroni.Primary)(within(t, 10*time.Second), ""); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(last, podName) {
		t.Error("the driver got ", last)
	}
}

func TestUnresolvedPodStopsNoOtherPool(t *testing.T) {
	t.Setenv("FAKE_POD", podName)
	watcher := watch(t, serve(t))
	open := new(stdlib.Driver).OpenConnector
	err := connect(t, watcher, open, "postgres://app@/shop?sslmode=verify-full", patroni.Primary)(within(t, time.Second), "")
	if err == nil || !strings.Contains(err.Error(), "stdlib.GetConnector") {
		t.Error("no advice: ", err)
	}
	if err := connect(t, watcher, open, simpleDSN, patroni.Primary)(within(t, 10*time.Second), ""); err != nil {
		t.Error(err)
	}
}
