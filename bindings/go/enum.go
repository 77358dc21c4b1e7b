package patroni

// MemberRole is the role of a member. docs/reference/status.md explains the roles.
type MemberRole string

const (
	MemberRolePrimary       MemberRole = "primary"
	MemberRoleStandbyLeader MemberRole = "standby_leader"
	MemberRoleSyncStandby   MemberRole = "sync_standby"
	MemberRoleQuorumStandby MemberRole = "quorum_standby"
	MemberRoleReplica       MemberRole = "replica"
	MemberRoleDemoted       MemberRole = "demoted"
	MemberRolePromoted      MemberRole = "promoted"
	MemberRoleUninitialized MemberRole = "uninitialized"
	MemberRoleGone          MemberRole = "gone"
	MemberRoleUnknown       MemberRole = "unknown"
)

// State is the state of a member's PostgreSQL or of its replication, as Patroni reports it. It is
// empty if there is no report.
type State string

const (
	StateRunning                      State = "running"
	StateStreaming                    State = "streaming"
	StateInArchiveRecovery            State = "in archive recovery"
	StateWaiting                      State = "waiting"
	StateStarting                     State = "starting"
	StateStartFailed                  State = "start failed"
	StateRestarting                   State = "restarting"
	StateRestartFailed                State = "restart failed"
	StateStopping                     State = "stopping"
	StateStopped                      State = "stopped"
	StateStopFailed                   State = "stop failed"
	StateCrashed                      State = "crashed"
	StateCreatingReplica              State = "creating replica"
	StateInitializingNewCluster       State = "initializing new cluster"
	StateInitdbFailed                 State = "initdb failed"
	StateRunningCustomBootstrapScript State = "running custom bootstrap script"
	StateStartingAfterCustomBootstrap State = "starting after custom bootstrap"
	StateCustomBootstrapFailed        State = "custom bootstrap failed"
	StateUnknown                      State = "unknown"
)

// Verdict is the overall health of a cluster. docs/reference/status.md explains the verdicts.
type Verdict string

const (
	VerdictOK       Verdict = "ok"
	VerdictDegraded Verdict = "degraded"
	VerdictNoLeader Verdict = "no_leader"
	VerdictSplit    Verdict = "split"
	VerdictUnknown  Verdict = "unknown"
)

// ClusterKind shows whether a member holds the leader lock.
type ClusterKind string

const (
	ClusterUnknown           ClusterKind = "unknown"
	ClusterNoLeader          ClusterKind = "no_leader"
	ClusterWithLeader        ClusterKind = "with_leader"
	ClusterWithStandbyLeader ClusterKind = "with_standby_leader"
)

// EventKind is the kind of an Event. include/patroni/types/topology.hpp explains the events.
type EventKind string

const (
	EventCurrent             EventKind = "current"
	EventLockMoved           EventKind = "lock_moved"
	EventLockLost            EventKind = "lock_lost"
	EventSplit               EventKind = "split"
	EventCut                 EventKind = "cut"
	EventNotWritable         EventKind = "not_writable"
	EventWritable            EventKind = "writable"
	EventMemberJoined        EventKind = "member_joined"
	EventMemberLeft          EventKind = "member_left"
	EventRole                EventKind = "role"
	EventState               EventKind = "state"
	EventTags                EventKind = "tags"
	EventTimeline            EventKind = "timeline"
	EventPaused              EventKind = "paused"
	EventResumed             EventKind = "resumed"
	EventFailsafe            EventKind = "failsafe"
	EventSwitchoverScheduled EventKind = "switchover_scheduled"
	EventStoreLost           EventKind = "store_lost"
	EventStoreBack           EventKind = "store_back"
	EventEnded               EventKind = "ended"
	EventDraining            EventKind = "draining"
	EventForgotten           EventKind = "forgotten"
)

// OutcomeKind is the result of a change or of one of its steps.
type OutcomeKind string

const (
	OutcomeDone        OutcomeKind = "done"
	OutcomeScheduled   OutcomeKind = "scheduled"
	OutcomeRejected    OutcomeKind = "rejected"
	OutcomeUnsupported OutcomeKind = "unsupported"
	OutcomeUnknown     OutcomeKind = "unknown"
	OutcomeIncomplete  OutcomeKind = "incomplete"
)

// Reason is the reason for the result of a change. include/patroni/outcome.hpp explains the reasons.
type Reason string

