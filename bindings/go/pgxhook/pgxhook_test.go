package pgxhook

import (
	"context"
	"errors"
	"net"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"
	"github.com/jackc/pgx/v5/pgxpool"

	"libpatroni.internal/patroni"
)

func TestCutError(t *testing.T) {
	ours, theirs := net.Pipe()
	defer theirs.Close()
	s := &link{Conn: ours, session: newSession(nil, patroni.Selection{Member: patroni.Member{Name: "pg1"}}, patroni.Primary)}
	s.cut(patroni.CutError(s.session.selection))
	for _, use := range []func([]byte) (int, error){s.Read, s.Write} {
		if _, err := use(make([]byte, 1)); !errors.Is(err, patroni.ErrReset) || !strings.Contains(err.Error(), "pg1") {
			t.Error(err)
		}
	}
}

// The certificate must match the member, and there must be no attempt on another host.
func TestSetAddress(t *testing.T) {
	for mode, expected := range map[string]struct {
		name      string
		isTLS     bool
		fallbacks int
	}{
		"disable":     {"", false, 0},
		"prefer":      {"pg2", true, 1},
		"require":     {"pg2", true, 0},
		"verify-full": {"pg2", true, 0},
	} {
		// Without a host, pgx uses a Unix socket without TLS.
		for _, hosts := range []string{"old:1,older:2/shop?", "/shop?", "/shop?host=/run&"} {
			config, err := pgxpool.ParseConfig("postgres://app@" + hosts + "pool_max_conns=2&sslmode=" + mode)
			if err != nil {
				t.Fatal(err)
			}
			one := config.ConnConfig.Copy()
			if err := setAddress(one, patroni.Selection{Host: "pg2", Port: 5433}); err != nil {
				t.Fatal(err)
			}
			if one.Host != "pg2" || one.Port != 5433 || (one.TLSConfig != nil) != expected.isTLS || len(one.Fallbacks) != expected.fallbacks {
				t.Errorf("%s, %q: %+v", mode, hosts, one)
			}
			if one.TLSConfig != nil && one.TLSConfig.ServerName != expected.name {
				t.Error(mode, hosts, one.TLSConfig.ServerName)
			}
			for _, fallback := range one.Fallbacks {
				if fallback.Host != "pg2" || fallback.Port != 5433 || fallback.TLSConfig != nil {
					t.Errorf("%s, %q: %+v", mode, hosts, fallback)
				}
			}
		}
	}
}

// This module has the oldest supported pgx. drivertest has a new one, and a real server.
func TestHandOver(t *testing.T) {
	ours, theirs := net.Pipe()
	defer ours.Close()
	go func() {
		defer theirs.Close()
		server := pgproto3.NewBackend(theirs, theirs)
		if first, _ := server.Receive(); first != nil {
			server.Send(&pgproto3.NotificationResponse{Payload: first.(*pgproto3.Query).String})
			server.Send(&pgproto3.ReadyForQuery{TxStatus: 'I'})
			_ = server.Flush()
		}
	}()
	config, err := pgx.ParseConfig("postgres://app@127.0.0.1:1/shop?sslmode=require")
	if err != nil {
		t.Fatal(err)
	}
	config.Tracer = newHandover(nil, func(context.Context, *pgx.ConnConfig) (*pgconn.HijackedConn, error) {
		return &pgconn.HijackedConn{Conn: ours, TxStatus: 'I', ParameterStatuses: map[string]string{"TimeZone": "UTC"}}, nil
	})
	ctx := context.Background()
	conn, err := pgx.ConnectConfig(ctx, config)
	if err != nil {
		t.Fatal(err)
	}
	if conn.PgConn().ParameterStatus("TimeZone") != "UTC" || conn.Config().TLSConfig == nil || conn.Config().Tracer != nil {
		t.Errorf("a parameter is missing, or the config was not restored: %+v", conn.Config())
	}
	if _, err := conn.Exec(ctx, "first message"); err != nil {
		t.Fatal(err)
	}
	if echo, err := conn.WaitForNotification(ctx); err != nil || echo.Payload != "first message" {
		t.Error(echo, err)
	}
}
