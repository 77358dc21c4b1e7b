package patroni

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"net"
	"sync"
	"time"

	"libpatroni.internal/patroni/internal/dsn"
	"libpatroni.internal/patroni/internal/login"
)

const (
	dialTime = 5 * time.Second // For one member, unless the data source name has a connect_timeout.

	// A login at a replica takes up to ten round trips and this time.
	loginTime       = 100 * time.Millisecond
	loginRoundTrips = 10
)

// Connector makes a database/sql pool follow a cluster, with any driver:
//
//	connector, err := patroni.NewConnector(watcher, pq.NewConnector, "postgres://app@/shop", patroni.Primary)
//	db := sql.OpenDB(connector)
//
// Stale connections are never handed out. If writes could be lost, a connection is closed even in the middle of a statement, which then fails
// with ErrReset and may or may not have been carried out.
//
// sql.Conn.Raw passes a wrapper around the driver's connection. To get that connection, call
// wrapper.(interface{ Unwrap() driver.Conn }).Unwrap().
type Connector struct {
	watcher  *Watcher
	open     func(dsn string) (driver.Connector, error)
	driver   driver.Driver
	dsn      string
	pooled   poolerMode
	target   Target
	selector *PoolSelector

	mu      sync.Mutex
	waiting map[*context.CancelFunc]struct{} // The running calls of Connect.
}

// NewConnector returns a connector for sql.OpenDB. open is pq.NewConnector of lib/pq, new(stdlib.Driver).OpenConnector of pgx, or any function
// that makes a connector of a driver from a data source name. Host and port in dsn are ignored; see BackendPort.
//
// Behind a pooler, lib/pq gets binary_parameters=yes, and pgx gets default_query_exec_mode=cache_describe, which also replaces describe_exec.
// A prepared statement then sends its text with each call. To keep prepared statements, set binary_parameters=no or
// default_query_exec_mode=cache_statement in dsn. The first is safe only if the pooler is in session mode. Other drivers keep their mode.
func NewConnector[C driver.Connector](
	watcher *Watcher, open func(dsn string) (C, error), dsn string, target Target, options ...SelectOption,
) (*Connector, error) {
	if err := requestWith("select", options).checkOptions(); err != nil {
		return nil, err
	}
	c := &Connector{watcher: watcher, dsn: dsn, target: target, waiting: map[*context.CancelFunc]struct{}{}}
	c.open = func(dsn string) (driver.Connector, error) { return open(dsn) }
	first, err := c.connectorFor(dsn, "localhost", 5432)
	if err != nil {
		return nil, err
	}
	c.driver = first.Driver()
	c.pooled = poolerModeOf(c.driver, dsn)
	c.selector = watcher.NewPoolSelector(target, options...)
	return c, nil
}

// Driver returns the driver of the connections.
func (c *Connector) Driver() driver.Driver { return c.driver }

// Close ends the running calls of Connect with ErrCancelled. sql.DB.Close calls it. The Connector stays usable.
func (c *Connector) Close() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	for cancel := range c.waiting {
		(*cancel)()
	}
	return nil
}

// Connect waits for a member, as Select does. If the connection fails, it tries the next one.
func (c *Connector) Connect(ctx context.Context) (driver.Conn, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	c.mu.Lock()
	c.waiting[&cancel] = struct{}{}
	c.mu.Unlock()
	defer func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		delete(c.waiting, &cancel)
	}()
	connection, err := c.connect(ctx)
	if err != nil && errors.Is(ctx.Err(), context.Canceled) && !errors.Is(err, context.Canceled) {
		return nil, contextError(ctx, NotSent, "the wait for a connection was cancelled. The last attempt failed: "+err.Error())
	}
	return connection, err
}

func (c *Connector) connect(ctx context.Context) (driver.Conn, error) {
	if _, hasEnd := ctx.Deadline(); !hasEnd {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, defaultWait)
		defer cancel()
	}
	first, err := c.selector.Select(ctx)
	if err != nil {
		return nil, err
	}
	var connection *conn
	err = c.selector.Connect(ctx, first, func(selection Selection) (err error) {
		connection, err = c.logIn(ctx, selection)
		return err
	})
	if err != nil {
		return nil, err
	}
	return connection, nil
}