const (
	ReasonNone                Reason = "none"
	ReasonUnrecognized        Reason = "unrecognized"
	ReasonNotAuthenticated    Reason = "not_authenticated"
	ReasonAccessDenied        Reason = "access_denied"
	ReasonCertificateRequired Reason = "certificate_required"
	ReasonBadRequest          Reason = "bad_request"
	ReasonPaused              Reason = "paused"
	ReasonTimeInPast          Reason = "time_in_past"
	ReasonBadTime             Reason = "bad_time"
	ReasonNothingToDo         Reason = "nothing_to_do"
	ReasonAlreadyScheduled    Reason = "already_scheduled"
	ReasonBusy                Reason = "busy"
	ReasonConditionsNotMet    Reason = "conditions_not_met"
	ReasonStillStarting       Reason = "still_starting"
	ReasonRestartFailed       Reason = "restart_failed"
	ReasonNoLeader            Reason = "no_leader"
	ReasonIsLeader            Reason = "is_leader"
	ReasonNothingChanged      Reason = "nothing_changed"
	ReasonLeaderMismatch      Reason = "leader_mismatch"
	ReasonCandidateUnknown    Reason = "candidate_unknown"
	ReasonCandidateNotSync    Reason = "candidate_not_sync"
	ReasonCandidateRequired   Reason = "candidate_required"
	ReasonLeaderRequired      Reason = "leader_required"
	ReasonSameMember          Reason = "same_member"
	ReasonNoSyncStandby       Reason = "no_sync_standby"
	ReasonNoOtherMember       Reason = "no_other_member"
	ReasonNoCandidate         Reason = "no_candidate"
	ReasonNotSchedulable      Reason = "not_schedulable"
	ReasonSwitchoverFailed    Reason = "switchover_failed"
	ReasonOtherMemberWon      Reason = "other_member_won"
	ReasonConflict            Reason = "conflict"
	ReasonNoCluster           Reason = "no_cluster"
	ReasonNoConfig            Reason = "no_config"
	ReasonWriteFailed         Reason = "write_failed"
	ReasonStatusUnknown       Reason = "status_unknown"
	ReasonEmptyReply          Reason = "empty_reply"
	ReasonConnectionLost      Reason = "connection_lost"
	ReasonNoAnswer            Reason = "no_answer"
	ReasonCancelled           Reason = "cancelled"
	ReasonCandidateBehind     Reason = "candidate_behind"
	ReasonDataLost            Reason = "data_lost"
	ReasonCheckFailed         Reason = "check_failed"
)

// ProblemKind is the kind of a problem. docs/reference/problems.md explains the kinds. If a source
// cannot be read, the problem has the kind of that error, such as ProblemKind(ErrTimeout).
type ProblemKind string

