package patroni

import (
	"context"
	"errors"
)

// Kind is the kind of an Error, and a target for errors.Is:
//
//	if errors.Is(err, patroni.ErrTimeout) { ... }
//
// docs/reference/error-kinds.md has the causes and next steps. New kinds can be added.
type Kind string

const (
	ErrTimeout      Kind = "timeout"      // No member matched in time, or there was no response.
	ErrCancelled    Kind = "cancelled"    // The context was cancelled.
	ErrClosed       Kind = "closed"       // The Watcher was closed.
	ErrReset        Kind = "reset"        // A connection or patctl ended before the response.
	ErrConfig       Kind = "config"       // An option or the source is wrong, or patctl is missing.
	ErrUnsupported  Kind = "unsupported"  // Waiting does not help, for example for the primary of a standby cluster.
	ErrUnauthorized Kind = "unauthorized" // Credentials are missing or wrong.
	ErrProtocol     Kind = "protocol"     // The program is not a patctl of this release or a later one.

	ErrRejected   Kind = "rejected"   // A change was not carried out. Error.Reason says why.
	ErrUnknown    Kind = "unknown"    // A change may have been carried out. Check the cluster before you repeat it.
	ErrIncomplete Kind = "incomplete" // A part of a change was carried out, or it had a bad effect such as lost WAL.

	ErrResolve        Kind = "resolve"         // A host name has no address.
	ErrConnectRefused Kind = "connect_refused" // Nothing listens on the port.
	ErrUnreachable    Kind = "unreachable"     // There is no route to the host.
	ErrTLS            Kind = "tls"             // The handshake or the verification has failed.
	ErrDecode         Kind = "decode"          // The response is not the requested document.
	ErrHTTPStatus     Kind = "http_status"     // The server has responded with an error status.
	ErrNotFound       Kind = "not_found"       // The key, directory or member does not exist.
	ErrConflict       Kind = "conflict"        // The state of the cluster prevents the operation.
	ErrLimit          Kind = "limit"           // A response was too large, or a resource has run out.
	ErrInternal       Kind = "internal"        // A defect of patctl.
)

func (k Kind) Error() string { return "patroni: " + string(k) }

// Delivery says how far a request got. After MayHaveBeenSent, a change may have been carried out.
type Delivery string

const (
	NotSent         Delivery = "not_sent"
	MayHaveBeenSent Delivery = "may_have_been_sent"
	Answered        Delivery = "answered"
)

// Error is the error of all functions in this package. Code should compare Kind, Delivery and Reason only.
type Error struct {
	Kind       Kind     `json:"kind"`
	Message    string   `json:"message"`
	Delivery   Delivery `json:"delivery"`
	HTTPStatus int      `json:"http_status"` // 0 without an HTTP response.
	Reason     Reason   `json:"reason"`      // Only of a change.

	isLasting bool  // patctl has found a mistake that waiting cannot cure, whatever its Kind.
	cause     error // The failure of a change that the end of its context has stopped.
}

// Unwrap returns the failure of a change that the end of its context has stopped, or nil.
func (e *Error) Unwrap() error { return e.cause }

func (e *Error) Error() string { return "patroni: " + string(e.Kind) + ": " + e.Message }

// Is matches the Kind, and context.DeadlineExceeded or context.Canceled.
func (e *Error) Is(target error) bool {
	switch target {
	case context.DeadlineExceeded:
		return e.Kind == ErrTimeout
	case context.Canceled:
		return e.Kind == ErrCancelled
	}
	return target == error(e.Kind)
}

// CutError returns the error for a statement whose connection was closed by Watcher.OnCut. The driver's own error would be misleading.
func CutError(selection Selection) error {
	message := "the connection was closed, because writes to " + selection.Member.Name + " could be lost"
	if !selection.pool.isForWrites {
		message = "the connection was closed, because " + selection.Member.Name + " is not responding"
	}
	if selection.cluster.hasEnded() {
		message = "the connection was closed, because its cluster was forgotten"
	}
	return &Error{Kind: ErrReset, Message: message, Delivery: MayHaveBeenSent}
}

func contextKind(ctx context.Context) Kind {
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return ErrTimeout
	}
	return ErrCancelled
}

func contextError(ctx context.Context, delivery Delivery, message string) error {
	return &Error{Kind: contextKind(ctx), Message: message, Delivery: delivery}
}
