package patroni

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

func TestSelect(t *testing.T) {
	w := startSimulator(t).watch()
	primary, err := w.Select(within(t, 10*time.Second), Primary)
	if err != nil || primary.Member.Name != "pg1" || primary.Port == 0 || primary.Scope != "demo" || !w.IsCurrent(primary) {
		t.Fatal(primary, err)
	}
	replica, err := w.Select(within(t, 10*time.Second), Replica, Names("pg3"), MaxLag(1<<30), NoPrimary(), Scope("demo"))
	if err != nil || replica.Member.Name != "pg3" || !w.IsCurrent(replica) {
		t.Fatal(replica, err)
	}
	if cluster := w.Cluster(""); cluster == nil || cluster.Writable != "pg1" || len(cluster.Members) != 3 || w.Cluster("other") != nil {
		t.Fatalf("%+v", cluster)
	}
}

func TestConfigurationFile(t *testing.T) {
	s := startSimulator(t)
	path := filepath.Join(t.TempDir(), "patroni.yml")
	if err := os.WriteFile(path, []byte("scope: demo\netcd3:\n  hosts: "+s.address+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if primary, err := watch(t, path).Select(within(t, 10*time.Second), Primary); err != nil || primary.Member.Name != "pg1" {
		t.Error(primary, err)
	}
}

// lateContext announces an earlier deadline than that at which it ends. So a response is in time on a busy machine too.
type lateContext struct {
	context.Context
	announced time.Time
}

func (c lateContext) Deadline() (time.Time, bool) { return c.announced, true }

func TestTimeoutHasTheReasons(t *testing.T) {
	w := startSimulator(t).watch(Scope("demo"))
	if _, err := w.Select(within(t, 30*time.Second), Replica, Names("pg2"), NoPrimary()); err != nil {
		t.Fatal(err)
	}
	start := time.Now()
	ctx := lateContext{within(t, 30*time.Second), start.Add(300 * time.Millisecond)}
	_, err := w.Select(ctx, Replica, Tag("rack", "7"), NoPrimary())
	if !errors.Is(err, ErrTimeout) || !errors.Is(err, context.DeadlineExceeded) || !strings.Contains(err.Error(), "pg2") {
		t.Error("the error has no reasons: ", err)
	}
	if took := time.Since(start); took < 200*time.Millisecond {
		t.Error("took only", took)
	}
}

func TestTimeout(t *testing.T) {
	w := startSimulator(t).watch(Scope("demo"))
	start := time.Now()
	_, err := w.Select(within(t, 300*time.Millisecond), Replica, Tag("rack", "7"), NoPrimary())
	if !errors.Is(err, ErrTimeout) || !errors.Is(err, context.DeadlineExceeded) {
		t.Error("no timeout: ", err)
	}
	if took := time.Since(start); took < 200*time.Millisecond || took > defaultWait/2 {
		t.Error("took", took)
	}
	var failure *Error
	if _, err := w.Select(within(t, 10*time.Second), "nosuch"); !errors.As(err, &failure) || failure.Kind != ErrConfig || failure.Delivery != NotSent {
		t.Error(err)
	}
}

func TestCancelled(t *testing.T) {
	w := startSimulator(t).watch()
	ctx, cancel := context.WithCancel(context.Background())
	time.AfterFunc(100*time.Millisecond, cancel)
	if _, err := w.Select(ctx, Primary, Names("nosuch")); !errors.Is(err, ErrCancelled) || !errors.Is(err, context.Canceled) {
		t.Error(err)
	}
	w.process.mu.Lock()
	defer w.process.mu.Unlock()
	if len(w.process.waiting) != 0 {
		t.Error("a request is still waiting")
	}
}

func TestFailover(t *testing.T) {
	s := startSimulator(t)
	w := s.watch()
	old, err := w.Select(within(t, 10*time.Second), Primary)
	if err != nil {
		t.Fatal(err)
	}
	var cuts atomic.Int32
	defer w.OnCut(old, func() { cuts.Add(1) })()
	events := w.Events(within(t, 100*time.Second))
	if first := <-events; first.Kind != "current" || first.Cluster.Writable != "pg1" {
		t.Fatal(first)
	}

	s.do("run 10") // The leader key lasts for 30 s.
	s.do("kill pg1")
	for event := range events {
		if event.Kind == "writable" {
			if event.Member == "pg1" || event.Cluster.Writable != event.Member {
				t.Error(event)
			}
			break
		}
	}
	next, err := w.Select(within(t, 10*time.Second), Primary)
	if err != nil || next.Member.Name == "pg1" || !w.IsCurrent(next) {
		t.Error(next, err)
	}
	if w.IsCurrent(old) || cuts.Load() != 1 {
		t.Error("the old connection must be stale: ", w.IsCurrent(old), cuts.Load())
	}
	w.OnCut(old, func() { cuts.Add(1) })
	if cuts.Load() != 2 {
		t.Error("a later call must be notified immediately")
	}
}

func TestManyAtATime(t *testing.T) {
	w := startSimulator(t).watch()
	var all sync.WaitGroup
	for number := 0; number < 50; number++ {
		target := []Target{Primary, Replica, Any}[number%3]
		all.Go(func() {
			for again := 0; again < 5; again++ {
				if selected, err := w.Select(within(t, 20*time.Second), target); err != nil || !w.IsCurrent(selected) {
					t.Error(selected, err)
				}
			}
		})
	}
	all.Wait()
}

func TestReportClearsThePool(t *testing.T) {
	w := startSimulator(t).watch()
	unnamed, err := w.Select(within(t, 10*time.Second), Primary)
	if err != nil {
		t.Fatal(err)
	}
	selected, err := w.Select(within(t, 10*time.Second), Primary, Scope("demo"))
	if err != nil {
		t.Fatal(err)
	}
	w.ReportError(selected, sqlError("23505"))
	w.ReportError(selected, errors.New("none of the server"))
	time.Sleep(100 * time.Millisecond)
	if !w.IsCurrent(selected) {
		t.Error("a duplicate key must not affect the connection")
	}
	w.ReportError(selected, sqlError("57P02"))
	eventually(t, "the connection is stale", func() bool { return !w.IsCurrent(selected) })
	if w.IsCurrent(unnamed) {
		t.Error("a selection without a scope must become stale, too")
	}
	if again, err := w.Select(within(t, 10*time.Second), Primary, Scope("demo")); err != nil || !w.IsCurrent(again) {
		t.Error(again, err)
	}
}

type sqlError string

func (e sqlError) Error() string    { return "SQLSTATE " + string(e) }
func (e sqlError) SQLState() string { return string(e) }

func TestChange(t *testing.T) {
	s := startSimulator(t)
	w := s.watch(Scope("demo"))
	ctx := within(t, time.Minute)
	if named, err := s.watch().PrepareFor(ctx, "demo", "switchover", "--candidate=pg2"); err != nil || named.Refusal != "" {
		t.Error(named, err)
	}
	if first, err := s.watch(Scope("demo")).Prepare(ctx, "restart", "pg2"); err != nil || first.Refusal != "" {
		t.Error("before the first event of the cluster: ", first, err)
	}
	if _, err := w.Prepare(ctx, "switchover", "--candidate"); err == nil || !strings.Contains(err.Error(), "--candidate") {
		t.Error("a value is missing: ", err)
	}
	refused, err := w.Prepare(ctx, "switchover", "--candidate=nosuch")
	if err != nil || refused.Refusal == "" {
		t.Error(refused, err)
	}
	plan, err := w.Prepare(ctx, "switchover", "--candidate=pg2")
	if err != nil || plan.Refusal != "" || len(plan.Steps) != 1 || plan.Steps[0].Summary == "" {
		t.Fatal(plan, err)
	}
	result, err := plan.Apply(ctx)
	if err != nil || result.NewLeader != "pg2" {
		t.Errorf("%+v %v", result, err)
	}
	if _, err := w.Prepare(ctx, "status"); !errors.Is(err, ErrConfig) {
		t.Error("status changes nothing: ", err)
	}
	status, err := w.Status(ctx)
	if err != nil || len(status.Clusters) != 1 || status.Clusters[0].Primary != "pg2" || len(status.Document) == 0 {
		t.Error(status, err)
	}
}
