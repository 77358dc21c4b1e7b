package patroni

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"
)

// Status is the current state of the named cluster, or else of all clusters, as in `patctl status`. Unknown values are nil or empty.
type Status struct {
	Clusters   []ClusterStatus `json:"clusters"`
	Problems   []SourceProblem `json:"problems"`
	Source     SourceKind      `json:"source"`
	ObservedAt time.Time       `json:"observed_at"`
	ElapsedMS  int64           `json:"elapsed_ms"`

	// The whole document: docs/schema/status-1.json. With a shared patctl follow, it has all clusters of that process.
	Document json.RawMessage `json:"-"`
}

// SourceProblem is a problem of the source, such as an invalid entry or a DCS that does not respond.
type SourceProblem struct {
	Kind    ProblemKind `json:"kind"`
	Where   string      `json:"where"` // The key or endpoint.
	Message string      `json:"message"`
}

// ClusterStatus is the state of one cluster.
type ClusterStatus struct {
	Scope    string         `json:"scope"`
	Verdict  Verdict        `json:"verdict"`
	Primary  string         `json:"primary"` // Empty if there is none.
	Problems []Problem      `json:"problems"`
	Members  []MemberStatus `json:"members"` // Sorted by name.

	StandbyLeader       string               `json:"standby_leader"`
	PrimariesSeen       []string             `json:"primaries_seen"` // More than one is split brain.
	LockHolder          string               `json:"lock_holder"`
	Paused              *bool                `json:"paused"`
	Failsafe            *bool                `json:"failsafe"`
	Sync                *Synchronous         `json:"sync"`
	ScheduledSwitchover *ScheduledSwitchover `json:"scheduled_switchover"`
	SystemIdentifier    string               `json:"system_identifier"`

	AcceptsWrites          bool     `json:"accepts_writes"`           // As far as WriteEvidence shows it. False also if that is unknown.
	PromotionWithinSeconds *int     `json:"promotion_within_seconds"` // If a problem announces a promotion. 0: in the next HA loop.
	NextCommands           []string `json:"next_commands"`            // Of patctl, without the source and the cluster.

	Partners []Partner `json:"partners"` // Those that are known.

	WriteEvidence WriteEvidence `json:"write_evidence"` // Only a test write proves that writes succeed.
	Unchecked     []ProblemKind `json:"unchecked"`      // The kinds of problems that the login could not look for.
}

// Partner is a cluster with the same data at another site. One of the two follows the other, or was
// seen doing so.
type Partner struct {
	Scope      string  `json:"scope"`
	IsUpstream bool    `json:"is_upstream"` // It is the one that was followed last.
	HasPrimary *bool   `json:"has_primary"` // nil if its leader was not read.
	LagBytes   *uint64 `json:"lag_bytes"`   // The WAL of this upstream that the standby leader has not received.
}

// Problem is a problem of a cluster or member.
type Problem struct {
	Kind     ProblemKind `json:"kind"`
	Member   string      `json:"member"` // Empty for the whole cluster.
	Severity Severity    `json:"severity"`
	Message  string      `json:"message"`
	Pending  bool        `json:"pending"` // It may still recover on its own.
	Hold     int         `json:"hold"`    // The alert delay in seconds.
}

// Synchronous is the state of synchronous replication.
type Synchronous struct {
	Mode     SyncMode `json:"mode"`
	Leader   string   `json:"leader"`
	Standbys []string `json:"standbys"`
	Quorum   *int     `json:"quorum"`
}

