"""Reads the state of a connection of psycopg, psycopg2 or asyncpg. Imports no driver, and sends nothing."""

from __future__ import annotations

from typing import Any


def is_asyncpg(connection: Any) -> bool:
    """Whether it is a connection of asyncpg, instead of psycopg or psycopg2."""
    return hasattr(connection, "is_closed")


def is_closed(connection: Any) -> bool:
    """Whether the driver has closed the connection."""
    return bool(connection.is_closed() if is_asyncpg(connection) else connection.closed)


def is_in_transaction(connection: Any) -> bool:
    """Whether the server has reported an open or failed transaction, even one that the driver did not begin."""
    if is_closed(connection):
        return False
    return bool(connection.is_in_transaction() if is_asyncpg(connection) else transaction_status(connection))


def transaction_status(connection: Any) -> int:
    """That of libpq, for psycopg and psycopg2. The `info` of psycopg is slow, because it is a new object each time."""
    return int((connection.pgconn if hasattr(connection, "pgconn") else connection.info).transaction_status)
