"""The transaction blocks of SQLAlchemy, for `run_transaction`."""

# The linters may run where the optional libraries are not installed.
# mypy: disable-error-code="import-not-found,unused-ignore"

from __future__ import annotations

import contextlib
import sys
from collections.abc import AsyncIterator, Callable, Iterator
from functools import partial
from typing import Any

from sqlalchemy import Connection, Engine, event
from sqlalchemy.orm import Session, sessionmaker

from .attempt import Attempt, Stage
from .errors import RollbackError
from .guard import Guard
from .sqlalchemy import KEY, commit_checks


def block_of(database: object, *, is_async: bool) -> Callable[[Attempt], Any] | None:
    """Returns None unless `database` is an engine or a sessionmaker of this kind."""
    if not is_async:
        if isinstance(database, Engine):
            return partial(_block, database.connect)
        return partial(_block, database) if isinstance(database, sessionmaker) else None
    from sqlalchemy.ext.asyncio import AsyncEngine, AsyncSession, async_sessionmaker

    if isinstance(database, AsyncEngine):
        return partial(_async_block, database.connect)
    is_async_maker = isinstance(database, (async_sessionmaker, sessionmaker)) and issubclass(database.class_, AsyncSession)
    return partial(_async_block, database) if is_async_maker and callable(database) else None


@contextlib.contextmanager
def _block(open_handle: Callable[[], Any], attempt: Attempt) -> Iterator[Any]:
    with open_handle() as handle, _transaction(handle, attempt):
        yield handle


@contextlib.asynccontextmanager
async def _async_block(open_handle: Callable[[], Any], attempt: Attempt) -> AsyncIterator[Any]:
    async with open_handle() as handle:
        stack = contextlib.ExitStack()
        await handle.run_sync(lambda own: stack.enter_context(_transaction(own, attempt)))
        try:
            yield handle
        except BaseException:
            failure = sys.exc_info()
            await handle.run_sync(lambda _: stack.__exit__(*failure))
            raise
        await handle.run_sync(lambda _: stack.close())


@contextlib.contextmanager
def _transaction(handle: Connection | Session, attempt: Attempt) -> Iterator[None]:
    if isinstance(handle, Session) and handle.twophase:
        raise TypeError("run_transaction cannot repeat a two-phase commit. Use a sessionmaker without twophase")
    bind = handle.bind if isinstance(handle, Session) else None
    is_nested = isinstance(bind, Connection) and bind.in_transaction()
    with handle.begin() as transaction:
        connection = handle.connection() if isinstance(handle, Session) else handle
        _check(connection)
        guard = connection.info[KEY]
        attempt.on_connected(guard, connection.connection.driver_connection, is_nested=is_nested, can_bypass_adapter=True)
        if isinstance(handle, Session):
            handle.expire_on_commit = False  # The session is closed afterwards, so a returned object could never be loaded again.
            event.listen(handle, "after_begin", partial(_refuse_other_connection, connection))
            event.listen(handle, "detached_to_persistent", partial(_notice_earlier_changes, attempt))
        with _observing_commit(connection, guard, attempt):
            yield
            if not transaction.is_active:
                raise RollbackError._after_caught_error()
            if is_nested:  # The session sends no COMMIT.
                attempt.before_commit()
            try:
                transaction.commit()
            except BaseException:
                # The connection keeps a transaction whose commit has failed. Otherwise, this is the error of a hook.
                if attempt.stage is Stage.COMMITTING and connection.get_transaction() is None:
                    attempt.after_commit()
                raise
            attempt.after_commit()


def _check(connection: Connection) -> None:
    if KEY not in connection.info:
        raise TypeError("this engine does not follow a cluster. Call libpatroni.sqlalchemy.follow first")
    if getattr(connection.connection.dbapi_connection, "autocommit", False):
        raise TypeError("an engine in AUTOCOMMIT mode has no transactions, so a repetition would write twice. "
                        "Use an engine with another isolation_level")


def _refuse_other_connection(own: Connection, _session: Session, _transaction: object, connection: Connection) -> None:
    if connection is not own:
        raise TypeError("run_transaction cannot commit on two engines at once. Use a sessionmaker with one engine")


def _notice_earlier_changes(attempt: Attempt, session: Session, added: object) -> None:
    """A rollback discards the changes that an object had before `add`. A repetition would report success without them."""
    if session.is_modified(added):
        attempt.forbid_repetition()


@contextlib.contextmanager
def _observing_commit(connection: Connection, guard: Guard, attempt: Attempt) -> Iterator[None]:
    """A session flushes and runs hooks before it sends COMMIT. An error up to that point has a known outcome."""

    def before_commit() -> None:
        try:
            if attempt.stage is not Stage.RETURNED:
                raise TypeError("the function of run_transaction must not commit. Remove the call, or use flush() in a session")
            attempt.before_commit()
        except Exception:
            guard._before_rollback()
            connection.invalidate()  # SQLAlchemy sends no ROLLBACK after a failed commit.
            raise

    outer = commit_checks.get(connection)
    commit_checks[connection] = before_commit
    try:
        yield
    finally:
        if outer:
            commit_checks[connection] = outer
        else:
            del commit_checks[connection]
