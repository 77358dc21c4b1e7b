package patroni

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestDiscoverGetAndWait(t *testing.T) {
	s, ctx := startSimulator(t), within(t, time.Minute)
	s.do("register postgres")
	for _, source := range []string{s.source(), "http://" + s.address + "/v2/keys/postgres-8008"} {
		w := watch(t, source)
		if found, err := w.Discover(ctx); err != nil || len(found.Members) != 3 {
			t.Error(found, err)
		}
		if response, err := w.Get(ctx, "pg2", "/primary"); err != nil || response.Status != 503 || !strings.Contains(response.Text, "pg2") {
			t.Error(response, err)
		}
		if _, err := w.Get(ctx, "pg9", "/"); !errors.Is(err, ErrConfig) {
			t.Error(err)
		}
		if err := w.WaitForMembers(ctx, 3); err != nil {
			t.Error(err)
		}
		if err := w.WaitForMembers(within(t, 2*time.Second), 4); !errors.Is(err, ErrTimeout) {
			t.Error(err)
		}
	}
}

func TestStatusHasOnlyTheNamedCluster(t *testing.T) {
	s, ctx := startSimulator(t), within(t, time.Minute)
	s.do("cluster other 4.1 etcd3 a b")
	s.do("register postgres demo")
	s.do("register postgres other")
	source := "http://" + s.address + "/v2/keys/postgres-8008"
	if status, err := watch(t, source, Scope("other")).Status(ctx); err != nil || len(status.Clusters) != 1 || status.Clusters[0].Scope != "other" {
		t.Error(status, err)
	}
	if _, err := watch(t, source, Scope("never")).Status(ctx); !errors.Is(err, ErrNotFound) {
		t.Error(err)
	}
}

func TestAddresses(t *testing.T) {
	w := startSimulator(t).watch(Addresses(map[string]string{"pg1": "127.0.0.1:6543"}))
	if selection, err := w.Select(within(t, time.Minute), Primary); selection.Port != 6543 {
		t.Error(selection, err)
	}
}

func TestMistakeInTheSourceEndsTheWait(t *testing.T) {
	ctx := within(t, time.Minute)
	err := openPlain(t, watch(t, "etcd3-tls://"+startSimulator(t).address)).PingContext(ctx)
	if failure := new(Error); !errors.As(err, &failure) || !failure.isLasting || ErrorIsRetryable(err) {
		t.Error(err)
	}
}

func TestOnlyNewPoolsContinueAfterForgetCluster(t *testing.T) {
	w, ctx := startSimulator(t).watch(), within(t, time.Minute)
	used, unused := openPlain(t, w), openPlain(t, w)
	if err := errors.Join(used.PingContext(ctx), w.ForgetCluster(ctx, "other"), used.PingContext(ctx), w.ForgetCluster(ctx, "demo")); err != nil {
		t.Fatal(err)
	}
	if err := openPlain(t, w).PingContext(ctx); err != nil {
		t.Error(err)
	}
	for _, err := range []error{used.PingContext(ctx), unused.PingContext(ctx)} {
		if !errors.Is(err, ErrNotFound) {
			t.Error(err)
		}
	}
}

func TestForgottenClustersLeaveNothing(t *testing.T) {
	w, from := newWatcher(nil, nil, watchSettings{logger: quiet}), newProcess(1, defaultSilence)
	for number := range make([]int, 200) {
		scope := fmt.Sprint("cluster", number)
		w.handle(from, line{Event: "current", Scope: scope, Cluster: &Cluster{}})
		selection := Selection{Scope: scope, pool: poolKey{clusterKey: keyOf(scope, nil), isForWrites: true}}
		w.adopt(&selection, w.forgotten.Load())
		w.OnCut(selection, func() {})
		w.handle(from, line{Event: "clear", Scope: scope, Clear: &clearing{Generation: 1}})
		w.handle(from, line{Event: "forgotten", Scope: scope, Cluster: &Cluster{}})
	}
	if left := len(w.clusters) + len(w.cleared) + len(w.sessions) + len(w.lifetimes) + len(w.permission.clusters); left != 0 {
		t.Error(left)
	}
}
