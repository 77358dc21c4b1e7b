"""Reads the system identifier of a server with each driver. An address is no identity: Docker can give it to another cluster.

The result is "" if the server refuses the query. No function uses a transaction or a prepared statement, which PgBouncer can refuse.
"""

# The linters may run where the optional libraries are not installed.
# mypy: disable-error-code="import-not-found,import-untyped,unused-ignore"

from __future__ import annotations

import contextlib
from collections.abc import Iterator
from typing import Any

from .driver_state import is_in_transaction
from .errors import severity_of, sqlstate_of

QUERY = "SELECT system_identifier FROM pg_catalog.pg_control_system()"


def read_identifier(connection: Any) -> str:
    """For psycopg and psycopg2. After an error, the caller must close the connection."""
    if is_in_transaction(connection):  # A connection class of the program has begun it.
        connection.rollback()
    if not hasattr(connection, "pgconn"):
        return _query_psycopg2(connection)
    with _allowing_refusal():
        return _first_value(connection, connection.wait(_send_query(connection)))
    return ""


async def read_async_identifier(connection: Any) -> str:
    """For psycopg and asyncpg."""
    if not hasattr(connection, "pgconn"):
        return await _read_with_asyncpg(connection)
    if is_in_transaction(connection):
        await connection.rollback()
    with _allowing_refusal():
        return _first_value(connection, await connection.wait(_send_query(connection)))
    return ""


def _send_query(connection: Any) -> Any:
    """Returns what `wait` of psycopg needs to get the results. A cursor would take longer than the query itself."""
    import psycopg

    connection.pgconn.send_query(QUERY.encode())
    return psycopg.generators.execute(connection.pgconn)


def _first_value(connection: Any, results: list[Any]) -> str:
    import psycopg

    for result in results:
        if result.status != psycopg.pq.ExecStatus.TUPLES_OK:
            raise psycopg.errors.error_from_result(result, encoding=connection.info.encoding)
    return bytes(results[0].get_value(0, 0)).decode() if results[0].ntuples else ""


def _query_psycopg2(connection: Any) -> str:
    from psycopg2 import extensions

    identifier, autocommit = "", connection.autocommit
    connection.autocommit = True
    with _allowing_refusal(), extensions.cursor(connection) as cursor:
        extensions.register_type(extensions.LONGINTEGER, cursor)  # The program may have its own type for bigint.
        cursor.execute(QUERY)
        identifier = str(cursor.fetchone()[0]) if cursor.rowcount > 0 else ""
    connection.autocommit = autocommit
    return identifier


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
