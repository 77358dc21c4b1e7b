"""Decides what a failed statement shows about its server. The SQLSTATE alone does not: a foreign server or a wrong parameter also causes class 08."""

from __future__ import annotations

from typing import Any

from .errors import severity_of, sqlstate_of
from .guard import Guard
from .retry import mark, mark_connection_open

READ_ONLY = "25006"


def handle_error(guard: Guard, error: BaseException, connection: Any) -> bool:
    """Reports the error if it concerns the server, and returns whether the connection has ended. Both are those of psycopg, psycopg2 or asyncpg."""
    # After a FATAL error asyncpg raises 08003, which would make the other connections stale.
    origin = error.__cause__ if error.__cause__ and sqlstate_of(error.__cause__) else error
    if _is_closed(connection) or severity_of(origin) in ("FATAL", "PANIC"):
        guard.report_error(sqlstate_of(origin))
        return True
    if sqlstate_of(error) == READ_ONLY:
        _handle_read_only(guard, error, connection)
    elif not _is_asyncpg(connection):  # asyncpg can fail before it has noticed the end of its connection.
        mark_connection_open(error)
    return False


def is_in_transaction(connection: Any) -> bool:
    """Whether the server has reported an open or failed transaction, even one that the driver did not begin."""
    if _is_closed(connection):
        return False
    return bool(connection.is_in_transaction() if _is_asyncpg(connection) else connection.info.transaction_status)


def _handle_read_only(guard: Guard, error: BaseException, connection: Any) -> None:
    """PostgreSQL reports both parameters since version 14."""
    is_standby = _parameter(connection, "in_hot_standby")
    if is_standby == "on":
        guard.report_error(READ_ONLY)
    elif is_standby == "off" and _parameter(connection, "default_transaction_read_only") == "off":
        mark(error, is_temporary=False)  # The caller has made this transaction read-only.
    elif guard.selection.is_for_writes:
        guard._retire(READ_ONLY)


def _is_asyncpg(connection: Any) -> bool:
    return hasattr(connection, "is_closed")


def _is_closed(connection: Any) -> bool:
    return bool(connection.is_closed() if _is_asyncpg(connection) else connection.closed)


def _parameter(connection: Any, name: str) -> object:
    """Returns None if the server has not reported it."""
    return getattr(connection.get_settings(), name, None) if _is_asyncpg(connection) else connection.info.parameter_status(name)
