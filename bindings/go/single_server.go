package patroni

import (
	"context"
	"encoding/json"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
)

// serverAddress reads a source of the form postgres://HOST:PORT. The error does not have the source, which may contain a password.
func serverAddress(source string) (*Address, error) {
	const message = "the source is not of the form postgres://HOST:PORT. Pass the user, the password and the database to the driver"
	wrong := &Error{Kind: ErrConfig, Message: message, Delivery: NotSent}
	parsed, err := url.Parse(source)
	if err != nil || parsed.Hostname() == "" || strings.Trim(parsed.Path, "/") != "" || strings.ContainsAny(source, "@,?#%") {
		return nil, wrong
	}
	if parsed.Port() == "" {
		return &Address{parsed.Hostname(), 5432}, nil
	}
	port, err := strconv.ParseUint(parsed.Port(), 10, 16)
	if err != nil || port == 0 {
		return nil, wrong
	}
	return &Address{parsed.Hostname(), int(port)}, nil
}

// serveSingleServer answers instead of patctl, until the context ends. It sends nothing to the server.
func (p *process) serveSingleServer(ctx context.Context, address Address, scope string, handle func(line)) error {
	defer close(p.ended)
	member := Member{Name: net.JoinHostPort(address.Host, strconv.Itoa(address.Port)), Role: MemberRolePrimary, Postgres: &address, Writable: true, Generation: 1}
	handle(line{Event: "current", At: time.Now(), Scope: scope, Cluster: &Cluster{Kind: ClusterWithLeader, Writable: member.Name, Members: []Member{member}}})
	for {
		select {
		case <-ctx.Done():
			return errClosed
		case r := <-p.requests:
			answer, failure := singleServerAnswer(r, member, scope)
			text, _ := json.Marshal(answer) // It has only plain data.
			p.answer(line{ID: &r.ID, Answer: text, Error: failure})
		}
	}
}

func singleServerAnswer(r request, member Member, scope string) (any, *Error) {
	switch r.Ask {
	case "select":
		if !slices.Contains([]Target{"", Primary, Replica, Sync, Async, StandbyLeader, Any}, r.Target) {
			return nil, &Error{Kind: ErrConfig, Message: "unknown target " + strconv.Quote(string(r.Target)), Delivery: NotSent}
		}
		address := *member.Postgres
		if r.BackendPort != nil {
			address.Port = *r.BackendPort
		}
		return map[string]any{"scope": scope, "postgres": member.Postgres, "address": address, "generation": 1, "member": member}, nil
	case "status":
		return Status{
			Source: SourcePostgres, ObservedAt: time.Now().UTC(),
			Clusters: []ClusterStatus{{Scope: scope, Verdict: VerdictUnknown, Members: []MemberStatus{{Name: member.Name, Role: MemberRoleUnknown, Postgres: member.Postgres}}}},
			Problems: []SourceProblem{{Kind: ProblemKind(ErrUnsupported), Where: member.Name, Message: "a single server has no Patroni, so its health is unknown"}},
		}, nil
	}
	return nil, &Error{Kind: ErrUnsupported, Message: member.Name + " is a single server without Patroni. Use a cluster as the source", Delivery: NotSent}
}
