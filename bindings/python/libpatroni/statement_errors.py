"""Decides what a failed statement shows about its server. The SQLSTATE alone does not: a foreign server or a wrong parameter also causes class 08."""

from __future__ import annotations

from typing import Any

from .driver_state import is_asyncpg, is_closed
from .errors import severity_of, sqlstate_of
from .guard import Guard
from .retry import (
    mark,
    mark_connection,
    mark_connection_lost,
    mark_connection_open,
    reported_error,
)

READ_ONLY = "25006"


def handle_error(guard: Guard, error: BaseException, connection: Any) -> bool:
    """Reports the error if it concerns the server, and returns whether the connection has ended. Both are those of psycopg, psycopg2 or asyncpg."""
    mark_connection(error, guard)
    origin = reported_error(error)  # asyncpg's own 08003 would make the other connections stale.
    if is_closed(connection) or severity_of(origin) in ("FATAL", "PANIC"):
        mark_connection_lost(error)
        guard.report_error(sqlstate_of(origin))
        return True
    if sqlstate_of(error) == READ_ONLY:
        _handle_read_only(guard, error, connection)
    elif not is_asyncpg(connection):  # asyncpg can fail before it has noticed the end of its connection.
        mark_connection_open(error)
    return False


def cut_error(guard: Guard, error_type: type[Exception]) -> Exception:
    """Returns the replacement for the driver's error if this package has closed the connection."""
    error = error_type(guard.why_cut)
    mark_connection(error, guard)
    return error


def _handle_read_only(guard: Guard, error: BaseException, connection: Any) -> None:
    """PostgreSQL reports both parameters since version 14. PgBouncer repeats those of its first login, even after a promotion or demotion."""
    is_standby = None if guard.selection._is_behind_pooler else _parameter(connection, "in_hot_standby")
    if is_standby == "on":
        guard.report_error(READ_ONLY)
    elif is_standby == "off" and _parameter(connection, "default_transaction_read_only") == "off":
        mark(error, is_temporary=False)  # The caller has made this transaction read-only.
    elif guard.selection.is_for_writes:
        guard._retire(READ_ONLY)


def _parameter(connection: Any, name: str) -> object:
    """Returns None if the server has not reported it."""
    return getattr(connection.get_settings(), name, None) if is_asyncpg(connection) else connection.info.parameter_status(name)
