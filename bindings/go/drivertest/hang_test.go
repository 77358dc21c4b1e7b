package drivertest

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/stdlib"
	"github.com/lib/pq"

	"libpatroni.internal/patroni"
)

func TestMaxHang(t *testing.T) {
	forEachPool(t, func(t *testing.T, open openPool) {
		nearest, other := serve(t), serve(t)
		run := open(watch(t, serve(t), nearest, other), patroni.Replica, patroni.MaxHang(400*time.Millisecond))
		if err := run(within(t, 5*time.Second), "sleep"); err != nil {
			t.Fatal("a slow statement on a healthy server must continue: ", err)
		}

		// The statement outlasts the limit several times before the host hangs.
		start := time.Now()
		time.AfterFunc(time.Second, func() { nearest.hang(true) })
		err := run(within(t, 10*time.Second), "hang")
		if took := time.Since(start); took < time.Second || took > 3*time.Second {
			t.Errorf("the statement ended after %v: %v", took, err)
		}
		expectClass(t, "hung host", err, false, true)
		if err := run(within(t, 5*time.Second), ""); err != nil || other.logins() != 1 {
			t.Error("the next statement must use the other replica: ", err)
		}
	})
}

func TestReadOnFrozenReplica(t *testing.T) {
	const limit = 2 * time.Second
	l := startLab(t)
	options := []patroni.SelectOption{patroni.NoPrimary(), patroni.MaxHang(limit)}
	direct := openPgxpool(t, l.watcher, dsn, patroni.Replica, options...)
	readers := map[string]execute{
		"pq":     connect(t, l.watcher, pq.NewConnector, dsn, patroni.Replica, options...),
		"stdlib": connect(t, l.watcher, new(stdlib.Driver).OpenConnector, dsn, patroni.Replica, options...),
		"pgxpool": func(ctx context.Context, query string) error {
			_, err := direct.Exec(ctx, query)
			return err
		},
	}
	var reads sync.WaitGroup
	var mu sync.Mutex
	var lastEnd time.Time
	for name, run := range readers {
		if err := run(within(t, time.Minute), "SELECT 1"); err != nil {
			t.Fatal(name, err)
		}
	}
	start := time.Now()
	for name, run := range readers {
		reads.Go(func() {
			err := run(within(t, 30*time.Second), "SELECT pg_sleep(60)")
			t.Logf("%s, after %.1f s: %v", name, time.Since(start).Seconds(), err)
			expectClass(t, name, err, false, true)
			if time.Since(start) < 2*limit {
				t.Error(name, ": a slow statement on a healthy server must continue")
			}
			mu.Lock()
			defer mu.Unlock()
			lastEnd = time.Now()
		})
	}
	time.Sleep(2 * limit)
	l.do("hang")
	defer l.do("resume")
	frozen := time.Now()
	reads.Wait()
	if took := lastEnd.Sub(frozen); took > limit+2*time.Second {
		t.Errorf("the last read ended %v after the freeze", took)
	}
}

func TestMaxHangIsOffByDefault(t *testing.T) {
	watcher := watch(t, serve(t))
	selection, err := watcher.Select(within(t, 5*time.Second), patroni.Primary)
	if err != nil || watcher.NewHangGuard(selection, nil, nil) != nil {
		t.Error("there must be no guard: ", err)
	}
}