const (
	// Of a member.
	ProblemNoAnswer      ProblemKind = "no_answer"
	ProblemGone          ProblemKind = "gone"
	ProblemNotRunning    ProblemKind = "not_running"
	ProblemNotStreaming  ProblemKind = "not_streaming"
	ProblemLagging       ProblemKind = "lagging"
	ProblemReplayLag     ProblemKind = "replay_lag"
	ProblemReplayPaused  ProblemKind = "replay_paused"
	ProblemOtherTimeline ProblemKind = "other_timeline"
	ProblemWithoutLock   ProblemKind = "without_lock"
	ProblemDemoted       ProblemKind = "demoted"
	ProblemUninitialized ProblemKind = "uninitialized"
	ProblemRoleUnknown   ProblemKind = "role_unknown"
	ProblemScopeMismatch ProblemKind = "scope_mismatch"
	ProblemNameMismatch  ProblemKind = "name_mismatch"
	ProblemNoAddress     ProblemKind = "no_address"

	// Of a cluster.
	ProblemTwoPrimaries         ProblemKind = "two_primaries"
	ProblemUnfencedLeader       ProblemKind = "unfenced_leader"
	ProblemWritablePartner      ProblemKind = "writable_partner"
	ProblemNoWritableSite       ProblemKind = "no_writable_site"
	ProblemFormerLeaderUnseen   ProblemKind = "former_leader_unseen"
	ProblemNoLeader             ProblemKind = "no_leader"
	ProblemPromotionOverdue     ProblemKind = "promotion_overdue"
	ProblemPodNotReady          ProblemKind = "pod_not_ready"
	ProblemLeaderUnseen         ProblemKind = "leader_unseen"
	ProblemTLSFailed            ProblemKind = "tls_failed"
	ProblemLockWithoutPrimary   ProblemKind = "lock_without_primary"
	ProblemNobodyAnswered       ProblemKind = "nobody_answered"
	ProblemWritesWait           ProblemKind = "writes_wait"
	ProblemStandbyUnseen        ProblemKind = "standby_unseen"
	ProblemReadOnly             ProblemKind = "read_only"
	ProblemConnectionsHang      ProblemKind = "connections_hang"
	ProblemConnectionsUsedUp    ProblemKind = "connections_used_up"
	ProblemTestWriteFailed      ProblemKind = "test_write_failed"
	ProblemArchivingFails       ProblemKind = "archiving_fails"
	ProblemSQLUnread            ProblemKind = "sql_unread"
	ProblemServiceAddress       ProblemKind = "service_address"
	ProblemRoleLabel            ProblemKind = "role_label"
	ProblemSharedAddress        ProblemKind = "shared_address"
	ProblemNotSynchronous       ProblemKind = "not_synchronous"
	ProblemFewStandbys          ProblemKind = "few_standbys"
	ProblemNoCandidate          ProblemKind = "no_candidate"
	ProblemSlotKeepsWAL         ProblemKind = "slot_keeps_wal"
	ProblemStoreUnseen          ProblemKind = "store_unseen"
	ProblemStoreSilent          ProblemKind = "store_silent"
	ProblemStoreUnwritable      ProblemKind = "store_unwritable"
	ProblemFailsafe             ProblemKind = "failsafe"
	ProblemClusterUnread        ProblemKind = "cluster_unread"
	ProblemUnlistedMember       ProblemKind = "unlisted_member"
	ProblemTwoSystemIdentifiers ProblemKind = "two_system_identifiers"
	ProblemAmbiguousCluster     ProblemKind = "ambiguous_cluster"
	ProblemBadValue             ProblemKind = "bad_value"
	ProblemMisconfigured        ProblemKind = "misconfigured"
	ProblemCertificateExpires   ProblemKind = "certificate_expires"
	ProblemSwitchoverOverdue    ProblemKind = "switchover_overdue"
	ProblemSwitchoverWaits      ProblemKind = "switchover_waits"

	// Of a source.
	ProblemNotHostPort          ProblemKind = "not_host_port"
	ProblemNoState              ProblemKind = "no_state"
	ProblemNotQueried           ProblemKind = "not_queried"
	ProblemSeedFailed           ProblemKind = "seed_failed"
	ProblemEmptyDirectory       ProblemKind = "empty_directory"
	ProblemAlarmsUnread         ProblemKind = "alarms_unread"
	ProblemPartialView          ProblemKind = "partial_view"
	ProblemPartnerUnread        ProblemKind = "partner_unread"
	ProblemStaleEntry           ProblemKind = "stale_entry"
	ProblemSeedWithoutCluster   ProblemKind = "seed_without_cluster"
	ProblemSameMember           ProblemKind = "same_member"
	ProblemAddressesUnreachable ProblemKind = "addresses_unreachable"
	ProblemConfigUnread         ProblemKind = "config_unread"
	ProblemUnplacedContainer    ProblemKind = "unplaced_container"
	ProblemUnlistedContainer    ProblemKind = "unlisted_container"
	ProblemLocalAddress         ProblemKind = "local_address"
	ProblemPostgresUnread       ProblemKind = "postgres_unread"
)

// Severity is the severity of a Problem. It is critical if writes are impossible or can be lost.
type Severity string

const (
	SeverityWarning  Severity = "warning"
	SeverityCritical Severity = "critical"
)

// SourceKind is the kind of source that a Status was read from.
type SourceKind string

const (
	SourceRegistrator SourceKind = "registrator"
	SourceEtcd2       SourceKind = "etcd2"
	SourceEtcd3       SourceKind = "etcd3"
	SourceConsul      SourceKind = "consul"
	SourceZooKeeper   SourceKind = "zookeeper"
	SourceKubernetes  SourceKind = "kubernetes"
	SourceAPI         SourceKind = "api"
	SourceMembers     SourceKind = "members"
	SourcePostgres    SourceKind = "postgres"
)

// FactSource shows where a fact about a member comes from: its own response, GET /cluster of
// another member, or the DCS. It is empty if the fact is unknown.
type FactSource string

const (
	FactLive    FactSource = "live"
	FactCluster FactSource = "cluster"
	FactDCS     FactSource = "dcs"
)

// SyncMode is the kind of synchronous replication that a cluster is using.
type SyncMode string

const (
	SyncModeSync   SyncMode = "sync"
	SyncModeQuorum SyncMode = "quorum"
)

// WriteEvidence is that on which AcceptsWrites rests.
type WriteEvidence string

const (
	WriteEvidencePatroni   WriteEvidence = "patroni"
	WriteEvidenceLogin     WriteEvidence = "login"
	WriteEvidenceTestWrite WriteEvidence = "test_write"
)

// SyncSetting is the value of synchronous_mode in the dynamic configuration.
type SyncSetting string

const (
	SyncSettingOff    SyncSetting = "off"
	SyncSettingOn     SyncSetting = "on"
	SyncSettingQuorum SyncSetting = "quorum"
)
