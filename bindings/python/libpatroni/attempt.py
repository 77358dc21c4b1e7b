"""One attempt of `run_transaction`: how far its transaction got, and what follows from an error at that point."""

from __future__ import annotations

import contextlib
import contextvars
import enum
import logging
from collections.abc import AsyncIterator, Iterator
from types import TracebackType
from typing import Any

from .driver_state import is_asyncpg, is_closed, is_in_transaction, transaction_status
from .errors import PatroniError, RollbackError, UnknownCommitError, sqlstate_of
from .guard import Guard
from .log import log
from .retry import connection_of, has_rejected_commit, is_in_doubt, is_retryable, mark
from .transaction_watch import TransactionWatch

#: libpq's PQTRANS_INERROR, and the SQLSTATE of a statement in such a transaction.
IN_ERROR, IN_FAILED_TRANSACTION = 3, "25P02"

#: The attempts whose functions are running in this thread or task.
_enclosing: contextvars.ContextVar[tuple[Attempt, ...]] = contextvars.ContextVar("libpatroni attempts", default=())


class Stage(enum.Enum):
    """How far an attempt got."""

    CONNECTING = enum.auto()
    WORKING = enum.auto()
    #: The function has returned, and COMMIT was not sent.
    RETURNED = enum.auto()
    #: COMMIT may have been sent.
    COMMITTING = enum.auto()
    COMMITTED = enum.auto()


