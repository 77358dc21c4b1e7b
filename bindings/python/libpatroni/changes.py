"""One method for each change, for Monitor and AsyncMonitor. patctl checks the change, carries it out, and waits for its result."""

from __future__ import annotations

import abc
import json
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Literal, Unpack

from .errors import ConfigurationError
from .options import CallOptions
from .plan import Change

Role = Literal["leader", "primary", "standby-leader", "replica"]


class Changes[R](abc.ABC):  # R is an Outcome, or a coroutine that returns one.
    """Each change returns an `Outcome` if it has succeeded, and raises `ChangeError` or another `PatroniError` if not. It is never repeated.

    A change that is known to lose commits needs `accept_data_loss`. `anyway` also overrides other checks of patctl.
    `announce` informs all pools that many seconds earlier. `at` needs a time
    zone. `members=None` means all members.
    """

    def switchover(self, candidate: str | None = None, *, leader: str | None = None, at: datetime | None = None, announce: float | None = None,
                   accept_data_loss: bool = False, anyway: bool = False, **options: Unpack[CallOptions]) -> R:
        """Promotes `candidate`, or the healthiest replica. With `leader`, it is rejected if another member is the leader."""
        return self._change("switchover", options, candidate=candidate, leader=leader, scheduled=_time(at), announce=announce,
                            accept_data_loss=accept_data_loss, anyway=anyway)

    def failover(self, candidate: str, *, accept_data_loss: bool = False, anyway: bool = False, **options: Unpack[CallOptions]) -> R:
        """Promotes `candidate`, even without a leader. Needs `accept_data_loss` if it is known to lack commits."""
        return self._change("failover", options, candidate=candidate, accept_data_loss=accept_data_loss, anyway=anyway)

    def restart(self, members: Sequence[str] | None = None, *, role: Role | None = None, pending: bool = False, at: datetime | None = None,
                announce: float | None = None, accept_downtime: bool = False, anyway: bool = False, **options: Unpack[CallOptions]) -> R:
        """Restarts PostgreSQL, on the leader last. `role` and `pending` select members by role, and by a pending restart.
        With `at` or `announce`, they restart at one time, which needs `accept_downtime` for all members."""
        return self._change("restart", options, member=_names(members), role=role, pending=pending, scheduled=_time(at), announce=announce,
                            accept_downtime=accept_downtime, anyway=anyway)

    def rolling_restart(self, *, pending: bool = False, resume: bool = False, announce: float | None = None, anyway: bool = False,
                        **options: Unpack[CallOptions]) -> R:
        """Restarts one replica at a time, then switches over. `resume` skips members that were restarted within the last hour."""
        return self._change("restart", options, rolling=True, pending=pending, resume=resume, announce=announce, anyway=anyway)

    def cancel_switchover(self, **options: Unpack[CallOptions]) -> R:
        """Cancels the scheduled switchover. If there is none, the `reason` of the result is `nothing_to_do`."""
        return self._change("flush", options, scheduled_change="switchover")

    def cancel_restart(self, members: Sequence[str] | None = None, *, role: Role | None = None,
                       **options: Unpack[CallOptions]) -> R:
        """Cancels the scheduled restarts of members. If there is none, the `reason` of the result is `nothing_to_do`."""
        return self._change("flush", options, scheduled_change="restart", member=_names(members), role=role)

    def drain(self, host: str, *, announce: float | None = None, anyway: bool = False, **options: Unpack[CallOptions]) -> R:
        """Moves the leader off a host, a member or a Kubernetes node. Without a `scope`, it does so in each cluster that the Monitor follows."""
        return self._change("drain", options, host=host, announce=announce, anyway=anyway)

    def reinit(self, member: str, *, from_leader: bool = False, accept_data_loss: bool = False, anyway: bool = False,
               **options: Unpack[CallOptions]) -> R:
        """Deletes the data directory of a replica, and copies the data again. Needs `accept_data_loss` if it may have commits that the leader lacks."""
        return self._change("reinit", options, member=member, from_leader=from_leader, accept_data_loss=accept_data_loss, anyway=anyway)

    def reload(self, members: Sequence[str] | None = None, *, role: Role | None = None, **options: Unpack[CallOptions]) -> R:
        """Makes members read their configuration files again."""
        return self._change("reload", options, member=_names(members), role=role)

    def pause(self, **options: Unpack[CallOptions]) -> R:
        """Pauses automatic failover."""
        return self._change("pause", options)

    def resume(self, *, accept_data_loss: bool = False, anyway: bool = False, **options: Unpack[CallOptions]) -> R:
        """Resumes automatic failover. Needs `accept_data_loss` if a second primary would lose its writes."""
        return self._change("resume", options, accept_data_loss=accept_data_loss, anyway=anyway)

    def edit_config(self, settings: Mapping[str, Any] | None = None, *, parameters: Mapping[str, str | float | bool | timedelta | None] | None = None,
                    accept_data_loss: bool = False, anyway: bool = False, **options: Unpack[CallOptions]) -> R:
        """Changes the dynamic configuration: `edit_config({"ttl": 40, "postgresql.use_slots": True}, parameters={"work_mem": "8MB"})`.
        None removes a setting, and a timedelta keeps its unit. The result is `verified` once the DCS has it; its `message` names members that have not confirmed it."""
        if not settings and not parameters:
            raise ConfigurationError("edit_config has nothing to change. Pass settings or parameters", "config")
        return self._change("edit-config", options, set=_assignments(settings, needs_unit=False), pg=_assignments(parameters, needs_unit=True),
                            accept_data_loss=accept_data_loss, anyway=anyway)

    def _change(self, command: str, options: CallOptions, **own: Any) -> R:
        for name in options.keys() - CallOptions.__annotations__.keys():
            raise TypeError(f"{command}: unexpected keyword argument {name!r}")
        return self._apply(Change.of(command, options.pop("scope", None), {**own, **options}))

    @abc.abstractmethod
    def _apply(self, change: Change) -> R: ...


def _time(at: datetime | None) -> str | None:
    if at is not None and at.utcoffset() is None:
        raise ConfigurationError("`at` has no time zone. Add one, for example with astimezone()", "config")
    return None if at is None else at.isoformat(timespec="seconds")


def _names(members: Sequence[str] | None) -> list[str] | None:
    if members is None:
        return None
    names = [members] if isinstance(members, str) else list(members)
    if not names or not all(isinstance(name, str) and name for name in names):  # For patctl, no names mean all members.
        raise ConfigurationError("`members` lacks a name. Name each member, or pass None for all", "config")
    return names


def _assignments(values: Mapping[str, Any] | None, *, needs_unit: bool) -> list[str]:
    """patctl reads each value as YAML, which includes JSON."""
    return [f"{name}={json.dumps(value, ensure_ascii=False)}" for name, value in _with_units(values or {}, needs_unit).items()]


def _with_units(value: Any, needs_unit: bool) -> Any:
    """Replaces each timedelta. PostgreSQL's settings get a unit; those of Patroni are plain seconds."""
    if isinstance(value, Mapping):
        return {name: _with_units(one, needs_unit or "parameters" in str(name) or str(name).endswith("recovery_min_apply_delay"))
                for name, one in value.items()}
    if not isinstance(value, timedelta):
        return value
    if not needs_unit:
        return value.total_seconds() if value.microseconds else value // timedelta(seconds=1)
    for unit, size in (("s", timedelta(seconds=1)), ("ms", timedelta(milliseconds=1))):
        if not value % size:
            return f"{value // size}{unit}"
    return f"{value // timedelta(microseconds=1)}us"
