package patroni

import (
	"context"
	"database/sql/driver"
	"errors"
	"io"
	"net"
	"strings"
	"time"

	"libpatroni.internal/patroni/internal/readonly"
	"libpatroni.internal/patroni/internal/socket"
)

// poolKey identifies connections that become stale together.
type poolKey struct {
	clusterKey
	isForWrites bool
	postgres    Address
}

// cleared has the last stale generations: for idle connections, and for those in use.
type cleared struct{ idle, inUse uint64 }

type session struct {
	selection Selection
	cut       func()
}

// IsCurrent reports whether a connection is still valid. Call it before you hand out the connection; it costs a lock and a table lookup. It is
// false after Close.
func (w *Watcher) IsCurrent(selection Selection) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if selection.permit.hasEnded(time.Now()) {
		return false
	}
	return w.life.Err() == nil && selection.Generation > w.cleared[selection.pool].idle && selection.run >= w.run && !w.isLostInUse(selection)
}

// isConfirmed is like IsCurrent, but also false after the end of the patctl that has made the selection.
func (w *Watcher) isConfirmed(selection Selection) bool {
	w.mu.Lock()
	process := w.process
	w.mu.Unlock()
	return process != nil && process.number == selection.run && !process.hasEnded() && w.IsCurrent(selection)
}

// isLostInUse is called with the lock held.
func (w *Watcher) isLostInUse(selection Selection) bool {
	if selection.cluster.hasEnded() {
		return true
	}
	if selection.run == w.run && selection.Generation <= w.cleared[selection.pool].inUse {
		return true
	}
	// patctl does not report stale connections from before its restart, so they are compared with the current primary.
	cluster := w.clusters[keyOf(selection.Scope, selection.Group)]
	return selection.pool.isForWrites && cluster != nil && hasOtherPrimary(cluster, selection)
}

func hasOtherPrimary(cluster *Cluster, selection Selection) bool {
	if selection.Member.Alias != "" { // Each patctl process can give a container another name.
		if primary := cluster.Member(cluster.Writable); primary != nil && primary.Postgres != nil {
			return *primary.Postgres != selection.pool.postgres
		}
	}
	return cluster.Writable != "" && cluster.Writable != selection.Member.Name
}

// HasEnded reports whether the server has closed an idle connection, as it does when it shuts down. Call it before you hand out the connection.
// It never waits, and leaves notifications unread. It is always false outside Linux, and if the connection hides its TCP socket.
func HasEnded(connection net.Conn) bool { return socket.HasEnded(connection) }

// OnCut calls cut once, perhaps immediately, when a connection must be closed even in the middle of a statement, because its writes could be lost
// or the server of its reads is hung. cut should close the socket. It must return soon, and must not call the Watcher. Call stop when the
// connection is closed.
func (w *Watcher) OnCut(selection Selection, cut func()) (stop func()) {
	s := &session{selection, cut}
	w.mu.Lock()
	isLost := w.isLostInUse(selection)
	if !isLost {
		w.sessions[s] = struct{}{}
	}
	w.mu.Unlock()
	if isLost {
		cut()
	}
	return func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		delete(w.sessions, s)
	}
}

// takeSessions removes and returns the sessions that must be closed now. It is called with the lock held.
func (w *Watcher) takeSessions(isLost func(Selection) bool) []*session {
	var lost []*session
	for s := range w.sessions {
		if isLost(s.selection) {
			lost = append(lost, s)
			delete(w.sessions, s)
		}
	}
	return lost
}

// cut is called without the lock.
func (w *Watcher) cut(lost []*session) {
	for _, s := range lost {
		s.cut()
	}
	w.logLost(lost)
}

// clear is called with the lock held.
func (w *Watcher) clear(received line) {
	if received.Clear == nil {
		return
	}
	key := poolKey{keyOf(received.Scope, received.Group), received.Clear.Target == string(Primary), received.Clear.Postgres}
	all := w.cleared[key]
	all.idle = max(all.idle, received.Clear.Generation)
	if received.Clear.CutInUse {
		all.inUse = max(all.inUse, received.Clear.Generation)
	}
	w.cleared[key] = all
}

// ReportError reports an error that has ended a connection, without blocking. The SQLSTATE, which errors of lib/pq and pgx have, decides whether
// patctl queries the member. Other connections to it can then become stale. After a failed connection attempt, set Generation of the Selection to 0.
//
// The one error to report on an open connection is 25006, unless you have made the session read-only. Other errors with the severity ERROR are
// ignored, such as 08001 from a foreign server, and so is a rejected login.
func (w *Watcher) ReportError(selection Selection, err error) {
	state, isKnown := stateOf(err, selection.Generation != 0)
	if !isKnown || selection.cluster.hasEnded() { // A new cluster can have the same address and generation.
		return
	}
	if selection.HasPooler() && selection.Generation == 0 && isConnectionState(state) {
		state = tooManyConnections // PostgreSQL may be healthy. New read connections then prefer other members, and nothing else changes.
	}
	w.mu.Lock()
	process, isRunning := w.process, w.lastErr == nil
	w.mu.Unlock()
	if process == nil || !isRunning || (selection.run != process.number && selection.Generation != 0) {
		return
	}
	r := requestAbout("report", selection)
	r.ID, r.Generation, r.SQLState = w.lastID.Add(1), &selection.Generation, state
	select {
	case process.requests <- r:
	default: // The queue is full of other reports.
	}
	w.epoch.Add(1) // After the report, so that no answer from before it is reused.
}

// tlsAlert is the Op of the error that crypto/tls returns for an alert of the server.
const tlsAlert = "remote error"

// isConnectionState is true for a failed socket, and for the class of connection exceptions.
func isConnectionState(state string) bool { return state == "" || strings.HasPrefix(state, "08") }

// stateOf returns the SQLSTATE, or "" if the socket failed. It returns false if the error does not concern the server or the connection.
func stateOf(err error, isConnected bool) (string, bool) {
	var server serverError
	if errors.As(err, &server) {
		state := sqlStateOf(server)
		return state, !isConnected || state == readonly.State || !isStatementError(server)
	}
	if errors.Is(err, context.Canceled) || isConnected && errors.Is(err, context.DeadlineExceeded) {
		return "", false // A slow statement does not mean that the server has a problem.
	}
	if isConnected && errors.Is(err, driver.ErrBadConn) {
		return "57P01", true // lib/pq hides the SQLSTATE when the server ends a session. patctl ignores a single one, because it may be pg_terminate_backend.
	}
	if alert := new(net.OpError); !isConnected && errors.As(err, &alert) && alert.Op == tlsAlert {
		return "28000", true // The server has rejected the certificate or the TLS settings.
	}
	var network net.Error
	isNetwork := errors.As(err, &network)
	if !isConnected && isNetwork && network.Timeout() {
		return "08001", true // There was no response.
	}
	isEnd := errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, driver.ErrBadConn)
	return "", isNetwork || isEnd
}
