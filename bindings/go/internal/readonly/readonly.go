// Package readonly finds out why a write has failed in a read-only transaction.
package readonly

// State is the SQLSTATE of such a write.
const State = "25006"

// Cause is what has made a transaction read-only.
type Cause int

const (
	Unknown Cause = iota // A setting of the session, or any cause behind a pooler or before PostgreSQL 14. Only this connection is stale.
	Standby              // The server is no primary. All write connections to it are stale.
	Caller               // The caller has made this one transaction read-only.
)

// CauseOf judges the parameters that PostgreSQL reports since version 14. parameter returns "" for one that was not reported.
//
// PgBouncer repeats the parameters of its first connection to the server, even after the server has changed its role.
func CauseOf(hasPooler bool, parameter func(name string) string) Cause {
	switch isStandby := parameter("in_hot_standby"); {
	case hasPooler:
		return Unknown
	case isStandby == "on":
		return Standby
	case isStandby == "off" && parameter("default_transaction_read_only") == "off":
		return Caller
	}
	return Unknown
}
