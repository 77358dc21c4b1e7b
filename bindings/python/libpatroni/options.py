"""The types of options, so that a type checker finds a misspelt name or target."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from os import PathLike
from typing import Literal, TypedDict

#: The members to select from.
Target = Literal["primary", "replica", "sync", "async", "standby_leader", "any"]
#: The commands of patctl that change a cluster.
Command = Literal["demote-cluster", "drain", "edit-config", "failover", "flush", "pause", "promote-cluster", "reinit", "reload", "remove",
                  "restart", "resume", "switchover"]


class SelectOptions(TypedDict, total=False):
    """The arguments of `Monitor.select` without `wait`, for the `select` argument of a pool."""

    target: Target
    #: The largest age of the data on a replica. `math.inf` lifts the default.
    max_lag_seconds: float | None
    max_lag_bytes: int | None
    tags: Mapping[str, str] | None
    names: Sequence[str] | None
    or_primary: bool
    scope: str | None
    group: int | None
    #: The port of a pooler such as PgBouncer on each member.
    backend_port: int | None
    #: Use the pooler that the member publishes as its `proxy_address`.
    pooler: bool


class WaitingSelectOptions(SelectOptions, total=False):
    """Like `SelectOptions`, with `wait`."""

    wait: float


class CallOptions(TypedDict, total=False):
    """The options of `Monitor.switchover` and all other changes."""

    #: The cluster, if the Monitor follows several.
    scope: str | None
    #: Of a Citus cluster.
    group: int | None
    #: For the REST API. The default is the credentials of the Monitor, then those in the configuration file.
    api_user: str | None
    api_password_file: str | PathLike[str] | None
    #: The limit in seconds. The default is five minutes for each step.
    timeout: float | None
    #: Return without checking that the cluster shows the result.
    no_wait: bool


class ChangeOptions(TypedDict, total=False):
    """The options of `Monitor.prepare`. `patctl COMMAND --help` describes them, with `-` instead of `_`."""

    accept_data_loss: bool
    accept_downtime: bool
    announce: float | str | None
    any: bool
    anyway: bool
    api_password_file: str | PathLike[str] | None
    api_user: str | None
    apply: str | PathLike[str] | None
    candidate: str | None
    from_leader: bool
    group: int | str | None
    #: For `drain`: the host or member.
    host: str | None
    leader: str | None
    member: str | list[str] | tuple[str, ...] | None
    no_wait: bool
    partner: str | None
    peer_token_file: str | PathLike[str] | None
    pending: bool
    pg: str | list[str] | tuple[str, ...] | None
    pg_version: str | None
    port: int | str | None
    primary_slot_name: str | None
    replace: str | PathLike[str] | None
    restart_timeout: float | str | None
    restore_command: str | None
    resume: bool
    role: Literal["leader", "primary", "standby-leader", "replica", "any"]
    rolling: bool
    scheduled: str | None
    #: For `flush`: what to cancel.
    scheduled_change: Literal["restart", "switchover"]
    server: str | None
    set: str | list[str] | tuple[str, ...] | None
    store: str | None
    timeout: float | str | None