// MemberStatus is the health of a member. docs/reference/status.md explains roles, reasons and lag.
type MemberStatus struct {
	Name    string        `json:"name"` // With registrator, the name of its container. Equal names in a cluster become NAME@HOST.
	Role    MemberRole    `json:"role"`
	State   State         `json:"state"` // Of its PostgreSQL.
	Healthy bool          `json:"healthy"`
	Reasons []ProblemKind `json:"reasons"` // Why it is not healthy.
	Error   *Error        `json:"error"`   // Why it did not respond.

	// The age of its data: how long ago the primary wrote the oldest WAL that this standby has not replayed. It is 0 if the standby has everything,
	// and nil if it is unknown. It is an upper bound, which can be far too high in the first status after the primary was idle.
	LagSeconds *float64 `json:"lag_seconds"`
	// The lower bound: for how long the Watcher has seen the standby without that WAL.
	LagSecondsAtLeast float64 `json:"lag_seconds_at_least"`

	LagBytes        *uint64    `json:"lag_bytes"` // Behind the primary.
	ReceiveLagBytes *uint64    `json:"receive_lag_bytes"`
	ReplayLagBytes  *uint64    `json:"replay_lag_bytes"`
	LagSource       FactSource `json:"lag_source"`    // Only FactLive is the member's own response.
	RoleSource      FactSource `json:"role_source"`   // The same for role, state, timeline and tags.
	RoleReported    string     `json:"role_reported"` // Patroni's word, such as "master".

	HoldsLock   *bool  `json:"holds_lock"`
	CanTakeOver *bool  `json:"can_take_over"` // It is a failover candidate.
	Obstacle    string `json:"obstacle"`      // Why it is not.
	TakesOver   bool   `json:"takes_over"`    // Patroni prefers it in a failover.

	APIURL          string     `json:"api_url"`
	Host            string     `json:"host"` // Of its REST API.
	Port            *int       `json:"port"`
	Postgres        *Address   `json:"postgres"`
	PostgresListens *bool      `json:"postgres_listens"` // If Patroni does not respond: whether PostgreSQL accepts connections.
	Registrator     *Container `json:"registrator"`
	NamedBy         string     `json:"named_by"` // For the role "gone": the key that names it.

	Timeline         *int64    `json:"timeline"`
	LSN              string    `json:"lsn"` // Of a primary, such as "0/3000148".
	ReceivedLSN      string    `json:"received_lsn"`
	ReplayedLSN      string    `json:"replayed_lsn"`
	ReplayedAt       Timestamp `json:"replayed_at"`
	ReplayPaused     *bool     `json:"replay_paused"`
	ReplicationState State     `json:"replication_state"`

	PendingRestart       *bool             `json:"pending_restart"`
	PendingRestartReason map[string]any    `json:"pending_restart_reason"`
	ScheduledRestart     *ScheduledRestart `json:"scheduled_restart"`
	Tags                 map[string]any    `json:"tags"`
	ServerVersion        *int              `json:"server_version"` // Such as 160004.
	PatroniVersion       string            `json:"patroni_version"`

	PostmasterStartTime Timestamp  `json:"postmaster_start_time"`
	StoreSeenAt         *time.Time `json:"store_seen_at"` // When it last reached the DCS.
	CertificateExpires  *time.Time `json:"certificate_expires"`
	ObservedAt          *time.Time `json:"observed_at"` // nil if it did not respond.

	PatroniName string `json:"patroni_name"` // Its name in Patroni, or empty if that is unknown.
	Alias       string `json:"alias"`        // Its name in registrator. Empty with any other source.
}

// Container has the parts of registrator's key for a member.
type Container struct {
	Host string `json:"host"`
	Name string `json:"container"`
	Port int    `json:"container_port"`
}

// Status queries every member, which can take seconds. Use Select to decide where to connect.
func (w *Watcher) Status(ctx context.Context) (*Status, error) {
	status, document, err := query[Status](ctx, w, request{Ask: "status"}, true)
	if err != nil {
		return nil, err
	}
	status.Document = document
	status.Clusters = slices.DeleteFunc(status.Clusters, func(one ClusterStatus) bool {
		scope, _, _ := strings.Cut(one.Scope, "/") // A group of Citus is "demo/0".
		return w.isOtherCluster(scope)
	})
	return status, nil
}
