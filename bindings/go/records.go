package patroni

import "context"

// History has the past promotions of a cluster.
type History struct {
	Entries    []HistoryEntry `json:"entries"`    // Oldest first.
	Unreadable int            `json:"unreadable"` // The number of invalid rows, which are left out.
}

// HistoryEntry is the end of a timeline. Each promotion ends one.
type HistoryEntry struct {
	Timeline  int64     `json:"timeline"`
	LSN       string    `json:"lsn"`    // Where it ended.
	Reason    string    `json:"reason"` // From PostgreSQL's history file.
	Timestamp Timestamp `json:"timestamp"`
	NewLeader string    `json:"new_leader"` // The promoted member. Patroni before 2.1.1 does not record it.

	NewLeaderAlias string `json:"new_leader_alias"` // The name of NewLeader in registrator. Empty with any other source.
}

// Config is the dynamic configuration. A missing or invalid setting has the default of Patroni 4.1.
type Config struct {
	TTL                   int64       `json:"ttl"` // In seconds, like the next two.
	LoopWait              int64       `json:"loop_wait"`
	RetryTimeout          int64       `json:"retry_timeout"`
	MaximumLagOnFailover  int64       `json:"maximum_lag_on_failover"` // In bytes.
	Paused                bool        `json:"paused"`
	FailsafeMode          bool        `json:"failsafe_mode"`
	SynchronousMode       SyncSetting `json:"synchronous_mode"`
	SynchronousModeStrict bool        `json:"synchronous_mode_strict"`

	Parameters map[string]string `json:"parameters"` // postgresql.parameters. The local configuration of a member can override them.
	Settings   map[string]any    `json:"settings"`   // All settings, as they are stored. They can contain passwords.
}

// History returns the past promotions of a cluster. Its options are Scope and Group.
func (w *Watcher) History(ctx context.Context, options ...SelectOption) (*History, error) {
	history, _, err := query[History](ctx, w, requestWith("history", options), true)
	return history, err
}

// Config returns the dynamic configuration of a cluster. Its options are Scope and Group.
func (w *Watcher) Config(ctx context.Context, options ...SelectOption) (*Config, error) {
	config, _, err := query[Config](ctx, w, requestWith("config", options), true)
	return config, err
}
