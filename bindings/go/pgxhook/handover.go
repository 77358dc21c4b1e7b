package pgxhook

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"maps"
	"net"
	"reflect"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/multitracer"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"
)

// handover makes pgx.ConnectConfig return a connection that is already open. pgx has no function that makes a pgx.Conn from a pgconn.PgConn.
//
// It is a tracer, because pgx copies the config after BeforeConnect, and passes its copy to no other hook.
type handover struct {
	*multitracer.Tracer
	own     pgx.QueryTracer // The program's tracer, or nil.
	connect connectFunc
	failure error
}

type connectFunc func(context.Context, *pgx.ConnConfig) (*pgconn.HijackedConn, error)

func newHandover(own pgx.QueryTracer, connect connectFunc) *handover {
	return &handover{Tracer: forwardTo(own), own: own, connect: connect}
}

func (h *handover) TraceConnectStart(ctx context.Context, data pgx.TraceConnectStartData) context.Context {
	config := data.ConnConfig
	if config.Tracer == pgx.QueryTracer(h) { // A later hook can have wrapped it.
		config.Tracer = h.own
	}
	ctx = h.Tracer.TraceConnectStart(ctx, data)
	opened, err := h.connect(ctx, config)
	if err != nil { // A tracer cannot return an error, so the next step of pgx does.
		h.failure, config.Fallbacks = err, nil
		config.LookupFunc = func(context.Context, string) ([]string, error) { return nil, err }
		return ctx
	}
	skipLogin(opened, &config.Config)
	return ctx
}

// TraceConnectEnd removes the second ConnectError that pgx has put around a failed login.
func (h *handover) TraceConnectEnd(ctx context.Context, data pgx.TraceConnectEndData) {
	var outer, inner *pgconn.ConnectError
	if errors.As(data.Err, &outer) && errors.As(h.failure, &inner) {
		*outer = *inner
	}
	h.Tracer.TraceConnectEnd(ctx, data)
}

// clearLoginSettings removes what the real login has applied, and a repeated greeting would fail. Each version of pgx adds such settings, for
// example channel_binding and require_auth. They are texts, so all texts are cleared that do not identify the connection.
func clearLoginSettings(config *pgconn.Config) {
	config.TLSConfig, config.Fallbacks, config.ValidateConnect = nil, nil, nil
	fields := reflect.ValueOf(config).Elem()
	for i := range fields.NumField() {
		name, field := fields.Type().Field(i).Name, fields.Field(i)
		isSetting := field.Kind() == reflect.String && field.CanSet() && name != "Host" && name != "User" && name != "Database"
		if isSetting || name == "AfterNetConnect" {
			field.SetZero()
		}
	}
}

// skipLogin changes the config until the end of the login. pgx then dials the open connection, and reads a copy of the server's greeting.
// Nothing is sent to the server.
func skipLogin(opened *pgconn.HijackedConn, config *pgconn.Config) {
	original := *config
	clearLoginSettings(config)
	config.LookupFunc = func(_ context.Context, host string) ([]string, error) { return []string{host}, nil }
	config.DialFunc = func(context.Context, string, string) (net.Conn, error) { return opened.Conn, nil }

	output := &mutedWriter{isMuted: true}
	config.BuildFrontend = func(from io.Reader, to io.Writer) *pgproto3.Frontend {
		output.to = to
		return original.BuildFrontend(io.MultiReader(greetingOf(opened), from), output)
	}
	config.AfterConnect = func(ctx context.Context, conn *pgconn.PgConn) error {
		output.isMuted = false
		maps.Copy(conn.CustomData(), opened.CustomData)
		original.OnNotification = config.OnNotification // pgx has set it in the meantime.
		*config = original
		encryptCancelRequests(opened, config)
		if config.AfterConnect == nil {
			return nil
		}
		return config.AfterConnect(ctx, conn)
	}
}

// greetingOf returns the messages with which a server ends a login.
func greetingOf(opened *pgconn.HijackedConn) io.Reader {
	var greeting bytes.Buffer
	server := pgproto3.NewBackend(nil, &greeting)
	server.Send(&pgproto3.AuthenticationOk{})
	for name, value := range opened.ParameterStatuses {
		server.Send(&pgproto3.ParameterStatus{Name: name, Value: value})
	}
	if !reflect.ValueOf(opened.SecretKey).IsZero() { // Its type depends on the version of pgx.
		server.Send(&pgproto3.BackendKeyData{ProcessID: opened.PID, SecretKey: opened.SecretKey})
	}
	server.Send(&pgproto3.ReadyForQuery{TxStatus: opened.TxStatus})
	_ = server.Flush() // A buffer accepts all data.
	return &greeting
}

// mutedWriter discards the startup message of pgx.
type mutedWriter struct {
	to      io.Writer
	isMuted bool
}

func (w *mutedWriter) Write(text []byte) (int, error) {
	if w.isMuted {
		return len(text), nil
	}
	return w.to.Write(text)
}

// encryptCancelRequests keeps the TLS that newer versions of pgx use to cancel a statement. After skipLogin, pgx takes the session for unencrypted.
func encryptCancelRequests(opened *pgconn.HijackedConn, config *pgconn.Config) {
	negotiated := reflect.ValueOf(opened).Elem().FieldByName("TLSConfig")
	if !negotiated.IsValid() || negotiated.IsNil() {
		return
	}
	dial := config.DialFunc
	config.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := dial(ctx, network, address) // It has a deadline.
		if err != nil {
			return nil, err
		}
		if config.SSLNegotiation != "direct" {
			if err := requestTLS(conn); err != nil {
				conn.Close()
				return nil, err
			}
		}
		return tls.Client(conn, negotiated.Interface().(*tls.Config)), nil
	}
}

func requestTLS(conn net.Conn) error {
	request, _ := new(pgproto3.SSLRequest).Encode(nil)
	if _, err := conn.Write(request); err != nil {
		return err
	}
	response := make([]byte, 1)
	if _, err := io.ReadFull(conn, response); err != nil {
		return err
	}
	if response[0] != 'S' {
		return errors.New("patroni: the statement was not cancelled, because the server has refused TLS")
	}
	return nil
}
