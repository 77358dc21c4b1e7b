package patroni

import (
	"context"
	"fmt"
	"net"
	"strings"
)

// socketPath returns the path in a source of the form unix:/PATH.
func socketPath(source string, settings watchSettings) (string, error) {
	path := strings.TrimPrefix(source, "unix:")
	switch {
	case !strings.HasPrefix(path, "/"):
		return "", &Error{Kind: ErrConfig, Message: source + ": the path is not absolute. Use the form unix:/PATH", Delivery: NotSent}
	case settings.program != "" || len(settings.arguments) > 0:
		message := "Addresses, Program and Arguments do not apply to the source " + source + ". Pass the options to patctl follow --listen instead"
		return "", &Error{Kind: ErrConfig, Message: message, Delivery: NotSent}
	case settings.knownFile != "":
		message := "KnownFile does not apply to the source " + source + ". Pass --known-file to patctl follow --listen instead"
		return "", &Error{Kind: ErrConfig, Message: message, Delivery: NotSent}
	case settings.credentials.areGiven():
		message := "credentials do not apply to the source " + source + ". Pass them to patctl follow --listen instead"
		return "", &Error{Kind: ErrConfig, Message: message, Delivery: NotSent}
	}
	return path, nil
}

// connect uses a shared `patctl follow` instead of a child process. It returns the reason for the end of the connection.
func (p *process) connect(ctx context.Context, path string, handle func(line)) error {
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)
	dialing, cancel := context.WithTimeout(ctx, p.maxSilence)
	defer cancel()
	socket, err := new(net.Dialer).DialContext(dialing, "unix", path)
	if err != nil {
		message := err.Error() + ". Check that patctl follow --listen is running, and that this user has access to its socket"
		return &Error{Kind: ErrConfig, Message: message, Delivery: NotSent}
	}
	wait, err := p.exchange(ctx, end, socket, socket, handle)
	end(nil)
	wait()
	if err == nil {
		err = &Error{Kind: ErrReset, Message: "patctl follow closed the connection to " + path, Delivery: MayHaveBeenSent}
	}
	return err
}

// sharedScope returns the name of the followed cluster if patctl may follow others, or "".
func (w *Watcher) sharedScope() string {
	if w.settings.socket == "" {
		return ""
	}
	return w.settings.scope
}

// isOtherCluster reports whether the Watcher ignores this cluster.
func (w *Watcher) isOtherCluster(scope string) bool {
	return scope != "" && w.sharedScope() != "" && scope != w.sharedScope()
}

// otherClusterError rejects a selection whose connections would never become stale, because the Watcher ignores the events of its cluster.
func (w *Watcher) otherClusterError(scope string) error {
	message := fmt.Sprintf("the Watcher follows %q, but the member belongs to %q. Pass that name to Watch, or none", w.sharedScope(), scope)
	return &Error{Kind: ErrConfig, Message: message, Delivery: NotSent}
}
