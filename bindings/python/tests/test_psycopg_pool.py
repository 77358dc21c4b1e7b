"""The pools of psycopg with a simulated server: new, reused and replaced connections, and timeouts."""

import asyncio
import contextlib
import os
import socket
import threading
import time

import pytest
from conftest import wait_for
from postgres import Postgres

psycopg = pytest.importorskip("psycopg")
psycopg_pool = pytest.importorskip("psycopg_pool")

from libpatroni.psycopg_pool import AsyncConnectionPool, ConnectionPool

LOGIN = "dbname=app user=app"


@pytest.fixture
def server(monkeypatch):
    made = Postgres()
    monkeypatch.setenv("FAKE_PORT", str(made.port))
    yield made
    made.close()


@pytest.fixture
def elsewhere(server):
    made = Postgres("127.0.0.9", server.port)
    yield made
    made.close()


def test_lends_no_connection_that_the_server_has_closed(fake, server):
    with ConnectionPool(fake("works"), LOGIN, min_size=3, open=True) as pool:
        pool.wait(5)
        ended, ending, kept = server.sessions
        server.terminate(ended)
        server.announce_end(ending)
        server.notify(kept)
        time.sleep(0.1)
        lent = [pool.getconn(5) for _ in range(3)]
        addresses = {session.getpeername() for session in (kept, *server.sessions[3:])}
        assert len(addresses) == 3
        assert {socket.socket(fileno=os.dup(connection.fileno())).getsockname() for connection in lent} == addresses
        for connection in lent:
            pool.putconn(connection)


def test_one_attempt_waits_for_a_pooler(fake) -> None:
    """The pool would double its delay after each failed attempt."""
    server = Postgres()
    server.close()
    with ConnectionPool(fake("works"), LOGIN, select={"backend_port": server.port}, min_size=1, open=True) as pool:
        wait_for(lambda: pool.route.last_error, 30)
        with contextlib.closing(Postgres(port=server.port)):
            pool.wait(30)
        assert pool.get_stats()["connections_num"] == 1


def test_a_stale_connection_is_not_checked(fake, server) -> None:
    """The pool would wait longer after each failed check."""
    checked = []
    with ConnectionPool(fake("works"), LOGIN, min_size=1, check=checked.append, open=True) as pool:
        pool.wait(30)
        server.terminate(server.sessions[0])
        with pool.connection(30) as connection:
            assert checked == [connection]


@pytest.mark.parametrize("source", ["conninfo", "kwargs", "PGHOSTADDR", "PGSERVICE", "service"])
def test_the_address_is_always_that_of_the_member(fake, server, elsewhere, monkeypatch, tmp_path, source):
    (tmp_path / "services").write_text(f"[old]\nhost=127.0.0.9\nhostaddr=127.0.0.9\nport={server.port}\n")
    monkeypatch.setenv("PGSERVICEFILE", str(tmp_path / "services"))
    if source.startswith("PG"):
        monkeypatch.setenv(source, {"PGHOSTADDR": "127.0.0.9", "PGSERVICE": "old"}[source])
    conninfo = LOGIN + {"conninfo": " hostaddr=127.0.0.9", "service": " service=old"}.get(source, "")
    kwargs = {"hostaddr": "127.0.0.9"} if source == "kwargs" else {}
    with ConnectionPool(fake("works"), conninfo, kwargs=kwargs, min_size=1, open=True) as pool:
        pool.wait(5)
        psycopg.connect(pool.route.monitor.select().conninfo, user="app").close()
    assert (len(server.sessions), len(elsewhere.sessions)) == (2, 0)


@pytest.mark.parametrize("source", ["conninfo", "PGHOSTADDR", "PGSERVICE"])
def test_the_async_address_is_always_that_of_the_member(fake, server, elsewhere, monkeypatch, tmp_path, source):
    (tmp_path / "services").write_text(f"[old]\nhostaddr=127.0.0.9\nport={server.port}\n")
    monkeypatch.setenv("PGSERVICEFILE", str(tmp_path / "services"))
    conninfo = LOGIN
    if source == "conninfo":
        conninfo += " hostaddr=127.0.0.9"
    else:
        monkeypatch.setenv(source, {"PGHOSTADDR": "127.0.0.9", "PGSERVICE": "old"}[source])

    async def connect():
        async with AsyncConnectionPool(fake("works", is_async=True), conninfo, min_size=1, open=False) as pool:
            await pool.wait(5)

    asyncio.run(connect())
    assert (len(server.sessions), len(elsewhere.sessions)) == (1, 0)


