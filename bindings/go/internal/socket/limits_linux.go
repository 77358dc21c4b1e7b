package socket

import "syscall"

const tcpUserTimeout = 18 // TCP_USER_TIMEOUT of Linux.

// The limits of the C++ pool.
const (
	userTimeoutMilliseconds  = 10000
	keepaliveIdleSeconds     = 5
	keepaliveIntervalSeconds = 1
)

func limitWaits(descriptor int) {
	if own, err := syscall.GetsockoptInt(descriptor, syscall.IPPROTO_TCP, tcpUserTimeout); err != nil || own != 0 {
		return
	}
	_ = syscall.SetsockoptInt(descriptor, syscall.IPPROTO_TCP, tcpUserTimeout, userTimeoutMilliseconds)
	_ = syscall.SetsockoptInt(descriptor, syscall.IPPROTO_TCP, syscall.TCP_KEEPIDLE, keepaliveIdleSeconds)
	_ = syscall.SetsockoptInt(descriptor, syscall.IPPROTO_TCP, syscall.TCP_KEEPINTVL, keepaliveIntervalSeconds)
	_ = syscall.SetsockoptInt(descriptor, syscall.SOL_SOCKET, syscall.SO_KEEPALIVE, 1)
}
