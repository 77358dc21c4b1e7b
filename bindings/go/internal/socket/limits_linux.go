//go:build !386

package socket

import (
	"syscall"
	"time"
	"unsafe"
)

const tcpUserTimeout = 18 // TCP_USER_TIMEOUT of Linux.

// The limits of the C++ pool.
const (
	keepaliveIdleSeconds     = 5
	keepaliveIntervalSeconds = 1
	keepaliveCount           = 5
	maxStalledChecks         = 10
)

func limitWaits(raw syscall.RawConn, checkInterval time.Duration) {
	_ = raw.Control(func(file uintptr) {
		descriptor := int(file)
		if own, err := syscall.GetsockoptInt(descriptor, syscall.IPPROTO_TCP, tcpUserTimeout); err != nil || own != 0 {
			return
		}
		_ = syscall.SetsockoptInt(descriptor, syscall.IPPROTO_TCP, syscall.TCP_KEEPIDLE, keepaliveIdleSeconds)
		_ = syscall.SetsockoptInt(descriptor, syscall.IPPROTO_TCP, syscall.TCP_KEEPINTVL, keepaliveIntervalSeconds)
		_ = syscall.SetsockoptInt(descriptor, syscall.IPPROTO_TCP, syscall.TCP_KEEPCNT, keepaliveCount)
		_ = syscall.SetsockoptInt(descriptor, syscall.SOL_SOCKET, syscall.SO_KEEPALIVE, 1)
		(&linkWatch{raw: raw, interval: checkInterval}).schedule()
	})
}

// linkWatch ends a connection whose host no longer acknowledges data. TCP_USER_TIMEOUT would also end a batch that waits for a lock.
type linkWatch struct {
	raw           syscall.RawConn
	interval      time.Duration
	stalledChecks int
}

// schedule plans the next check. Control does not call it for a closed connection, which ends the checks.
func (w *linkWatch) schedule() {
	time.AfterFunc(w.interval, func() { _ = w.raw.Control(w.check) })
}

func (w *linkWatch) check(file uintptr) {
	if missesAcknowledgement(file) {
		w.stalledChecks++
	} else {
		w.stalledChecks = 0
	}
	if w.stalledChecks < maxStalledChecks {
		w.schedule()
		return
	}
	// Unsent data is discarded. Otherwise a COMMIT could arrive when the link is repaired.
	_ = syscall.SetsockoptLinger(int(file), syscall.SOL_SOCKET, syscall.SO_LINGER, &syscall.Linger{Onoff: 1})
	_ = syscall.Shutdown(int(file), syscall.SHUT_RDWR)
}

func missesAcknowledgement(file uintptr) bool {
	var info syscall.TCPInfo
	size := uint32(syscall.SizeofTCPInfo)
	_, _, _ = syscall.Syscall6(syscall.SYS_GETSOCKOPT, file, syscall.IPPROTO_TCP, syscall.TCP_INFO,
		uintptr(unsafe.Pointer(&info)), uintptr(unsafe.Pointer(&size)), 0)
	// If the server's buffer is full, the kernel also retransmits, but gets acknowledgements.
	return info.Probes > 0 || (info.Retransmits > 0 && info.Last_data_sent < info.Last_ack_recv)
}