// logIn makes one attempt, and reports its failure.
func (c *Connector) logIn(ctx context.Context, selection Selection) (*conn, error) {
	start := time.Now()
	connection, err := c.dial(ctx, selection)
	if isUnresolvedPod(selection, err) { // The member is not at fault, and other pools can reach it.
		return nil, fmt.Errorf("patroni: this driver cannot check the certificate for %s at the IP address of its pod. "+
			"With pgx, set LookupFunc to patroni.LookupHost, and use stdlib.GetConnector: %w", selection.Host, err)
	}
	if err != nil {
		if ctx.Err() == nil || time.Since(start) >= minLoginTime(selection) {
			selection.Generation = 0
			c.watcher.ReportError(selection, err)
		}
		if OutcomeIsUnknown(err) { // The errors of lib/pq do not show that they are from a login.
			err = loginError{err}
		}
		return nil, err
	}
	isCurrent := func() bool { return c.watcher.IsCurrent(selection) }
	isStillCurrent, err := login.WhileCurrent(ctx, isCurrent, func(ctx context.Context) error { return c.checkIdentity(ctx, connection) })
	if !isStillCurrent {
		err = &Error{Kind: ErrReset, Message: login.StaleMessage(selection.Member.Name), Delivery: NotSent}
	}
	if err != nil {
		connection.Close()
		return nil, err
	}
	return connection, nil
}

// isUnresolvedPod is true if the driver had to resolve the name of a pod, and failed. Only the pod's namespace can resolve it.
func isUnresolvedPod(selection Selection, err error) bool {
	var lookup *net.DNSError
	return selection.IP != "" && errors.As(err, &lookup)
}

func (c *Connector) connectorFor(name, host string, port int) (driver.Connector, error) {
	address, err := dsn.WithAddress(name, host, port)
	if err != nil {
		return nil, &Error{Kind: ErrConfig, Message: err.Error(), Delivery: NotSent}
	}
	return c.open(address)
}

// connectorTo returns a connector that reaches the IP address of the selection, if the driver can do that and still check the certificate.
func (c *Connector) connectorTo(selection Selection, dialer *dialer) (driver.Connector, error) {
	name := c.dsn
	if selection.NeedsPoolerMode() {
		name = c.pooled.dsn
	}
	connector, err := c.connectorFor(name, selection.Host, selection.Port)
	if err == nil && selection.NeedsPoolerMode() {
		err = checkPoolerMode(connector)
	}
	if err != nil {
		return nil, err
	}
	if dialer.install(connector) || selection.IP == "" || dsn.MayVerifyHost(name) {
		return connector, nil
	}
	return c.connectorFor(name, selection.IP, selection.Port)
}

// selectionKey is in the context of a login.
type selectionKey struct{}

// LookupHost is a LookupFunc for the config of pgx. During a login of a Connector, it returns the IP address of the member's pod, so that pgx can
// check the certificate for a name that only the pod's namespace resolves. For any other host, it asks the default resolver.
func LookupHost(ctx context.Context, host string) ([]string, error) {
	if selection, _ := ctx.Value(selectionKey{}).(Selection); selection.IP != "" && selection.Host == host {
		return []string{selection.IP}, nil
	}
	return net.DefaultResolver.LookupHost(ctx, host)
}

func (c *Connector) dial(ctx context.Context, selection Selection) (*conn, error) {
	ctx = context.WithValue(ctx, selectionKey{}, selection)
	made := newConn(c.watcher, selection)
	if selection.NeedsPoolerMode() {
		made.skipsPrepare = c.pooled.skipsPrepare
	}
	connector, err := c.connectorTo(selection, made.dialer)
	if err != nil {
		made.forget()
		return nil, err
	}
	if !dsn.Has(c.dsn, "connect_timeout") {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, dialTime)
		defer cancel()
	}
	if err := made.connect(ctx, connector); err != nil {
		made.forget()
		return nil, err
	}
	return made, nil
}

// checkIdentity does not report a slow query, which may be waiting in the queue of a pooler.
func (c *Connector) checkIdentity(ctx context.Context, connection *conn) error {
	return c.selector.CheckIdentity(ctx, connection.selection, func(query string) (string, error) {
		value, err := connection.queryValue(ctx, query)
		if err != nil && ctx.Err() == nil {
			c.watcher.ReportError(connection.selection, err)
		}
		return value, err
	})
}

// minLoginTime returns the time after which a failed login is reported as an error of the member. A shorter attempt only shows that the caller had
// a short deadline. The time is longer for the primary, because there is no other one.
func minLoginTime(selection Selection) time.Duration {
	switch roundTrip := selection.Member.RoundTrip; {
	case selection.pool.isForWrites:
		return dialTime
	case roundTrip != nil:
		return loginTime + loginRoundTrips*time.Duration(*roundTrip)*time.Microsecond
	}
	return loginTime
}
