package patroni

import (
	"errors"
	"reflect"
	"regexp"
	"strings"
)

const (
	protocolViolation  = "08P01"
	tooManyConnections = "53300"
)

// serverError is an error message of the server, in pgx or lib/pq.
type serverError interface{ SQLState() string }

// pgbouncerRejections has the messages of rejected logins, with the SQLSTATE that PostgreSQL would send. PgBouncer has one SQLSTATE for nearly all
// errors, and only English texts. Each pattern starts with the start of the message, so a name within a message cannot match.
var pgbouncerRejections = map[string]*regexp.Regexp{
	"28000":            regexp.MustCompile(`^((password|SASL|PAM|certificate|"trust") authentication failed|no such user|SSL required|role ".*" does not exist$)`),
	"3D000":            regexp.MustCompile(`^(no such database: |database ".*" does not exist$)`),
	"42704":            regexp.MustCompile(`^unsupported startup parameter`),
	tooManyConnections: regexp.MustCompile(`^no more connections allowed`),
}

// sqlStateOf replaces the SQLSTATE if PgBouncer has rejected a login.
func sqlStateOf(server serverError) string {
	message := field(server, "Message")
	if server.SQLState() == protocolViolation && message.Kind() == reflect.String && !isStatementError(server) {
		for state, pattern := range pgbouncerRejections {
			if pattern.MatchString(message.String()) {
				return state
			}
		}
	}
	return server.SQLState()
}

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
