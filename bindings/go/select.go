package patroni

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net"
	"strconv"
	"time"

	"libpatroni.internal/patroni/internal/login"
)

// Target is the role to connect to.
type Target string

const (
	Primary       Target = "primary"        // The member that accepts writes.
	Replica       Target = "replica"        // Any running replica. Without one, the primary (see NoPrimary).
	Sync          Target = "sync"           // A synchronous standby. In quorum mode, it can still lack a commit.
	Async         Target = "async"          // An asynchronous replica.
	StandbyLeader Target = "standby_leader" // The leader of a standby cluster.
	Any           Target = "any"            // Any running member.
)

// SelectOption is an option of Select: MaxLagSeconds, MaxLag, Tag, Names, NoPrimary, Scope, Group, MaxHang, Pooler or BackendPort.
type SelectOption interface{ choose(*request) }

type selectOption func(*request)

func (o selectOption) choose(r *request) { o(r) }

func requestWith(ask string, options []SelectOption) request {
	r := request{Ask: ask}
	for _, option := range options {
		option.choose(&r)
	}
	return r
}

// MaxLagSeconds excludes replicas whose data is older or has an unknown age. math.Inf(1) means no limit, and a negative number is ErrConfig.
//
// Without this option, a replica that is known to be more than 60 s behind is selected only if no other member matches. That default does not
// apply with Names.
func MaxLagSeconds(seconds float64) SelectOption {
	limit := ageLimit(seconds)
	return selectOption(func(r *request) { r.MaxLagSeconds = &limit })
}

// MaxLag excludes replicas that are more bytes of WAL behind or have an unknown lag.
func MaxLag(bytes uint64) SelectOption {
	return selectOption(func(r *request) { r.MaxLagBytes = &bytes })
}

// Tag excludes members without this tag. With several tags, all must match. Values are compared as text.
func Tag(name, value string) SelectOption {
	return selectOption(func(r *request) {
		if r.Tags == nil {
			r.Tags = map[string]string{}
		}
		r.Tags[name] = value
	})
}

// Names excludes all other members. With registrator, both names of a member are accepted.
// So is host:port of its REST API. A name that fits two members is ErrConfig.
func Names(members ...string) SelectOption {
	return selectOption(func(r *request) { r.Names = append(r.Names, members...) })
}

// NoPrimary keeps reads away from the primary even if no replica matches.
func NoPrimary() SelectOption {
	return selectOption(func(r *request) { r.OrPrimary = new(bool) })
}

// Group selects a group of a Citus cluster. The default is the coordinator's.
func Group(group int) SelectOption {
	return selectOption(func(r *request) { r.Group = &group })
}

// Pooler connects to the pooler that a member publishes as its proxy_address. A member without one is reached directly, as are a single server
// and the members of a fake cluster. Otherwise it works as BackendPort does.
func Pooler() SelectOption {
	return selectOption(func(r *request) { r.Pooler = true })
}

// BackendPort connects to this port on each member instead of PostgreSQL's, to reach a pooler such as PgBouncer. It is ErrConfig unless the port is
// between 1 and 65535. The port also replaces that of a single server, or of a fake cluster.
//
// If a pooler is down or hung, reads use another member, and writes wait. Pools without the option can still use its member.
func BackendPort(port int) SelectOption {
	return selectOption(func(r *request) { r.BackendPort = &port })
}

func (r request) checkOptions() error {
	var message string
	switch {
	case r.BackendPort != nil && (*r.BackendPort < 1 || *r.BackendPort > math.MaxUint16):
		message = fmt.Sprintf("BackendPort(%d) is not a port. Pass a number from 1 to 65535, or omit the option", *r.BackendPort)
	case r.MaxLagSeconds != nil && (*r.MaxLagSeconds < 0 || math.IsNaN(float64(*r.MaxLagSeconds))):
		message = fmt.Sprintf("MaxLagSeconds(%v) is not a limit. Pass 0 or more, or math.Inf(1) for no limit", *r.MaxLagSeconds)
	default:
		return nil
	}
	return &Error{Kind: ErrConfig, Message: message, Delivery: NotSent}
}

// Selection is the address to connect to. Keep it with the connection, for Watcher.IsCurrent.
type Selection struct {
	Host       string
	Port       int    // Of PostgreSQL or its pooler.
	Generation uint64 // Of connections to this member; 0 if the attempt failed.
	Member     Member
	Scope      string
	Group      *int // Of a Citus cluster.
	// If IP is not empty, connect to it, and use Host only to check the certificate. Host is then the name of a pod, which other namespaces cannot
	// resolve.
	IP string

	run     uint64 // The number of the process. Each process has its own generations.
	pool    poolKey
	maxHang time.Duration
	cluster *lifetime
	permit  *permit // nil for reads.

	postgresIP     string // IP differs from it if the pooler has its own host.
	hasBackendPort bool

	checksIdentity   bool   // False with a fake cluster or a single server.
	systemIdentifier string // The result of the identity query that patctl has accepted in advance, or empty.
	lastGeneration   uint64 // A pool can open a connection with each generation up to this one.
}

