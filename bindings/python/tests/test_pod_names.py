"""A member whose host name does not resolve here. patctl adds the IP address of its pod."""

import asyncio

import pytest
from postgres import Postgres

POD = "demo-0.invalid"


@pytest.fixture
def server(monkeypatch):
    made = Postgres()
    monkeypatch.setenv("FAKE_PORT", str(made.port))
    monkeypatch.setenv("FAKE_POD", POD)
    yield made
    made.close()


def test_libpq_gets_the_name_and_the_address(fake, server):
    psycopg = pytest.importorskip("psycopg")
    selection = fake("works").select()
    for connection in (psycopg.connect(selection.conninfo, user="app"), psycopg.connect(**selection.parameters, user="app")):
        assert (connection.info.host, connection.info.hostaddr) == (POD, "127.0.0.1")
        connection.close()


@pytest.mark.parametrize("driver", ["psycopg", "psycopg2"])
def test_sqlalchemy(fake, server, driver):
    sqlalchemy = pytest.importorskip("sqlalchemy")
    from libpatroni.sqlalchemy import follow

    engine = sqlalchemy.create_engine(f"postgresql+{driver}://app@/app", _initialize=False, use_native_hstore=False)
    follow(engine, fake("works"))
    engine.raw_connection().close()
    engine.dispose()
    assert len(server.sessions) == 1


def test_asyncpg(fake, server):
    pytest.importorskip("asyncpg")
    from libpatroni.asyncpg import create_pool

    async def connect():
        pool = await create_pool(fake("works", is_async=True), user="app", min_size=1, max_size=1)
        pool.terminate()

    asyncio.run(connect())
    assert len(server.sessions) == 1
