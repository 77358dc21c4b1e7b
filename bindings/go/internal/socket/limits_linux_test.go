//go:build !386

package socket

import (
	"net"
	"syscall"
	"testing"
	"time"
)

// sendUnread sends more than a server can buffer. The channel has the result.
func sendUnread(t *testing.T, isCut bool, ownLimit int) <-chan error {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	client, err := net.Dial("tcp", listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { client.Close() })
	server, err := listener.Accept()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.Close() })
	if isCut {
		dropAll := []syscall.SockFilter{{Code: syscall.BPF_RET}}
		//lint:ignore SA1019 The module has no dependencies.
		_ = rawOf(server).Control(func(file uintptr) { _ = syscall.AttachLsf(int(file), dropAll) })
	}
	_ = rawOf(client).Control(func(file uintptr) {
		_ = syscall.SetsockoptInt(int(file), syscall.IPPROTO_TCP, tcpUserTimeout, ownLimit)
	})
	limitWaits(rawOf(client), 100*time.Millisecond)
	ended := make(chan error, 1)
	go func() {
		_, err := client.Write(make([]byte, 64<<20))
		ended <- err
	}()
	return ended
}

func TestOnlyACutLinkEndsAConnection(t *testing.T) {
	waiting, withOwnLimit := sendUnread(t, false, 0), sendUnread(t, true, 600000)
	for round := 0; round < 2; round++ { // The others wait twice as long.
		select {
		case <-sendUnread(t, true, 0):
		case err := <-waiting:
			t.Fatalf("a connection to a healthy server has ended: %v", err)
		case err := <-withOwnLimit:
			t.Fatalf("the limit of the program was ignored: %v", err)
		case <-time.After(time.Minute):
			t.Fatal("the connection has outlasted its link")
		}
	}
}
