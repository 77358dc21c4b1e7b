package patroni

import (
	"context"
	"database/sql/driver"
	"errors"
	"io"
	"net"
	"os"
	"reflect"
	"slices"
	"strings"

	"libpatroni.internal/patroni/internal/transaction"
)

// ErrorIsRetryable reports whether the failed transaction is certainly not committed, and another attempt can succeed. It accepts errors of this
// package, pgx and lib/pq, including wrapped ones. It is true in these cases:
//
//   - No member matched in time, the DCS was unreachable, or the server accepted no connection.
//   - The server rolled back after a serialization failure or a deadlock, or it is read-only (SQLSTATE 40001, 40P01, 25006).
//     That includes a transaction that you have made read-only yourself, although repeating it does not help.
//
// RunTransaction repeats transactions for you. A script or procedure with its own COMMIT may have committed earlier transactions.
// Write only through a pool for Primary: in other pools, database/sql itself can repeat a statement after a lost connection.
//
// It is false if the connection was lost during a statement or COMMIT: see OutcomeIsUnknown.
func ErrorIsRetryable(err error) bool {
	return classify(err, false) == notCommitted && !errors.Is(err, context.Canceled)
}

// OutcomeIsUnknown reports whether the connection or the context ended before the server's response. A COMMIT, or a statement outside a
// transaction, may then be committed or not. Repeat it only if it can run twice, like a read, or check its effect first.
// It is also true for the errors that can follow the commit of a foreign server: the SQLSTATE classes 08, 53, 57, 58, XX and HV, and 25P03, 25P04
// and 40003.
//
// An error does not show which statement failed. If it was inside a transaction and you have not sent COMMIT, you can repeat the transaction.
// The result is also true if a pool returns only the context's error while it waits for a connection. The errors of RunTransaction have
// neither of these limits.
func OutcomeIsUnknown(err error) bool { return classify(err, false) == mayBeCommitted }

// errorClass is ordered: among joined errors, the highest class takes precedence.
type errorClass int

const (
	otherError errorClass = iota
	notCommitted
	mayBeCommitted
)

// lastingKinds are the errors for which waiting does not help.
var lastingKinds = []Kind{ErrCancelled, ErrClosed, ErrConfig, ErrProtocol, ErrUnauthorized, ErrUnsupported, ErrInternal, ErrNotFound, ErrTLS}

// classify ignores SafeToRetry of pgx and driver.ErrBadConn as signs of an unsent statement. The drivers also use them after they have sent it.
func classify(err error, isLogin bool) errorClass {
	if err == nil {
		return otherError
	}
	_, isOwnLogin := err.(loginError)
	typeName := reflect.TypeOf(err).String()
	isLogin = isLogin || isOwnLogin || typeName == "*pgconn.ConnectError"
	lost := mayBeCommitted
	if isLogin {
		lost = notCommitted
	}
	switch typed := err.(type) {
	case *transaction.Error:
		return map[transaction.Outcome]errorClass{transaction.Retryable: notCommitted, transaction.Unknown: mayBeCommitted}[typed.Outcome]
	case *Error:
		switch {
		case typed.Delivery == MayHaveBeenSent:
			return lost
		case typed.Delivery == NotSent && !typed.isLasting && !slices.Contains(lastingKinds, typed.Kind):
			return notCommitted
		}
		return otherError
	case serverError:
		if !isLogin && isStatementError(typed) {
			return classOfStatementError(typed.SQLState())
		}
		state := sqlStateOf(typed)
		class := classOfState(state, lost)
		if class == otherError && !isLogin && canFollowCommit(state) {
			return mayBeCommitted
		}
		return class
	case *net.OpError:
		if typed.Op == "dial" {
			return notCommitted
		}
		if isLogin && typed.Op == tlsAlert {
			return otherError
		}
		return lost
	case interface{ Unwrap() []error }:
		class := otherError
		for _, one := range typed.Unwrap() {
			class = max(class, classify(one, isLogin))
		}
		return class
	}
	switch err {
	case io.EOF, io.ErrUnexpectedEOF, driver.ErrBadConn, net.ErrClosed, os.ErrDeadlineExceeded, context.DeadlineExceeded, context.Canceled:
		return lost
	}
	if strings.HasPrefix(typeName, "*pgconn.") && err.Error() == "conn closed" { // pgconn.ErrConnClosed, which this package cannot import.
		return lost
	}
	return classify(errors.Unwrap(err), isLogin)
}

// classOfStatementError is for a session that continues. Class 08 then concerns a foreign server, or the parameters of the statement.
func classOfStatementError(state string) errorClass {
	if canFollowCommit(state) {
		return mayBeCommitted
	}
	return classOfState(state, otherError)
}

// canFollowCommit is for a lost connection, a cancellation, a shutdown, a timeout of the transaction, a full disk, an I/O error or an internal
// error. After a PANIC, recovery may still replay the commit record. After an ERROR, a foreign server may have committed.
func canFollowCommit(state string) bool {
	prefixes := []string{"08", "53", "57", "58", "XX", "HV", "25P03", "25P04", "40003"}
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(state, prefix) })
}

func classOfState(state string, lost errorClass) errorClass {
	switch state {
	case "40001", "40P01", "25006", "57P03", "53300", "08001", "08004": // The last four reject a login.
		return notCommitted
	case "57P01", "57P02", "57P05", "40003": // A shutdown can end the session after the commit, while it waits for a synchronous standby.
		return lost
	}
	if strings.HasPrefix(state, "08") {
		return lost
	}
	return otherError
}
