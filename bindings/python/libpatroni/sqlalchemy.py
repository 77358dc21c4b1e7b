"""For engines of SQLAlchemy with psycopg, psycopg2 or asyncpg.

    engine = create_engine("postgresql+psycopg://app@/app")
    with Monitor("etcd3://10.0.0.1", "demo") as monitor:
        follow(engine, monitor)
        with engine.begin() as connection:
            connection.execute(text("INSERT INTO visits DEFAULT VALUES"))

An AsyncEngine needs an AsyncMonitor. A failover interrupts a transaction with an error, as without a Monitor. The next transaction waits for
the next primary.
"""

# The linters may run where the optional libraries are not installed.
# mypy: disable-error-code="import-not-found,misc,no-any-return,untyped-decorator,unused-ignore"

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Unpack

from sqlalchemy import create_engine, event, exc
from sqlalchemy.util import await_only

from .asyncpg_address import asyncpg_address
from .cancellation import cancel_running_statement
from .driver_state import is_in_transaction
from .errors import sqlstate_of
from .guard import CONNECT_TIMEOUT, WAIT, Guard, check_arguments, connect_to_member
from .pool_selector import PoolSelector
from .pooler_modes import psycopg_defaults, sqlalchemy_asyncpg_defaults
from .retry import mark_connection, mark_connection_lost
from .statement_errors import handle_error

if TYPE_CHECKING:
    from sqlalchemy import Connection, Engine
    from sqlalchemy.ext.asyncio import AsyncEngine

    from .async_monitor import AsyncMonitor
    from .model import Selection
    from .monitor import Monitor
    from .options import WaitingSelectOptions

#: Where a connection keeps its guard.
KEY = "libpatroni"
#: What `run_transaction` calls before the COMMIT of a connection. A listener for each transaction would be slow.
commit_checks: dict[Connection, Callable[[], None]] = {}


def follow(engine: Engine | AsyncEngine, monitor: Monitor | AsyncMonitor, **select: Unpack[WaitingSelectOptions]) -> None:
    """Connects `engine` to the member that `monitor` selects. `select` are arguments of `Monitor.select`, such as `target="replica"`.

    `host`, `port` and `hostaddr` are ignored, even in the environment or a service file.
    """
    engine = getattr(engine, "sync_engine", engine)
    check_arguments(monitor, select, is_async=engine.dialect.is_async)
    is_asyncpg = engine.dialect.driver == "asyncpg"
    is_psycopg2 = engine.dialect.driver.startswith("psycopg2")
    if not is_asyncpg and not engine.dialect.driver.startswith("psycopg"):
        raise TypeError(f"{engine.dialect.driver}: only engines with psycopg, psycopg2 or asyncpg can follow a cluster")
    # The function that fires `do_connect` is defined within create_engine.
    if engine.pool._creator.__module__ != create_engine.__module__:
        raise TypeError("an engine with creator=, async_creator= or pool= opens its own connections, so it cannot follow a cluster. "
                        "Pass the connection parameters in the URL or in connect_args.")

    selector = PoolSelector(monitor, select)
    wait = select.get("wait", WAIT)

    def select_member(seconds: float) -> Selection:
        return await_only(selector.select_async(seconds)) if engine.dialect.is_async else selector.select(seconds)

    def admit(guard: Guard, connection: Any, seconds: float) -> None:
        if engine.dialect.is_async:
            await_only(selector.admit_async(guard, connection.driver_connection, seconds))
        else:
            selector.admit(guard, connection, seconds)

    def sleep(seconds: float) -> None:
        if engine.dialect.is_async:
            await_only(asyncio.sleep(seconds))
        else:
            time.sleep(seconds)

    @event.listens_for(engine, "do_connect")
    def connect(dialect: Any, record: Any, arguments: Any, parameters: dict[str, Any]) -> Any:
        def connect_to(selection: Selection) -> Any:
            if is_asyncpg:
                defaults = {"timeout": CONNECT_TIMEOUT, **sqlalchemy_asyncpg_defaults(selection, parameters)}
                return dialect.connect(*arguments, **{**defaults, **parameters, **asyncpg_address(selection)})
            defaults = {"connect_timeout": CONNECT_TIMEOUT, **({} if is_psycopg2 else psycopg_defaults(selection))}
            return dialect.connect(*arguments, **{**defaults, **parameters, **selection.parameters})

        guard, connection = connect_to_member(monitor, select_member, wait, connect_to, admit, dialect.loaded_dbapi.OperationalError, sleep)
        record.info[KEY] = guard
        return connection

    @event.listens_for(engine, "checkout")
    def check(connection: Any, record: Any, lent: Any) -> None:
        guard = record.info.get(KEY)  # None: it is older than this.
        if guard and guard.is_current:
            return
        if guard and guard.is_inherited:
            record.dbapi_connection = lent.dbapi_connection = None
        raise exc.DisconnectionError("the connection is stale")

    @event.listens_for(engine, "checkin")
    def end_transaction(connection: Any, record: Any) -> None:
        guard = record.info.get(KEY)
        # In autocommit mode, the rollback of psycopg2 and asyncpg does not end a transaction that a statement has begun.
        if connection is not None and guard and not guard.is_inherited and is_in_transaction(record.driver_connection):
            record.invalidate()

    event.listen(engine, "before_cursor_execute", _before_execute)
    event.listen(engine, "after_cursor_execute", _after_statement)
    event.listen(engine, "commit", _before_commit)
    event.listen(engine, "rollback", _before_rollback)

    @event.listens_for(engine, "handle_error")
    def report(context: Any) -> None:
        if context.connection is None or context.connection.invalidated:
            return
        guard, error = context.connection.info.get(KEY), context.original_exception
        if guard:
            guard._after_error()
        may_be_interrupted = not engine.dialect.is_async and not isinstance(error, context.dialect.loaded_dbapi.Error)
        if may_be_interrupted and cancel_running_statement(context.connection.connection.driver_connection):
            context.is_disconnect, context.invalidate_pool_on_disconnect = True, False
        if guard and guard.is_cut and context.sqlalchemy_exception:
            context.sqlalchemy_exception.add_detail(guard.why_cut)
            mark_connection(error, guard)
            mark_connection_lost(error)
        elif guard and isinstance(error, context.dialect.loaded_dbapi.Error):  # A cancellation shows nothing about the server.
            if is_asyncpg and error.__cause__:
                error = error.__cause__
            has_ended = handle_error(guard, error, context.connection.connection.driver_connection)
            if sqlstate_of(error) and not has_ended:
                context.is_disconnect = False  # SQLAlchemy judges the message, which can be about a foreign server.


def _guard_of(connection: Connection) -> Guard | None:
    return None if connection.invalidated else connection.info.get(KEY)


def _before_execute(connection: Connection, _cursor: object, statement: str, *_: object) -> None:
    if guard := _guard_of(connection):
        guard._note_text(statement)
        guard._before_statement()


def _after_statement(connection: Connection, _cursor: object, _statement: str, _parameters: object, _context: object, is_many: bool) -> None:
    if not is_many and (guard := _guard_of(connection)):  # Without rows, psycopg2 sends nothing for `executemany`.
        guard._after_statement()


def _before_commit(connection: Connection) -> None:
    if check := commit_checks.get(connection):
        check()
    elif guard := _guard_of(connection):
        guard._before_statement()


def _before_rollback(connection: Connection) -> None:
    if guard := _guard_of(connection):
        guard._before_rollback()
