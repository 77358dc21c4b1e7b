"""The pool of asyncpg, connected to the selected member.

    async with AsyncMonitor("etcd3://10.0.0.1", "demo") as monitor, create_pool(monitor, user="app", database="app") as pool:
        await pool.execute("INSERT INTO visits DEFAULT VALUES")

A failover interrupts a transaction with an error, as without a Monitor. The next transaction waits for the next primary.
"""

# asyncpg has no type annotations, and the linters may run where it is not installed.
# mypy: disable-error-code="import-not-found,import-untyped,misc,unused-ignore"

from __future__ import annotations

import asyncio
import contextlib
import functools
import time
import uuid
from collections.abc import AsyncIterator, Awaitable, Callable
from typing import TYPE_CHECKING, Any

import asyncpg

from .asyncpg_address import asyncpg_address
from .attempt import Attempt
from .errors import PatroniError, PatroniTimeout
from .guard import CONNECT_TIMEOUT, SELECT_WAIT, WAIT, Guard, check_arguments
from .pool_selector import PoolSelector
from .pooler_modes import asyncpg_defaults
from .retry import is_retryable, mark
from .statement_errors import cut_error, handle_error

if TYPE_CHECKING:
    from .async_monitor import AsyncMonitor
    from .options import WaitingSelectOptions

#: Seconds between the first two connection attempts. The delay doubles up to SELECT_WAIT.
FIRST_DELAY = 0.05


def _reporting(method: Callable[..., Awaitable[Any]]) -> Callable[..., Awaitable[Any]]:
    """Adds the report of errors to a method of asyncpg.Connection."""

    @functools.wraps(method)
    async def call(self: Connection, *args: Any, **kwargs: Any) -> Any:
        if self.guard:
            self.guard._note_text(args[0] if args else kwargs.get("query"))
            self.guard._before_statement()
        try:
            result = await method(self, *args, **kwargs)
        except (asyncpg.PostgresError, asyncpg.InterfaceError) as error:
            if self.guard and self.guard.is_cut:
                raise cut_error(self.guard, asyncpg.ConnectionDoesNotExistError) from error
            if self.guard and isinstance(error, asyncpg.PostgresError):
                self.guard._after_error()
                handle_error(self.guard, error, self)
            raise
        if self.guard:
            self.guard._after_statement()
        return result

    return call


class Connection(asyncpg.Connection):
    """The base class for your own `connection_class`. Reports the errors of `execute`, `executemany` and the `fetch` methods to the Monitor."""

    guard: Guard | None = None

    execute = _reporting(asyncpg.Connection.execute)
    executemany = _reporting(asyncpg.Connection.executemany)
    fetch = _reporting(asyncpg.Connection.fetch)
    fetchmany = _reporting(asyncpg.Connection.fetchmany)
    fetchrow = _reporting(asyncpg.Connection.fetchrow)
    fetchval = _reporting(asyncpg.Connection.fetchval)

    def _get_unique_id(self, prefix: str) -> str:
        """`cursor` and `prepare` always name their statements. asyncpg counts in each process, so the names would meet behind a pooler."""
        if self.guard and self.guard.selection._is_behind_pooler:
            return f"__asyncpg_{prefix}_{uuid.uuid4().hex}__"
        return str(super()._get_unique_id(prefix))


