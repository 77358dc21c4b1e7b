package socket

import (
	"net"
	"syscall"
	"testing"
)

// Found by tests/chaos, seed 243.
func TestLimitWaitsKeepsTheLimitOfTheProgram(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	for own, expected := range map[int]int{0: userTimeoutMilliseconds, 60000: 60000} {
		connection, err := net.Dial("tcp", listener.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		defer connection.Close()
		raw, limit := rawOf(connection), 0
		_ = raw.Control(func(file uintptr) { _ = syscall.SetsockoptInt(int(file), syscall.IPPROTO_TCP, tcpUserTimeout, own) })
		LimitWaits(connection)
		_ = raw.Control(func(file uintptr) { limit, _ = syscall.GetsockoptInt(int(file), syscall.IPPROTO_TCP, tcpUserTimeout) })
		if limit != expected {
			t.Errorf("with %d ms of the program: %d ms instead of %d ms", own, limit, expected)
		}
	}
}
