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

// userTimeouts returns TCP_USER_TIMEOUT of each connection of this process to the server, in milliseconds.
func userTimeouts(to *server) (limits []int) {
	const tcpUserTimeout = 18
	for _, entry := range must(os.ReadDir("/proc/self/fd")) {
		descriptor := must(strconv.Atoi(entry.Name()))
		peer, _ := syscall.Getpeername(descriptor)
		if address, ok := peer.(*syscall.SockaddrInet4); ok && address.Port == to.listener.Addr().(*net.TCPAddr).Port {
			limits = append(limits, must(syscall.GetsockoptInt(descriptor, syscall.IPPROTO_TCP, tcpUserTimeout)))
		}
	}
	return limits
}

// Found by tests/chaos, seed 243.
func TestPoolsLimitTheWaitForACutLink(t *testing.T) {
	forEachPool(t, func(t *testing.T, open openPool) {
		for expected, options := range map[int][]patroni.SelectOption{10000: nil, 0: {patroni.MaxHang(time.Minute)}} {
			primary := serve(t)
			if err := open(watch(t, primary), patroni.Primary, options...)(within(t, 5*time.Second), ""); err != nil {
				t.Fatal(err)
			}
			if limits := userTimeouts(primary); !slices.Equal(limits, []int{expected}) {
				t.Errorf("with %d options: the limits are %v ms instead of %d ms", len(options), limits, expected)
			}
		}
	})
}
