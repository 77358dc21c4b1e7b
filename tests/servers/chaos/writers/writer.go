// Commits rows through pgxpool until it is killed:  writer LOGIN SOURCE
//
// Prints the number and the server of each row whose commit was confirmed, as examples/09_pool.cpp does.
// It is built in the module bindings/go/drivertest.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/pgxhook"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	ctx := context.Background()
	config := must(pgxpool.ParseConfig(os.Args[1]))
	pgxhook.Follow(config, must(patroni.Watch(ctx, os.Args[2])), patroni.Primary)
	pool := must(pgxpool.NewWithConfig(ctx, config))
	for row := 1; ; row++ {
		var server string
		err := pool.QueryRow(ctx, "INSERT INTO written VALUES ($1) RETURNING host(inet_server_addr())", row).Scan(&server)
		if err != nil {
			fmt.Printf("error: %q\n", err.Error())
		} else {
			fmt.Println(row, server)
		}
		time.Sleep(100 * time.Millisecond)
	}
}
