"""Runs a function in a transaction, and repeats it after a certain failure. Imports no driver: each adapter has its own transaction block."""

from __future__ import annotations

import random
import time
from collections.abc import Awaitable, Callable, Iterator
from typing import Any
lazy import asyncio
lazy import inspect

from .attempt import Attempt
from .errors import ConfigurationError

#: The default, as in the C++ pool.
MAX_ATTEMPTS = 3
#: The longest pause in seconds before the second attempt. It doubles with each further one, up to LONGEST_PAUSE. Conflicting transactions
#: separate in that time, and the Monitor learns which other connections are stale.
FIRST_PAUSE, LONGEST_PAUSE = 0.05, 1.0


def run_transaction[T](database: Any, work: Callable[[Any], T], *, max_attempts: int = MAX_ATTEMPTS) -> T:
    """Calls `work` in a transaction, commits, and returns its result.

    | `database` | the argument of `work` |
    |---|---|
    | a `ConnectionPool` | a connection |
    | an `Engine` after `follow`, not in `AUTOCOMMIT` mode | a `Connection` |
    | a `sessionmaker` that is bound to one such engine | a `Session`, which is closed afterwards. Its objects keep their loaded attributes |
    | `django.db.connection`, or one of `connections` | that connection, within `atomic` |

    If the transaction has certainly failed and may succeed next time, `work` is called again, up to `max_attempts` calls in all. That is
    the case after a serialization failure, a deadlock, or the loss of the connection or the primary before the commit. So `work` must not
    commit, and must have no effect outside of the transaction.

    Just before the commit, the call checks that the member is still known to be the primary. That sends no request. So a program that was
    frozen during a failover repeats its transaction on the new primary.

    Raises UnknownCommitError if the transaction may be committed, and never repeats it. That includes a `work` that has ended the transaction
    itself. A `COMMIT` statement can go unnoticed if it is no plain string, or if you send it past the adapter, as with your own `cursor_factory`.

    Raises RollbackError if `work` has returned although the transaction had failed. Any other exception is that of `work`, the driver or the
    pool, and nothing was committed. Only a hook that runs after the commit, such as Django's `on_commit`, can raise an exception for a
    committed transaction.

    The transaction has begun when `work` is called. Set its isolation level on the pool or engine, or with `SET TRANSACTION`.

    `work` is not repeated in these cases:

    - It runs within Django's `atomic`, or its session joins an outer transaction. The outer transaction commits.
    - The error is that of another connection.
    - It has lost the connection in a direct call of the driver, past SQLAlchemy or Django. That call may have been a commit.
    - It has committed another `run_transaction` on a primary.
    - It has added a detached object with changes to its session. A rollback discards those changes, so use `merge` instead of `add`.
    """
    transaction = _transaction_of(database, is_async=False)
    for pause, attempt in _attempts(max_attempts):
        if pause:
            time.sleep(pause)
        with attempt, transaction(attempt) as handle, attempt.working():
            result = work(handle)
            if inspect.iscoroutine(result):
                result.close()
                raise TypeError("run_transaction cannot await the function. Use run_async_transaction")
        if attempt.is_committed:
            break
    return result


async def run_async_transaction[T](database: Any, work: Callable[[Any], Awaitable[T]], *, max_attempts: int = MAX_ATTEMPTS) -> T:
    """The same as `run_transaction`, for an `AsyncConnectionPool`, a pool of `libpatroni.asyncpg`, an `AsyncEngine` or an `async_sessionmaker`.

    A cancelled call is never repeated. If its commit had begun, the `__cause__` of the CancelledError is a PatroniError. Its `delivery` is
    `may_have_been_sent`, or `answered` after a successful commit.

    asyncpg does not show whether a transaction has failed, so the check before its commit costs a round trip.
    """
    transaction = _transaction_of(database, is_async=True)
    for pause, attempt in _attempts(max_attempts):
        if pause:
            await asyncio.sleep(pause)
        with attempt:
            async with transaction(attempt) as handle, attempt.working_async():
                result = await work(handle)
        if attempt.is_committed:
            break
    return result


def _attempts(count: int) -> Iterator[tuple[float, Attempt]]:
    """Yields each attempt with the seconds to wait before it. The last one commits, or raises an exception."""
    if count < 1:
        raise ConfigurationError(f"max_attempts is {count}. Use 1 or more", "config")
    longest = 0.0
    for left in reversed(range(count)):
        yield random.uniform(longest / 2, longest), Attempt(is_last=not left)
        longest = min(max(FIRST_PAUSE, longest * 2), LONGEST_PAUSE)


def _transaction_of(database: Any, *, is_async: bool) -> Callable[[Attempt], Any]:
    """Returns the adapter's function that makes a transaction block."""
    block: Callable[[Attempt], Any] | None = getattr(database, "_async_transaction_block" if is_async else "_transaction_block", None)
    if block is None and any(kind.__module__.startswith("sqlalchemy.") for kind in type(database).__mro__):
        from .sqlalchemy_transaction import block_of

        block = block_of(database, is_async=is_async)
    if block is None:
        expected = ("run_async_transaction needs an async pool of libpatroni, an AsyncEngine or an async_sessionmaker" if is_async else
                    "run_transaction needs a ConnectionPool of libpatroni, an Engine, a sessionmaker or a connection of libpatroni.django")
        raise TypeError(f"{expected}, but got {type(database).__module__}.{type(database).__name__}")
    return block
