package pgxhook

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"libpatroni.internal/patroni"
)

// spareMembers is the number of full members that one login can skip.
const spareMembers = 3

var errNotFull = errors.New("only tried after a full member")

// readLogin continues on another member if one has too many connections. pgxpool never repeats a login, but pgx tries the fallbacks of its
// config. So the config gets spare fallbacks, whose members are selected when pgx dials them.
type readLogin struct {
	next       func(context.Context) (*session, error)
	original   pgconn.Config
	spares     map[string][]*tls.Config // By the placeholder for the host.
	isResolved bool                     // The first member has an address.

	// The present attempt. These do not change after the login.
	hooks  pgconn.Config
	spare  string            // Its placeholder; empty for the first member.
	member patroni.Selection // Behind the placeholder.
	isFull bool
	isOpen bool
}

// installForReads is session.install for a read connection.
func installForReads(config *pgconn.Config, first *session, next func(context.Context) (*session, error)) {
	l := &readLogin{next: next, original: *config, hooks: *config, spares: map[string][]*tls.Config{}}
	first.install(&l.hooks)
	modes := append([]*pgconn.FallbackConfig{{TLSConfig: config.TLSConfig}}, config.Fallbacks...)
	for number := range spareMembers {
		host := fmt.Sprintf("spare member %d", number+1)
		for _, mode := range modes {
			spare := &pgconn.FallbackConfig{Host: host, Port: config.Port, TLSConfig: mode.TLSConfig.Clone()}
			config.Fallbacks = append(config.Fallbacks, spare)
			l.spares[host] = append(l.spares[host], spare.TLSConfig)
		}
	}
	config.LookupFunc, config.DialFunc = l.lookUp, l.dial
	config.AfterConnect = func(ctx context.Context, conn *pgconn.PgConn) error {
		l.isOpen = true
		return l.hooks.AfterConnect(ctx, conn)
	}
	config.OnPgError = func(conn *pgconn.PgConn, err *pgconn.PgError) bool {
		if !l.isOpen && strings.HasPrefix(err.Code, "53") {
			l.isFull = true
		}
		return l.hooks.OnPgError(conn, err)
	}
}

func (l *readLogin) lookUp(ctx context.Context, host string) ([]string, error) {
	if l.spares[host] == nil {
		addresses, err := l.hooks.LookupFunc(ctx, host)
		l.isResolved = l.isResolved || err == nil
		return addresses, err
	}
	if !l.isResolved { // pgx reports the error of the resolver only if no host has an address.
		return nil, nil
	}
	return []string{host}, nil
}

func (l *readLogin) dial(ctx context.Context, network, address string) (net.Conn, error) {
	host, _, _ := net.SplitHostPort(address)
	if l.spares[host] == nil {
		return l.hooks.DialFunc(ctx, network, address)
	}
	if host != l.spare {
		if err := l.selectSpare(ctx, host); err != nil {
			return nil, err
		}
	}
	return l.dialMember(ctx, network)
}

// dialMember finds the address as pgx does for the first member.
func (l *readLogin) dialMember(ctx context.Context, network string) (net.Conn, error) {
	addresses, err := l.hooks.LookupFunc(ctx, l.member.Host)
	if err != nil {
		return nil, err
	}
	err = errors.New(l.member.Host + " has no address")
	for _, address := range addresses {
		if _, _, noPort := net.SplitHostPort(address); noPort != nil {
			address = net.JoinHostPort(address, strconv.Itoa(l.member.Port))
		}
		var conn net.Conn
		if conn, err = l.hooks.DialFunc(ctx, network, address); err == nil {
			return conn, nil
		}
	}
	return nil, err
}

func (l *readLogin) selectSpare(ctx context.Context, host string) error {
	if !l.isFull {
		return errNotFull
	}
	l.isFull = false
	s, err := l.next(ctx)
	if err != nil {
		return err
	}
	l.spare, l.member, l.hooks = host, s.selection, l.original
	s.install(&l.hooks)
	for _, config := range l.spares[host] {
		setServerName(config, s.selection.Host)
	}
	return nil
}
