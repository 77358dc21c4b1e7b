// Package patronitest provides a fake Patroni cluster for the tests of your program. It needs no servers and no patctl:
//
//	cluster := patronitest.New(t)
//	watcher := cluster.Watch()
//	cluster.FailOver()
//
// The cluster has the name "demo", the primary pg1, and the asynchronous replicas pg2 and pg3. Select returns the first matching member by name.
// Members have no tags, no pooler and no Alias, and Prepare returns ErrUnsupported. A method returns when all Watchers from Cluster.Watch have seen the change, and have
// closed their stale connections. Call the methods from the goroutine of the test.
package patronitest

import (
	"context"
	"errors"
	"math"
	"net"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"libpatroni.internal/patroni"
)

const scope = "demo"

// Cluster is a fake cluster. It ends with its test.
type Cluster struct {
	t        testing.TB
	database string
	listener net.Listener
	life     context.Context
	work     sync.WaitGroup
	watchers []*patroni.Watcher

	mu       sync.Mutex
	members  []*member
	leader   *member // nil while the leader lock is free.
	writable bool    // The leader is promoted.
	timeline int64
	clients  map[*client]struct{}
	changed  chan struct{} // Closed after each change.
}

type member struct {
	name       string
	address    patroni.Address
	isListed   bool // It has a member key.
	isFrozen   bool
	lagBytes   uint64
	lagSeconds float64
	generation uint64
}

// Option is an option of New.
type Option func(*Cluster)

// Database makes every member forward its connections to your test database, so that pools can run statements. The address is "HOST:PORT" or the
// path of a Unix socket. All members then have the same data, and accept writes. Without this option, members close every connection.
func Database(address string) Option { return func(c *Cluster) { c.database = address } }

// New starts a cluster. Each member listens on its own port of 127.0.0.1.
func New(t testing.TB, options ...Option) *Cluster {
	t.Helper()
	life, end := context.WithCancel(context.Background())
	c := &Cluster{t: t, life: life, writable: true, timeline: 1, clients: map[*client]struct{}{}, changed: make(chan struct{})}
	for _, option := range options {
		option(c)
	}
	directory, err := os.MkdirTemp("", "patronitest") // The path of t.TempDir can be too long for a socket.
	if err != nil {
		end()
		t.Fatal("patronitest: ", err)
	}
	t.Cleanup(func() {
		end()
		c.work.Wait()
		os.RemoveAll(directory)
	})
	for _, name := range []string{"pg1", "pg2", "pg3"} {
		m := &member{name: name, isListed: true, generation: 1}
		listener := c.listen("tcp", "127.0.0.1:0", func(socket net.Conn) { c.forward(m, socket) })
		m.address = patroni.Address{Host: "127.0.0.1", Port: listener.Addr().(*net.TCPAddr).Port}
		c.members = append(c.members, m)
	}
	c.leader = c.members[0]
	c.listener = c.listen("unix", filepath.Join(directory, "follow"), c.serve)
	return c
}

// Source returns the source for patroni.Watch, for code that creates its own Watcher. Select of such a Watcher always returns the current state.
// Its events and pools can be a moment behind.
func (c *Cluster) Source() string { return "unix:" + c.listener.Addr().String() }

// Watch returns a Watcher that has seen the cluster. It is closed at the end of the test.
func (c *Cluster) Watch(options ...patroni.WatchOption) *patroni.Watcher {
	c.t.Helper()
	watcher, err := patroni.Watch(c.life, c.Source(), options...)
	if err != nil {
		c.t.Fatal("patronitest: ", err)
	}
	c.t.Cleanup(func() { watcher.Close() })
	c.watchers = append(c.watchers, watcher)
	c.waitForWatchers()
	return watcher
}

// FailOver promotes the replica with the least lag, and returns its name. Write connections to the old primary are closed. The old primary rejoins
// as a replica, unless it is frozen. The test fails if all replicas are frozen.
func (c *Cluster) FailOver() string {
	c.t.Helper()
	var next *member
	c.change(func() {
		for _, m := range c.members {
			if m != c.leader && !m.isFrozen && (next == nil || m.lagBytes < next.lagBytes) {
				next = m
			}
		}
		if next == nil {
			return
		}
		old := c.leader
		if old != nil {
			c.loseLock()
		}
		c.leader, next.lagBytes, next.lagSeconds = next, 0, 0
		c.publish("lock_moved", next, "")
		c.publish("role", next, "replica -> primary")
		if old != nil {
			c.setListed(old, false)
		}
		c.timeline++
		c.writable = true
		c.publish("timeline", next, "")
		c.publish("writable", next, "")
		if old != nil {
			c.setListed(old, true)
		}
	})
	if next == nil {
		c.t.Fatal("patronitest: there is no failover candidate. Thaw a replica first")
	}
	return next.name
}

