package patroni

import "time"

// readTime is for waiting lines, before a connection is closed. This process may have been suspended itself.
const readTime = 250 * time.Millisecond

// writePermission says how long write connections stay valid without news from patctl: docs/contributors/follow-protocol.md, "When `patctl follow` is silent".
// The lock of the Watcher protects it.
type writePermission struct {
	last     grant                // From the last "alive".
	clusters map[clusterKey]grant // Those that were selected for writes.
}

type grant struct {
	run uint64    // The number of the process.
	end time.Time // Zero with an older patctl, which sets no limit.
}

// onAlive renews the clusters whose primary this process has found.
func (p *writePermission) onAlive(run uint64, seconds *float64) {
	p.last = grant{run: run}
	if seconds != nil {
		p.last.end = time.Now().Add(time.Duration(*seconds * float64(time.Second)))
	}
	for key, earlier := range p.clusters {
		if earlier.run == run {
			p.clusters[key] = p.last
		}
	}
}

func (p *writePermission) onSelected(key clusterKey) {
	if p.clusters == nil {
		p.clusters = map[clusterKey]grant{}
	}
	p.clusters[key] = p.last
}

func (p *writePermission) onWritable(key clusterKey) {
	if _, wasSelected := p.clusters[key]; wasSelected {
		p.onSelected(key)
	}
}

func (p *writePermission) hasEnded(selection Selection, at time.Time) bool {
	end := p.clusters[selection.pool.clusterKey].end
	return selection.pool.isForWrites && !end.IsZero() && !at.Before(end)
}

// enforcePermission closes the sessions whose permission had ended at the previous check, and was not renewed since.
func (w *Watcher) enforcePermission() {
	defer w.work.Done()
	for {
		checkedAt := time.Now()
		select {
		case <-time.After(readTime):
		case <-w.life.Done():
			return
		}
		w.mu.Lock()
		lost := w.takeSessions(func(selection Selection) bool { return w.permission.hasEnded(selection, checkedAt) })
		w.mu.Unlock()
		w.cut(lost)
	}
}
