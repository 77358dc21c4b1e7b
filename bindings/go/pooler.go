package patroni

import (
	"context"
	"database/sql/driver"
	"fmt"
	"regexp"

	"libpatroni.internal/patroni/internal/dsn"
)

// poolerMode is how a driver works behind a pooler, where each round trip outside a transaction can reach another session of the server.
type poolerMode struct {
	dsn          string
	skipsPrepare func(query string) bool // nil if the driver prepares all statements as usual.
}

// copyStatement matches what lib/pq runs only through Prepare. It creates no prepared statement for it.
var copyStatement = regexp.MustCompile(`(?is)^(\s|--[^\n]*\n|/\*.*?\*/)*COPY\b`)

// poolerModeOf changes nothing for an unknown driver, or if the program has chosen a mode for a pooler that keeps its statements.
func poolerModeOf(of driver.Driver, name string) poolerMode {
	switch fmt.Sprintf("%T", of) {
	case "*pq.Driver": // By default, it prepares an unnamed statement in one round trip, and runs it in the next.
		switch dsn.Value(name, "binary_parameters") {
		case "", "yes", "true", "on", "1":
			isNoCopy := func(query string) bool { return !copyStatement.MatchString(query) }
			return poolerMode{dsn.With(name, "binary_parameters", "yes"), isNoCopy}
		}
	case "*stdlib.Driver":
		always := func(string) bool { return true }
		switch dsn.Value(name, dsn.PgxMode) {
		case "cache_statement":
		case "", "describe_exec": // As in pgxhook.
			if dsn.Value(name, "description_cache_capacity") == "0" {
				return poolerMode{dsn.With(name, dsn.PgxMode, "exec"), always}
			}
			return poolerMode{dsn.With(name, dsn.PgxMode, "cache_describe"), always}
		default:
			return poolerMode{name, always}
		}
	}
	return poolerMode{dsn: name}
}

// checkPoolerMode refuses the unsafe mode of pgx if the program sets it in a config, where this package cannot replace it.
func checkPoolerMode(connector driver.Connector) error {
	mode := field(connector, "DefaultQueryExecMode")
	if !mode.IsValid() || fmt.Sprint(mode) != "describe exec" {
		return nil
	}
	message := "behind a pooler, QueryExecModeDescribeExec can run your arguments with the statement of another client. " +
		"Remove it from the config of pgx, or use QueryExecModeCacheDescribe"
	return &Error{Kind: ErrConfig, Message: message, Delivery: NotSent}
}

// unprepared is a statement that sends its text with each call.
type unprepared struct {
	conn  *conn
	query string
}

func (u unprepared) Close() error  { return nil }
func (u unprepared) NumInput() int { return -1 }

func (u unprepared) ExecContext(ctx context.Context, args []driver.NamedValue) (driver.Result, error) {
	return u.conn.ExecContext(ctx, u.query, args)
}

func (u unprepared) QueryContext(ctx context.Context, args []driver.NamedValue) (driver.Rows, error) {
	return u.conn.QueryContext(ctx, u.query, args)
}

func (u unprepared) Exec(values []driver.Value) (driver.Result, error) {
	return u.ExecContext(context.Background(), argumentsOf(values))
}

func (u unprepared) Query(values []driver.Value) (driver.Rows, error) {
	return u.QueryContext(context.Background(), argumentsOf(values))
}

func argumentsOf(values []driver.Value) []driver.NamedValue {
	args := make([]driver.NamedValue, len(values))
	for i, value := range values {
		args[i] = driver.NamedValue{Ordinal: i + 1, Value: value}
	}
	return args
}
