package patroni

import (
	"context"
	"errors"
	"strings"
	"sync"
	"time"
)

const (
	identityQuery = "SELECT system_identifier FROM pg_catalog.pg_control_system()"
	retryDelay    = 100 * time.Millisecond // Before the next login.
)

// PoolSelector selects and checks the servers of one pool. Connector and pgxhook have one, so you need it only for another pool.
type PoolSelector struct {
	watcher *Watcher
	target  Target
	options []SelectOption

	mu        sync.Mutex
	cluster   *lifetime
	rejection string    // Why the last connection was not confirmed, or empty.
	last      Selection // The result of the last call of Select.
	epoch     uint64    // That of the Watcher, from before patctl was asked for last.
}

// NewPoolSelector takes the arguments of Select.
func (w *Watcher) NewPoolSelector(target Target, options ...SelectOption) *PoolSelector {
	w.mu.Lock()
	defer w.mu.Unlock()
	return &PoolSelector{watcher: w, target: target, options: options, cluster: w.lifetimeOf(requestWith("select", options).Scope)}
}

// Select is Watcher.Select for a new connection. While the primary stays the same, it sends no request. After ForgetCluster, it always returns
// ErrNotFound.
func (p *PoolSelector) Select(ctx context.Context) (Selection, error) {
	if selection, holds := p.reuseAnswer(); holds && ctx.Err() == nil {
		return selection, nil
	}
	epoch := p.watcher.epoch.Load()
	p.mu.Lock()
	cluster := p.cluster
	p.mu.Unlock()
	if cluster.hasEnded() {
		return Selection{}, context.Cause(cluster)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(cluster.Context, cancel)()
	selection, err := p.watcher.Select(ctx, p.target, p.options...)
	if cluster.hasEnded() {
		return Selection{}, context.Cause(cluster)
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	var failure *Error
	if errors.As(err, &failure) && !strings.Contains(failure.Message, p.rejection) {
		explained := *failure
		explained.Message += "\n  the last connection attempt failed: " + p.rejection
		return Selection{}, &explained
	}
	if err == nil {
		p.cluster, p.last, p.epoch = selection.cluster, selection, epoch
	}
	return selection, err
}

// reuseAnswer follows docs/contributors/follow-protocol.md, "Reuse an answer".
func (p *PoolSelector) reuseAnswer() (selection Selection, holds bool) {
	p.mu.Lock()
	p.last.Generation++
	selection, epoch := p.last, p.epoch
	p.mu.Unlock()
	w := p.watcher
	return selection, selection.Generation <= selection.lastGeneration && w.hasReadAll(time.Now()) && epoch == w.epoch.Load() && w.isConfirmed(selection)
}

// Connect calls logIn with the result of Select, and then with new selections, until that succeeds. It waits until the context's deadline, or 30 s
// without one, and then returns the error of Select or of the last login. logIn should limit its own time, call CheckIdentity, and pass its errors
// to Watcher.ReportError.
//
// It tries again after a network error, ErrReset and ErrConflict, and if the server is starting or stopping. Reads also skip each full member once.
// Any other error is returned immediately, such as a wrong password.
func (p *PoolSelector) Connect(ctx context.Context, selection Selection, logIn func(Selection) error) error {
	if _, hasEnd := ctx.Deadline(); !hasEnd {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, defaultWait)
		defer cancel()
	}
	end, _ := ctx.Deadline()
	full := map[Address]bool{} // patctl selects a full member again only if there is no other.
	for {
		err := logIn(selection)
		switch {
		case err == nil || ctx.Err() != nil:
			return err
		case p.target != Primary && isFull(err) && !full[selection.pool.postgres]:
			full[selection.pool.postgres] = true
		case !isTemporary(err), time.Until(end) < retryDelay+answerTime: // At the deadline, a pool would return only the error of the context.
			return err
		default:
			select {
			case <-time.After(retryDelay):
			case <-ctx.Done():
				return err
			}
		}
		if selection, err = p.Select(ctx); err != nil {
			return err
		}
	}
}

// CheckIdentity checks that a new connection has reached the cluster, because another cluster can have got the address. queryValue runs a query on
// that connection, and returns its only value as text, or "" if the server refuses the query. An error of queryValue is returned unchanged.
//
// Any other error is ErrConflict. Then close the connection, report nothing, and select again.
func (p *PoolSelector) CheckIdentity(ctx context.Context, selection Selection, queryValue func(query string) (string, error)) error {
	if !selection.checksIdentity {
		return nil
	}
	identifier, err := queryValue(identityQuery)
	if err != nil {
		return err
	}
	run := selection.run
	if identifier == "" || identifier != selection.systemIdentifier || !p.watcher.isConfirmed(selection) {
		r := requestAbout("check_identity", selection)
		r.SystemIdentifier = identifier
		_, run, err = p.watcher.ask(ctx, r, false)
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case err != nil:
		p.rejection = messageOf(err)
	case run != selection.run: // The new process may not know the cluster yet.
		p.rejection = "patctl has restarted during the connection attempt"
	default:
		p.rejection = ""
		return nil
	}
	p.last = Selection{}
	return &Error{Kind: ErrConflict, Message: p.rejection, Delivery: NotSent, cause: ctx.Err()}
}

func messageOf(err error) string {
	var failure *Error
	if errors.As(err, &failure) {
		return failure.Message
	}
	return err.Error()
}
