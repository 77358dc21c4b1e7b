package patroni

import (
	"context"
	"database/sql/driver"
	"net"
	"reflect"
	"sync"
	"time"

	"libpatroni.internal/patroni/internal/socket"
	"libpatroni.internal/patroni/internal/transaction"
)

// This package imports no driver, and database/sql does not provide the socket of a connection. So documented methods of pgx and lib/pq are
// called by name. Nothing is written by reflection. Two private fields of lib/pq are read, because it has no other way to show them:
//
//   - txnStatus. Without it, a transaction that one caller has left open would swallow the writes of the next one.
//   - dialer. Without it, ours would replace that of the program.
//
// If one is missing, lib/pq counts as an unknown driver, and drivertest fails.

// pgxConn has the methods of *pgconn.PgConn that this package uses.
type pgxConn interface {
	Conn() net.Conn
	IsClosed() bool
	CleanupDone() chan struct{}
	TxStatus() byte
	ParameterStatus(name string) string
}

// pgxOf returns nil for another driver.
func pgxOf(connection driver.Conn) pgxConn {
	if pgx := result(reflect.ValueOf(connection).MethodByName("Conn")); pgx.IsValid() {
		if pgConn := result(pgx.MethodByName("PgConn")); pgConn.IsValid() {
			found, _ := pgConn.Interface().(pgxConn)
			return found
		}
	}
	return nil
}

// field returns a field of a struct, or the zero Value.
func field(value any, name string) reflect.Value {
	found := reflect.Indirect(reflect.ValueOf(value))
	if found.Kind() != reflect.Struct {
		return reflect.Value{}
	}
	declared, exists := found.Type().FieldByName(name)
	if !exists {
		return reflect.Value{}
	}
	found, _ = found.FieldByIndexErr(declared.Index)
	return found
}

// transactionStatus returns the last status that the server has reported, or 0 for an unknown driver.
func transactionStatus(connection driver.Conn, pgx pgxConn) byte {
	if pgx != nil {
		return pgx.TxStatus()
	}
	if status := field(connection, "txnStatus"); status.Kind() == reflect.Uint8 {
		return byte(status.Uint())
	}
	return 0
}

// isInTransaction is true for an open or failed transaction, even one that a statement has begun. It is false for an unknown driver.
func (c *conn) isInTransaction() bool {
	status := transactionStatus(c.Conn, c.pgx)
	return status == transaction.StatusOpen || status == transaction.StatusFailed
}

// isClosedByPgx is true after a context has ended during a statement. database/sql would keep that connection until its next use.
func (c *conn) isClosedByPgx() bool { return c.pgx != nil && c.pgx.IsClosed() }

// isOpen is true if both the driver and its socket show that the session continues. It is false for a driver that hides its socket.
func (c *conn) isOpen() bool {
	if c.socket == nil || HasEnded(c.socket) {
		return false
	}
	if c.pgx != nil {
		return !c.pgx.IsClosed()
	}
	inner, isValidator := c.Conn.(driver.Validator)
	return isValidator && inner.IsValid()
}

// parameter returns what the server has reported for one of the parameters of readonly.CauseOf, or "".
func (c *conn) parameter(name string) string {
	if c.pgx != nil {
		return c.pgx.ParameterStatus(name)
	}
	return ""
}

// isStatementError is true if the server has sent the error with the severity ERROR. The session then continues, whatever the SQLSTATE is.
func isStatementError(server any) bool {
	for _, name := range []string{"SeverityUnlocalized", "Severity"} {
		if severity := field(server, name); severity.Kind() == reflect.String && severity.String() == "ERROR" {
			return true
		}
	}
	return false
}

// result calls a method that has no arguments and one result. It returns the zero Value if there is no such method.
func result(method reflect.Value) reflect.Value {
	if !method.IsValid() || method.Type().NumIn() != 0 || method.Type().NumOut() != 1 {
		return reflect.Value{}
	}
	return method.Call(nil)[0]
}

// dialer opens the sockets of one connection of lib/pq. That driver ignores the context during a login, and waits indefinitely when it cancels a
// statement on a hung host. It also reads addresses from $PGHOSTADDR, $PGHOST and service files. So the dialer ignores the requested address.
type dialer struct {
	address string

	mu     sync.Mutex
	socket net.Conn
	isOpen bool // The login has succeeded.
	isOver bool
}

func newDialer(selection Selection) *dialer {
	return &dialer{address: selection.dialAddress()}
}

// install sets this dialer in the connector, unless the program has set its own. It returns false if the driver will not use it.
func (d *dialer) install(connector driver.Connector) bool {
	value := reflect.ValueOf(connector)
	set := value.MethodByName("Dialer")
	if !set.IsValid() || set.Type().NumIn() != 1 || value.Kind() != reflect.Pointer || value.Elem().Kind() != reflect.Struct {
		return false
	}
	current, parameter := value.Elem().FieldByName("dialer"), set.Type().In(0)
	isDefault := current.Kind() == reflect.Interface && !current.IsNil() && current.Elem().Type().PkgPath() == value.Elem().Type().PkgPath()
	if !isDefault || parameter.Kind() != reflect.Interface || !reflect.TypeOf(d).Implements(parameter) {
		return false
	}
	set.Call([]reflect.Value{reflect.ValueOf(d)})
	return true
}

func (d *dialer) Dial(network, address string) (net.Conn, error) {
	return d.DialContext(context.Background(), network, address)
}

func (d *dialer) DialTimeout(network, address string, limit time.Duration) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	return d.DialContext(ctx, network, address)
}

func (d *dialer) DialContext(ctx context.Context, _, _ string) (net.Conn, error) {
	dial := func(ctx context.Context) (net.Conn, error) { return new(net.Dialer).DialContext(ctx, "tcp", d.address) }
	d.mu.Lock()
	isOpen := d.isOpen
	d.mu.Unlock()
	if isOpen {
		return socket.DialToCancel(ctx, dial, func(error) { d.close() })
	}
	made, err := dial(ctx)
	if err != nil {
		return nil, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.isOver {
		made.Close()
		return nil, net.ErrClosed
	}
	d.socket = made
	return made, nil
}

// opened is called after the login. It returns the socket, or nil if the driver has not used this dialer.
func (d *dialer) opened() net.Conn {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.isOpen = true
	return d.socket
}

// cutDelay is the time for lib/pq to notice that its context has ended. If its read failed first, it would not cancel the statement.
const cutDelay = 100 * time.Millisecond

// cut lets the driver send nothing more, and closes the connection soon.
func (d *dialer) cut() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.isOver = true
	if d.socket != nil {
		_ = d.socket.(*net.TCPConn).CloseWrite()
		time.AfterFunc(cutDelay, d.close)
	}
}

// close closes the connection, even while the driver is waiting for the server.
func (d *dialer) close() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.isOver = true
	if d.socket != nil {
		d.socket.Close()
	}
}
