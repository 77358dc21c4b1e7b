package patronitest

import (
	"context"
	"net"
	"strings"
)

func (c *Cluster) start(task func()) {
	c.work.Go(func() {
		task()
	})
}

// listen serves each connection in its own goroutine, until the end of the test.
func (c *Cluster) listen(network, address string, serve func(net.Conn)) net.Listener {
	c.t.Helper()
	listener, err := net.Listen(network, address)
	if err != nil {
		c.t.Fatal("patronitest: ", err)
	}
	context.AfterFunc(c.life, func() { listener.Close() })
	c.start(func() {
		for {
			socket, err := listener.Accept()
			if err != nil {
				return
			}
			c.start(func() {
				defer socket.Close()
				defer context.AfterFunc(c.life, func() { socket.Close() })()
				serve(socket)
			})
		}
	})
	return listener
}

// forward connects a client of a member to the test database.
func (c *Cluster) forward(m *member, client net.Conn) {
	if !c.waitUntilRunning(m) || c.database == "" {
		return
	}
	network := "tcp"
	if strings.HasPrefix(c.database, "/") {
		network = "unix"
	}
	server, err := new(net.Dialer).DialContext(c.life, network, c.database)
	if err != nil {
		if c.life.Err() == nil {
			c.t.Error("patronitest: the test database accepts no connection: ", err)
		}
		return
	}
	c.start(func() { c.copy(m, server, client) })
	c.copy(m, client, server)
}

func (c *Cluster) copy(m *member, to, from net.Conn) {
	defer to.Close()
	buffer := make([]byte, 32<<10)
	for {
		size, err := from.Read(buffer)
		if !c.waitUntilRunning(m) || err != nil {
			return
		}
		if _, err := to.Write(buffer[:size]); err != nil {
			return
		}
	}
}

// waitUntilRunning blocks while the member is frozen. It returns false at the end of the test.
func (c *Cluster) waitUntilRunning(m *member) bool {
	for {
		c.mu.Lock()
		isFrozen, changed := m.isFrozen, c.changed
		c.mu.Unlock()
		if !isFrozen {
			return true
		}
		select {
		case <-changed:
		case <-c.life.Done():
			return false
		}
	}
}
