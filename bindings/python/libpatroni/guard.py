"""Guard, which finds stale connections."""

from __future__ import annotations

import contextlib
import os
import time
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any
lazy import inspect

from .base import BaseMonitor, check_age_limit, check_pooler
from .errors import PatroniError
from .login import is_parameter_error, may_be_full, sqlstate_of_login
from .model import Selection
from .pool_selector import RETRY_DELAY, UnconfirmedServer
from .retry import is_retryable, mark
from .transaction_watch import TransactionWatch
from .watched import Watched

#: The default in seconds. A host that is down does not reject connections.
CONNECT_TIMEOUT = 5
#: Seconds to wait for a member, as in `Monitor.select`.
WAIT = 30.0
#: Seconds to wait for a member before a pool is checked again. It may have been closed.
SELECT_WAIT = 1.0
#: How often a framework tries a new connection. A server that shuts down refuses connections before the leader lock changes.
ATTEMPTS = 3
#: Seconds between the attempts to connect to a pooler.
POOLER_DELAY = 0.5


class Guard:
    """Finds stale connections, for any pool. A session does not notice that its server is no longer the primary: it stays read-only indefinitely, or
    its writes are lost.

        guard = Guard(monitor, monitor.select())
        with guard.connecting():
            connection = psycopg.connect(guard.selection.conninfo, dbname="app")
        guard.watch(connection.fileno())
        ...
        if not guard.is_current: connection.close()         # before the pool hands it out
        guard.report_error(sqlstate)                        # if an error has ended the connection
    """

    def __init__(self, monitor: BaseMonitor, selection: Selection) -> None:
        self.selection = selection
        self._monitor = monitor
        self._process = os.getpid()
        self._watched: Watched | None = None
        self._is_retired = False
        #: While the function of `run_transaction` is running.
        self._transaction: TransactionWatch | None = None
        #: A commit has stopped waiting for its synchronous standby. PostgreSQL confirms it anyway.
        self._has_skipped_standby = False

    @contextlib.contextmanager
    def connecting(self) -> Iterator[None]:
        """Reports a failed connection attempt, unless the server has rejected the login or the parameters are wrong."""
        try:
            yield
        except UnconfirmedServer:
            raise
        except Exception as error:
            sqlstate = sqlstate_of_login(error, is_behind_pooler=self.selection._is_behind_pooler)
            if is_parameter_error(error):
                is_temporary = False
            elif sqlstate:
                is_temporary = sqlstate.startswith(("08", "53", "57P"))
            else:
                is_temporary = isinstance(error, OSError) or is_retryable(error, idempotent=True)
            mark(error, is_temporary=is_temporary)
            if self._should_skip(error):
                self._monitor.report_error(self.selection, "53300", is_connected=False)
            if is_temporary and not sqlstate.startswith("53"):  # A full server is still the primary.
                self._monitor.report_error(self.selection, sqlstate, is_connected=False)
            raise

    def watch(self, socket: int) -> None:
        """Closes the connection with this file descriptor when its writes could be lost or the server of its reads is hung, even in the middle
        of a statement. Keep the guard as long as the connection."""
        self._watched = Watched(self.selection, socket)
        self._monitor._follower.watch(self._watched)

    @property
    def is_current(self) -> bool:
        """Whether the connection is still valid. Takes microseconds, without a round trip.

        After `watch`, it is also false if the server has closed the connection. PostgreSQL does so seconds before the leader lock changes.
        """
        return not self._is_retired and self._monitor.is_current(self.selection) and not self._has_ended

    @property
    def _has_ended(self) -> bool:
        return self._watched is not None and self._watched.has_ended

    @property
    def is_inherited(self) -> bool:
        """Whether the connection belongs to the parent process, before a fork. Drop it without closing it, which would end the parent's session."""
        return self._process != os.getpid()

    @property
    def is_cut(self) -> bool:
        """Whether this package has closed the connection. The driver's error then blames the server."""
        return self._watched is not None and self._watched.is_cut

    @property
    def why_cut(self) -> str:
        """The error message to show if `is_cut`."""
        return f"libpatroni closed the connection, because {self._watched.why_cut if self._watched else ''}."

    def report_error(self, sqlstate: str = "") -> None:
        """Reports an error that has ended the connection: its SQLSTATE, or "" if the socket failed. See `Monitor.report_error`."""
        self._monitor.report_error(self.selection, sqlstate)

    def _before_statement(self) -> None:
        """Closes the connection if the permission to write has ended. After a freeze, the program can run before the threads of the Monitor."""
        if self._transaction:
            self._transaction.observe()
        if not self._monitor._follower.has_permission(self.selection):
            self._confirm_permission()

    def _watch_notices(self, connection: Any) -> None:
        """The pool of asyncpg allows no listener on a returned connection, so it adds `_on_log_message` for each transaction."""
        if hasattr(connection, "add_notice_handler"):
            connection.add_notice_handler(lambda notice: self._on_notice(notice.source_function))
        elif type(getattr(connection, "notices", None)) is list:  # Any other object is the program's own.
            connection.notices = _Psycopg2Notices(self, connection.notices)
        elif hasattr(connection, "add_log_listener") and not hasattr(connection, "guard"):
            connection.add_log_listener(self._on_log_message)

    def _on_log_message(self, _connection: object, message: Any) -> None:
        self._on_notice(message.server_source_function)

    def _on_notice(self, source_function: str | None) -> None:
        if source_function == "SyncRepWaitForLSN":  # That warning has no SQLSTATE of its own, and its text can be translated.
            self._has_skipped_standby = True

    def _note_text(self, statements: object) -> None:
        if self._transaction:
            self._transaction.on_text(statements)

    def _after_statement(self) -> None:
        if self._transaction:
            self._transaction.on_executed()

    def _after_error(self) -> None:
        if self._transaction:
            self._transaction.on_error()

    def _before_rollback(self) -> None:
        """The framework is about to roll back or close. After that, another thread can get the connection."""
        if self._transaction:
            self._transaction.stop()
            self._transaction = None

    @contextlib.contextmanager
    def _watching(self, transaction: TransactionWatch) -> Iterator[None]:
        """The context of the function of `run_transaction`. A nested call has the same watch."""
        outer, self._transaction = self._transaction, transaction
        transaction.observe()
        try:
            yield
        finally:
            transaction.observe()
            if self._transaction is transaction:
                self._transaction = outer

    def _confirm_permission(self) -> bool:
        """Handles the waiting news, and returns whether a commit is safe. Otherwise closes the connection, which rolls its transaction back."""
        follower = self._monitor._follower
        if follower.confirm_permission(self.selection):
            return True
        if self._watched:
            follower.cut(self._watched)
        return False

    def _should_skip(self, error: Exception) -> bool:
        """Whether a read should try another member after this failed login. patctl probes only PostgreSQL, so it misses a pooler that is down."""
        return not self.selection.is_for_writes and (may_be_full(error) or self._has_pooler_failed(error))

    def _has_pooler_failed(self, error: Exception) -> bool:
        return self.selection._is_behind_pooler and is_retryable(error)

    def _retire(self, sqlstate: str) -> None:
        """Makes only this connection stale. With the generation 0, the Monitor queries the member and clears nothing."""
        self._is_retired = True
        self._monitor.report_error(self.selection, sqlstate, is_connected=False)


