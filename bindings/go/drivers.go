package patroni

import (
	"context"
	"database/sql/driver"
	"net"
	"reflect"
	"strconv"
	"sync"
	"time"

	"libpatroni.internal/patroni/internal/socket"
)

// This package imports no driver, and database/sql does not provide the socket of a connection. So the methods of pgx and lib/pq are called by name.

// socketOf returns the socket of a connection of pgx, or nil.
func socketOf(connection driver.Conn) net.Conn {
	method := reflect.ValueOf(connection).MethodByName("Conn")
	if pgx := result(method); pgx.IsValid() {
		if pgConn := result(pgx.MethodByName("PgConn")); pgConn.IsValid() {
			if found := result(pgConn.MethodByName("Conn")); found.IsValid() {
				connection, _ := found.Interface().(net.Conn)
				return connection
			}
		}
	}
	return nil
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
	return &dialer{address: net.JoinHostPort(selection.Host, strconv.Itoa(selection.Port))}
}

// install sets this dialer in the connector, unless the program has set its own.
func (d *dialer) install(connector driver.Connector) {
	value := reflect.ValueOf(connector)
	set := value.MethodByName("Dialer")
	if !set.IsValid() || set.Type().NumIn() != 1 || value.Kind() != reflect.Pointer || value.Elem().Kind() != reflect.Struct {
		return
	}
	current, parameter := value.Elem().FieldByName("dialer"), set.Type().In(0)
	isDefault := current.Kind() == reflect.Interface && !current.IsNil() && current.Elem().Type().PkgPath() == value.Elem().Type().PkgPath()
	if isDefault && parameter.Kind() == reflect.Interface && reflect.TypeOf(d).Implements(parameter) {
		set.Call([]reflect.Value{reflect.ValueOf(d)})
	}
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
