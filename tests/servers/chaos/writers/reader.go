// Reads from replicas through pgxpool until it is killed:  reader LOGIN SOURCE
//
// Prints "read" and the server of each read. It is built in the module bindings/go/drivertest.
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
	pgxhook.Follow(config, must(patroni.Watch(ctx, os.Args[2])), patroni.Replica)
	pool := must(pgxpool.NewWithConfig(ctx, config))
	for {
		var server string
		if err := pool.QueryRow(ctx, "SELECT host(inet_server_addr())").Scan(&server); err != nil {
			fmt.Printf("error: %q\n", err.Error())
		} else {
			fmt.Println("read", server)
		}
		time.Sleep(200 * time.Millisecond)
	}
}
