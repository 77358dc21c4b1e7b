"""The pools of psycopg_pool, connected to the selected member.

    with Monitor("etcd3://10.0.0.1", "demo") as monitor, ConnectionPool(monitor, "dbname=app user=app") as pool:
        with pool.connection() as connection:
            connection.execute("INSERT INTO visits DEFAULT VALUES")

A failover interrupts a transaction with an error, as without a pool. The next transaction waits for the next primary.
"""

# The linters may run where the optional libraries are not installed.
# mypy: disable-error-code="import-not-found,misc,no-any-return,untyped-decorator,unused-ignore"

from __future__ import annotations

import asyncio
import contextlib
import inspect
import os
import time
import weakref
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, Self

import psycopg
import psycopg_pool

from .async_monitor import AsyncMonitor
from .attempt import Attempt
from .cancellation import CancelRequest, cancel_running_statement
from .errors import ConfigurationError, PatroniError, PatroniTimeout
from .guard import CONNECT_TIMEOUT, POOLER_DELAY, SELECT_WAIT, Guard, check_arguments
from .login import is_final_rejection, is_parameter_error
from .monitor import Monitor
from .options import SelectOptions
from .pool_selector import RETRY_DELAY, PoolSelector, UnconfirmedServer
from .pooler_modes import psycopg_defaults
from .retry import is_retryable, mark
from .statement_errors import cut_error, handle_error

#: Seconds that a client waits for a connection after a lasting error. This is enough to get an idle connection.
SHORT_WAIT = 0.01

Parameters = Mapping[str, Any]
#: For connection parameters that change, such as a password that expires.
GivenParameters = Parameters | Callable[[], Parameters] | Callable[[], Awaitable[Parameters]] | None


class _MonitorClosed(psycopg_pool.PoolClosed, psycopg_pool.PoolTimeout):
    """The pool gets no further connection. It is also a PoolTimeout, like every lasting error."""


@dataclass
class Route:
    """Selects the member for each connection of one pool."""

    monitor: Any
    selector: PoolSelector
    pool: weakref.ref[Any]
    #: The error of the last connection attempt, or "".
    last_error: str = ""
    #: Waiting does not help, because `last_error` remains.
    is_lasting: bool = False
    #: The next attempt can succeed without a change by an administrator.
    is_temporary: bool = True
    #: The Monitor was closed.
    is_cancelled: bool = False
    #: The time when the pool started to wait for a member.
    waiting_since: float | None = None
    #: The process that has opened the pool.
    process: int | None = None
    #: By their `id`. Unlike a WeakSet, it can be copied while another thread adds a connection.
    opened: weakref.WeakValueDictionary[int, Any] = field(default_factory=weakref.WeakValueDictionary)

    def has_connections(self) -> bool:
        """Whether a connection of the pool is open."""
        connections = (reference() for reference in self.opened.valuerefs())
        return any(one is not None and not one.closed for one in connections)

    @property
    def is_inherited(self) -> bool:
        """Whether the pool was opened before a fork. Its threads do not exist here, and its connections belong to the parent."""
        return self.process not in (None, os.getpid())

    @property
    def wait(self) -> float:
        """The seconds that a client of the pool waits by default."""
        pool = self.pool()
        return 0.0 if pool is None else float(pool.timeout)

    def check_process(self) -> None:
        """Raises ConfigurationError if the pool is inherited."""
        if self.is_inherited:
            raise ConfigurationError("this pool was opened before a fork, and belongs to the parent process. "
                                     "Create it with open=False, and call open() in each worker", "config")

    def claim(self) -> None:
        """Records that this process opens the pool."""
        self.check_process()
        self.process = os.getpid()

    def is_over(self) -> bool:
        """Whether the pool is closed, or its `reconnect_timeout` is over.

        A pool increases its delay after each failed attempt. So an attempt itself waits for a member.
        """
        pool, now = self.pool(), time.monotonic()
        if pool is None or pool.closed:
            return True
        self.waiting_since = self.waiting_since or now
        return now >= self.waiting_since + pool.reconnect_timeout

    def should_wait_after(self, error: Exception) -> bool:
        """Whether the attempt continues. It also waits for a pooler, which the Monitor does not do."""
        has_pooler_failed = self.selector.has_pooler and is_retryable(error)
        return (isinstance(error, PatroniError) or has_pooler_failed) and not self.is_over()

    def fail(self, error: Exception) -> None:
        """Stores the error of a connection attempt."""
        self.last_error, self.is_temporary = str(error), is_retryable(error)
        self.is_lasting = error.is_lasting if isinstance(error, PatroniError) else is_parameter_error(error)
        if is_final_rejection(error):  # After a change of the password, clients can still wait for the older connections.
            self.is_lasting = not self.has_connections()
        self.is_cancelled = isinstance(error, PatroniError) and error.kind == "cancelled"

    def succeed(self, connection: object) -> None:
        """Records a new connection."""
        self.opened[id(connection)] = connection
        self.last_error, self.is_lasting, self.waiting_since = "", False, None

    @contextlib.contextmanager
    def explaining(self) -> Iterator[None]:
        """Adds the reason to the timeout error of the pool."""
        try:
            yield
        except psycopg_pool.PoolTimeout as error:
            if self.last_error:
                what = "couldn't get a connection" if self.is_lasting else error
                error_type = _MonitorClosed if self.is_cancelled else psycopg_pool.PoolTimeout
                explained = error_type(f"{what}: {self.last_error}")
                mark(explained, is_temporary=self.is_temporary)
                raise explained from error
            raise

    def parameters(self, guard: Guard, conninfo: str, given: Parameters) -> dict[str, Any]:
        """Returns the parameters of the user, with the address of the member."""
        timeout = {} if "connect_timeout" in psycopg.conninfo.conninfo_to_dict(conninfo) else {"connect_timeout": CONNECT_TIMEOUT}
        return {**timeout, **psycopg_defaults(guard.selection), **given, **guard.selection.parameters}