class Attempt:
    """The transaction block of an adapter calls `on_connected`, `before_commit` and `after_commit`.

    As a context around that block, it suppresses an error after which the transaction is to be repeated.
    """

    _guard: Guard
    #: Of psycopg, psycopg2 or asyncpg.
    _connection: Any
    _watch: TransactionWatch

    def __init__(self, *, is_last: bool) -> None:
        self.stage = Stage.CONNECTING
        self._may_repeat = not is_last
        self._is_nested = False
        #: What the function has raised. A transaction block can suppress it, or replace it with the error of its rollback.
        self._error: BaseException | None = None
        #: The transaction had failed when the function raised `_error`.
        self._was_broken = False

    @property
    def is_committed(self) -> bool:
        """Whether the server has confirmed the commit, or an outer transaction has taken over the changes."""
        return self.stage is Stage.COMMITTED

    def on_connected(self, guard: Guard, connection: Any, *, is_nested: bool = False, can_bypass_adapter: bool = False) -> None:
        """`is_nested`: the connection has an outer transaction, whose owner commits and repeats. `can_bypass_adapter`: see TransactionWatch."""
        self._guard, self._connection, self._is_nested = guard, connection, is_nested
        self._watch = guard._transaction or TransactionWatch(connection, can_bypass_adapter=can_bypass_adapter)
        self.stage = Stage.WORKING

    def forbid_repetition(self) -> None:
        """Another call of the function would not have the same effect."""
        self._may_repeat = False

    @contextlib.contextmanager
    def working(self) -> Iterator[None]:
        """The context of the function."""
        token = _enclosing.set((*_enclosing.get(), self))
        try:
            with self._guard._watching(self._watch):
                yield
        except BaseException as error:
            self._error, self._was_broken = error, is_closed(self._connection)
            if self._was_broken and connection_of(error) is None and is_retryable(error, before_commit=True):
                self._watch.on_lost_connection()
            raise
        finally:
            _enclosing.reset(token)
        self.stage = Stage.RETURNED

    @contextlib.asynccontextmanager
    async def working_async(self) -> AsyncIterator[None]:
        """Like `working`. With asyncpg, only a statement shows whether the transaction has failed."""
        try:
            with self.working():
                yield
        except Exception as error:
            # The errors of asyncpg's cursors, prepared statements and COPY bypass the adapter.
            if connection_of(error) is None and is_retryable(error, before_commit=True) and await self._probe_asyncpg():
                self._was_broken = True
            raise
        if failure := await self._probe_asyncpg():
            if sqlstate_of(failure) == IN_FAILED_TRANSACTION:
                raise RollbackError._after_caught_error() from failure
            self._error, self._was_broken = failure, True
            raise failure

    def before_commit(self) -> None:
        """Raises an exception if the commit would silently roll back, could be lost in a failover, or would needlessly have an unknown outcome."""
        if self._watch.may_have_committed:
            self._error = _own_commit()
            raise self._error
        if not self._guard._confirm_permission() or is_closed(self._connection) or self._guard._has_ended:
            reason = self._guard.why_cut if self._guard.is_cut else f"The connection to {self._guard.selection.member.name} has ended."
            self._error, self._was_broken = PatroniError(f"the transaction was not committed. {reason}", "reset"), True
            raise self._error
        if not is_asyncpg(self._connection) and transaction_status(self._connection) == IN_ERROR:
            raise RollbackError._after_caught_error()
        if not self._is_nested:
            self._forbid_outer_repetition()
        self._guard._has_skipped_standby = False
        self.stage = Stage.COMMITTING

    def after_commit(self) -> None:
        """Called when the transaction block of the driver has ended without an exception."""
        if self._error:  # psycopg suppresses its exception Rollback.
            raise self._error
        if self._guard._has_skipped_standby:
            raise PatroniError("the commit was cancelled while it waited for a synchronous standby, so a failover can discard it", "cancelled")
        self.stage = Stage.COMMITTED

    def __enter__(self) -> None:
        pass

    def __exit__(self, kind: type[BaseException] | None, raised: BaseException | None, trace: TracebackType | None) -> bool:
        if raised is None:
            return False
        error = self._error if self._error and isinstance(raised, Exception) else raised
        if self.stage is not Stage.CONNECTING and self._watch.may_have_committed:
            self._forbid_outer_repetition()
            if not isinstance(error, Exception):
                error.__cause__ = _own_commit()
            elif not isinstance(error, UnknownCommitError):
                raise _own_commit() from error
        elif not self._is_nested and self._should_repeat(error):
            log(logging.INFO, "repeating a transaction after %s", type(error).__name__)
            return True
        if error is not raised:
            raise error
        return False

    def _should_repeat(self, error: BaseException) -> bool:
        """Raises an exception instead if the error does not show the outcome."""
        if not isinstance(error, Exception):
            self._explain_interruption(error)
            return False
        if self.stage is Stage.CONNECTING:  # The adapter has already waited for a member, and repeated its logins.
            return self._may_repeat and is_retryable(error, before_commit=True) and not is_retryable(error)
        if self.stage is Stage.COMMITTED:  # The error of a hook.
            mark(error, is_temporary=False)
            return False
        is_own = self._is_own(error)
        if (is_own and is_in_doubt(error)) or (self.stage is Stage.COMMITTING and not (is_own and has_rejected_commit(error))):
            raise self._unknown_commit() from error
        if not is_own or not is_retryable(error, before_commit=True):
            return False
        mark(error, is_temporary=True)
        return self._may_repeat and not _has_replaced_interruption(error)

    def _forbid_outer_repetition(self) -> None:
        """Another call of an enclosing function would commit this transaction twice."""
        if self._guard.selection.is_for_writes:
            for outer in _enclosing.get():
                outer.forbid_repetition()

    def _is_own(self, error: BaseException) -> bool:
        """Whether it is an error of this connection. A statement on another one may have been committed."""
        connection = connection_of(error)
        return self._was_broken if connection is None else connection == id(self._guard)

    def _explain_interruption(self, interruption: BaseException) -> None:
        if self.stage is Stage.COMMITTING:
            interruption.__cause__ = self._unknown_commit("cancelled")
            log(logging.WARNING, "a transaction was cancelled: %s", interruption.__cause__)
        elif self.stage is Stage.COMMITTED:
            interruption.__cause__ = PatroniError("the transaction was committed before the cancellation", "cancelled", "answered")

    def _unknown_commit(self, kind: str = "reset") -> UnknownCommitError:
        return UnknownCommitError(f"the outcome of the commit on {self._guard.selection.member.name} is unknown. "
                                  "Look for its changes on the primary before you repeat the transaction", kind, "may_have_been_sent")

    async def _probe_asyncpg(self) -> Exception | None:
        """Returns the error of a statement in the open transaction, or None."""
        if is_asyncpg(self._connection) and is_in_transaction(self._connection):
            try:
                await self._connection.execute("SELECT 1")
            except Exception as error:  # noqa: BLE001  The caller judges it.
                return error
        return None


def _own_commit() -> UnknownCommitError:
    return UnknownCommitError("the function has sent COMMIT or ROLLBACK, or has lost the connection in a direct call of the driver, so its changes "
                              "may be committed. Look for them on the primary, and leave the commit to run_transaction",
                              "rejected", "may_have_been_sent")


def _has_replaced_interruption(error: BaseException) -> bool:
    """A statement in a `finally` block of the function can fail, and its error then hides the cancellation."""
    earlier = error.__context__
    return earlier is not None and (not isinstance(earlier, Exception) or _has_replaced_interruption(earlier))
