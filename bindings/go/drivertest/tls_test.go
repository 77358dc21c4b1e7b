package drivertest

import (
	"bytes"
	"context"
	"crypto/tls"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"
	"github.com/jackc/pgx/v5/pgxpool"

	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/pgxhook"
)

const useSCRAM = "SET password_encryption = 'scram-sha-256'; ALTER USER postgres PASSWORD 'super-pass'"

const createCertificate = `COPY (SELECT WHERE false) TO PROGRAM
	'openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=lab -keyout server.key -out server.crt 2>/dev/null'`

// tlsOnly counts the connections that do not begin with a request for TLS.
type tlsOnly struct {
	net.Conn
	hasWritten bool
	plain      *atomic.Int64
}

func (c *tlsOnly) Write(text []byte) (int, error) {
	if !c.hasWritten && !bytes.Equal(text, must(new(pgproto3.SSLRequest).Encode(nil))) {
		c.plain.Add(1)
	}
	c.hasWritten = true
	return c.Conn.Write(text)
}

// The hooks must take no feature from a connection.
func TestConnectionOfPgxpoolIsComplete(t *testing.T) {
	l := startLab(t, "single")
	admin := adapters["pq"](t, l.watcher, dsn)
	for _, statement := range []string{useSCRAM, createCertificate, "ALTER SYSTEM SET ssl = on", "SELECT pg_reload_conf()"} {
		if err := admin.exec(t.Context(), statement); err != nil {
			t.Fatal(err)
		}
	}
	const strict = "require&channel_binding=require&require_auth=scram-sha-256"
	secure, unmet := strings.Replace(dsn, "disable", strict, 1), []string{"verify-full"}
	isOldPgx := len(must(pgconn.ParseConfig(secure)).RuntimeParams) > 0 // It lacks these settings, and cancels without TLS.
	if isOldPgx {
		secure = strings.Replace(dsn, "disable", "require", 1)
	} else {
		unmet = append(unmet, "disable&channel_binding=require", "require&require_auth=password")
	}
	config := must(pgxpool.ParseConfig(secure))
	var plain, validations, hooks atomic.Int64
	config.ConnConfig.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := new(net.Dialer).DialContext(ctx, network, address)
		return &tlsOnly{Conn: conn, plain: &plain}, err
	}
	config.ConnConfig.ValidateConnect = func(context.Context, *pgconn.PgConn) error { validations.Add(1); return nil }
	config.ConnConfig.AfterConnect = func(ctx context.Context, conn *pgconn.PgConn) error {
		hooks.Add(1)
		return conn.Exec(ctx, "LISTEN news").Close()
	}
	pgxhook.Follow(config, l.watcher, patroni.Primary)
	pool := must(pgxpool.NewWithConfig(t.Context(), config))
	defer pool.Close()
	encrypted := adapters["pq"](t, l.watcher, strings.Replace(dsn, "disable", "require", 1))
	waitUntil(t, "the server has TLS", func() bool { return encrypted.connect(t.Context()) == nil })

	lent := must(pool.Acquire(t.Context()))
	defer lent.Release()
	conn := lent.Conn()
	var pid uint32
	if err := conn.QueryRow(t.Context(), "SELECT pg_backend_pid() FROM pg_notify('news', 'hello')").Scan(&pid); err != nil || pid != conn.PgConn().PID() {
		t.Error(pid, err)
	}
	if news, err := conn.WaitForNotification(within(t, time.Minute)); err != nil || news.Payload != "hello" {
		t.Error(news, err)
	}
	_, isTLS := conn.PgConn().Conn().(*tls.Conn)
	if !isTLS || conn.PgConn().ParameterStatus("server_encoding") != "UTF8" {
		t.Error("TLS or the server's parameters are missing")
	}

	running := conn.PgConn().Exec(within(t, time.Minute), "SELECT pg_sleep(600)")
	const isSleeping = "DO $$BEGIN ASSERT EXISTS (SELECT FROM pg_stat_activity WHERE wait_event = 'PgSleep'); END$$"
	waitUntil(t, "the statement runs", func() bool { return admin.exec(t.Context(), isSleeping) == nil })
	if err := conn.PgConn().CancelRequest(t.Context()); err != nil {
		t.Error(err)
	}
	if err := running.Close(); err == nil || !strings.Contains(err.Error(), "57014") {
		t.Error("the statement was not cancelled: ", err)
	}
	if plain.Load() != 0 && !isOldPgx || validations.Load() != 2 || hooks.Load() != 1 { // The trial login is also validated.
		t.Errorf("%d connections without TLS, %d calls of ValidateConnect, %d of AfterConnect", plain.Load(), validations.Load(), hooks.Load())
	}

	for _, mode := range unmet {
		err := openPgxpool(t, l.watcher, strings.Replace(dsn, "disable", mode, 1), patroni.Primary).Ping(t.Context())
		expectClass(t, mode, err, false, false)
	}
}