class _ShowingText:
    """For a cursor, because its connection does not see the text of a statement."""

    __slots__ = ()

    def execute(self: Any, query: Any, *args: Any, **kwargs: Any) -> Any:
        if guard := self.connection.guard:
            guard._note_text(query)
        return super().execute(query, *args, **kwargs)


class _Cursor(_ShowingText, psycopg.Cursor[Any]):
    __slots__ = ()


class _AsyncCursor(_ShowingText, psycopg.AsyncCursor[Any]):
    __slots__ = ()


class _Guarded:
    """The common part of both classes of connections."""

    guard: Guard | None = None

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.cursor_factory: Any = _AsyncCursor if isinstance(self, psycopg.AsyncConnection) else _Cursor
        self._cancel_request = CancelRequest()

    def cancel(self) -> None:
        with self._cancel_request.sending():
            super().cancel()

    def _before_wait(self) -> None:
        if self.guard:
            self.guard._before_statement()
        self._cancel_request.on_call_started()

    def _after_wait(self) -> None:
        is_for_reads = self.guard and not self.guard.selection.is_for_writes
        if self._cancel_request.on_call_succeeded(self) and not is_for_reads:
            raise psycopg.errors.TransactionResolutionUnknown(
                "the server has confirmed a commit after a cancel request, so a synchronous standby may lack it. "
                "Look for its changes on the primary before you repeat it")

    def _after_failed_wait(self, error: BaseException) -> None:
        self._cancel_request.on_call_failed()
        if self.guard and isinstance(error, psycopg.Error):
            if self.guard.is_cut:
                raise cut_error(self.guard, psycopg.OperationalError) from error
            handle_error(self.guard, error, self)


class Connection(_Guarded, psycopg.Connection[Any]):
    """The base class for your own `connection_class`. Reports its errors to the Monitor.

    If a commit or a statement in autocommit mode succeeds after `cancel` or `cancel_safe`, it raises `TransactionResolutionUnknown`.
    """

    @classmethod
    def connect(cls, conninfo: str = "", *, route: Route, **kwargs: Any) -> Self:  # type: ignore[override]
        """Like in psycopg, to the member that `route` selects."""
        while True:
            try:
                guard = Guard(route.monitor, route.selector.select(SELECT_WAIT))
                with guard.connecting():
                    made = super().connect(conninfo, **route.parameters(guard, conninfo, kwargs))
                route.selector.admit(guard, made, route.wait)
                break
            except Exception as error:
                route.fail(error)
                _fail_clients(route)
                if not route.should_wait_after(error):
                    raise
                time.sleep(_delay_after(error))
        made.guard = guard
        route.succeed(made)
        return made

    def wait(self, *args: Any, **kwargs: Any) -> Any:
        """Like in psycopg. Reports errors to the Monitor."""
        self._before_wait()
        try:
            result = super().wait(*args, **kwargs)
        except BaseException as error:
            if not isinstance(error, psycopg.Error):
                cancel_running_statement(self)
            self._after_failed_wait(error)
            raise
        self._after_wait()
        return result

    def cancel_safe(self, **options: Any) -> None:
        """Like in psycopg."""
        with self._cancel_request.sending():
            super().cancel_safe(**options)


