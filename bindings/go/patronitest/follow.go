package patronitest

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"

	"libpatroni.internal/patroni"
)

const heartbeat = 5 * time.Second

// defaultMaxLagSeconds is that of patctl.
const defaultMaxLagSeconds = 60.0

type fields map[string]any

// question is a line of input of `patctl follow`: docs/contributors/follow-protocol.md.
type question struct {
	ID          uint64
	Ask         string
	Scope       string
	Target      patroni.Target
	MaxLagBytes *uint64 `json:"max_lag_bytes"`
	Tags        map[string]string
	Names       []string
	OrPrimary   *bool `json:"or_primary"`
	Wait        float64
	Postgres    patroni.Address
	Generation  uint64
	SQLState    string

	MaxLagSeconds any `json:"max_lag_seconds"` // nil, a number or "off".
	BackendPort   int `json:"backend_port"`
}

// pool identifies connections that become stale together.
type pool struct {
	postgres patroni.Address
	target   patroni.Target // Primary or Replica.
}

// client is the connection of one Watcher. The lock of the Cluster guards it.
type client struct {
	output  *json.Encoder
	last    map[pool]uint64 // The last generation of each pool.
	cleared map[pool]uint64
}

// send ignores errors, because serve notices a closed connection.
func (to *client) send(event string, line fields) {
	line["format"], line["revision"], line["event"], line["at"] = "patroni.follow/1", 1, event, time.Now().UTC()
	_ = to.output.Encode(line)
}

func (to *client) fail(q question, kind patroni.Kind, message string) {
	to.send("answer", fields{"id": q.ID, "error": patroni.Error{Kind: kind, Message: message, Delivery: patroni.NotSent}})
}

func (to *client) clear(p pool, cutInUse bool) {
	to.cleared[p] = to.last[p]
	to.send("clear", fields{"scope": scope, "clear": fields{"target": p.target, "postgres": p.postgres, "generation": to.last[p], "cut_in_use": cutInUse}})
}

// publish is called with the lock held.
func (c *Cluster) publish(event string, m *member, why string) {
	for one := range c.clients {
		one.send(event, fields{"scope": scope, "member": m.name, "why": why, "cluster": c.state()})
	}
}

// serve acts as a shared `patctl follow` for one Watcher.
func (c *Cluster) serve(socket net.Conn) {
	ctx, end := context.WithCancel(c.life)
	defer end()
	to := &client{output: json.NewEncoder(socket), last: map[pool]uint64{}, cleared: map[pool]uint64{}}
	c.mu.Lock()
	c.clients[to] = struct{}{}
	to.send("alive", fields{})
	to.send("current", fields{"scope": scope, "cluster": c.state()})
	c.mu.Unlock()
	c.start(func() { c.sendHeartbeats(ctx, to) })

	for input := json.NewDecoder(socket); ; {
		var q question
		if input.Decode(&q) != nil {
			break
		}
		c.mu.Lock()
		c.answer(ctx, to, q)
		c.mu.Unlock()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.clients, to)
}

func (c *Cluster) sendHeartbeats(ctx context.Context, to *client) {
	for {
		select {
		case <-time.After(heartbeat):
			c.mu.Lock()
			to.send("alive", fields{})
			c.mu.Unlock()
		case <-ctx.Done():
			return
		}
	}
}