class _Psycopg2Notices(list[str]):
    """Replaces `connection.notices`. psycopg2 shows only the text of a notice, so this needs an English `lc_messages`."""

    def __init__(self, guard: Guard, earlier: Iterable[str]) -> None:
        super().__init__(earlier)
        self._guard = guard

    def append(self, notice: str) -> None:
        if "canceling wait for synchronous replication" in notice:
            self._guard._has_skipped_standby = True
        super().append(notice)


def check_arguments(monitor: BaseMonitor, select: Mapping[str, Any], *, is_async: bool) -> None:
    """Raises TypeError or ConfigurationError if the arguments are wrong. Otherwise, each connection would fail later."""
    if monitor._is_async != is_async:
        raise TypeError("asyncio needs an AsyncMonitor" if is_async else "an AsyncMonitor needs asyncio: use a Monitor")
    inspect.signature(type(monitor).__dict__["select"]).bind(monitor, **select)
    check_age_limit(select.get("max_lag_seconds"))
    check_pooler(select.get("backend_port"), select.get("pooler", False))


def connect_to_member[T](monitor: BaseMonitor, select: Callable[[float], Selection], wait: float, connect: Callable[[Selection], T],
                         admit: Callable[[Guard, T, float], None], operational_error: type[Exception],
                         sleep: Callable[[float], None] = time.sleep) -> tuple[Guard, T]:
    """Opens a connection for a framework. `select` gets the seconds that are left of `wait`. Its errors become an `operational_error`.
    `admit` is that of the PoolSelector."""
    deadline, attempts_left = time.monotonic() + wait, ATTEMPTS
    full = set()  # patctl selects a full member again only if there is no other.
    while True:
        try:
            guard = Guard(monitor, select(max(0.0, deadline - time.monotonic())))
        except PatroniError as error:
            raise _converted(error, operational_error) from error
        try:
            with guard.connecting():
                connection = connect(guard.selection)
            admit(guard, connection, deadline - time.monotonic())
            return guard, connection
        except UnconfirmedServer as error:
            if time.monotonic() >= deadline:
                raise _converted(error, operational_error) from error
            sleep(RETRY_DELAY)
        except Exception as error:
            if guard._should_skip(error) and guard.selection.member.name not in full:
                full.add(guard.selection.member.name)
                continue
            if guard._has_pooler_failed(error):  # The Monitor does not wait for a pooler.
                if time.monotonic() >= deadline:
                    raise
                sleep(POOLER_DELAY)
                continue
            attempts_left -= 1
            # `connecting` has reported the error, so the Monitor waits for the next primary.
            if not attempts_left or not is_retryable(error):
                raise


def _converted(error: PatroniError, error_type: type[Exception]) -> Exception:
    converted = error_type(str(error))
    mark(converted, is_temporary=is_retryable(error))
    return converted