class AsyncConnection(_Guarded, psycopg.AsyncConnection[Any]):
    """Like `Connection`."""

    @classmethod
    async def connect(cls, conninfo: str = "", *, route: Route, **kwargs: Any) -> Self:  # type: ignore[override]
        """Like `Connection.connect`."""
        while True:
            try:
                guard = Guard(route.monitor, await route.selector.select_async(SELECT_WAIT))
                with guard.connecting():
                    made = await super().connect(conninfo, **route.parameters(guard, conninfo, kwargs))
                await route.selector.admit_async(guard, made, route.wait)
                break
            except Exception as error:
                route.fail(error)
                await _fail_async_clients(route)
                if not route.should_wait_after(error):
                    raise
                await asyncio.sleep(_delay_after(error))
        made.guard = guard
        route.succeed(made)
        return made

    async def wait(self, *args: Any, **kwargs: Any) -> Any:
        """Like `Connection.wait`."""
        self._before_wait()
        try:
            result = await super().wait(*args, **kwargs)
        except BaseException as error:
            self._after_failed_wait(error)
            raise
        self._after_wait()
        return result

    async def cancel_safe(self, **options: Any) -> None:
        """Like in psycopg."""
        with self._cancel_request.sending():
            await super().cancel_safe(**options)


class ConnectionPool(psycopg_pool.ConnectionPool[Connection]):
    """`select` has arguments of `Monitor.select`, such as `{"target": "replica"}`. All other arguments and functions are those of psycopg_pool.

    `host`, `port` and `hostaddr` are ignored, even in the environment or a service file. New connections wait for a member until the pool is closed
    or its `reconnect_timeout` has passed.

    Open the pool after a fork. In a child, a pool that the parent has opened raises ConfigurationError, and `close` has no effect.
    """

    def __init__(self, monitor: Monitor, conninfo: str = "", *, select: SelectOptions | None = None,
                 connection_class: type[Connection] = Connection, kwargs: GivenParameters = None, **options: Any) -> None:
        self.route = _route(monitor, select, self, is_async=False)
        if check := options.get("check"):
            # The pool waits longer after each failed check, and a failover breaks all connections. `getconn` drops stale ones at once.
            options["check"] = lambda connection: check(connection) if _is_current(connection) else None
        super().__init__(conninfo, connection_class=connection_class, kwargs=_with_route(kwargs, self.route), **options)
        if not self.closed:
            self.route.claim()

    def open(self, wait: bool = False, timeout: float = 30.0) -> None:
        """Like in psycopg_pool."""
        self.route.claim()
        super().open(wait, timeout)

    def close(self, timeout: float = 5.0) -> None:
        """Like in psycopg_pool."""
        if not self.route.is_inherited:
            super().close(timeout)

    def wait(self, timeout: float = 30.0) -> None:
        """Waits until the pool has its first connections."""
        self.route.check_process()
        with self.route.explaining():
            super().wait(_time_left(time.monotonic() + timeout, self.route))
            if _has_failed(self):
                self.close()
                raise psycopg_pool.PoolTimeout

    def getconn(self, timeout: float | None = None) -> Connection:
        """Returns a valid connection. Closes stale ones, which the pool replaces.

        Raises PoolTimeout, immediately if waiting does not help. Raises PoolClosed if the pool or the Monitor is closed.
        """
        self.route.check_process()
        deadline = time.monotonic() + (self.timeout if timeout is None else timeout)
        while True:
            with self.route.explaining():
                connection = super().getconn(_time_left(deadline, self.route))
            if _is_current(connection):
                return connection
            connection.pgconn.finish()
            self.putconn(connection)

    def reconnect_failed(self) -> None:
        """Like in psycopg_pool."""
        self.route.waiting_since = None
        super().reconnect_failed()

    @contextlib.contextmanager
    def _transaction_block(self, attempt: Attempt) -> Iterator[Connection]:
        with self.connection() as connection:
            assert connection.guard
            attempt.on_connected(connection.guard, connection)
            with connection.transaction():
                yield connection
                attempt.before_commit()
            attempt.after_commit()


