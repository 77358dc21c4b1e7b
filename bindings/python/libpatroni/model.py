"""Immutable results. Fields that a newer patctl adds are ignored."""

from __future__ import annotations

import dataclasses
import functools
import os
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import TYPE_CHECKING, Any

from .kinds import (
    ClusterKind,
    EventKind,
    MemberRole,
    MemberState,
    OutcomeKind,
    OutcomeReason,
)
from .lifetimes import Lifetime

if TYPE_CHECKING:
    from .status import MemberStatus


def known_fields[T](kind: type[T], fields: Mapping[str, Any], **others: Any) -> T:
    """Returns an object of the dataclass `kind` with its known `fields`. `others` override them."""
    names = _field_names(kind)  # type: ignore[arg-type]
    return kind(**{name: value for name, value in fields.items() if name in names} | others)


@functools.cache
def _field_names(kind: type) -> frozenset[str]:
    return frozenset(field.name for field in dataclasses.fields(kind))


@dataclass(frozen=True)
class HostPort:
    """A host and port."""

    host: str
    port: int

    def __str__(self) -> str:
        return f"[{self.host}]:{self.port}" if ":" in self.host else f"{self.host}:{self.port}"


@dataclass(frozen=True)
class Member:
    """A member of a cluster."""

    name: str
    #: Last published. The lock holder is the leader even before its promotion is complete.
    role: MemberRole = "unknown"
    #: Last published: `running`, `streaming`, `stopped` and so on.
    state: MemberState | None = None
    postgres: HostPort | None = None
    #: The pooler in front of PostgreSQL.
    pooler: HostPort | None = None
    api_url: str | None = None
    holds_lock: bool = False
    #: It accepts writes.
    writable: bool = False
    timeline: int | None = None
    #: Behind the leader's last published position.
    lag_bytes: int | None = None
    tags: Mapping[str, Any] | None = dataclasses.field(default=None, hash=False)
    #: The average response time.
    round_trip_us: int | None = None
    #: The last connection attempt to its PostgreSQL failed.
    unreachable: bool = False
    #: Increases when write connections to this member become stale.
    generation: int = 1
    #: Why it will stop soon: start no new work there.
    draining: str | None = None
    #: Its name in Patroni, or None if that is unknown.
    patroni_name: str | None = None
    #: Its name in registrator, or None with any other source.
    alias: str | None = None
    #: The age of its data at its last sample, at most; see `MemberStatus`.
    lag_seconds: float | None = None
    #: The lower bound of that age, by which `max_lag_seconds` refuses.
    lag_seconds_at_least: float = 0.0

    @classmethod
    def from_fields(cls, fields: Mapping[str, Any]) -> Member:
        """Reads the output of patctl."""
        return known_fields(cls, fields, postgres=_host_port(fields.get("postgres")), pooler=_host_port(fields.get("pooler")))


@dataclass(frozen=True)
class ScheduledSwitchover:
    """A scheduled switchover."""

    #: ISO 8601, as the requester wrote it.
    at: str
    leader: str | None = None
    candidate: str | None = None

    @property
    def at_datetime(self) -> datetime | None:
        """`at` as an aware datetime, or None if it is not a time with a known time zone."""
        return aware_time(self.at)

    @classmethod
    def from_fields(cls, fields: Mapping[str, Any] | None) -> ScheduledSwitchover | None:
        """Reads the output of patctl."""
        return cls(fields["at"], fields.get("from"), fields.get("to")) if fields else None


@dataclass(frozen=True)
class Cluster:
    """The state of a cluster at one moment."""

    scope: str | None = None
    #: Of a Citus cluster.
    group: int | None = None
    #: `unknown`, `no_leader`, `with_leader` or `with_standby_leader`.
    kind: ClusterKind = "unknown"
    #: It replicates from another cluster and accepts no writes.
    standby_cluster: bool = False
    paused: bool = False
    #: The primary continues without the leader lock.
    failsafe: bool = False
    #: The DCS does not respond; the members are queried instead.
    store_lost: bool = False
    #: Two members run as primary, and the lock does not settle it.
    split: bool = False
    #: The primary.
    writable: str | None = None
    why_not_writable: str | None = None
    scheduled_switchover: ScheduledSwitchover | None = None
    members: tuple[Member, ...] = ()

    def find(self, member: str | None) -> Member | None:
        """The member with this `name`, otherwise the only member with this `patroni_name` or `alias`, or None."""
        return find_member(self.members, member)

    @property
    def lock_holder(self) -> Member | None:
        """The member with the leader lock."""
        return next((one for one in self.members if one.holds_lock), None)

    @classmethod
    def from_fields(cls, fields: Mapping[str, Any], scope: str | None, group: int | None) -> Cluster:
        """Reads the output of patctl."""
        return known_fields(
            cls, fields, scope=scope, group=group, members=tuple(Member.from_fields(one) for one in fields["members"]),
            scheduled_switchover=ScheduledSwitchover.from_fields(fields.get("scheduled_switchover")))


