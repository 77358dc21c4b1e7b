package patroni

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"sync"
	"syscall"
	"time"
)

// MaxHang ends a statement with ErrReset if its host is hung for this time. It is an option of NewConnector and pgxhook.Follow, and off by default.
//
// A slow statement on a healthy server continues. After half of the time without a response, a second connection probes the server, without a
// login. The server has the other half to respond. NewConnector sends the probe directly, even if the driver has its own dialer.
// pgxpool can replace ErrReset with its own error "conn closed". OutcomeIsUnknown is true for both.
func MaxHang(limit time.Duration) SelectOption {
	return selectOption(func(r *request) { r.maxHang = limit })
}

// HangGuard applies MaxHang to one connection of your own pool. patctl does not see the socket, so it can need until the member key expires.
// The methods of a nil HangGuard do nothing.
type HangGuard struct {
	interval time.Duration // Half of the limit.
	dial     func(context.Context) (net.Conn, error)
	hung     func()
	last     *lastProbe

	mu       sync.Mutex
	timer    *time.Timer
	waiting  int    // Calls between Begin and End.
	progress uint64 // Increases with each Begin and End.
}

type probeKey struct {
	cluster  clusterKey
	address  string
	interval time.Duration
}

// lastProbe is shared by the guards of one server, because PostgreSQL starts a process for each probe.
type lastProbe struct {
	mu     sync.Mutex // Locked during a probe.
	end    time.Time
	isHung bool
}

// NewHangGuard returns nil if the selection was made without MaxHang. dial connects to the selected address; nil means TCP. If the host is hung, the
// guard reports it and calls cut, which should close the socket. The argument of cut is the error for the statement.
func (w *Watcher) NewHangGuard(selection Selection, dial func(context.Context) (net.Conn, error), cut func(error)) *HangGuard {
	if selection.maxHang <= 0 {
		return nil
	}
	address, interval := selection.dialAddress(), selection.maxHang/2
	last, _ := w.probes.LoadOrStore(probeKey{selection.pool.clusterKey, address, interval}, new(lastProbe))
	if dial == nil {
		dial = func(ctx context.Context) (net.Conn, error) { return new(net.Dialer).DialContext(ctx, "tcp", address) }
	}
	return &HangGuard{interval: interval, dial: dial, last: last.(*lastProbe), hung: sync.OnceFunc(func() {
		failed := selection
		failed.Generation = 0
		w.ReportError(failed, os.ErrDeadlineExceeded) // New connections avoid the member.
		w.ReportError(selection, net.ErrClosed)       // Idle connections to it become stale.
		message := fmt.Sprintf("the connection was closed, because %s has not responded for %v", selection.Member.Name, selection.maxHang)
		cut(&Error{Kind: ErrReset, Message: message, Delivery: MayHaveBeenSent})
		w.logClosed(selection, "patroni: closed a connection, because its host is hung", "limit", selection.maxHang)
	})}
}

// Begin starts a wait for the server. Waits can overlap.
func (g *HangGuard) Begin() {
	if g != nil {
		g.add(1)
	}
}

// End ends a wait for the server.
func (g *HangGuard) End() {
	if g != nil {
		g.add(-1)
	}
}

func (g *HangGuard) add(waits int) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.waiting += waits
	g.progress++
	switch {
	case g.timer == nil:
		g.timer = time.AfterFunc(g.interval, g.check)
	case g.waiting > 0:
		g.timer.Reset(g.interval)
	default:
		g.timer.Stop()
	}
}

func (g *HangGuard) check() {
	g.mu.Lock()
	before, isWaiting := g.progress, g.waiting > 0
	g.mu.Unlock()
	if !isWaiting {
		return
	}
	isHung, next := g.sharedProbe()
	g.mu.Lock()
	isSameWait := g.progress == before
	if isSameWait && !isHung {
		g.timer.Reset(time.Until(next))
	}
	g.mu.Unlock()
	if isSameWait && isHung {
		g.hung()
	}
}

// sharedProbe uses a recent response of the server, or the result of a probe that is running. Otherwise it probes. next is the time for the next probe.
func (g *HangGuard) sharedProbe() (isHung bool, next time.Time) {
	start, last := time.Now(), g.last
	last.mu.Lock()
	defer last.mu.Unlock()
	if last.end.Before(start) && (last.isHung || start.Sub(last.end) >= g.interval) {
		last.isHung = g.probe()
		last.end = time.Now()
	}
	return last.isHung, last.end.Add(g.interval)
}

// gssRequest is a GSSENCRequest. PostgreSQL responds with one byte before any login. After an SSLRequest, it would log the missing handshake.
var gssRequest = []byte{0, 0, 0, 8, 0x04, 0xd2, 0x16, 0x30}

// probe returns true if the host does not respond. A refusal is a response, and a local or DNS error proves nothing.
func (g *HangGuard) probe() bool {
	end := time.Now().Add(g.interval)
	ctx, cancel := context.WithDeadline(context.Background(), end)
	defer cancel()
	socket, err := g.dial(ctx)
	if dnsError := new(net.DNSError); errors.As(err, &dnsError) {
		return false
	}
	if err == nil {
		defer socket.Close()
		defer context.AfterFunc(ctx, func() { socket.Close() })() // A tunnel may not support deadlines.
		if _, err = socket.Write(gssRequest); err == nil {
			_, err = socket.Read(make([]byte, 1))
		}
	}
	return err != nil && (!time.Now().Before(end) || errors.Is(err, syscall.EHOSTUNREACH) || errors.Is(err, syscall.ENETUNREACH))
}
