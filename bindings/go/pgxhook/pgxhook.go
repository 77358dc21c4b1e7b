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
// Acquire waits through a leader change as Connector does: until the context's deadline, or 30 s without one. A wrong password or database fails
// immediately.
//
// Follow sees that context through a Tracer, which wraps yours. If you replace it afterwards, Acquire waits at most 30 s, except in RunTransaction.
// A BeforeConnect that you chain afterwards sees the first member's address. If it changes the address or the Tracer, the login is not repeated.
func Follow(config *pgxpool.Config, watcher *patroni.Watcher, target patroni.Target, options ...patroni.SelectOption) {
	if config.ConnConfig.ConnectTimeout <= 0 {
		config.ConnConfig.ConnectTimeout = connectTime
	}
	config.ConnConfig.Tracer = callerTracer{forwardTo(config.ConnConfig.Tracer), config.ConnConfig.Tracer}
	selector := watcher.NewPoolSelector(target, options...)
	beforeConnect := config.BeforeConnect
	config.BeforeConnect = func(ctx context.Context, one *pgx.ConnConfig) error {
		tracer, seesCallers := one.Tracer.(callerTracer)
		if seesCallers {
			one.Tracer = tracer.own
		}
		if beforeConnect != nil {
			if err := beforeConnect(ctx, one); err != nil {
				return err
			}
		}
		_, hasCaller := callerOf(ctx)
		o := &opening{watcher: watcher, target: target, selector: selector, end: endOfWait(ctx), isInBackground: seesCallers && !hasCaller}
		return o.prepare(ctx, one)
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
