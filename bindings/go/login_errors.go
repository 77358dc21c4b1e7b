package patroni

import (
	"errors"
	"reflect"
	"regexp"
	"strings"
	"sync"
)

const (
	protocolViolation  = "08P01"
	tooManyConnections = "53300"
)

// serverError is an error message of the server, in pgx or lib/pq.
type serverError interface{ SQLState() string }

// sqlStateOf replaces the SQLSTATE if PgBouncer has rejected a login. PgBouncer has one SQLSTATE for nearly all errors, and only English texts.
func sqlStateOf(server serverError) string {
	message := field(server, "Message")
	if server.SQLState() == protocolViolation && message.Kind() == reflect.String && !isStatementError(server) {
		for i, pattern := range poolerLoginPatterns() {
			if pattern.MatchString(message.String()) {
				return poolerLogins[i].sqlState
			}
		}
	}
	return server.SQLState()
}

var poolerLoginPatterns = sync.OnceValue(func() (patterns []*regexp.Regexp) {
	for _, row := range poolerLogins {
		patterns = append(patterns, regexp.MustCompile("(?s)^"+strings.ReplaceAll(regexp.QuoteMeta(row.pattern), `\*`, ".*")+"$"))
	}
	return patterns
})

// isFull reports whether a login has failed for lack of resources, usually because of max_connections.
func isFull(err error) bool {
	state, _ := stateOf(err, false)
	return strings.HasPrefix(state, "53")
}

// isTemporary reports whether a failed login can succeed later. It is false if the server has rejected the user, database or password.
func isTemporary(err error) bool {
	if errors.Is(err, ErrReset) || errors.Is(err, ErrConflict) {
		return true // The connection became stale, or has reached another cluster.
	}
	state, isKnown := stateOf(err, false)
	if !isKnown {
		return errors.As(err, new(loginError))
	}
	return isConnectionState(state) || strings.HasPrefix(state, "57P")
}