// answer is called with the lock held.
func (c *Cluster) answer(ctx context.Context, to *client, q question) {
	switch {
	case q.Scope != "" && q.Scope != scope:
		to.fail(q, patroni.ErrConfig, fmt.Sprintf("there is no cluster %q. The fake cluster has the name %q", q.Scope, scope))
	case q.Ask == "select":
		c.start(func() { c.selectMember(ctx, to, q) })
	case q.Ask == "cancel": // The Watcher ignores the late answer.
	case q.Ask == "observe":
		to.send("answer", fields{"id": q.ID, "answer": fields{}})
	case q.Ask == "forget_cluster": // The cluster still exists, so it is found again.
		to.send("forgotten", fields{"scope": scope, "cluster": patroni.Cluster{Kind: "unknown"}})
		to.send("current", fields{"scope": scope, "cluster": c.state()})
		to.send("answer", fields{"id": q.ID, "answer": fields{}})
	case q.Ask == "report":
		p := pool{q.Postgres, q.Target}
		isLost := slices.Contains([]string{"", "57P02", "57P03"}, q.SQLState) || strings.HasPrefix(q.SQLState, "08")
		if (isLost || q.SQLState == "25006" && q.Target == patroni.Primary) && q.Generation > to.cleared[p] {
			to.clear(p, false)
		}
	case q.Ask == "status":
		state := c.state()
		status := patroni.ClusterStatus{Scope: scope, Verdict: "ok", Primary: state.Writable}
		for _, m := range state.Members {
			status.Members = append(status.Members, patroni.MemberStatus{
				Name: m.Name, PatroniName: m.PatroniName, Role: m.Role, State: "running", Healthy: true,
				LagSeconds: m.LagSeconds, LagSecondsAtLeast: m.LagSecondsAtLeast, LagBytes: m.LagBytes, Postgres: m.Postgres, Timeline: m.Timeline,
			})
		}
		if state.Writable == "" {
			status.Verdict = "no_leader"
		}
		to.send("answer", fields{"id": q.ID, "answer": patroni.Status{Clusters: []patroni.ClusterStatus{status}}})
	default:
		to.fail(q, patroni.ErrUnsupported, "the fake cluster does not support "+q.Ask+". Use its methods, such as FailOver")
	}
}

// selectMember answers as soon as a member matches.
func (c *Cluster) selectMember(ctx context.Context, to *client, q question) {
	limit := time.NewTimer(time.Duration(q.Wait * float64(time.Second)))
	defer limit.Stop()
	c.mu.Lock()
	defer c.mu.Unlock()
	for isOver := false; !isOver; {
		if m, isFound := bestMatch(c.state().Members, q); isFound {
			p := pool{*m.Postgres, patroni.Replica}
			if q.Target == patroni.Primary {
				p.target = patroni.Primary
			}
			to.last[p]++
			address := *m.Postgres
			if q.BackendPort != 0 {
				address.Port = q.BackendPort
			}
			selected := fields{"scope": scope, "postgres": m.Postgres, "address": address, "generation": to.last[p], "member": m}
			to.send("answer", fields{"id": q.ID, "answer": selected})
			return
		}
		changed := c.changed
		c.mu.Unlock()
		select {
		case <-changed:
		case <-limit.C:
			isOver = true
		case <-ctx.Done():
			isOver = true
		}
		c.mu.Lock()
	}
	to.fail(q, patroni.ErrTimeout, fmt.Sprintf("no member of %s matches %q", scope, q.Target))
}

// bestMatch applies the default limit of the age, unless that leaves no member.
func bestMatch(members []patroni.Member, q question) (patroni.Member, bool) {
	if q.MaxLagSeconds == nil && len(q.Names) == 0 {
		limited := q
		limited.MaxLagSeconds = defaultMaxLagSeconds
		if m, isFound := firstMatch(members, limited); isFound {
			return m, true
		}
	}
	return firstMatch(members, q)
}

func (q question) allowsLag(replica patroni.Member) bool {
	if limit, hasLimit := q.MaxLagSeconds.(float64); hasLimit && *replica.LagSeconds > limit {
		return false
	}
	return q.MaxLagBytes == nil || *replica.LagBytes <= *q.MaxLagBytes
}

func firstMatch(members []patroni.Member, q question) (patroni.Member, bool) {
	for _, m := range members {
		isReplica := !m.HoldsLock && q.allowsLag(m)
		hasRole := map[patroni.Target]bool{patroni.Primary: m.Writable, patroni.Replica: isReplica, patroni.Async: isReplica, patroni.Any: m.Writable || isReplica}
		if hasRole[q.Target] && len(q.Tags) == 0 && (len(q.Names) == 0 || slices.Contains(q.Names, m.Name)) {
			return m, true
		}
	}
	if q.Target == patroni.Replica && (q.OrPrimary == nil || *q.OrPrimary) {
		return firstMatch(members, question{Target: patroni.Primary, Names: q.Names})
	}
	return patroni.Member{}, false
}
