package drivertest

import (
	"database/sql"
	"slices"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/stdlib"

	"libpatroni.internal/patroni"
)

func TestScanSlice(t *testing.T) {
	connector, err := patroni.NewConnector(watch(t, serve(t)), new(stdlib.Driver).OpenConnector, fakeDSN+"&default_query_exec_mode=simple_protocol", patroni.Primary)
	if err != nil {
		t.Fatal(err)
	}
	db := sql.OpenDB(connector)
	defer db.Close()
	var found []string
	if err := db.QueryRowContext(within(t, 5*time.Second), "array").Scan(&found); err != nil || !slices.Equal(found, []string{"a", "b"}) {
		t.Error(found, err)
	}
}