// HasPooler reports whether Host and Port differ from the address of the member's PostgreSQL, because of Pooler or BackendPort.
func (s Selection) HasPooler() bool { return Address{s.Host, s.Port} != s.pool.postgres }

// NeedsPoolerMode reports whether the driver must expect a pooler. Unlike HasPooler, it is also true for a BackendPort that the source itself names.
func (s Selection) NeedsPoolerMode() bool { return s.hasBackendPort || s.HasPooler() }

// dialAddress returns the address for net.Dial.
func (s Selection) dialAddress() string {
	if s.IP != "" {
		return net.JoinHostPort(s.IP, strconv.Itoa(s.Port))
	}
	return net.JoinHostPort(s.Host, strconv.Itoa(s.Port))
}

const (
	defaultWait = login.DefaultWait // Without a deadline in the context.
	maxWait     = 24 * time.Hour    // The limit of patctl.
	// The error has the reason for each member, so it must arrive before the context ends.
	answerTime    = 50 * time.Millisecond
	maxAnswerTime = time.Second // A long wait can spare more.
)

// remainingWait returns the time that patctl can wait, in seconds.
func remainingWait(ctx context.Context) *float64 {
	end, _ := ctx.Deadline()
	left := min(time.Until(end), maxWait)
	reserve := min(max(answerTime, left/100), left/10, maxAnswerTime)
	seconds := max(left-reserve, 0).Seconds()
	return &seconds
}

// Select waits until a member matches, and returns one of the nearest. It waits until the context's deadline, or 30 s without one. The message
// of ErrTimeout has the reason for each member, unless a busy machine delays the reasons beyond the deadline.
func (w *Watcher) Select(ctx context.Context, target Target, options ...SelectOption) (Selection, error) {
	r := requestWith("select", options)
	r.Target, r.Reuse = target, true
	if err := r.checkOptions(); err != nil {
		return Selection{}, err
	}
	if _, hasEnd := ctx.Deadline(); !hasEnd {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, defaultWait)
		defer cancel()
	}
	for {
		forgotten := w.forgotten.Load()
		selection, err := w.selectOnce(ctx, r)
		if err != nil || w.adopt(&selection, forgotten) {
			return selection, err
		}
	}
}

// adopt returns false if a cluster was forgotten during the selection. It may have been the selected one.
func (w *Watcher) adopt(selection *Selection, forgottenBefore uint64) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.forgotten.Load() != forgottenBefore {
		return false
	}
	selection.cluster = w.lifetimeOf(selection.Scope)
	if selection.pool.isForWrites {
		selection.permit = w.permission.onSelected(selection.pool.clusterKey)
	}
	return true
}

func (w *Watcher) selectOnce(ctx context.Context, r request) (Selection, error) {
	answer, run, err := w.ask(ctx, r, true)
	var failure *Error
	if errors.As(err, &failure) && failure.Delivery == MayHaveBeenSent { // No statement has reached a server.
		err = &Error{Kind: failure.Kind, Message: failure.Message, Delivery: NotSent, isLasting: failure.isLasting}
	}
	if err != nil {
		return Selection{}, err
	}
	var selected struct {
		Scope      string `json:"scope"`
		Group      *int   `json:"group"`
		Postgres   server `json:"postgres"`
		Address    server `json:"address"`
		Generation uint64 `json:"generation"`
		Member     Member `json:"member"`

		ChecksIdentity   bool   `json:"checks_identity"`
		SystemIdentifier string `json:"system_identifier"`
		LastGeneration   uint64 `json:"last_generation"`
	}
	if err := json.Unmarshal(answer.Answer, &selected); err != nil || selected.Postgres.Host == "" || selected.Address.Host == "" {
		return Selection{}, &Error{Kind: ErrProtocol, Message: "patctl follow returned no address", Delivery: Answered}
	}
	if w.isOtherCluster(selected.Scope) {
		return Selection{}, w.otherClusterError(selected.Scope)
	}
	address := selected.Address
	return Selection{
		Host: address.Host, Port: address.Port, IP: address.IP, Generation: selected.Generation, Member: selected.Member,
		Scope: selected.Scope, Group: selected.Group, run: run, pool: poolKey{keyOf(selected.Scope, selected.Group), r.Target == Primary, selected.Postgres.Address},
		postgresIP: selected.Postgres.IP, hasBackendPort: r.BackendPort != nil, maxHang: r.maxHang, checksIdentity: selected.ChecksIdentity,
		systemIdentifier: selected.SystemIdentifier, lastGeneration: selected.LastGeneration,
	}, nil
}
