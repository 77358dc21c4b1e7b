package transaction

import "fmt"

// Outcome is what is known about a transaction without a confirmed commit.
type Outcome int

const (
	Failed    Outcome = iota // It was not committed, and would fail again.
	Retryable                // It was not committed, and a later attempt can succeed.
	Unknown                  // It may be committed.
)

// Error takes precedence over its cause in ErrorIsRetryable and OutcomeIsUnknown, because the cause does not show whether COMMIT was sent.
type Error struct {
	Outcome Outcome

	cause            error
	isWorthRepeating bool // Within the same call.
	hasInnerCommit   bool // It was rolled back, but its function has run another transaction that may be committed.
	attempts         uint
}

func failed(cause error) *Error  { return &Error{Outcome: Failed, cause: cause} }
func unknown(cause error) *Error { return &Error{Outcome: Unknown, cause: cause} }

func repeatable(cause error) *Error {
	return &Error{Outcome: Retryable, cause: cause, isWorthRepeating: true}
}

// Refused is for a transaction that was rolled back instead of committed, because its connection may no longer write.
func Refused(cause error) error { return repeatable(cause) }

// RefusalMessage is for the cause of Refused.
func RefusalMessage(member string) string {
	return "COMMIT was not sent, because " + member + " may no longer be the primary. Repeat the transaction"
}

func (e *Error) Unwrap() error { return e.cause }

func (e *Error) Error() string {
	switch {
	case e.hasInnerCommit:
		return "patroni: the transaction was rolled back, but its function has run another transaction, which may be committed. " +
			"Look for its changes on the primary before you repeat the function: " + e.cause.Error()
	case e.Outcome == Unknown:
		return "patroni: the transaction may be committed. Look for its changes on the primary before you repeat it: " + e.cause.Error()
	case e.attempts > 1:
		return fmt.Sprintf("patroni: the transaction was not committed in %d attempts: %v", e.attempts, e.cause)
	}
	return "patroni: the transaction was not committed: " + e.cause.Error()
}
