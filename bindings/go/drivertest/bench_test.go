//go:build unix

package drivertest

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"

	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/pgxhook"
)

// BenchmarkSelect1 compares pgxpool with pgxhook to plain pgxpool, on the same real primary. The pools take turns in short batches, so that other
// load affects all of them alike. Each result is the median ratio of all rounds; CPU time is that of this process. The control is a second plain
// pool, and shows the noise. On a busy machine, use one CPU, or the placement of the processes decides the result:
//
//	taskset -c 0 go test -run '^$' -bench Select1 -benchtime 20s
func BenchmarkSelect1(b *testing.B) {
	const batch, rounds = 50, 20 // Statements in a round, and rounds on a connection.
	l := startLab(b)
	primary, err := l.watcher.Select(within(b, time.Minute), patroni.Primary)
	if err != nil {
		b.Fatal(err)
	}
	address := fmt.Sprintf("%s&host=%s&port=%d", dsn, primary.Host, primary.Port)
	sides := []struct {
		name      string
		follow    func(*pgxpool.Config)
		pool      *pgxpool.Pool
		wall, cpu []float64
	}{
		{name: "plain", follow: func(*pgxpool.Config) {}},
		{name: "control", follow: func(*pgxpool.Config) {}},
		{name: "hook", follow: func(c *pgxpool.Config) { pgxhook.Follow(c, l.watcher, patroni.Primary) }},
		{name: "maxhang", follow: func(c *pgxpool.Config) { pgxhook.Follow(c, l.watcher, patroni.Primary, patroni.MaxHang(5*time.Second)) }},
	}
	for i := range sides {
		config, err := pgxpool.ParseConfig(address)
		if err != nil {
			b.Fatal(err)
		}
		sides[i].follow(config)
		if sides[i].pool, err = pgxpool.NewWithConfig(context.Background(), config); err != nil {
			b.Fatal(err)
		}
		defer sides[i].pool.Close()
	}

	for b.Loop() {
		for _, i := range rand.Perm(len(sides)) {
			side := &sides[i]
			if len(side.wall)%rounds == 0 {
				side.pool.Reset() // Some server processes are faster than others. The median ignores the login.
			}
			start, cpuStart := time.Now(), cpuTime(b)
			for range batch {
				var one int
				if err := side.pool.QueryRow(context.Background(), "SELECT 1").Scan(&one); err != nil {
					b.Fatal(err)
				}
			}
			side.wall = append(side.wall, float64(time.Since(start)))
			side.cpu = append(side.cpu, float64(cpuTime(b)-cpuStart))
		}
	}
	plain := sides[0]
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(median(slices.Clone(plain.wall))/batch, "plain-ns/statement")
	for _, side := range sides[1:] {
		b.ReportMetric(medianRatio(side.wall, plain.wall), side.name+"-time-ratio")
		b.ReportMetric(medianRatio(side.cpu, plain.cpu), side.name+"-cpu-ratio")
	}
}

func cpuTime(b *testing.B) time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		b.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

func medianRatio(values, base []float64) float64 {
	ratios := make([]float64, len(values))
	for i := range values {
		ratios[i] = values[i] / base[i]
	}
	return median(ratios)
}

func median(values []float64) float64 {
	slices.Sort(values)
	return values[len(values)/2]
}
