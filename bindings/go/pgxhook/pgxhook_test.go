package pgxhook

import (
	"errors"
	"net"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"libpatroni.internal/patroni"
)

func TestCutError(t *testing.T) {
	ours, theirs := net.Pipe()
	defer theirs.Close()
	s := &link{Conn: ours, session: newSession(&follower{target: patroni.Primary}, patroni.Selection{Member: patroni.Member{Name: "pg1"}})}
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

func TestPoolerMode(t *testing.T) {
	for settings, expected := range map[string]pgx.QueryExecMode{
		"":                                      pgx.QueryExecModeCacheDescribe,
		"default_query_exec_mode=describe_exec": pgx.QueryExecModeCacheDescribe,
		"description_cache_capacity=0":          pgx.QueryExecModeExec,
		"default_query_exec_mode=cache_statement": pgx.QueryExecModeCacheStatement,
		"default_query_exec_mode=simple_protocol": pgx.QueryExecModeSimpleProtocol,
	} {
		config, err := pgx.ParseConfig("user=app " + settings)
		if err != nil {
			t.Fatal(err)
		}
		if setPoolerMode(config); config.DefaultQueryExecMode != expected {
			t.Errorf("%q: %v", settings, config.DefaultQueryExecMode)
		}
	}
}