class Pool(asyncpg.Pool):
    """Like `asyncpg.Pool`, from `create_pool`. It closes stale connections instead of handing them out."""

    def __init__(self, monitor: AsyncMonitor, dsn: str | None, select: WaitingSelectOptions, options: dict[str, Any]) -> None:
        check_arguments(monitor, select, is_async=True)
        options = {**(asyncpg.create_pool.__kwdefaults__ or {}), "connection_class": Connection, "timeout": CONNECT_TIMEOUT, **options}
        if not issubclass(options["connection_class"], Connection):
            raise TypeError("connection_class must be a subclass of libpatroni.asyncpg.Connection")
        self._monitor = monitor
        self._selector = PoolSelector(monitor, select)
        self._wait = select.get("wait", WAIT)
        self._own_connect = options["connect"] or asyncpg.connect
        self._own_setup = options["setup"]  # asyncpg would call it for stale connections, too.
        #: The error of the last connection attempt, or None.
        self._last_error: Exception | None = None
        super().__init__(dsn, **{**options, "connect": self._connect_to_member, "setup": None})

    async def _connect_to_member(self, *args: Any, **kwargs: Any) -> Any:
        deadline, delay = time.monotonic() + self._wait, FIRST_DELAY
        while True:
            try:
                # The wait is short, so that `_last_error` has the reason before `acquire` times out.
                wait = max(0.0, min(SELECT_WAIT, deadline - time.monotonic()))
                guard = Guard(self._monitor, await self._selector.select_async(wait))
                with guard.connecting():
                    parameters = {**asyncpg_defaults(guard.selection), **kwargs, **asyncpg_address(guard.selection)}
                    connection = await self._own_connect(*args, **parameters)
                await self._selector.admit_async(guard, connection, deadline - time.monotonic())
            except Exception as error:
                self._last_error = error
                if self.is_closing():
                    raise PatroniError("the pool was closed while it waited for a connection", "cancelled") from error
                if not is_retryable(error) or time.monotonic() >= deadline:
                    raise
                if not isinstance(error, PatroniTimeout):
                    await asyncio.sleep(delay)
                    delay = min(delay * 2, SELECT_WAIT)
                continue
            self._last_error = None
            connection.guard = guard
            return connection

    async def _acquire(self, timeout: float | None) -> Any:
        """`acquire` and the methods for statements call this method. asyncpg has no public way to reject a connection."""
        deadline = time.monotonic() + (timeout or 0)
        left = timeout
        while True:
            try:
                connection = await super()._acquire(left)
            except TimeoutError as error:
                if isinstance(error, PatroniError):
                    raise
                explained = TimeoutError(f"no connection is available: {self._last_error or 'the time limit has passed'}")
                mark(explained, is_temporary=True)
                raise explained from error
            if connection._con is not None:  # None: asyncpg has noticed the end of the connection in the meantime.
                if connection.guard.is_current:
                    break
                connection.terminate()
            left = None if timeout is None else max(0.0, deadline - time.monotonic())
        connection._holder._timeout = timeout  # the default for `release`
        if self._own_setup:
            try:
                await self._own_setup(connection)
            except BaseException:
                if connection._con is not None:
                    connection.terminate()
                raise
        return connection

    @contextlib.asynccontextmanager
    async def _async_transaction_block(self, attempt: Attempt) -> AsyncIterator[Any]:
        connection = await self.acquire()
        try:
            transaction = connection.transaction()
            guard, own = connection.guard, connection._con  # The proxy loses its connection when that ends.
            attempt.on_connected(guard, own)
            with contextlib.ExitStack() as listening:
                async with transaction:
                    yield connection
                    attempt.before_commit()
                    own.add_log_listener(guard._on_log_message)
                    listening.callback(own.remove_log_listener, guard._on_log_message)
            attempt.after_commit()
        finally:
            with contextlib.suppress(Exception):  # asyncpg closes a connection whose reset fails. That does not change the outcome.
                await self.release(connection)


def create_pool(monitor: AsyncMonitor, dsn: str | None = None, *, select: WaitingSelectOptions | None = None, **options: Any) -> Pool:
    """Returns a pool; use it with `await` or `async with`. `select` has arguments of `Monitor.select`, such as `{"target": "replica"}`.
    All other arguments are those of `asyncpg.create_pool`.

    `host` and `port` are ignored, even in the DSN or the environment. A new connection is tried for `wait` seconds of `select` (default: 30),
    unless that is useless, for example with a wrong password.
    """
    return Pool(monitor, dsn, select or {}, options)
