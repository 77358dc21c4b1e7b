// Package pgxhook makes a pgxpool.Pool follow a Patroni cluster:
//
//	config, err := pgxpool.ParseConfig("postgres://app@/shop")
//	pgxhook.Follow(config, watcher, patroni.Primary)
//	pool, err := pgxpool.NewWithConfig(ctx, config)
//
// For database/sql with pgx, use patroni.NewConnector.
package pgxhook

import (
	"context"
	"crypto/tls"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/internal/dsn"
)

const (
	connectTime = 5 * time.Second // Unless the config has a ConnectTimeout. A host that is down does not reject connections.
	idleTime    = time.Second     // pgxpool pings a connection that was idle for longer.
)

// Follow adds hooks to the config of a new pool, and keeps the existing ones. Host and port in the config are ignored; see patroni.BackendPort.
// Stale connections are closed as by patroni.Connector.
//
// Acquire waits for a member that accepts logins: until the context's deadline, or 30 s without one. A wrong password or database fails immediately.
// The first connection to a member, and the first after a failure, is preceded by a trial login, for which BeforeConnect is also called. If the
// member stops just before a login, Acquire returns an error for which patroni.ErrorIsRetryable is true. RunTransaction then tries again.
//
// Follow sees that context through a Tracer, which wraps yours. If you replace it afterwards, Acquire waits at most 30 s, except in RunTransaction.
// A BeforeConnect that you chain afterwards sees the member's address.
//
// Behind a pooler, QueryExecModeCacheDescribe replaces the default mode of pgx and QueryExecModeDescribeExec. To keep prepared statements, set
// default_query_exec_mode=cache_statement in the connection string.
func Follow(config *pgxpool.Config, watcher *patroni.Watcher, target patroni.Target, options ...patroni.SelectOption) {
	if config.ConnConfig.ConnectTimeout <= 0 {
		config.ConnConfig.ConnectTimeout = connectTime
	}
	config.ConnConfig.Tracer = callerTracer{forwardTo(config.ConnConfig.Tracer), config.ConnConfig.Tracer}
	f := &follower{watcher: watcher, target: target, selector: watcher.NewPoolSelector(target, options...), config: config}
	beforeConnect := config.BeforeConnect
	config.BeforeConnect = func(ctx context.Context, one *pgx.ConnConfig) error {
		tracer, seesCallers := one.Tracer.(callerTracer)
		if seesCallers {
			one.Tracer = tracer.own
		}
		_, hasCaller := callerOf(ctx)
		selection, err := f.choose(ctx, one, seesCallers && !hasCaller)
		if err != nil {
			return err
		}
		if beforeConnect != nil {
			if err := beforeConnect(ctx, one); err != nil {
				return err
			}
		}
		return f.configure(ctx, one, selection)
	}

	shouldPing := config.ShouldPing
	config.ShouldPing = func(ctx context.Context, idle pgxpool.ShouldPingParams) bool {
		isNeeded := idle.IdleDuration > idleTime
		if shouldPing != nil {
			isNeeded = shouldPing(ctx, idle)
		}
		return isNeeded && isUsable(idle.Conn) // A ping to a host that is down would block until the caller's deadline.
	}

	//lint:ignore SA1019 It is only used if the other hook is not set.
	prepareConn, beforeAcquire := config.PrepareConn, config.BeforeAcquire
	config.PrepareConn = func(ctx context.Context, conn *pgx.Conn) (bool, error) {
		if s := sessionOf(conn); s != nil && !s.isOpen.Load() { // A later hook has replaced ValidateConnect.
			if err := s.confirm(ctx, conn.PgConn()); err != nil {
				return false, err
			}
		}
		switch {
		case !isUsable(conn):
			return false, nil
		case prepareConn != nil:
			return prepareConn(ctx, conn)
		case beforeAcquire != nil:
			return beforeAcquire(ctx, conn), nil
		}
		return true, nil
	}
}

// setPoolerMode chooses a mode that sends each statement together with its arguments. Otherwise, a pooler can pass them to different sessions.
// Unlike QueryExecModeExec, QueryExecModeCacheDescribe encodes arguments as the default mode does.
func setPoolerMode(config *pgx.ConnConfig) {
	mode := config.DefaultQueryExecMode
	isDefault := mode == pgx.QueryExecModeCacheStatement && !dsn.Has(config.ConnString(), dsn.PgxMode)
	switch {
	case !isDefault && mode != pgx.QueryExecModeDescribeExec:
	case config.DescriptionCacheCapacity > 0:
		config.DefaultQueryExecMode = pgx.QueryExecModeCacheDescribe
	default:
		config.DefaultQueryExecMode = pgx.QueryExecModeExec
	}
}

// setAddress sets the member's address. It keeps the fallback for TLS (sslmode=prefer) and removes those for other hosts.
func setAddress(config *pgx.ConnConfig, selection patroni.Selection) error {
	if strings.HasPrefix(config.Host, "/") && config.TLSConfig == nil {
		// A Unix socket, which pgx also uses if the connection string has no host. pgx ignores sslmode there, but members use TCP.
		name, err := dsn.WithAddress(config.ConnString(), selection.Host, selection.Port)
		if err != nil {
			return err
		}
		parsed, err := pgconn.ParseConfig(name)
		if err != nil {
			return err
		}
		config.TLSConfig, config.Fallbacks = parsed.TLSConfig, parsed.Fallbacks
		if config.Password == "" {
			config.Password = parsed.Password // The member's password in ~/.pgpass.
		}
	}
	config.Host, config.Port = selection.Host, uint16(selection.Port)
	setServerName(config.TLSConfig, selection.Host)
	var fallbacks []*pgconn.FallbackConfig
	for _, one := range config.Fallbacks {
		if len(fallbacks) == 0 && (one.TLSConfig == nil) != (config.TLSConfig == nil) {
			one.Host, one.Port = config.Host, config.Port
			setServerName(one.TLSConfig, selection.Host)
			fallbacks = append(fallbacks, one)
		}
	}
	config.Fallbacks = fallbacks
	return nil
}

// The certificate must match the member. pgx has created the config for the host in the connection string.
func setServerName(config *tls.Config, host string) {
	if config != nil && (config.ServerName != "" || !config.InsecureSkipVerify) {
		config.ServerName = host
	}
}