def test_parameters_can_come_from_a_function(fake, server):
    with ConnectionPool(fake("works"), kwargs=lambda: {"user": "app", "application_name": "made"}, min_size=1, open=True) as pool, \
            pool.connection(5) as connection:
        assert connection.info.get_parameters()["application_name"] == "made"


def test_async_parameters_can_come_from_a_function(fake, server):
    async def parameters():
        return {"user": "app", "application_name": "made"}

    async def connect():
        async with AsyncConnectionPool(fake("works", is_async=True), kwargs=parameters, min_size=1, open=False) as pool, \
                pool.connection(5) as connection:
            return connection.info.get_parameters()["application_name"]

    assert asyncio.run(connect()) == "made"


def test_a_client_of_a_closed_monitor_does_not_wait(fake, server):
    monitor = fake("works")
    with ConnectionPool(monitor, LOGIN, min_size=1, open=True) as pool:
        pool.wait(5)
        lent = pool.getconn()

        def end():
            monitor.close()
            pool.putconn(lent)

        threading.Timer(0.3, end).start()
        start = time.monotonic()
        for _ in range(2):  # The first client is waiting already.
            with pytest.raises(psycopg_pool.PoolTimeout, match="couldn't get a connection: the Monitor"):
                pool.getconn(20)
        assert time.monotonic() - start < 3


def test_an_async_client_of_a_closed_monitor_does_not_wait(fake, server):
    async def connect():
        monitor = fake("works", is_async=True)
        async with AsyncConnectionPool(monitor, LOGIN, min_size=1, open=False) as pool:
            await pool.wait(5)
            await monitor.close()
            with pytest.raises(psycopg_pool.PoolTimeout, match="the Monitor"):
                await pool.getconn(20)

    start = time.monotonic()
    asyncio.run(connect())
    assert time.monotonic() - start < 3


@pytest.mark.parametrize("wait", ["wait", "getconn"])
@pytest.mark.parametrize("seconds", [0, 1.5])
def test_a_wrong_parameter_is_reported_immediately(fake, server, wait, seconds):
    monitor = fake("works")
    reports = []
    monitor.report_error = lambda *arguments, **_: reports.append(arguments)
    with ConnectionPool(monitor, "no_such_option=1", min_size=1, open=True) as pool:
        time.sleep(seconds)  # The pool tries again after one second, then after two more.
        start = time.monotonic()
        with pytest.raises(psycopg_pool.PoolTimeout, match="no_such_option"):
            getattr(pool, wait)(timeout=20)
        assert time.monotonic() - start < 1
    assert not reports  # They would make other pools wait.


def test_a_missing_password_is_reported_immediately(fake, monkeypatch):
    server = Postgres(needs_password=True)
    monkeypatch.setenv("FAKE_PORT", str(server.port))
    monkeypatch.setenv("PGPASSFILE", "/dev/null")
    with ConnectionPool(fake("works"), LOGIN, min_size=1, open=True) as pool:
        start = time.monotonic()
        with pytest.raises(psycopg_pool.PoolTimeout, match="password"):
            pool.getconn(20)
        assert time.monotonic() - start < 1
    server.close()


def test_a_pool_without_a_member_calls_reconnect_failed(fake):
    failed = threading.Event()
    with ConnectionPool(fake("finds_nothing"), LOGIN, min_size=1, open=True, reconnect_timeout=0.5,
                        reconnect_failed=lambda _: failed.set()):
        assert failed.wait(10)


def test_only_the_pool_limits_the_wait(fake):
    with pytest.raises(TypeError, match="wait"):
        ConnectionPool(fake("works"), select={"wait": 5}, open=False)


@pytest.mark.parametrize("closed", ["pool", "monitor"])
def test_closing_cancels_a_waiting_client(fake, closed):
    monitor = fake("finds_nothing")
    with ConnectionPool(monitor, LOGIN, min_size=1, open=True) as pool:
        closing = threading.Timer(0.2, (pool if closed == "pool" else monitor).close)
        closing.start()
        with pytest.raises(psycopg_pool.PoolClosed):
            pool.getconn(60)
        closing.join()
