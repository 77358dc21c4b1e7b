"""The history and the dynamic configuration of a cluster, as in docs/schema/history-1.json and config-1.json."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from .kinds import SynchronousModeSetting
from .model import aware_time, known_fields


@dataclass(frozen=True)
class HistoryEntry:
    """The end of a timeline. Each promotion ends one."""

    timeline: int
    #: Where it ended.
    lsn: str
    #: From PostgreSQL's history file.
    reason: str
    #: ISO 8601, as Patroni wrote it.
    timestamp: str | None
    #: The promoted member. Patroni before 2.1.1 does not record it.
    new_leader: str | None
    #: The name of `new_leader` in registrator, or None with any other source.
    new_leader_alias: str | None = None

    @property
    def timestamp_datetime(self) -> datetime | None:
        """`timestamp` as an aware datetime, or None if it is missing or its time zone is unknown."""
        return aware_time(self.timestamp)


@dataclass(frozen=True)
class History:
    """The result of `Monitor.history`."""

    #: Oldest first.
    entries: tuple[HistoryEntry, ...]
    #: The number of invalid rows, which are left out.
    unreadable: int

    @classmethod
    def from_fields(cls, fields: Mapping[str, Any]) -> History:
        """Reads the output of patctl."""
        return known_fields(cls, fields, entries=tuple(known_fields(HistoryEntry, one) for one in fields["entries"]))


@dataclass(frozen=True)
class Config:
    """The dynamic configuration. A missing or invalid setting has the default of Patroni 4.1."""

    #: In seconds, like the next two.
    ttl: int
    loop_wait: int
    retry_timeout: int
    #: In bytes.
    maximum_lag_on_failover: int
    paused: bool
    failsafe_mode: bool
    #: `off`, `on` or `quorum`.
    synchronous_mode: SynchronousModeSetting
    synchronous_mode_strict: bool
    #: `postgresql.parameters`. The local configuration of a member can override them.
    parameters: Mapping[str, str] = field(hash=False, repr=False)
    #: All settings, as they are stored. They can contain passwords.
    settings: Mapping[str, Any] = field(hash=False, repr=False)

    @classmethod
    def from_fields(cls, fields: Mapping[str, Any]) -> Config:
        """Reads the output of patctl."""
        return known_fields(cls, fields)
