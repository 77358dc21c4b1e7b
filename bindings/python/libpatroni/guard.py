"""Guard, which finds stale connections."""

from __future__ import annotations

import asyncio
import contextlib
import inspect
import os
from collections.abc import Iterator, Mapping
from typing import Any

from .base import BaseMonitor
from .errors import sqlstate_of
from .model import Selection
from .retry import is_retryable, mark
from .watched import Watched

#: The default in seconds. A host that is down does not reject connections.
CONNECT_TIMEOUT = 5
#: Seconds to wait for a member, as in `Monitor.select`.
WAIT = 30.0
#: Seconds to wait for a member before a pool is checked again. It may have been closed.
SELECT_WAIT = 1.0


class Guard:
    """Finds stale connections, for any pool. A session does not notice that its server is no longer the primary: it stays read-only indefinitely, or
    its writes are lost.

        guard = Guard(monitor, monitor.select())
        with guard.connecting():
            connection = psycopg.connect(guard.selection.conninfo, dbname="app")
        guard.watch(connection.fileno())
        ...
        if not guard.is_current: connection.close()         # before the pool hands it out
        guard.report_error(sqlstate)                        # after a failed statement
    """

    def __init__(self, monitor: BaseMonitor, selection: Selection) -> None:
        self.selection = selection
        self._monitor = monitor
        self._process = os.getpid()
        self._watched: Watched | None = None

    @contextlib.contextmanager
    def connecting(self) -> Iterator[None]:
        """Reports a failed connection attempt, unless the credentials or parameters are wrong."""
        try:
            yield
        except Exception as error:
            is_wrong = is_login_error(error) or is_parameter_error(error)
            mark(error, is_temporary=not is_wrong and (isinstance(error, (OSError, asyncio.TimeoutError)) or is_retryable(error, idempotent=True)))
            if not is_wrong:
                # Drivers report a timeout only with the name of the exception.
                sqlstate = sqlstate_of(error) or ("08001" if "Timeout" in type(error).__name__ else "")
                self._monitor.report_error(self.selection, sqlstate, is_connected=False)
            raise

    def watch(self, socket: int) -> None:
        """Closes the connection with this file descriptor when its writes could be lost, even in the middle of a statement. The Monitor's
        `hung_read_limit` also needs this call. Keep the guard as long as the connection."""
        self._watched = Watched(self.selection, socket)
        self._monitor._follower.watch(self._watched)

    @property
    def is_current(self) -> bool:
        """Whether the connection is still valid. Takes microseconds, without a round trip.

        After `watch`, it is also false if the server has closed the connection. PostgreSQL does so seconds before the leader lock changes.
        """
        return self._monitor.is_current(self.selection) and not (self._watched and self._watched.has_ended)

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
        """Reports the SQLSTATE of an error, or "" if the socket failed."""
        self._monitor.report_error(self.selection, sqlstate)


def check_arguments(monitor: BaseMonitor, select: Mapping[str, Any], *, is_async: bool) -> None:
    """Raises TypeError if the arguments are wrong. Otherwise, each connection would fail later."""
    if monitor._is_async != is_async:
        raise TypeError("asyncio needs an AsyncMonitor" if is_async else "an AsyncMonitor needs asyncio: use a Monitor")
    inspect.signature(type(monitor).__dict__["select"]).bind(monitor, **select)


def is_login_error(error: BaseException) -> bool:
    """Whether the server has rejected the credentials. psycopg2 reports that only in the text."""
    return (getattr(getattr(error, "pgconn", None), "used_password", False) or sqlstate_of(error).startswith("28")
            or any(text in str(error) for text in ("authentication failed", "no password supplied")))


def is_parameter_error(error: BaseException) -> bool:
    """Whether the parameters are wrong or lack the password, so that trying again does not help."""
    return (isinstance(error, (TypeError, ValueError)) or type(error).__name__ == "ProgrammingError"
            or getattr(getattr(error, "pgconn", None), "needs_password", False))
