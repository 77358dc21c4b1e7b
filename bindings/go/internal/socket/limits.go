package socket

import "net"

// LimitWaits makes the kernel close a connection whose host no longer responds. Otherwise a statement waits for minutes after a cut link.
// It does nothing without a TCP socket, or if the program's dialer has set TCP_USER_TIMEOUT.
func LimitWaits(connection net.Conn) {
	if raw := rawOf(connection); raw != nil {
		_ = raw.Control(func(descriptor uintptr) { limitWaits(int(descriptor)) })
	}
}
