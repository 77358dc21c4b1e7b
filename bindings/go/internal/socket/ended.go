// Package socket has functions for the TCP connections of pools.
package socket

import (
	"net"
	"syscall"
)

// HasEnded reports whether the server has closed an idle connection, or the connection is broken. It only reads the
// state in the kernel. So it does not wait, and leaves received data, such as a notification, unread. It returns false without a TCP socket.
func HasEnded(connection net.Conn) bool {
	raw := rawOf(connection)
	if raw == nil {
		return false
	}
	ended := false
	err := raw.Control(func(descriptor uintptr) { ended = hasEnded(int(descriptor)) })
	return ended || err != nil // After an error, the connection was closed on this side.
}

// rawOf returns nil if the connection has no socket.
func rawOf(connection net.Conn) syscall.RawConn {
	for {
		outer, isWrapped := connection.(interface{ NetConn() net.Conn }) // Such as a *tls.Conn.
		if !isWrapped {
			break
		}
		connection = outer.NetConn()
	}
	inner, isSocket := connection.(syscall.Conn)
	if !isSocket {
		return nil
	}
	raw, err := inner.SyscallConn()
	if err != nil {
		return nil
	}
	return raw
}
