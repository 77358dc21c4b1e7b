// Measures pgxpool for bench/pool.py and bench/compare.py, as bench/pool_load.cpp measures patroni::Pool:  pool_pgx wait|acquire "LIBPQ OPTIONS"
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
)

const connections, threads, round = 4, 8, time.Second

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func microsecondsSince(start time.Time) float64 {
	return float64(time.Since(start)) / float64(time.Microsecond)
}

func quantile(values []float64, part float64) float64 {
	slices.Sort(values)
	return values[int(part*float64(len(values)-1))]
}

func measureWait(ctx context.Context, pool *pgxpool.Pool) {
	var group sync.WaitGroup
	own := make([][]float64, threads)
	end := time.Now().Add(round)
	for i := range own {
		group.Go(func() {
			for start := time.Now(); start.Before(end); start = time.Now() {
				conn := must(pool.Acquire(ctx))
				own[i] = append(own[i], microsecondsSince(start))
				must(conn.Exec(ctx, "SELECT pg_sleep(0.001)"))
				conn.Release()
			}
		})
	}
	group.Wait()
	waits := slices.Concat(own...)
	fmt.Println(quantile(waits, 1), quantile(waits, 0.99))
}

func measureAcquire(ctx context.Context, pool *pgxpool.Pool) {
	const batch = 1000
	times := make([]float64, 200)
	for i := range times {
		start := time.Now()
		for range batch {
			must(pool.Acquire(ctx)).Release()
		}
		times[i] = microsecondsSince(start) / batch
	}
	fmt.Println(quantile(times, 0.5))
}

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: see the head of the source")
	}
	ctx := context.Background()
	pool := must(pgxpool.New(ctx, fmt.Sprintf("%s pool_max_conns=%d", os.Args[2], connections)))
	defer pool.Close()
	var held []*pgxpool.Conn // No round measures a login.
	for i := range connections {
		held = append(held, must(pool.Acquire(ctx)))
		must(held[i].Exec(ctx, "SELECT pg_sleep(0)"))
	}
	for _, conn := range held {
		conn.Release()
	}
	if os.Args[1] == "wait" {
		measureWait(ctx, pool)
	} else {
		measureAcquire(ctx, pool)
	}
}