// Freeze makes the host of a member hang, and lets its keys expire. Select no longer returns the member, and its read connections get no response.
// If it is the primary, its write connections are closed, and there is no primary until FailOver.
func (c *Cluster) Freeze(name string) {
	c.t.Helper()
	m := c.member(name)
	c.change(func() {
		m.isFrozen = true
		if m == c.leader {
			c.loseLock()
		}
		c.setListed(m, false)
	})
}

// Thaw lets a frozen member rejoin as a replica.
func (c *Cluster) Thaw(name string) {
	c.t.Helper()
	m := c.member(name)
	c.change(func() {
		m.isFrozen = false
		c.setListed(m, true)
	})
}

// Lag sets the lag of a replica, for patroni.MaxLag and FailOver. As in a real cluster, there is no event, and open connections stay valid.
func (c *Cluster) Lag(name string, bytes uint64) {
	c.t.Helper()
	m := c.member(name)
	c.change(func() { m.lagBytes = bytes })
}

// LagSeconds sets the age of a replica's data, for patroni.MaxLagSeconds and its default. There is no event, and open connections stay valid.
func (c *Cluster) LagSeconds(name string, seconds float64) {
	c.t.Helper()
	if seconds < 0 || math.IsNaN(seconds) || math.IsInf(seconds, 1) {
		c.t.Fatalf("patronitest: %v is not an age. Pass a number of seconds, 0 or more", seconds)
	}
	m := c.member(name)
	c.change(func() { m.lagSeconds = seconds })
}

func (c *Cluster) member(name string) *member {
	c.t.Helper()
	for _, m := range c.members {
		if m.name == name {
			return m
		}
	}
	c.t.Fatalf("patronitest: there is no member %q. Use pg1, pg2 or pg3", name)
	return nil
}

// change calls apply with the lock held. The functions that it calls publish each step.
func (c *Cluster) change(apply func()) {
	c.t.Helper()
	c.mu.Lock()
	apply()
	close(c.changed)
	c.changed = make(chan struct{})
	c.mu.Unlock()
	c.waitForWatchers()
}

// waitForWatchers relies on the order of lines: a Watcher processes all earlier events before an answer.
func (c *Cluster) waitForWatchers() {
	c.t.Helper()
	for _, watcher := range c.watchers {
		if _, err := watcher.Status(c.life); err != nil && !errors.Is(err, patroni.ErrClosed) {
			c.t.Fatal("patronitest: ", err)
		}
	}
}

func (c *Cluster) loseLock() {
	old := c.leader
	c.leader, c.writable = nil, false
	c.publish("lock_lost", old, "")
	c.cut(old)
	c.publish("not_writable", old, c.whyNotWritable())
}

func (c *Cluster) cut(m *member) {
	m.generation++
	c.publish("cut", m, c.whyNotWritable())
	for one := range c.clients {
		one.clear(pool{m.address, patroni.Primary}, true)
	}
}

func (c *Cluster) setListed(m *member, isListed bool) {
	if m.isListed == isListed {
		return
	}
	if m.isListed = isListed; isListed {
		c.publish("member_joined", m, "")
	} else {
		c.publish("member_left", m, "")
	}
}

func (c *Cluster) whyNotWritable() string {
	switch {
	case c.leader == nil:
		return "the leader lock is free"
	case !c.writable:
		return c.leader.name + " holds the leader lock but has not responded yet"
	}
	return ""
}

// state is called with the lock held.
func (c *Cluster) state() patroni.Cluster {
	state := patroni.Cluster{Kind: "no_leader", WhyNotWritable: c.whyNotWritable()}
	if c.leader != nil {
		state.Kind = "with_leader"
	}
	timeline := c.timeline
	for _, m := range c.members {
		address, lag, age := m.address, m.lagBytes, m.lagSeconds
		one := patroni.Member{
			Name: m.name, PatroniName: m.name, Role: "replica", State: "streaming",
			Postgres: &address, Timeline: &timeline, LagBytes: &lag, LagSeconds: &age, LagSecondsAtLeast: age, Generation: m.generation,
		}
		if m == c.leader {
			one.Role, one.State, one.LagBytes, one.HoldsLock, one.Writable = "primary", "running", nil, true, c.writable
			one.LagSeconds, one.LagSecondsAtLeast = nil, 0
		}
		if one.Writable {
			state.Writable = m.name
		}
		if m.isListed {
			state.Members = append(state.Members, one)
		}
	}
	return state
}