class AsyncConnectionPool(psycopg_pool.AsyncConnectionPool[AsyncConnection]):
    """Like `ConnectionPool`, with an AsyncMonitor."""

    def __init__(self, monitor: AsyncMonitor, conninfo: str = "", *, select: SelectOptions | None = None,
                 connection_class: type[AsyncConnection] = AsyncConnection, kwargs: GivenParameters = None, **options: Any) -> None:
        self.route = _route(monitor, select, self, is_async=True)
        if check := options.get("check"):
            options["check"] = lambda connection: check(connection) if _is_current(connection) else asyncio.sleep(0)
        super().__init__(conninfo, connection_class=connection_class, kwargs=_with_route(kwargs, self.route), **options)
        if not self.closed:
            self.route.claim()

    async def open(self, wait: bool = False, timeout: float = 30.0) -> None:
        """Like in psycopg_pool."""
        self.route.claim()
        await super().open(wait, timeout)

    async def close(self, timeout: float = 5.0) -> None:
        """Like in psycopg_pool."""
        if not self.route.is_inherited:
            await super().close(timeout)

    async def wait(self, timeout: float = 30.0) -> None:
        """Like `ConnectionPool.wait`."""
        self.route.check_process()
        with self.route.explaining():
            await super().wait(_time_left(time.monotonic() + timeout, self.route))
            if _has_failed(self):
                await self.close()
                raise psycopg_pool.PoolTimeout

    async def getconn(self, timeout: float | None = None) -> AsyncConnection:
        """Like `ConnectionPool.getconn`."""
        self.route.check_process()
        deadline = time.monotonic() + (self.timeout if timeout is None else timeout)
        while True:
            with self.route.explaining():
                connection = await super().getconn(_time_left(deadline, self.route))
            if _is_current(connection):
                return connection
            connection.pgconn.finish()
            await self.putconn(connection)

    async def reconnect_failed(self) -> None:
        """Like in psycopg_pool."""
        self.route.waiting_since = None
        await super().reconnect_failed()

    @contextlib.asynccontextmanager
    async def _async_transaction_block(self, attempt: Attempt) -> AsyncIterator[AsyncConnection]:
        async with self.connection() as connection:
            assert connection.guard
            attempt.on_connected(connection.guard, connection)
            async with connection.transaction():
                yield connection
                attempt.before_commit()
            attempt.after_commit()


def _route(monitor: Any, select: Mapping[str, Any] | None, pool: object, *, is_async: bool) -> Route:
    if select and "wait" in select:
        raise TypeError("select: leave out 'wait', because the `timeout` of the pool limits how long its clients wait")
    check_arguments(monitor, select or {}, is_async=is_async)
    return Route(monitor, PoolSelector(monitor, select or {}), weakref.ref(pool))


def _with_route(given: Any, route: Route) -> Any:
    """Adds `route` to the `kwargs` of a pool, which can be a mapping or a function."""
    if not callable(given):
        return {**(given or {}), "route": route}

    async def when_done(made: Awaitable[Parameters]) -> dict[str, Any]:
        return {**await made, "route": route}

    def parameters() -> Any:
        made = given()
        return when_done(made) if inspect.isawaitable(made) else {**made, "route": route}

    return parameters


def _delay_after(error: Exception) -> float:
    if not isinstance(error, PatroniError):
        return POOLER_DELAY
    if isinstance(error, PatroniTimeout):
        return 0.0
    return RETRY_DELAY if isinstance(error, UnconfirmedServer) else SELECT_WAIT


def _time_left(deadline: float, route: Route) -> float:
    left = deadline - time.monotonic()
    return min(left, SHORT_WAIT) if route.is_lasting else left


def _fail_clients(route: Route) -> None:
    """Ends the wait of all clients after a lasting error. psycopg_pool has no public function for that."""
    pool = route.pool()
    if pool and route.is_lasting:
        with pool._lock:
            clients = list(pool._waiting)
            pool._waiting.clear()
        for client in clients:
            client.fail(psycopg_pool.PoolTimeout())
        if pool._pool_full_event:
            pool._pool_full_event.set()


async def _fail_async_clients(route: Route) -> None:
    pool = route.pool()
    if pool and route.is_lasting:
        async with pool._lock:
            clients = list(pool._waiting)
            pool._waiting.clear()
        for client in clients:
            await client.fail(psycopg_pool.PoolTimeout())
        if pool._pool_full_event:
            pool._pool_full_event.set()


def _has_failed(pool: Any) -> bool:
    """Whether `wait` ended because of a lasting error, instead of enough connections."""
    return pool.route.is_lasting and pool.get_stats()["pool_available"] < pool.min_size


def _is_current(connection: Connection | AsyncConnection) -> bool:
    return connection.guard is not None and connection.guard.is_current
