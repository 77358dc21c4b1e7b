package patroni

import "time"

// Address is a host and port.
type Address struct {
	Host string `json:"host"`
	Port int    `json:"port"`
}

// Member is a member of a Cluster. Unknown values are nil.
type Member struct {
	Name       string         `json:"name"`
	Role       MemberRole     `json:"role"`  // Last published. The lock holder is the leader even before its promotion is complete.
	State      State          `json:"state"` // Last published.
	Postgres   *Address       `json:"postgres"`
	Pooler     *Address       `json:"pooler"`  // Of the pooler in front of PostgreSQL.
	APIURL     string         `json:"api_url"` // Of Patroni.
	HoldsLock  bool           `json:"holds_lock"`
	Writable   bool           `json:"writable"` // It accepts writes.
	Timeline   *int64         `json:"timeline"`
	LagBytes   *uint64        `json:"lag_bytes"` // Behind the leader's last published position.
	Tags       map[string]any `json:"tags"`
	RoundTrip  *int64         `json:"round_trip_us"` // Average response time in microseconds.
	Generation uint64         `json:"generation"`    // Increases when write connections to it become stale.
	Draining   string         `json:"draining"`      // Why it will stop soon: start no new work there.

	// The bounds of the age of its data at its last sample; see MemberStatus. MaxLagSeconds refuses by the lower one.
	LagSeconds        *float64 `json:"lag_seconds"`
	LagSecondsAtLeast float64  `json:"lag_seconds_at_least"`

	// The last connection attempt to its PostgreSQL failed.
	Unreachable bool `json:"unreachable"`

	PatroniName string `json:"patroni_name"` // Its name in Patroni, or empty if that is unknown.
	Alias       string `json:"alias"`        // Its name in registrator. Empty with any other source.
}

// Cluster is the state of a cluster at one moment. It never changes, so any goroutine can keep it.
type Cluster struct {
	Scope          string      `json:"-"`
	Group          *int        `json:"-"` // Of a Citus cluster.
	Kind           ClusterKind `json:"kind"`
	StandbyCluster bool        `json:"standby_cluster"`
	Paused         bool        `json:"paused"`
	Failsafe       bool        `json:"failsafe"`
	StoreLost      bool        `json:"store_lost"`       // The DCS does not respond; the members are queried instead.
	Split          bool        `json:"split"`            // Two members run as primary, and the lock does not settle it.
	Writable       string      `json:"writable"`         // The primary, or empty if there is none.
	WhyNotWritable string      `json:"why_not_writable"` // For display.

	ScheduledSwitchover *ScheduledSwitchover `json:"scheduled_switchover"`
	Members             []Member             `json:"members"` // Sorted by name.
}

// ScheduledSwitchover is a switchover that Patroni will perform later.
type ScheduledSwitchover struct {
	At   Timestamp `json:"at"`
	From string    `json:"from"`
	To   string    `json:"to"` // Empty if Patroni chooses.
}

// Event is a change of a cluster. EventCurrent is the first event of each cluster, and comes again after a restart of patctl.
type Event struct {
	Kind    EventKind
	At      time.Time
	Member  string   // Empty for the whole cluster.
	Why     string   // For display.
	Cluster *Cluster // After the change; never nil.
}
