package patroni

import (
	"context"
	"database/sql/driver"
	"fmt"
	"net"
	"reflect"
	"sync"
	"time"

	"libpatroni.internal/patroni/internal/dsn"
	"libpatroni.internal/patroni/internal/socket"
	"libpatroni.internal/patroni/internal/transaction"
)

// This package imports no driver, and database/sql does not provide the socket of a connection. So the methods of pgx and lib/pq are called by name.

// pgxConn has the methods of *pgconn.PgConn that this package uses.
type pgxConn interface {
	Conn() net.Conn
	IsClosed() bool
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

// firstValueOfPgx calls connection.Exec(ctx, query).ReadAll(). Through database/sql, pgx would prepare the query.
func firstValueOfPgx(ctx context.Context, connection pgxConn, query string) (string, error) {
	reader := reflect.ValueOf(connection).MethodByName("Exec").Call([]reflect.Value{reflect.ValueOf(ctx), reflect.ValueOf(query)})[0]
	returned := reader.MethodByName("ReadAll").Call(nil)
	results := returned[0]
	if err, _ := returned[1].Interface().(error); err != nil || results.Len() == 0 {
		return "", err
	}
	rows, _ := field(results.Index(0).Interface(), "Rows").Interface().([][][]byte)
	if len(rows) == 0 || len(rows[0]) == 0 {
		return "", nil
	}
	return string(rows[0][0]), nil
}

// field returns a field of nested structs, or the zero Value. lib/pq has no methods for the state of its session.
func field(value any, names ...string) reflect.Value {
	found := reflect.ValueOf(value)
	for _, name := range names {
		if found = reflect.Indirect(found); found.Kind() != reflect.Struct {
			return reflect.Value{}
		}
		declared, exists := found.Type().FieldByName(name)
		if !exists {
			return reflect.Value{}
		}
		found, _ = found.FieldByIndexErr(declared.Index)
	}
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
	inPq := map[string]string{"in_hot_standby": "inHotStandby", "default_transaction_read_only": "defaultTransactionReadOnly"}[name]
	isKnown, isOn := field(c.Conn, "parameterStatus", inPq, "Valid"), field(c.Conn, "parameterStatus", inPq, "Bool")
	switch {
	case isKnown.Kind() != reflect.Bool || isOn.Kind() != reflect.Bool || !isKnown.Bool():
		return ""
	case isOn.Bool():
		return "on"
	}
	return "off"
}

// mixesStatementsInPooler is true for lib/pq, unless the program has chosen binary_parameters. By default, that driver prepares an unnamed statement
// in one round trip, and runs it in the next. pgx names each statement by a hash of its text, so it can fail, but cannot run another one.
func mixesStatementsInPooler(connector driver.Connector, name string) bool {
	isPq := fmt.Sprintf("%T", connector.Driver()) == "*pq.Driver"
	isBinary := field(connector, "cfg", "BinaryParameters") // Also from pq.NewConnectorConfig.
	return isPq && !dsn.Has(name, "binary_parameters") && (isBinary.Kind() != reflect.Bool || !isBinary.Bool())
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

// withLookup returns a copy of a connector from stdlib.GetConnector of pgx that finds the host at this IP address, or nil for any other connector.
func withLookup(connector driver.Connector, ip string) driver.Connector {
	changed := reflect.New(reflect.TypeOf(connector))
	changed.Elem().Set(reflect.ValueOf(connector))
	lookUp := reflect.ValueOf(func(context.Context, string) ([]string, error) { return []string{ip}, nil })
	place := field(changed.Interface(), "LookupFunc")
	if !place.CanSet() || !lookUp.Type().AssignableTo(place.Type()) {
		return nil
	}
	place.Set(lookUp)
	return changed.Elem().Interface().(driver.Connector)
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

// close closes the connection, even while the driver is waiting for the server.
func (d *dialer) close() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.isOver = true
	if d.socket != nil {
		d.socket.Close()
	}
}
