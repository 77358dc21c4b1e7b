package patroni

import (
	"sync/atomic"
	"time"
)

// readTime is for waiting lines, before a connection is closed or a commit is refused. This process may have been suspended itself.
const readTime = 250 * time.Millisecond

// writePermission says how long write connections stay valid without news from patctl: docs/contributors/follow-protocol.md, "When `patctl follow` is silent".
// The lock of the Watcher protects it.
type writePermission struct {
	last     grant                  // From the last "alive".
	clusters map[clusterKey]*permit // Those that were selected for writes.
}

type grant struct {
	run uint64    // The number of the process.
	end time.Time // Zero: no limit, as with a fake cluster.
}

// permit is the current grant of one cluster. Its selections read it without the lock.
type permit struct{ atomic.Pointer[grant] }

// onAlive renews the clusters whose primary this process has found. The permission counts from the time of the line, which may have waited in a pipe.
func (p *writePermission) onAlive(run uint64, at time.Time, seconds *float64) {
	renewed := grant{run: run}
	if seconds != nil {
		now := time.Now()
		age := max(now.Sub(at), 0)
		renewed.end = now.Add(time.Duration(*seconds*float64(time.Second)) - age)
	}
	p.last = renewed
	for _, cluster := range p.clusters {
		if cluster.Load().run == run {
			cluster.Store(&renewed)
		}
	}
}

func (p *writePermission) onSelected(key clusterKey) *permit {
	if p.clusters == nil {
		p.clusters = map[clusterKey]*permit{}
	}
	if p.clusters[key] == nil {
		p.clusters[key] = new(permit)
	}
	last := p.last
	p.clusters[key].Store(&last)
	return p.clusters[key]
}

func (p *writePermission) onWritable(key clusterKey) {
	if _, wasSelected := p.clusters[key]; wasSelected {
		p.onSelected(key)
	}
}

// hasEnded is false for the nil permit of a read connection. It also asks the wall clock, because the monotonic one can stop on a suspended machine.
func (p *permit) hasEnded(at time.Time) bool {
	if p == nil {
		return false
	}
	end := p.Load().end
	return !end.IsZero() && (!at.Before(end) || !at.Round(0).Before(end.Round(0)))
}

// MayWrite reports whether patctl has confirmed the primary recently enough. Call it just before COMMIT, and then check that OnCut has not closed
// the connection. It sends no request. If lines of patctl are unread, or the permission has ended, it first waits up to 250 ms for those lines.
// It is always true unless the target was Primary.
func (w *Watcher) MayWrite(selection Selection) bool {
	if selection.permit == nil {
		return true
	}
	const steps = 250 // They are counted, because this process can be suspended during the wait.
	for step := 0; step < steps; step++ {
		// A valid permission is not enough: after a freeze, the news of a failover can be among the unread lines.
		if now := time.Now(); w.hasReadAll(now) && !selection.permit.hasEnded(now) {
			return true
		}
		time.Sleep(readTime / steps)
	}
	return !selection.permit.hasEnded(time.Now())
}

func (w *Watcher) hasReadAll(now time.Time) bool {
	inbox := w.inbox.Load()
	return inbox == nil || inbox.IsEmpty(now)
}

// enforcePermission closes the sessions whose permission had ended at the previous check, and was not renewed since.
func (w *Watcher) enforcePermission() {
	for {
		checkedAt := time.Now()
		select {
		case <-time.After(readTime):
		case <-w.life.Done():
			return
		}
		w.mu.Lock()
		lost := w.takeSessions(func(selection Selection) bool { return selection.permit.hasEnded(checkedAt) })
		w.mu.Unlock()
		w.cut(lost)
	}
}
