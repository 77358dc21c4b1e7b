package socket

import (
	"io"
	"sync/atomic"
	"syscall"
	"time"
)

// recheckTime is how long the result of a system call is reused, so that a series of fast statements needs only one.
const recheckTime = time.Millisecond

// Inbox reads a pipe or a socket for one goroutine, which handles all that it has read before it reads again. Other goroutines can ask whether
// it has caught up.
type Inbox struct {
	source io.Reader
	raw    syscall.RawConn // nil if the system cannot show unread data.
	start  time.Time

	isHandling atomic.Bool
	emptyUntil atomic.Int64 // A time.Duration since start.
}

// NewInbox returns an Inbox that is always empty outside Linux, and if the source has no descriptor.
func NewInbox(source io.Reader) *Inbox {
	b := &Inbox{source: source, start: time.Now()}
	if inner, hasDescriptor := source.(syscall.Conn); hasDescriptor && showsInput {
		b.raw, _ = inner.SyscallConn()
	}
	return b
}

// Read leaves the data in the kernel until isHandling is set, so that IsEmpty always sees one of the two.
func (b *Inbox) Read(buffer []byte) (int, error) {
	if b.raw == nil {
		return b.source.Read(buffer)
	}
	b.isHandling.Store(false)
	if err := b.raw.Read(hasInput); err != nil {
		return 0, err
	}
	b.isHandling.Store(true)
	return b.source.Read(buffer)
}

// IsEmpty reports whether all data that had arrived a millisecond before now has been handled. It is true after the source was closed.
func (b *Inbox) IsEmpty(now time.Time) bool {
	age := now.Sub(b.start)
	if b.raw == nil || age < time.Duration(b.emptyUntil.Load()) {
		return true
	}
	isUnread := false
	if err := b.raw.Control(func(descriptor uintptr) { isUnread = hasInput(descriptor) }); err != nil {
		return true
	}
	if isUnread || b.isHandling.Load() {
		return false
	}
	b.emptyUntil.Store(int64(age + recheckTime))
	return true
}
