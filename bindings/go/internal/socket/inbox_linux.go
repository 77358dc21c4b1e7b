package socket

import (
	"syscall"
	"unsafe"
)

const (
	showsInput = true
	pollIn     = 1 // POLLIN.
)

// hasInput reports whether a read would return without waiting. It is also true if that is unknown.
func hasInput(descriptor uintptr) bool {
	request := struct {
		descriptor       int32
		events, returned int16
	}{descriptor: int32(descriptor), events: pollIn}
	for {
		var noWait syscall.Timespec
		ready, _, err := syscall.RawSyscall6(syscall.SYS_PPOLL, uintptr(unsafe.Pointer(&request)), 1, uintptr(unsafe.Pointer(&noWait)), 0, 0, 0)
		if err != syscall.EINTR {
			return ready != 0
		}
	}
}
