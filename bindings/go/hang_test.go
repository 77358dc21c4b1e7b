package patroni

import (
	"context"
	"net"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
)

func beginGuards(t *testing.T, count int, dial func(context.Context) (net.Conn, error)) {
	watcher := new(Watcher)
	for i := 0; i < count; i++ {
		guard := watcher.NewHangGuard(Selection{Host: "127.0.0.1", Port: 1, maxHang: 100 * time.Millisecond}, dial, nil)
		guard.hung = func() { t.Error("the host is not hung") }
		guard.Begin()
		t.Cleanup(guard.End)
	}
}

func TestGuardsShareTheirProbes(t *testing.T) {
	var probes atomic.Int64
	start := time.Now()
	beginGuards(t, 100, func(context.Context) (net.Conn, error) {
		probes.Add(1)
		return nil, syscall.ECONNREFUSED
	})
	for probes.Load() < 3 && time.Since(start) < 10*time.Second {
		time.Sleep(10 * time.Millisecond)
	}
	if count := probes.Load(); count < 3 || count > int64(time.Since(start)/(50*time.Millisecond)) {
		t.Errorf("%d probes in %v", count, time.Since(start))
	}
}

func TestSlowResolverIsNoHungHost(t *testing.T) {
	var probes atomic.Int64
	beginGuards(t, 1, func(ctx context.Context) (net.Conn, error) {
		probes.Add(1)
		<-ctx.Done()
		return nil, &net.OpError{Op: "dial", Err: &net.DNSError{IsTimeout: true}}
	})
	for probes.Load() < 2 && !t.Failed() {
		time.Sleep(10 * time.Millisecond)
	}
}
