//go:build !linux || 386

package socket

import (
	"syscall"
	"time"
)

func limitWaits(syscall.RawConn, time.Duration) {}
