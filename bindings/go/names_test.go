package patroni

import (
	"errors"
	"testing"
	"time"
)

func TestBothNamesWithRegistrator(t *testing.T) {
	s := startSimulator(t)
	w := watch(t, s.register())
	ctx := within(t, time.Minute)
	cluster := onlyCluster(t, w)
	for _, name := range []string{"pg2", "container-pg2"} {
		member := cluster.Member(name)
		if member == nil || member.Name != "container-pg2" || member.PatroniName != "pg2" || member.Alias != "container-pg2" {
			t.Error(name, member)
		}
		selection, err := w.Select(ctx, Replica, Names(name), NoPrimary())
		if err != nil || selection.Member.PatroniName != "pg2" || selection.Member.Alias != "container-pg2" {
			t.Fatal(name, selection, err)
		}
		if member := w.Cluster("").Member(name); member == nil || member.Name != selection.Member.Name {
			t.Error(name, member)
		}
	}
	result, err := w.Switchover(ctx, Switchover{Candidate: "container-pg2"})
	if err != nil || result.NewLeader != "pg2" || result.NewLeaderAlias != "container-pg2" {
		t.Fatal(result, err)
	}
	history, err := w.History(ctx)
	if err != nil || len(history.Entries) != 1 || history.Entries[0].NewLeaderAlias != "container-pg2" {
		t.Error(history, err)
	}
	plan, err := w.Plan(ctx, Drain{Host: "container-pg2", Anyway: true})
	if err != nil {
		t.Fatal(err)
	}
	result, err = plan.Apply(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if result.NewLeaderAlias != "container-"+result.NewLeader {
		t.Error(result)
	}
}

func TestNoAliasWithADCS(t *testing.T) {
	member := onlyCluster(t, startSimulator(t).watch()).Member("pg2")
	if member == nil || member.PatroniName != "pg2" || member.Alias != "" {
		t.Error(member)
	}
}

func TestLookupPrefersTheName(t *testing.T) {
	cluster := Cluster{Members: []Member{{Name: "a", PatroniName: "b", Alias: "c"}, {Name: "b"}}}
	status := ClusterStatus{Members: []MemberStatus{{Name: "a", PatroniName: "b", Alias: "c"}, {Name: "b"}}}
	for name, index := range map[string]int{"a": 0, "b": 1, "c": 0} {
		if cluster.Member(name) != &cluster.Members[index] || status.Member(name) != &status.Members[index] {
			t.Error(name)
		}
	}
	for _, name := range []string{"", "d"} {
		if cluster.Member(name) != nil || status.Member(name) != nil {
			t.Errorf("%q is a member", name)
		}
	}
}

func TestLookupOfASharedAlias(t *testing.T) {
	cluster := Cluster{Members: []Member{{Name: "patroni@host1", Alias: "patroni"}, {Name: "patroni@host2", Alias: "patroni"}}}
	if member := cluster.Member("patroni"); member != nil {
		t.Error(member)
	}
}

func TestSourceWithSystemIdentifier(t *testing.T) {
	source, ctx := startSimulator(t).register(), within(t, time.Minute)
	identifier := onlyCluster(t, watch(t, source)).SystemIdentifier
	if _, err := watch(t, source+"?system_identifier="+identifier, Scope("demo")).Select(ctx, Primary); err != nil {
		t.Error(err)
	}
	if _, err := watch(t, source+"?system_identifier=1", Scope("demo")).Select(ctx, Primary); !errors.Is(err, ErrNotFound) {
		t.Error(err)
	}
}

func TestAddressIdentifiesAContainerAfterARestart(t *testing.T) {
	address := Address{"127.0.0.1", 1}
	old := Selection{
		Generation: 1, Member: Member{Name: "patroni", Alias: "patroni"}, Scope: "demo",
		run: 1, pool: poolKey{keyOf("demo", nil), true, address},
	}
	for mustCut, primary := range map[bool]Member{
		false: {Name: "patroni@host1", Alias: "patroni", Postgres: &address},
		true:  {Name: "patroni", Alias: "patroni", Postgres: &Address{"127.0.0.1", 2}},
	} {
		w, isCut := newWatcher(nil, nil, watchSettings{logger: quiet}), false
		w.OnCut(old, func() { isCut = true })
		cluster := &Cluster{Writable: primary.Name, Members: []Member{primary}}
		w.handle(newProcess(2, defaultSilence), line{Event: "current", Scope: "demo", Cluster: cluster})
		if isCut != mustCut {
			t.Error(primary.Name, isCut)
		}
	}
}
