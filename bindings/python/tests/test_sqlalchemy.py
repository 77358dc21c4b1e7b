"""SQLAlchemy engines with a simulated server."""

import asyncio
import time

import pytest
from postgres import Postgres

sqlalchemy = pytest.importorskip("sqlalchemy")
pytest.importorskip("psycopg")
pytest.importorskip("psycopg2")

from sqlalchemy.ext.asyncio import create_async_engine

from libpatroni.sqlalchemy import follow

DRIVERS = ["psycopg", "psycopg2"]
#: The fake server answers no query.
WITHOUT_QUERIES = {"_initialize": False, "use_native_hstore": False}


@pytest.fixture
def server(monkeypatch):
    made = Postgres()
    monkeypatch.setenv("FAKE_PORT", str(made.port))
    yield made
    made.close()


@pytest.mark.parametrize("driver", DRIVERS)
def test_lends_no_connection_that_the_server_has_closed(fake, server, driver):
    engine = sqlalchemy.create_engine(f"postgresql+{driver}://app@/app", **WITHOUT_QUERIES)
    follow(engine, fake("works"))
    engine.raw_connection().close()
    server.notify(server.sessions[0])
    time.sleep(0.1)
    engine.raw_connection().close()
    assert len(server.sessions) == 1
    server.terminate(server.sessions[0])
    time.sleep(0.1)
    lent = engine.raw_connection()
    assert len(server.sessions) == 2
    lent.close()
    engine.dispose()


@pytest.mark.parametrize("driver", DRIVERS)
@pytest.mark.parametrize("source", ["URL", "connect_args", "PGHOSTADDR", "PGSERVICE", "service"])
def test_the_address_is_always_that_of_the_member(fake, server, monkeypatch, tmp_path, driver, source):
    elsewhere = Postgres("127.0.0.9", server.port)
    (tmp_path / "services").write_text(f"[old]\nhost=127.0.0.9\nhostaddr=127.0.0.9\nport={server.port}\n")
    monkeypatch.setenv("PGSERVICEFILE", str(tmp_path / "services"))
    if source.startswith("PG"):
        monkeypatch.setenv(source, {"PGHOSTADDR": "127.0.0.9", "PGSERVICE": "old"}[source])
    url = f"postgresql+{driver}://app@/app" + {"URL": "?hostaddr=127.0.0.9", "service": "?service=old"}.get(source, "")
    more = {"connect_args": {"hostaddr": "127.0.0.9"}} if source == "connect_args" else {}
    engine = sqlalchemy.create_engine(url, **WITHOUT_QUERIES, **more)
    follow(engine, fake("works"))
    engine.raw_connection().close()
    engine.dispose()
    elsewhere.close()
    assert (len(server.sessions), len(elsewhere.sessions)) == (1, 0)


def test_an_engine_that_opens_its_own_connections_is_refused(fake):
    monitor = fake("works")
    own = sqlalchemy.create_engine("postgresql+psycopg://", creator=lambda: None)
    pool = sqlalchemy.create_engine("postgresql+psycopg://", pool=sqlalchemy.QueuePool(lambda: None))
    for engine in (own, pool):
        with pytest.raises(TypeError, match="creator="):
            follow(engine, monitor)


def test_an_async_engine_that_opens_its_own_connections_is_refused(fake):
    async def connect():
        return None

    monitor = fake("works", is_async=True)
    follow(create_async_engine("postgresql+psycopg://"), monitor)
    with pytest.raises(TypeError, match="creator="):
        follow(create_async_engine("postgresql+psycopg://", async_creator=connect), monitor)
    asyncio.run(monitor.close())


@pytest.mark.parametrize("driver", DRIVERS)
def test_the_error_has_the_reason_for_a_closed_connection(fake, server, driver):
    engine = sqlalchemy.create_engine(f"postgresql+{driver}://app@/app", **WITHOUT_QUERIES)
    monitor = fake("works")
    follow(engine, monitor)
    connection = engine.connect()
    monitor.report_error(monitor.select(), "57P01")  # The fake patctl closes connections in use then.
    with pytest.raises(sqlalchemy.exc.OperationalError, match="writes to pg1 could be lost"):
        connection.execute(sqlalchemy.text("SELECT 1"))
    connection.close()
    engine.dispose()
