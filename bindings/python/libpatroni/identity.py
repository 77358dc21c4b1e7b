"""Reads the system identifier of a server with each driver. An address is no identity: Docker can give it to another cluster.

The result is "" if the server refuses the query. No function uses a transaction or a prepared statement, which PgBouncer can refuse.
"""

# The linters may run where the optional libraries are not installed.
# mypy: disable-error-code="import-not-found,import-untyped,unused-ignore"

from __future__ import annotations

import contextlib
from collections.abc import Iterator
from typing import Any

from .errors import severity_of, sqlstate_of

QUERY = "SELECT system_identifier FROM pg_catalog.pg_control_system()"


def read_identifier(connection: Any) -> str:
    """For psycopg and psycopg2. After an error, the caller must close the connection."""
    identifier, autocommit = "", connection.autocommit
    connection.rollback()  # Sends nothing, unless a connection class of the program has begun a transaction.
    connection.autocommit = True
    with _allowing_refusal():
        identifier = _query_psycopg(connection) if hasattr(connection, "pgconn") else _query_psycopg2(connection)
    connection.autocommit = autocommit
    return identifier


async def read_async_identifier(connection: Any) -> str:
    """For psycopg and asyncpg."""
    if not hasattr(connection, "pgconn"):
        return await _read_with_asyncpg(connection)
    import psycopg

    identifier, autocommit = "", connection.autocommit
    await connection.rollback()
    await connection.set_autocommit(True)
    with _allowing_refusal():
        async with psycopg.AsyncCursor(connection, row_factory=psycopg.rows.tuple_row) as cursor:
            identifier = _first_value(await cursor.execute(QUERY, prepare=False))
    await connection.set_autocommit(autocommit)
    return identifier


def _query_psycopg(connection: Any) -> str:
    import psycopg

    with psycopg.Cursor(connection, row_factory=psycopg.rows.tuple_row) as cursor:
        return _first_value(cursor.execute(QUERY, prepare=False))


def _first_value(cursor: Any) -> str:
    """Bypasses the loaders of the program."""
    return bytes(cursor.pgresult.get_value(0, 0)).decode() if cursor.pgresult.ntuples else ""


def _query_psycopg2(connection: Any) -> str:
    from psycopg2 import extensions

    with extensions.cursor(connection) as cursor:
        extensions.register_type(extensions.LONGINTEGER, cursor)  # The program may have its own type for bigint.
        cursor.execute(QUERY)
        return str(cursor.fetchone()[0]) if cursor.rowcount > 0 else ""


async def _read_with_asyncpg(connection: Any) -> str:
    """COPY is the only way to get rows from asyncpg without a prepared statement."""
    received = bytearray()

    async def receive(data: bytes) -> None:
        received.extend(data)

    with _allowing_refusal():
        await connection.copy_from_query(QUERY, output=receive)
    return received.decode().strip()


@contextlib.contextmanager
def _allowing_refusal() -> Iterator[None]:
    """Ignores an error after which the session continues. PostgreSQL before 9.6 has neither the function nor an untranslated severity."""
    try:
        yield
    except Exception as error:
        if severity_of(error) != "ERROR" and not sqlstate_of(error).startswith(("42", "0A")):
            raise
