package drivertest

import (
	"net"
	"os"
	"slices"
	"strconv"
	"syscall"
	"testing"
	"time"

	"libpatroni.internal/patroni"
)

// socketOptions returns a TCP option of each connection of this process to the server.
func socketOptions(to *server, option int) (limits []int) {
	for _, entry := range must(os.ReadDir("/proc/self/fd")) {
		descriptor := must(strconv.Atoi(entry.Name()))
		peer, _ := syscall.Getpeername(descriptor)
		if address, ok := peer.(*syscall.SockaddrInet4); ok && address.Port == to.listener.Addr().(*net.TCPAddr).Port {
			limits = append(limits, must(syscall.GetsockoptInt(descriptor, syscall.IPPROTO_TCP, option)))
		}
	}
	return limits
}

func TestPoolsLimitTheWaitForACutLink(t *testing.T) {
	forEachPool(t, func(t *testing.T, open openPool) {
		for isLimited, options := range map[bool][]patroni.SelectOption{true: nil, false: {patroni.MaxHang(time.Minute)}} {
			primary := serve(t)
			if err := open(watch(t, primary), patroni.Primary, options...)(within(t, 5*time.Second), ""); err != nil {
				t.Fatal(err)
			}
			if idle := socketOptions(primary, syscall.TCP_KEEPIDLE); slices.Equal(idle, []int{5}) != isLimited {
				t.Errorf("with %d options: the first keepalive is sent after %v s", len(options), idle)
			}
			const tcpUserTimeout = 18
			if limits := socketOptions(primary, tcpUserTimeout); !slices.Equal(limits, []int{0}) {
				t.Errorf("a batch that waits for a lock would end after %v ms", limits)
			}
		}
	})
}
