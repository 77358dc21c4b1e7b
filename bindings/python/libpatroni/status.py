"""The status of clusters, as in docs/schema/status-1.json. Unknown values are None."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from .kinds import (
    Delivery,
    ErrorKind,
    FactSource,
    MemberRole,
    MemberState,
    ProblemKind,
    ReplicationState,
    Severity,
    SourceKind,
    SourceProblemKind,
    SyncMode,
    Verdict,
    WriteEvidence,
)
from .model import (
    HostPort,
    ScheduledSwitchover,
    aware_time,
    find_member,
    known_fields,
    time_from,
)


@dataclass(frozen=True)
class MemberError:
    """Why a member did not respond. The fields are those of `PatroniError`."""

    kind: ErrorKind
    message: str
    delivery: Delivery
    http_status: int | None = None


@dataclass(frozen=True)
class Container:
    """The parts of registrator's key for a member."""

    host: str
    container: str
    container_port: int


@dataclass(frozen=True)
class MemberStatus:
    """The health of a member. docs/reference/status.md explains roles, reasons and lag."""

    #: With registrator, the name of its container. Equal names in a cluster become NAME@HOST.
    name: str
    #: `primary`, `standby_leader`, `sync_standby`, `quorum_standby`, `replica`, `gone`, `unknown` and so on.
    role: MemberRole = "unknown"
    #: Of its PostgreSQL: `running`, `stopped` and so on.
    state: MemberState | None = None
    healthy: bool = False
    #: Why it is not healthy, such as `lagging`.
    reasons: tuple[ProblemKind, ...] = ()
    #: Behind the primary.
    lag_bytes: int | None = None
    receive_lag_bytes: int | None = None
    replay_lag_bytes: int | None = None
    #: `live`, `cluster` or `dcs`. Only `live` is the member's own response.
    lag_source: FactSource | None = None
    #: The same for role, state, timeline and tags.
    role_source: FactSource | None = None
    #: Patroni's word, such as `master`.
    role_reported: str | None = None
    holds_lock: bool | None = None
    #: It is a failover candidate.
    can_take_over: bool | None = None
    #: Why it is not.
    obstacle: str | None = None
    #: Patroni prefers it in a failover.
    takes_over: bool = False
    api_url: str | None = None
    #: Of its REST API.
    host: str | None = None
    port: int | None = None
    postgres: HostPort | None = None
    #: If Patroni does not respond: whether PostgreSQL accepts connections.
    postgres_listens: bool | None = None
    timeline: int | None = None
    #: Of a primary, such as `0/3000148`.
    lsn: str | None = None
    received_lsn: str | None = None
    replayed_lsn: str | None = None
    #: RFC 3339, or as written if its time zone is unknown.
    replayed_at: str | None = None
    replay_paused: bool | None = None
    replication_state: ReplicationState | None = None
    pending_restart: bool | None = None
    pending_restart_reason: Mapping[str, Any] | None = field(default=None, hash=False)
    scheduled_restart: Mapping[str, Any] | None = field(default=None, hash=False)
    tags: Mapping[str, Any] | None = field(default=None, hash=False)
    #: In the form of `replayed_at`.
    postmaster_start_time: str | None = None
    #: When it last reached the DCS.
    store_seen_at: datetime | None = None
    certificate_expires: datetime | None = None
    #: Such as 160004.
    server_version: int | None = None
    patroni_version: str | None = None
    #: None if it did not respond.
    observed_at: datetime | None = None
    registrator: Container | None = None
    #: For the role `gone`: the key that names it.
    named_by: str | None = None
    error: MemberError | None = None
    #: Its name in Patroni, or None if that is unknown.
    patroni_name: str | None = None
    #: Its name in registrator, or None with any other source.
    alias: str | None = None
    #: The age of its data: how long ago the primary wrote the oldest WAL that this standby has not replayed. 0 if it has everything, and None
    #: if it is unknown. It is an upper bound, which can be far too high in the first status after the primary was idle.
    lag_seconds: float | None = None
    #: The lower bound: for how long the Monitor has seen the standby without that WAL.
    lag_seconds_at_least: float = 0.0

    @property
    def replayed_at_datetime(self) -> datetime | None:
        """`replayed_at` as an aware datetime, or None if it is missing or its time zone is unknown."""
        return aware_time(self.replayed_at)

    @property
    def postmaster_start_datetime(self) -> datetime | None:
        """`postmaster_start_time` as an aware datetime, or None if it is missing or its time zone is unknown."""
        return aware_time(self.postmaster_start_time)

    @property
    def scheduled_restart_datetime(self) -> datetime | None:
        """The time of `scheduled_restart` as an aware datetime, or None if no restart is scheduled."""
        if not self.scheduled_restart:
            return None
        return aware_time(self.scheduled_restart.get("schedule"))

    @classmethod
    def from_fields(cls, fields: Mapping[str, Any]) -> MemberStatus:
        """Reads the output of patctl."""
        times = {name: time_from(fields.get(name)) for name in ("store_seen_at", "certificate_expires", "observed_at")}
        parts = {name: known_fields(kind, fields[name]) if fields.get(name) else None
                 for name, kind in (("postgres", HostPort), ("registrator", Container), ("error", MemberError))}
        return known_fields(cls, fields, reasons=tuple(fields["reasons"]), **times, **parts)


