"""`is_retryable` for errors before a connection exists. test_pools.py has the errors of real servers."""

import asyncio

import pytest
from conftest import REPOSITORY

from libpatroni import PatroniError, is_retryable
from libpatroni.plan import Change
from libpatroni.retry import has_rejected_commit

psycopg_pool = pytest.importorskip("psycopg_pool")
sqlalchemy = pytest.importorskip("sqlalchemy")

from libpatroni.psycopg_pool import ConnectionPool
from libpatroni.sqlalchemy import follow


def error_of(function, *arguments, **options):
    with pytest.raises(Exception) as caught:
        function(*arguments, **options)
    return caught.value


def message(kind, body):
    """Returns a message of PostgreSQL's protocol."""
    return kind + (len(body) + 4).to_bytes(4, "big") + body


def test_other_errors_are_not_retryable():
    for error in (ValueError(), ConnectionResetError(), TimeoutError(), psycopg_pool.PoolClosed(), PatroniError("a defect")):
        assert not is_retryable(error, before_commit=True, idempotent=True)


def test_asyncpg_after_a_fatal_error_on_an_idle_connection():
    asyncpg = pytest.importorskip("asyncpg")

    async def serve(reader, writer):
        await reader.read(1000)
        writer.write(message(b"R", bytes(4)) + message(b"S", b"server_version\x0015.0\0") + message(b"Z", b"I"))
        await is_connected.wait()
        writer.write(message(b"E", b"SFATAL\0C57P01\0Mterminating connection\0\0"))
        await reader.read()

    async def run():
        nonlocal is_connected
        is_connected = asyncio.Event()
        async with await asyncio.start_server(serve, "127.0.0.1", 0) as server:
            connection = await asyncpg.connect(host="127.0.0.1", port=server.sockets[0].getsockname()[1], user="app", ssl=False)
            is_connected.set()
            await asyncio.sleep(1)
            try:
                await connection.execute("SELECT 1", timeout=5)
            finally:
                connection.terminate()

    is_connected = None
    error = error_of(asyncio.run, run())
    assert is_retryable(error, idempotent=True), repr(error)
    assert not is_retryable(asyncpg.InternalClientError("a defect"), idempotent=True)


@pytest.mark.parametrize("text", ["connection is closed", "connection already closed", "connection has been released back to the pool"])
def test_a_quoted_argument_is_no_lost_connection(text: str) -> None:
    asyncpg = pytest.importorskip("asyncpg")
    assert is_retryable(asyncpg.InterfaceError(text), idempotent=True)
    assert not is_retryable(asyncpg.exceptions._base.DataError(f"invalid input for query argument $1: {text!r}"), idempotent=True)
    assert not is_retryable(asyncpg.InternalClientError("no decoder for 'another operation (2) is in progress'"), idempotent=True)


def test_errors_of_the_monitor(fake):
    assert not is_retryable(error_of(fake("crashes")._wait, Change(("switchover",)).execute(), 10), before_commit=True)
    monitor = fake("finds_nothing")
    assert is_retryable(error_of(monitor.select, wait=0))
    monitor.close()
    assert not is_retryable(error_of(monitor.select, wait=0), idempotent=True)


@pytest.mark.parametrize("driver", ["psycopg", "psycopg2"])
@pytest.mark.parametrize("kind", ["works", "finds_nothing"])
def test_an_engine_without_a_connection(fake, monkeypatch, driver, kind):
    monkeypatch.setenv("FAKE_PORT", "1")
    engine = sqlalchemy.create_engine(f"postgresql+{driver}://app@/app")
    monitor = fake(kind)
    follow(engine, monitor, wait=0.1)
    assert is_retryable(error_of(engine.connect))
    monitor.close()
    assert not is_retryable(error_of(engine.connect), idempotent=True)


@pytest.mark.parametrize(("conninfo", "expected"), [("user=app", True), ("no_such_option=1", False)])
def test_a_pool_without_a_connection(fake, monkeypatch, conninfo, expected):
    monkeypatch.setenv("FAKE_PORT", "1")
    with ConnectionPool(fake("works"), conninfo, min_size=1, open=True) as pool:
        assert is_retryable(error_of(pool.getconn, 0.5)) == expected


@pytest.mark.parametrize("row", (REPOSITORY / "conformance" / "sqlstates.txt").read_text().splitlines()[1:])
def test_errors_of_a_commit(row):
    error = Exception()
    error.sqlstate, error.severity_en, meaning = row.split()[:3]
    assert has_rejected_commit(error) == (meaning not in ("unknown", "no_login"))
    assert is_retryable(error) == (meaning not in ("failed", "unknown"))
    if error.severity_en != "ERROR":
        assert is_retryable(error, idempotent=True)
