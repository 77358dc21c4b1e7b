"""Monitor, for threads."""

from __future__ import annotations

import concurrent.futures
import contextlib
import os
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from types import TracebackType
from typing import Any, Self, Unpack

from .atomic_file import replace_file
from .base import QUERY_LIMIT, RESPONSE_MARGIN, BaseMonitor
from .changes import Changes
from .discovery import Discovery, Response
from .model import Event, Outcome, Selection
from .options import ChangeOptions, Command, Target
from .plan import STOP_LIMIT, BasePlan, Change, report_stop
from .records import Config, History
from .request import Request
from .status import StatusReport
from .subscription import Subscription


class Monitor(BaseMonitor, Changes[Outcome]):
    """Follows one cluster, or all clusters in a DCS, and selects members. For threads:

        with Monitor("etcd3://10.0.0.1", "demo") as monitor:
            primary = monitor.select()
            connection = psycopg.connect(primary.conninfo, dbname="app")

    Any number of threads can share it. It has one process, `patctl follow`, and one thread; `close` ends both.
    """

    def __enter__(self) -> Self:
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        self.close()

    def close(self) -> None:
        """Ends the process and all waiting calls."""
        self._end()

    def select(self, target: Target = "primary", *, max_lag_seconds: float | None = None, max_lag_bytes: int | None = None,
               tags: Mapping[str, str] | None = None, names: Sequence[str] | None = None, or_primary: bool = True, wait: float = 30.0,
               scope: str | None = None, group: int | None = None, backend_port: int | None = None, pooler: bool = False) -> Selection:
        """Waits until a member matches, and returns one of the nearest.

        `target` is `primary`, `replica` (the primary if there is none, unless `or_primary` is off), `sync`, `async`, `standby_leader` or `any`.
        `scope` and `group` choose from several clusters. Raises PatroniTimeout, ConfigurationError, or PatroniError if waiting does not help.

        `max_lag_seconds` excludes replicas whose data is older or has an unknown age; `math.inf` means no limit. Without it and without `names`,
        a replica that is known to be more than 60 s behind is selected only if no other member matches.

        Two arguments return the address of a pooler such as PgBouncer. `pooler` takes the `proxy_address` that the member publishes in the DCS,
        or PostgreSQL's address if there is none. `backend_port` is the pooler's port on the host of each member.
        """
        request = self._select(target, max_lag_seconds, max_lag_bytes, tags, names, or_primary, wait, scope, group, backend_port, pooler)
        return self._wait(request, wait + RESPONSE_MARGIN)

    def events(self) -> Iterator[Event]:
        """Yields `current` for each cluster, then every change, until the Monitor is closed."""
        return self._events(self._follower.subscribe())

    def status(self) -> dict[str, Any]:
        """Returns `status_report` as the document of `patctl status -f json`."""
        return self._wait(self._status(dict), QUERY_LIMIT)

    def status_report(self) -> StatusReport:
        """Queries the members, and returns the health of each followed cluster. To decide where to connect, use `select`."""
        return self._wait(self._status(StatusReport.from_fields), QUERY_LIMIT)

    def discover(self, *, scope: str | None = None) -> Discovery:
        """Lists the members and their addresses as the source has them, like `patctl discover`."""
        return self._wait(self._record("discover", Discovery.from_fields, scope, None), QUERY_LIMIT)

    def get(self, member: str, path: str, *, scope: str | None = None, group: int | None = None) -> Response:
        """Sends `GET` to the REST API of one member, like `patctl api`: `get("pg2", "/replica?lag=1MB")`. An HTTP status such as 503 is a
        result, not an exception. Each call first finds the member in the source."""
        return self._wait(self._get(member, path, scope, group), QUERY_LIMIT)

    def wait_for_members(self, count: int, *, wait: float = 300.0, scope: str | None = None, group: int | None = None) -> None:
        """Waits until the cluster has a primary, and at least `count` healthy members including it. PatroniTimeout has the last state."""
        self._wait(self._wait_for_members(count, wait, scope, group), wait + RESPONSE_MARGIN)

    def history(self, *, scope: str | None = None, group: int | None = None) -> History:
        """Returns the past promotions of a cluster."""
        return self._wait(self._record("history", History.from_fields, scope, group), QUERY_LIMIT)

    def config(self, *, scope: str | None = None, group: int | None = None) -> Config:
        """Returns the dynamic configuration of a cluster."""
        return self._wait(self._record("config", Config.from_fields, scope, group), QUERY_LIMIT)

    def forget_member(self, member: str, *, scope: str | None = None, group: int | None = None) -> bool:
        """Stops reporting a member that you have removed for good, until it responds again. `member` is any of its names, or `host:port` of its
        REST API.

        Queries the members first, and returns False if this one is unknown or responds. Raises ConfigurationError if the name fits two unreachable
        members. The call does not change the cluster, and is safe to repeat. An interrupted call can still take effect.
        """
        return self._wait(self._forget_member(member, scope, group), QUERY_LIMIT)

    def forget_cluster(self, scope: str) -> None:
        """Forgets a cluster that you have deleted, so that new pools can use a cluster that is created with this scope. Its existing pools
        lose their connections, and fail from then on. A cluster that the source still lists is found again."""
        self._wait(self._forget_cluster(scope), QUERY_LIMIT)

    def save_known(self, path: str | os.PathLike[str]) -> None:
        """Saves what the Monitor remembers about the members, for `known_file`. Replaces the file atomically, with mode 0600, or raises
        ConfigurationError. The file has no secrets."""
        replace_file(path, self._wait(self._known(), QUERY_LIMIT))

    def prepare(self, command: Command, *, scope: str | None = None, **options: Unpack[ChangeOptions]) -> Plan:
        """Returns what a patctl command would do: `prepare("switchover", candidate="pg2")`. Changes nothing."""
        return self._wait(Change.of(command, scope, options).prepare(partial(Plan, monitor=self)), QUERY_LIMIT)

    def _apply(self, change: Change) -> Outcome:
        return self._carry_out(change.apply())

    def _carry_out(self, request: Request[Outcome]) -> Outcome:
        future = self._follower.send(request)
        try:
            concurrent.futures.wait([future])
        except BaseException as interruption:  # KeyboardInterrupt, or whatever a signal handler raises.
            self._follower.stop(request)
            if not future.cancelled():
                concurrent.futures.wait([future], STOP_LIMIT)
            raise interruption from report_stop(request)
        return future.result()

    def _events(self, subscription: Subscription) -> Iterator[Event]:
        while True:
            event = subscription.next().result()
            if event is None:
                return
            yield event

    def _wait[T](self, request: Request[T], limit: float) -> T:
        future = self._follower.send(request)
        try:
            with contextlib.suppress(TimeoutError):
                future.exception(limit)  # Only waits.
            if not future.done():
                raise self._overdue(limit)
            return future.result()
        finally:
            future.cancel()


@dataclass(frozen=True)
class Plan(BasePlan):
    """A change that has not been carried out, from `Monitor.prepare`."""

    monitor: Monitor = field(repr=False)
    #: Facts that are no warning, such as a check that could not run.
    notes: tuple[str, ...] = ()
    #: The change is possible, but may fail or do harm: read the warnings. `patctl --dry-run` fails then.
    is_doubtful: bool = False

    def execute(self) -> Outcome:
        """Carries out the change once, and waits until the cluster shows it. The `delivery` of a PatroniError says whether it was sent.

        A rejected change is an `Outcome`, not an exception. Raises ChangeError if the last step has succeeded but the whole change has not,
        as in a switchover that has lost WAL.
        """
        return self.monitor._carry_out(self.change.execute())
