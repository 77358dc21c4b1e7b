package patroni

import (
	"errors"
	"strings"
	"testing"
	"time"
)

func TestSingleServerNeedsNoProgram(t *testing.T) {
	ctx := within(t, time.Minute)
	w := watch(t, "postgres://[::1]:5433/", Scope("shop"), Program("no such program"))
	for _, target := range []Target{Primary, Replica, Sync} {
		selection, err := w.Select(ctx, target, NoPrimary())
		if err != nil || selection.Host != "::1" || selection.Port != 5433 || !w.IsCurrent(selection) {
			t.Error(selection, err)
		}
	}
	if status, err := w.Status(ctx); err != nil || status.Clusters[0].Verdict != "unknown" || status.Clusters[0].Members[0].Healthy {
		t.Error(status, err)
	}
	if member := w.Cluster("").Member("[::1]:5433"); member == nil || member.PatroniName != "" || member.Alias != "" {
		t.Error("a server without Patroni has one name: ", member)
	}
	if _, err := w.Pause(ctx); !errors.Is(err, ErrUnsupported) {
		t.Error(err)
	}
	if cluster := watch(t, "postgresql://localhost").Cluster(""); cluster == nil || cluster.Writable != "localhost:5432" {
		t.Error(cluster)
	}
}

func TestSingleServerHasOnlyAnAddress(t *testing.T) {
	for _, rest := range []string{"", "app:secret@db", "db/shop", "db:0", "db:65536", "db:secret", "a,b", "db?password=secret"} {
		_, err := Watch(within(t, time.Minute), "postgres://"+rest)
		if !errors.Is(err, ErrConfig) || strings.Contains(err.Error(), "secret") {
			t.Error(rest, err)
		}
	}
}
