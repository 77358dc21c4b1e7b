package patroni

import (
	"context"
	"time"
)

// A reader that is further behind gets the current state instead of the events.
const maxUnread = 1000

type reader struct {
	unread []Event       // Guarded by the lock of the Watcher.
	wake   chan struct{} // Receives a value when there are unread events.
}

// Events sends "current" for each cluster, then every change in order. It closes the channel when the context ends or the Watcher is closed. A
// reader that is more than 1000 events behind gets "current" again instead.
func (w *Watcher) Events(ctx context.Context) <-chan Event {
	w.observeReplicas()
	events := make(chan Event)
	r := &reader{wake: make(chan struct{}, 1)}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.life.Err() != nil {
		close(events)
		return events
	}
	w.readers[r] = struct{}{}
	r.unread = w.current()
	r.wake <- struct{}{}
	w.work.Go(func() {
		defer close(events)
		defer w.forget(r)
		w.deliver(ctx, r, events)
	})
	return events
}

func (w *Watcher) deliver(ctx context.Context, r *reader, events chan<- Event) {
	for {
		select {
		case <-r.wake:
		case <-ctx.Done():
			return
		case <-w.life.Done():
			return
		}
		for next, ok := w.next(r); ok; next, ok = w.next(r) {
			select {
			case events <- next:
			case <-ctx.Done():
				return
			case <-w.life.Done():
				return
			}
		}
	}
}

func (w *Watcher) next(r *reader) (Event, bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(r.unread) == 0 {
		return Event{}, false
	}
	next := r.unread[0]
	r.unread = r.unread[1:]
	return next, true
}

func (w *Watcher) forget(r *reader) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.readers, r)
}

// publish is called with the lock held.
func (w *Watcher) publish(event Event) {
	for r := range w.readers {
		if r.unread = append(r.unread, event); len(r.unread) > maxUnread {
			r.unread = w.current()
		}
		select {
		case r.wake <- struct{}{}:
		default:
		}
	}
}

// current is called with the lock held.
func (w *Watcher) current() []Event {
	events := make([]Event, 0, len(w.clusters))
	for _, cluster := range w.clusters {
		events = append(events, Event{Kind: EventCurrent, At: time.Now(), Cluster: cluster})
	}
	return events
}
