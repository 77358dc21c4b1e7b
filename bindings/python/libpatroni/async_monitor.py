"""AsyncMonitor, for asyncio."""

from __future__ import annotations

import os
from collections.abc import AsyncIterator, Coroutine, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from types import TracebackType
from typing import Any, Self, Unpack
lazy import asyncio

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


class AsyncMonitor(BaseMonitor, Changes[Coroutine[Any, Any, Outcome]]):
    """Like `Monitor`, for asyncio. Await the functions that wait:

        async with AsyncMonitor("etcd3://10.0.0.1", "demo") as monitor:
            primary = await monitor.select()
            connection = await psycopg.AsyncConnection.connect(primary.conninfo, dbname="app")

    Any number of tasks can share it. A cancelled task stops its change, and waits up to 10 s for the result. The `__cause__` of its
    CancelledError says what was done, and so does the log.
    """

    _is_async = True

    async def __aenter__(self) -> Self:
        await asyncio.to_thread(self._follower.wait_for_start)
        return self

    async def __aexit__(self, kind: type[BaseException] | None, error: BaseException | None,
                        trace: TracebackType | None) -> None:
        await self.close()

    async def close(self) -> None:
        """Like `Monitor.close`."""
        await asyncio.to_thread(self._end)

    async def select(self, target: Target = "primary", *, max_lag_seconds: float | None = None, max_lag_bytes: int | None = None,
                     tags: Mapping[str, str] | None = None, names: Sequence[str] | None = None, or_primary: bool = True, wait: float = 30.0,
                     scope: str | None = None, group: int | None = None, backend_port: int | None = None, pooler: bool = False) -> Selection:
        """Like `Monitor.select`."""
        request = self._select(target, max_lag_seconds, max_lag_bytes, tags, names, or_primary, wait, scope, group, backend_port, pooler)
        return await self._wait(request, wait + RESPONSE_MARGIN)

    def events(self) -> AsyncIterator[Event]:
        """Like `Monitor.events`, for `async for`."""
        return self._events(self._follower.subscribe())

    async def status(self) -> dict[str, Any]:
        """Like `Monitor.status`."""
        return await self._wait(self._status(dict), QUERY_LIMIT)

    async def status_report(self) -> StatusReport:
        """Like `Monitor.status_report`."""
        return await self._wait(self._status(StatusReport.from_fields), QUERY_LIMIT)

    async def discover(self, *, scope: str | None = None) -> Discovery:
        """Like `Monitor.discover`."""
        return await self._wait(self._record("discover", Discovery.from_fields, scope, None), QUERY_LIMIT)

    async def get(self, member: str, path: str, *, scope: str | None = None, group: int | None = None) -> Response:
        """Like `Monitor.get`."""
        return await self._wait(self._get(member, path, scope, group), QUERY_LIMIT)

    async def wait_for_members(self, count: int, *, wait: float = 300.0, scope: str | None = None, group: int | None = None) -> None:
        """Like `Monitor.wait_for_members`."""
        await self._wait(self._wait_for_members(count, wait, scope, group), wait + RESPONSE_MARGIN)

    async def history(self, *, scope: str | None = None, group: int | None = None) -> History:
        """Like `Monitor.history`."""
        return await self._wait(self._record("history", History.from_fields, scope, group), QUERY_LIMIT)

    async def config(self, *, scope: str | None = None, group: int | None = None) -> Config:
        """Like `Monitor.config`."""
        return await self._wait(self._record("config", Config.from_fields, scope, group), QUERY_LIMIT)

    async def forget_member(self, member: str, *, scope: str | None = None, group: int | None = None) -> bool:
        """Like `Monitor.forget_member`."""
        return await self._wait(self._forget_member(member, scope, group), QUERY_LIMIT)

    async def forget_cluster(self, scope: str) -> None:
        """Like `Monitor.forget_cluster`."""
        await self._wait(self._forget_cluster(scope), QUERY_LIMIT)

    async def save_known(self, path: str | os.PathLike[str]) -> None:
        """Like `Monitor.save_known`."""
        text = await self._wait(self._known(), QUERY_LIMIT)
        await asyncio.to_thread(replace_file, path, text)

    async def prepare(self, command: Command, *, scope: str | None = None, **options: Unpack[ChangeOptions]) -> AsyncPlan:
        """Like `Monitor.prepare`."""
        return await self._wait(Change.of(command, scope, options).prepare(partial(AsyncPlan, monitor=self)), QUERY_LIMIT)

    async def _apply(self, change: Change) -> Outcome:
        return await self._carry_out(change.apply())

    async def _carry_out(self, request: Request[Outcome]) -> Outcome:
        future = asyncio.wrap_future(self._follower.send(request))
        try:
            await asyncio.wait([future])
            return future.result()
        except asyncio.CancelledError as cancellation:
            self._follower.stop(request)
            await asyncio.wait([future], timeout=STOP_LIMIT)
            raise cancellation from report_stop(request)
        finally:
            future.cancel()

    async def _events(self, subscription: Subscription) -> AsyncIterator[Event]:
        while True:
            event = await asyncio.wrap_future(subscription.next())
            if event is None:
                return
            yield event

    async def _wait[T](self, request: Request[T], limit: float) -> T:
        future = asyncio.wrap_future(self._follower.send(request))
        try:
            await asyncio.wait([future], timeout=limit)
            if not future.done():
                raise self._overdue(limit)
            return future.result()
        finally:
            future.cancel()  # This also cancels the request if the task was cancelled.


@dataclass(frozen=True)
class AsyncPlan(BasePlan):
    """Like `Plan`."""

    monitor: AsyncMonitor = field(repr=False)
    #: Facts that are no warning, such as a check that could not run.
    notes: tuple[str, ...] = ()
    #: The change is possible, but may fail or do harm: read the warnings. `patctl --dry-run` fails then.
    is_doubtful: bool = False

    async def execute(self) -> Outcome:
        """Like `Plan.execute`."""
        return await self.monitor._carry_out(self.change.execute())
