package socket

import (
	"net"
	"time"
)

// LimitWaits ends a connection whose host no longer responds. Otherwise a statement waits for minutes after a cut link.
// It does nothing without a TCP socket, or if the program's dialer has set TCP_USER_TIMEOUT.
func LimitWaits(connection net.Conn) {
	if raw := rawOf(connection); raw != nil {
		limitWaits(raw, time.Second)
	}
}
