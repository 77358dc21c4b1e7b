package patroni

import (
	"log/slog"
	"net"
	"strconv"
)

// Logger sets the logger; the default is slog.Default(). The Watcher logs a new primary at the level Info. It logs a missing primary, closed
// connections, a DCS that cannot be read, and the warnings and restarts of patctl at the level Warn. The
// handler must return soon, because it delays events.
func Logger(logger *slog.Logger) WatchOption {
	return watchOption(func(settings *watchSettings) { settings.logger = logger })
}

func (s *watchSettings) log() *slog.Logger {
	if s.logger == nil {
		return slog.Default()
	}
	return s.logger
}

func (w *Watcher) logEvent(event Event) {
	switch {
	case (event.Kind == EventWritable || event.Kind == EventCurrent) && event.Cluster.Writable != "":
		w.logFor(event.Cluster.Scope, event.Cluster.Group).Info("patroni: new primary", "member", event.Cluster.Writable)
	case event.Kind == EventNotWritable:
		w.logFor(event.Cluster.Scope, event.Cluster.Group).Warn("patroni: no writable primary", "reason", event.Why)
	}
}

// logStoreWarning logs a warning once, although each "alive" repeats it.
func (w *Watcher) logStoreWarning(warning string) {
	if warning == w.storeWarning {
		return
	}
	w.storeWarning = warning
	if warning == "" {
		w.settings.log().Info("patroni: the DCS can be read again")
	} else {
		w.settings.log().Warn("patroni: working without the DCS", "reason", warning)
	}
}

// logLost logs one line for each server.
func (w *Watcher) logLost(lost []*session) {
	counts := map[poolKey]int{}
	for _, s := range lost {
		if !s.selection.cluster.hasEnded() { // Otherwise the program has asked for it.
			counts[s.selection.pool]++
		}
	}
	for _, s := range lost {
		if count := counts[s.selection.pool]; count > 0 {
			message := "patroni: closed connections, because their server is not responding"
			if s.selection.pool.isForWrites {
				message = "patroni: closed connections, because their writes could be lost"
			}
			w.logClosed(s.selection, message, "count", count)
			delete(counts, s.selection.pool)
		}
	}
}

func (w *Watcher) logClosed(selection Selection, message string, attributes ...any) {
	address := net.JoinHostPort(selection.Host, strconv.Itoa(selection.Port))
	w.logFor(selection.Scope, selection.Group).With("member", selection.Member.Name, "address", address).Warn(message, attributes...)
}

func (w *Watcher) logFor(scope string, group *int) *slog.Logger {
	logger := w.settings.log().With("cluster", scope)
	if group != nil {
		return logger.With("group", *group)
	}
	return logger
}
