"""What all pools do with the Monitor for a new connection: select a member, and check which server has responded."""

from __future__ import annotations

import contextlib
import dataclasses
import itertools
from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, Any

from .base import may_use_pooler
from .deadlines import CLOSED
from .errors import PatroniError
from .identity import read_async_identifier, read_identifier
from .model import Selection

if TYPE_CHECKING:
    from .guard import Guard

#: Seconds to wait for patctl, which needs up to 3.
CHECK_LIMIT = 5.0
#: Seconds that a server has for its system identifier, even at the end of a wait.
MIN_TIME_FOR_IDENTIFIER = 2.0
#: Seconds before the next selection after an UnconfirmedServer.
RETRY_DELAY = 0.1


class UnconfirmedServer(PatroniError):
    """patctl has not confirmed that a connection has reached the cluster. Select again, and report nothing."""


@dataclasses.dataclass(frozen=True)
class _Answer:
    """The last selection of patctl. Each further connection takes the next generation."""

    selection: Selection
    #: That of the Follower, from before the question.
    epoch: object
    generations: itertools.count[int]


class PoolSelector:
    """Belongs to one pool, and to one cluster. `arguments` are those of `Monitor.select`. The async functions need an AsyncMonitor."""

    def __init__(self, monitor: Any, arguments: Mapping[str, Any]) -> None:
        self.monitor = monitor
        self._arguments = dict(arguments)
        self.has_pooler = may_use_pooler(arguments)
        self._lifetime = monitor._follower.lifetimes.of(arguments.get("scope"))
        #: Why the last connection was not confirmed, or "".
        self._rejection = ""
        self._answer: _Answer | None = None

    def select(self, wait: float) -> Selection:
        """Like `Monitor.select`, without a question while the last answer holds. Raises PatroniError (not_found) after the cluster was forgotten."""
        if selection := self._reuse_answer():
            return selection
        epoch = self.monitor._follower.epoch
        with self._selecting():
            selection = self.monitor.select(**{**self._arguments, "wait": wait})
        return self._bind(selection, epoch)

    async def select_async(self, wait: float) -> Selection:
        """Like `select`."""
        if selection := self._reuse_answer():
            return selection
        epoch = self.monitor._follower.epoch
        with self._selecting():
            selection = await self.monitor.select(**{**self._arguments, "wait": wait})
        return self._bind(selection, epoch)

    def admit(self, guard: Guard, connection: Any, wait: float) -> None:
        """Watches a new connection, and checks its server. Otherwise closes it, and raises UnconfirmedServer or an error of the driver.
        `wait` is the seconds that are left."""
        with contextlib.ExitStack() as on_error:
            on_error.callback(connection.close)
            guard.watch(connection.fileno())
            self._refuse_if_cut(guard)
            if guard.selection._checks_identity:
                with guard.connecting(), self._limiting(guard, wait):
                    identifier = read_identifier(connection)
                with self._confirming():
                    if not self.monitor._follower.is_expected_server(guard.selection, identifier):
                        self.monitor._wait(self.monitor._follower.identity_check(guard.selection, identifier), CHECK_LIMIT)
            guard._watch_notices(connection)
            on_error.pop_all()

    async def admit_async(self, guard: Guard, connection: Any, wait: float) -> None:
        """Like `admit`, for psycopg and asyncpg."""
        with contextlib.ExitStack() as on_error:
            if hasattr(connection, "pgconn"):
                on_error.callback(connection.pgconn.finish)
                guard.watch(connection.fileno())
            elif not connection.is_closed():
                on_error.callback(connection.terminate)
                guard.watch(connection._transport.get_extra_info("socket").fileno())
            self._refuse_if_cut(guard)
            if guard.selection._checks_identity:
                with guard.connecting(), self._limiting(guard, wait):
                    identifier = await read_async_identifier(connection)
                with self._confirming():
                    if not self.monitor._follower.is_expected_server(guard.selection, identifier):
                        await self.monitor._wait(self.monitor._follower.identity_check(guard.selection, identifier), CHECK_LIMIT)
            guard._watch_notices(connection)
            on_error.pop_all()

    def _reuse_answer(self) -> Selection | None:
        if answer := self._answer:
            generation = next(answer.generations)
            if generation <= answer.selection._last_generation and self.monitor._follower.may_reuse(answer.selection, answer.epoch):
                return dataclasses.replace(answer.selection, generation=generation)
        return None

    @contextlib.contextmanager
    def _selecting(self) -> Iterator[None]:
        self._refuse_if_forgotten()
        try:
            yield
        except PatroniError as error:
            self._refuse_if_forgotten()
            if self._rejection not in error.message:
                error.message += f"\n  the last connection attempt failed: {self._rejection}"
                error.args = (error.message,)
            raise
        self._refuse_if_forgotten()

    @contextlib.contextmanager
    def _limiting(self, guard: Guard, wait: float) -> Iterator[None]:
        selection, watched, limit = guard.selection, guard._watched, max(wait, MIN_TIME_FOR_IDENTIFIER)
        if not watched:  # The driver has closed the connection, so the query fails immediately.
            yield
            return
        reason = (f"{selection.host}:{selection.port} has accepted the login, but has not sent its system identifier within {limit:.0f} s. "
                  "Check whether the server is hung, or its PgBouncer is paused")
        try:
            with self.monitor._follower.deadlines.limiting(watched, limit, reason):
                yield
        except Exception:
            if watched.why_cut not in (reason, CLOSED):
                raise
        if watched.why_cut in (reason, CLOSED):
            self._rejection = watched.why_cut
            raise UnconfirmedServer(watched.why_cut, "timeout")

    @contextlib.contextmanager
    def _confirming(self) -> Iterator[None]:
        try:
            yield
        except PatroniError as error:
            self._rejection, self._answer = error.message, None
            raise UnconfirmedServer(error.message, "conflict") from error
        self._rejection = ""

    def _bind(self, selection: Selection, epoch: object) -> Selection:
        self._lifetime = selection._lifetime
        self._answer = _Answer(selection, epoch, itertools.count(selection.generation + 1))
        return selection

    def _refuse_if_cut(self, guard: Guard) -> None:
        if guard.is_cut:
            self._rejection = f"the connection to {guard.selection.member.name} became stale during its login"
            raise UnconfirmedServer(self._rejection, "reset")

    def _refuse_if_forgotten(self) -> None:
        if scope := self._lifetime.forgotten_scope:
            raise PatroniError(f'the cluster "{scope}" of this pool was forgotten. Create a new pool', "not_found")