@dataclass(frozen=True)
class Problem:
    """A problem of a cluster or of a member."""

    #: See docs/reference/problems.md.
    kind: ProblemKind | ErrorKind
    #: None for the whole cluster.
    member: str | None
    message: str
    #: `warning`, or `critical` if writes are impossible or can be lost.
    severity: Severity
    #: It may still recover on its own.
    pending: bool
    #: The alert delay in seconds.
    hold: int


@dataclass(frozen=True)
class Synchronous:
    """The state of synchronous replication."""

    #: `sync` or `quorum`.
    mode: SyncMode
    leader: str | None
    standbys: tuple[str, ...]
    quorum: int | None


@dataclass(frozen=True)
class Partner:
    """A cluster with the same data at another site. One of the two follows the other, or was seen doing so."""

    scope: str = ""
    #: It is the one that was followed last.
    is_upstream: bool = False
    #: None if its leader was not read.
    has_primary: bool | None = None
    #: The WAL of this upstream that the standby leader has not received.
    lag_bytes: int | None = None


@dataclass(frozen=True)
class ClusterStatus:
    """The health of a cluster."""

    scope: str | None = None
    #: `ok`, `degraded`, `no_leader`, `split` or `unknown`.
    verdict: Verdict = "unknown"
    primary: str | None = None
    members: tuple[MemberStatus, ...] = ()
    problems: tuple[Problem, ...] = ()
    standby_leader: str | None = None
    #: More than one is split brain.
    primaries_seen: tuple[str, ...] = ()
    lock_holder: str | None = None
    paused: bool | None = None
    failsafe: bool | None = None
    sync: Synchronous | None = None
    scheduled_switchover: ScheduledSwitchover | None = None
    system_identifier: str | None = None
    #: Whether `primary` accepts writes, as far as `write_evidence` shows it. False also if that is unknown.
    accepts_writes: bool = False
    #: If a problem announces a promotion: the longest time until Patroni can begin it. 0 stands for its next HA loop.
    promotion_within_seconds: int | None = None
    #: The patctl commands for the problems, without the source and the cluster.
    next_commands: tuple[str, ...] = ()
    #: Those that are known.
    partners: tuple[Partner, ...] = ()
    #: `patroni`, `login` or `test_write`. Only a test write proves that writes succeed.
    write_evidence: WriteEvidence = "patroni"
    #: The problems that the login could not look for, because its role may not read them.
    unchecked: tuple[ProblemKind, ...] = ()

    def find(self, member: str | None) -> MemberStatus | None:
        """The member with this `name`, otherwise the only member with this `patroni_name` or `alias`, or None."""
        return find_member(self.members, member)

    @classmethod
    def from_fields(cls, fields: Mapping[str, Any]) -> ClusterStatus:
        """Reads the output of patctl."""
        sync = fields["sync"]
        return known_fields(
            cls, fields, members=tuple(map(MemberStatus.from_fields, fields["members"])), primaries_seen=tuple(fields["primaries_seen"]),
            problems=tuple(known_fields(Problem, one) for one in fields["problems"]),
            sync=sync and known_fields(Synchronous, sync, standbys=tuple(sync["standbys"])),
            next_commands=tuple(fields["next_commands"]),
            unchecked=tuple(fields["unchecked"]),
            partners=tuple(known_fields(Partner, one) for one in fields["partners"]),
            scheduled_switchover=ScheduledSwitchover.from_fields(fields["scheduled_switchover"]))


@dataclass(frozen=True)
class SourceProblem:
    """A problem of the source, such as an invalid entry or a DCS that does not respond."""

    kind: SourceProblemKind | ProblemKind | ErrorKind
    #: The key or endpoint; can be empty.
    where: str
    message: str


@dataclass(frozen=True)
class StatusReport:
    """The result of `Monitor.status_report`."""

    clusters: tuple[ClusterStatus, ...]
    problems: tuple[SourceProblem, ...]
    #: Its kind, such as `registrator` or `etcd3`.
    source: SourceKind
    observed_at: datetime
    elapsed_ms: int

    @classmethod
    def from_fields(cls, fields: Mapping[str, Any]) -> StatusReport:
        """Reads the output of patctl."""
        return known_fields(cls, fields, clusters=tuple(map(ClusterStatus.from_fields, fields["clusters"])),
                            problems=tuple(known_fields(SourceProblem, one) for one in fields["problems"]),
                            observed_at=time_from(fields["observed_at"]))