@dataclass(frozen=True)
class Event:
    """A change, with the state of the cluster after it.

    `kind` is `current` (the first event of each cluster), `writable`, `cut` and so on: see `EventKind`. New kinds can be added.
    """

    kind: EventKind
    cluster: Cluster
    #: None for the whole cluster.
    member: str | None = None
    #: The reason, for display.
    why: str | None = None
    at: datetime | None = None


@dataclass(frozen=True)
class Selection:
    """The address to connect to. Keep it with the connection, for `Monitor.is_current` or a `Guard`."""

    host: str
    #: That of PostgreSQL, or of its pooler.
    port: int
    generation: int
    member: Member
    scope: str | None = None
    group: int | None = None
    #: The target was `primary`.
    is_for_writes: bool = True
    #: The number of the patctl process. Each process starts with new generations.
    run: int = dataclasses.field(default=0, repr=False)
    _lifetime: Lifetime = dataclasses.field(default_factory=Lifetime, repr=False, compare=False)
    #: False with a fake cluster or a single server.
    _checks_identity: bool = dataclasses.field(default=False, repr=False, compare=False)
    #: If it is set, connect to this IP address, and use `host` only to check the certificate. `host` is then the name of a pod, which other
    #: namespaces cannot resolve.
    ip: str | None = None
    #: The address of PostgreSQL, if `host` and `port` are those of a pooler.
    _behind_pooler: HostPort | None = dataclasses.field(default=None, repr=False)
    #: Like `ip`, for PostgreSQL.
    _postgres_ip: str | None = dataclasses.field(default=None, repr=False)
    #: A pool can open a connection with each generation up to this one.
    _last_generation: int = dataclasses.field(default=0, repr=False, compare=False)
    #: The result of the identity query that patctl has accepted in advance.
    _system_identifier: str | None = dataclasses.field(default=None, repr=False, compare=False)

    @property
    def _is_behind_pooler(self) -> bool:
        return self._behind_pooler is not None

    @property
    def _postgres(self) -> tuple[str, int]:
        """The host and port by which patctl knows the server."""
        server = self._behind_pooler or self
        return (server.host, server.port)

    @property
    def pool(self) -> tuple[str | None, int | None, str]:
        """Scope, group, and `primary` or `replica`. Connections with the same values become stale together."""
        return (self.scope, self.group, "primary" if self.is_for_writes else "replica")

    @property
    def parameters(self) -> dict[str, Any]:
        """The address for drivers that use libpq: `psycopg.connect(**selection.parameters, dbname="app")`. `hostaddr` is `ip`. Even if
        it is empty, it overrides $PGHOSTADDR and service files, which would take precedence over `host`."""
        return {"host": self.host, "port": self.port, "hostaddr": self.ip or ""}

    @property
    def conninfo(self) -> str:
        """`parameters` as a string: `psycopg.connect(selection.conninfo, dbname="app")`. Has an empty `hostaddr` only if the environment could
        set it."""
        host = self.host.replace("\\", "\\\\").replace("'", "\\'")
        override = f" hostaddr='{self.ip or ''}'" if self.ip or {"PGHOSTADDR", "PGSERVICE"} & os.environ.keys() else ""
        return f"host='{host}' port={self.port}{override}"


@dataclass(frozen=True)
class Outcome:
    """The result of a change."""

    #: `done`, `scheduled`, `rejected`, `unsupported` or `unknown`. An `unknown` change may have been carried out: check before you repeat it.
    kind: OutcomeKind
    #: Compare this field in code, not `message`.
    reason: OutcomeReason = "none"
    #: What happened and what to do next.
    message: str = ""
    #: The server's own text.
    server_text: str | None = None
    #: Its name in Patroni, after a completed switchover or failover.
    new_leader: str | None = None
    #: The cluster shows the result. Otherwise only a member has reported it.
    verified: bool = False
    #: Side effects and risks. Read them after a `drain`, before you stop the host.
    warnings: tuple[str, ...] = ()
    #: The name of `new_leader` in registrator, or None with any other source.
    new_leader_alias: str | None = None


def find_member[M: (Member, MemberStatus)](members: Sequence[M], name: str | None) -> M | None:
    """`name` takes precedence, because one member's alias can be the name of another member."""
    if name is None:
        return None
    for member in members:
        if member.name == name:
            return member
    found = [member for member in members if name in (member.patroni_name, member.alias)]
    return found[0] if len(found) == 1 else None


def time_from(text: str | None) -> datetime | None:
    """Reads a time that patctl has written."""
    return datetime.fromisoformat(text) if text else None


def aware_time(text: object) -> datetime | None:
    """Reads a time that a server or a user has written. Returns None without a known time zone. An abbreviation such as CST is ambiguous."""
    if not isinstance(text, str):
        return None
    iso_8601 = re.sub(r" ?(UTC|GMT|Z)$", "Z", text).replace(" +", "+").replace(" -", "-")  # PostgreSQL puts a space before the zone.
    try:
        time = datetime.fromisoformat(iso_8601)
    except ValueError:
        return None
    return time if time.tzinfo else None


def _host_port(fields: Mapping[str, Any] | None) -> HostPort | None:
    return HostPort(fields["host"], fields["port"]) if fields else None
