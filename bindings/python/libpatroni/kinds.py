"""Roles, states, verdicts and kinds are strings with Literal types. An editor can complete them, and
`mypy --strict-equality` reports a value that does not exist, as in `member.role == "leader"`.

The values are not checked at run time. If a newer patctl or another version of Patroni reports a value that is
not listed here, you get that string unchanged. So give each `match` or chain of `if` a branch for other values.
"""

from typing import Literal

#: The role of a member. The leader is `primary`, or `standby_leader` in a standby cluster.
MemberRole = Literal[
    "primary", "standby_leader", "sync_standby", "quorum_standby", "replica", "demoted", "promoted",
    "uninitialized", "gone", "unknown",
]
#: The state of a member's PostgreSQL, in the words of Patroni 4.1. Older versions have a few more, such as
#: `restart failed (stopped)`.
MemberState = Literal[
    "running", "streaming", "in archive recovery", "starting", "start failed", "restarting", "restart failed",
    "stopping", "stopped", "stop failed", "crashed", "creating replica", "initializing new cluster",
    "initdb failed", "running custom bootstrap script", "custom bootstrap failed",
    "starting after custom bootstrap", "unknown",
]
#: How a replica receives WAL, in the words of Patroni.
ReplicationState = Literal["streaming", "in archive recovery"]
#: Where a value comes from: the member's own response, `GET /cluster` of another member, or the DCS.
FactSource = Literal["live", "cluster", "dcs"]
#: The health of a cluster. docs/reference/status.md explains the verdicts.
Verdict = Literal["ok", "degraded", "no_leader", "split", "unknown"]
#: Whether a cluster has a leader.
ClusterKind = Literal["unknown", "no_leader", "with_leader", "with_standby_leader"]
#: The kind of synchronous replication that is in use.
SyncMode = Literal["sync", "quorum"]
#: The value of `synchronous_mode` in the dynamic configuration.
SynchronousModeSetting = Literal["off", "on", "quorum"]
#: The kind of a Monitor's source. `postgres` is a single server without Patroni.
SourceKind = Literal[
    "registrator", "etcd2", "etcd3", "consul", "zookeeper", "kubernetes", "api", "members", "postgres",
]
#: What has happened in a cluster. include/patroni/types/topology.hpp explains the events.
EventKind = Literal[
    "current", "lock_moved", "lock_lost", "split", "cut", "not_writable", "writable", "member_joined",
    "member_left", "role", "state", "tags", "timeline", "paused", "resumed", "failsafe", "switchover_scheduled",
    "store_lost", "store_back", "ended", "draining", "forgotten",
]
#: On what `ClusterStatus.accepts_writes` rests.
WriteEvidence = Literal["patroni", "login", "test_write"]
#: A problem of a cluster or a member. docs/reference/problems.md explains the problems.
ProblemKind = Literal[
    "ambiguous_cluster", "archiving_fails", "bad_value", "certificate_expires", "cluster_unread",
    "connections_hang", "connections_used_up", "demoted", "failsafe", "few_standbys", "former_leader_unseen",
    "gone", "lagging", "leader_unseen", "lock_without_primary", "misconfigured", "name_mismatch", "no_address",
    "no_answer", "no_candidate", "no_leader", "no_writable_site", "nobody_answered", "not_running",
    "not_streaming", "not_synchronous", "other_timeline", "pod_not_ready", "promotion_overdue", "read_only",
    "replay_lag", "replay_paused", "role_label", "role_unknown", "scope_mismatch", "service_address",
    "shared_address", "slot_keeps_wal", "sql_unread", "standby_unseen", "store_silent", "store_unseen",
    "store_unwritable", "switchover_overdue", "switchover_waits", "test_write_failed", "tls_failed",
    "two_primaries", "two_system_identifiers", "unfenced_leader", "uninitialized", "unlisted_member",
    "without_lock", "writable_partner", "writes_wait",
]
#: A problem that only a source can have. docs/reference/problems.md explains the problems.
SourceProblemKind = Literal[
    "addresses_unreachable", "alarms_unread", "config_unread", "empty_directory", "local_address", "no_state",
    "not_host_port", "not_queried", "partial_view", "partner_unread", "postgres_unread", "same_member", "seed_failed",
    "seed_without_cluster", "stale_entry", "unlisted_container", "unplaced_container",
]
#: A problem is `critical` if writes are impossible or can be lost.
Severity = Literal["warning", "critical"]
#: The result of a change.
OutcomeKind = Literal["done", "scheduled", "rejected", "unsupported", "unknown", "incomplete"]
#: The reason for the result of a change. include/patroni/outcome.hpp explains the reasons.
OutcomeReason = Literal[
    "none", "unrecognized", "not_authenticated", "access_denied", "certificate_required", "bad_request",
    "paused", "time_in_past", "bad_time", "nothing_to_do", "already_scheduled", "busy", "conditions_not_met",
    "still_starting", "restart_failed", "no_leader", "is_leader", "nothing_changed", "leader_mismatch",
    "candidate_unknown", "candidate_not_sync", "candidate_required", "leader_required", "same_member",
    "no_sync_standby", "no_other_member", "no_candidate", "not_schedulable", "switchover_failed",
    "other_member_won", "conflict", "no_cluster", "no_config", "write_failed", "status_unknown", "empty_reply",
    "connection_lost", "no_answer", "cancelled", "candidate_behind", "data_lost", "check_failed",
]
#: The cause of an error. docs/reference/error-kinds.md explains the kinds.
ErrorKind = Literal[
    "resolve", "connect_refused", "unreachable", "timeout", "reset", "tls", "protocol", "decode", "http_status",
    "unauthorized", "not_found", "conflict", "cancelled", "config", "unsupported", "limit", "internal",
]
#: How a change has failed. `ChangeError` explains the kinds.
ChangeErrorKind = Literal["rejected", "unsupported", "unknown", "incomplete"]
#: How far a request got.
Delivery = Literal["not_sent", "may_have_been_sent", "answered"]
