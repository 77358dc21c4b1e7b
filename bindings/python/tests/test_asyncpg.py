"""The pool of asyncpg with a simulated server."""

import asyncio

import pytest
from conftest import wait_for
from postgres import Postgres

from libpatroni import PatroniError, PatroniTimeout, is_retryable

asyncpg = pytest.importorskip("asyncpg")

from libpatroni.asyncpg import create_pool


@pytest.fixture
def server(monkeypatch):
    made = Postgres()
    monkeypatch.setenv("FAKE_PORT", str(made.port))
    yield made
    made.close()


def run(monitor, use, **options):
    """Calls `use` with a pool. The server answers no query, so the pool is terminated instead of closed."""

    async def with_pool():
        pool = await create_pool(monitor, **{"user": "app", "min_size": 1, "max_size": 1, **options})
        try:
            await asyncio.wait_for(use(pool), 10)
        finally:
            pool.terminate()

    asyncio.run(with_pool())


def test_a_stale_connection_is_replaced_before_setup(fake, server):
    monitor = fake("works", is_async=True)
    prepared = []

    async def setup(connection):
        prepared.append(len(server.sessions))

    async def use(pool):
        guard = pool._holders[0]._con.guard
        server.announce_end(server.sessions[0])
        wait_for(lambda: not guard.is_current)  # The event loop does not run, so asyncpg cannot notice the end.
        await pool.acquire()

    run(monitor, use, setup=setup)
    assert prepared == [2]


def test_a_statement_ends_if_its_writes_could_be_lost(fake, server):
    monitor = fake("works", is_async=True)

    async def use(pool):
        connection = await pool.acquire()
        asyncio.get_running_loop().call_later(0.1, connection.guard.report_error, "57P01")  # The fake patctl closes connections in use then.
        with pytest.raises(asyncpg.ConnectionDoesNotExistError, match="writes to pg1 could be lost") as caught:
            await connection.execute("COMMIT")
        assert (is_retryable(caught.value), is_retryable(caught.value, before_commit=True)) == (False, True)

    run(monitor, use)


def test_the_address_is_always_that_of_the_member(fake, server, monkeypatch):
    monkeypatch.setenv("PGHOST", "127.0.0.9")
    run(fake("works", is_async=True), lambda pool: pool.acquire(), dsn="postgresql://app@127.0.0.9:1/app", host="127.0.0.9", port=1)
    assert len(server.sessions) == 1


def test_a_refused_connection_is_tried_again(fake, server):
    failures = [ConnectionRefusedError(), asyncpg.CannotConnectNowError("the database system is shutting down")]

    async def connect(*arguments, **options):
        if failures:
            raise failures.pop()
        return await asyncpg.connect(*arguments, **options)

    run(fake("works", is_async=True), lambda pool: pool.acquire(), connect=connect)
    assert (failures, len(server.sessions)) == ([], 1)


def test_a_timeout_has_the_reason(fake):
    async def use(pool):
        with pytest.raises(asyncio.TimeoutError, match="pg1 is a replica") as caught:
            await pool.acquire(timeout=1.5)
        assert is_retryable(caught.value)

    run(fake("finds_nothing", is_async=True), use, min_size=0)
    with pytest.raises(PatroniTimeout, match="pg1 is a replica"):
        run(fake("finds_nothing", is_async=True), use, select={"wait": 0.1})


def test_a_client_of_a_closed_monitor_does_not_wait(fake, server):
    monitor = fake("works", is_async=True)

    async def use(pool):
        await monitor.close()
        with pytest.raises(PatroniError, match="closed") as caught:
            await pool.acquire()
        assert not is_retryable(caught.value)

    run(monitor, use)


def test_wrong_arguments_are_reported(fake):
    with pytest.raises(TypeError, match="AsyncMonitor"):
        create_pool(fake("works"))
    monitor = fake("works", is_async=True)
    with pytest.raises(TypeError, match="targt"):
        create_pool(monitor, select={"targt": "replica"})
    with pytest.raises(TypeError, match="subclass"):
        create_pool(monitor, connection_class=asyncpg.Connection)


def test_closing_the_pool_cancels_a_waiting_client(fake):
    async def use(pool):
        waiting = asyncio.ensure_future(pool.acquire())
        await asyncio.sleep(0.1)
        await pool.close()
        with pytest.raises(PatroniError) as caught:
            await waiting
        assert (caught.value.kind, isinstance(caught.value, TimeoutError), is_retryable(caught.value)) == ("cancelled", False, False)

    run(fake("finds_nothing", is_async=True), use, min_size=0)
