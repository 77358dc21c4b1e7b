"""Mistakes of the caller, with every pool and a real cluster. They must affect neither other connections nor the primary."""

import asyncio
import concurrent.futures
import contextlib
import sys
import time
import uuid

import pytest
from conftest import REPOSITORY, wait_for

import libpatroni

psycopg = pytest.importorskip("psycopg")
asyncpg = pytest.importorskip("asyncpg")
sqlalchemy = pytest.importorskip("sqlalchemy")
django = pytest.importorskip("django")
pytest.importorskip("psycopg_pool")
sys.path.insert(0, str(REPOSITORY / "tests" / "servers"))

LOGIN = {"user": "postgres", "password": "super-pass", "dbname": "postgres"}
SETUP = """
CREATE TABLE written (n int);
CREATE EXTENSION dblink;
CREATE EXTENSION postgres_fdw;
CREATE SERVER down FOREIGN DATA WRAPPER postgres_fdw OPTIONS (host '127.0.0.1', port '1');
CREATE USER MAPPING FOR postgres SERVER down;
CREATE FOREIGN TABLE remote (n int) SERVER down;
CREATE USER limited PASSWORD 'super-pass' CONNECTION LIMIT 0;
CREATE USER outsider PASSWORD 'super-pass';
"""


@pytest.fixture(scope="module")
def cluster():
    """A primary and a replica of Patroni 4.1, with an etcd."""
    from lab import cluster, parts, workspace
    from lab.etcd import Etcd

    try:
        folder = workspace.Workspace("mistakes")
        etcd = Etcd(folder).start()
        members = cluster.modern_cluster(folder, etcd, size=2)
        members.source = f"etcd3://{etcd.address}"
        members.start()
    except parts.Missing as reason:
        pytest.skip(str(reason))
    primary = members.primary()
    primary.sql(SETUP)
    with open(primary.sql("SHOW hba_file"), "r+", encoding="utf-8") as rules:
        others = rules.read()
        rules.seek(0)
        rules.write("host all outsider all reject\n" + others)
    primary.sql("SELECT pg_reload_conf()")
    yield members
    members.stop()
    etcd.stop()
    folder.remove()


class Psycopg:
    """Each pool lends a function that runs a statement in autocommit mode, and returns its first value."""

    is_async = False

    def __init__(self, monitor, login, _):
        from libpatroni.psycopg_pool import ConnectionPool

        self.pool = ConnectionPool(monitor, kwargs={**login, "autocommit": True}, min_size=2, open=True)

    @contextlib.contextmanager
    def lend(self):
        wait_for(lambda: self.pool.route.last_error or self.pool.get_stats()["pool_available"], 60)
        connection = self.pool.getconn(0.1 if self.pool.route.last_error else 60)
        try:
            yield lambda statement: first_value(connection.execute(statement))
        finally:
            self.pool.putconn(connection)

    def close(self):
        self.pool.close()


def first_value(cursor):
    return cursor.fetchone()[0] if cursor.description else None


def asyncpg_login(login):
    return {{"dbname": "database", "sslmode": "ssl"}.get(name, name): value for name, value in login.items()}


class Asyncpg:
    is_async = True

    def __init__(self, monitor, login, run):
        from libpatroni.asyncpg import create_pool

        async def create():
            return await create_pool(monitor, select={"wait": 2}, min_size=0, max_size=2, **asyncpg_login(login))

        self.run = run
        self.pool = run(create())

    @contextlib.contextmanager
    def lend(self):
        connection = self.run(self.pool.acquire())
        try:
            yield lambda statement: self.run(connection.fetchval(statement))
        finally:
            self.run(self.pool.release(connection))

    def close(self):
        self.run(self.pool.close())


class PsycopgEngine:
    is_async = False
    driver = "psycopg"

    def __init__(self, monitor, login, _):
        from libpatroni.sqlalchemy import follow

        self.engine = sqlalchemy.create_engine(f"postgresql+{self.driver}://", connect_args=login, isolation_level="AUTOCOMMIT")
        follow(self.engine, monitor)

    @contextlib.contextmanager
    def lend(self):
        with self.engine.connect() as connection:
            yield lambda statement: scalar(connection.exec_driver_sql(statement))

    def close(self):
        self.engine.dispose()


def scalar(result):
    return result.scalar() if result.returns_rows else None


class Psycopg2Engine(PsycopgEngine):
    driver = "psycopg2"


class AsyncpgEngine:
    is_async = True

    def __init__(self, monitor, login, run):
        from sqlalchemy.ext.asyncio import create_async_engine

        from libpatroni.sqlalchemy import follow

        self.run = run
        self.engine = create_async_engine("postgresql+asyncpg://", connect_args=asyncpg_login(login), isolation_level="AUTOCOMMIT")
        follow(self.engine, monitor)

    @contextlib.contextmanager
    def lend(self):
        connection = self.run(self.engine.connect())
        try:
            yield lambda statement: scalar(self.run(connection.exec_driver_sql(statement)))
        finally:
            self.run(connection.close())

    def close(self):
        self.run(self.engine.dispose())


class Django:
    """Two connections, as of two threads."""

    is_async = False

    def __init__(self, monitor, login, _):
        from django.conf import settings
        from django.db.utils import ConnectionHandler

        if not settings.configured:
            settings.configure()
            django.setup()
        options = dict(login)
        database = {"ENGINE": "libpatroni.django", "NAME": options.pop("dbname"), "OPTIONS": options, "CONN_MAX_AGE": None, "PATRONI": {}}
        alias = str(uuid.uuid4())  # Each alias is one pool.
        self.idle = [ConnectionHandler({"default": {}, alias: dict(database)})[alias] for _ in range(2)]
        for connection in self.idle:
            connection.monitor = monitor

    @contextlib.contextmanager
    def lend(self):
        def execute(statement):
            with connection.cursor() as cursor:
                cursor.execute(statement)
                return first_value(cursor)

        connection = self.idle.pop()
        connection.close_if_unusable_or_obsolete()
        try:
            yield execute
        finally:
            connection.close_if_unusable_or_obsolete()
            self.idle.append(connection)

    def close(self):
        for connection in self.idle:
            connection.close()


class Client:
    """A Monitor with pools of one kind. `reports` has the errors that would make other connections stale or withdraw the member."""

    def __init__(self, kind, source, patctl, **arguments):
        self.loop = asyncio.new_event_loop()
        self.monitor = (libpatroni.AsyncMonitor if kind.is_async else libpatroni.Monitor)(source, "demo", program=patctl, **arguments)
        self.kind = kind
        self.pools = []
        self.reports = []
        report = self.monitor._follower.report

        def record(selection, sqlstate, generation):
            if not sqlstate or sqlstate.startswith(("08", "57P")) or (sqlstate == "25006" and generation):
                self.reports.append(sqlstate)
            report(selection, sqlstate, generation)

        self.monitor._follower.report = record

    def open(self, **login):
        self.pools.append(self.kind(self.monitor, {**LOGIN, **login}, self.loop.run_until_complete))
        return self.pools[-1]

    def close(self):
        for pool in self.pools:
            pool.close()
        self.monitor._end()
        self.loop.close()


@pytest.fixture(params=[Psycopg, Asyncpg, PsycopgEngine, Psycopg2Engine, AsyncpgEngine, Django])
def client(request, cluster, patctl):
    with contextlib.closing(Client(request.param, cluster.source, patctl)) as made:
        yield made


def sessions(pool):
    with pool.lend() as one, pool.lend() as other:
        return {one("SELECT pg_backend_pid()"), other("SELECT pg_backend_pid()")}


def error_of(pool, *statements):
    with pytest.raises(Exception) as caught, pool.lend() as execute:
        for statement in statements:
            execute(statement)
    return caught.value


@pytest.mark.parametrize(("statement", "message"), [
    ("DO $$BEGIN RAISE 'too few parameters' USING ERRCODE = '08P01'; END$$", "too few parameters"),
    ("DO $$BEGIN RAISE 'the foreign server has stopped' USING ERRCODE = '57P01'; END$$", "has stopped"),
    ("SELECT * FROM remote", "could not connect to server"),
    ("SELECT dblink_connect('host=127.0.0.1 port=1')", "could not establish connection"),
    ("SELECT dblink_exec('missing', 'SELECT 1')", "could not establish connection"),
    ("DO $$BEGIN SET TRANSACTION READ ONLY; INSERT INTO written VALUES (0); END$$", "read-only transaction"),
], ids=["08P01", "57P01", "postgres_fdw", "dblink", "dblink name", "read-only"])
def test_a_failed_statement_closes_no_connection(client, statement, message):
    pool = client.open()
    before = sessions(pool)
    error = error_of(pool, statement)
    assert message in str(error)
    assert client.reports == []
    assert sessions(pool) == before
    assert not libpatroni.is_retryable(error, before_commit=True, idempotent=True)


def test_a_read_only_session_closes_only_itself(client):
    pool = client.open()
    before = sessions(pool)
    assert libpatroni.is_retryable(error_of(pool, "SET default_transaction_read_only = on", "INSERT INTO written VALUES (0)"))
    assert client.reports == []
    assert len(sessions(pool) & before) == 1


def test_a_lost_connection_is_reported(client):
    error = error_of(client.open(), "SELECT pg_terminate_backend(pg_backend_pid())")
    assert client.reports
    assert (libpatroni.is_retryable(error), libpatroni.is_retryable(error, idempotent=True)) == (False, True)


@pytest.mark.parametrize("statement", ["INSERT INTO written VALUES (1)", "SELECT 1 / 0"])
def test_a_returned_connection_has_no_transaction(cluster, client, statement):
    pool = client.open()
    with contextlib.suppress(Exception), pool.lend() as execute:
        execute("BEGIN")
        execute(statement)
    wait_for(lambda: cluster.primary().sql("SELECT count(*) FROM pg_stat_activity WHERE state LIKE 'idle in transaction%'") == "0", 10)
    with pool.lend() as one, pool.lend() as other:
        assert one("SELECT count(*) FROM written") == other("SELECT count(*) FROM written") == 0


@pytest.mark.parametrize("login", [
    {"password": "wrong"}, {"password": None}, {"user": "unknown"}, {"dbname": "unknown"}, {"user": "limited"}, {"user": "outsider"},
    {"sslmode": "require"}], ids=str)
def test_a_rejected_login_is_not_reported(client, login):
    error = error_of(client.open(**login), "SELECT 1")
    assert client.reports == [], error
    assert libpatroni.is_retryable(error) == (login == {"user": "limited"})


def test_errors_that_only_psycopg_has(cluster, patctl):
    with contextlib.closing(Client(Psycopg, cluster.source, patctl)) as client, client.open().pool.connection() as connection:
        with pytest.raises(psycopg.errors.ProtocolViolation) as too_few:
            psycopg.RawCursor(connection).execute("SELECT $1::int, $2::int", [1])
        with pytest.raises(psycopg.OperationalError) as too_many:
            connection.execute("SELECT " + "%s," * 70_000 + "1", [1] * 70_000)
        assert client.reports == []
        assert too_many.value.sqlstate is None
        assert not libpatroni.is_retryable(too_few.value, idempotent=True)
        assert not libpatroni.is_retryable(too_many.value, idempotent=True)


def test_a_cancelled_statement_of_an_engine_is_not_reported(cluster, patctl):
    async def cancel(engine):
        async with engine.connect() as connection:
            await asyncio.wait_for(connection.exec_driver_sql("SELECT pg_sleep(60)"), 0.2)

    with contextlib.closing(Client(AsyncpgEngine, cluster.source, patctl)) as client:
        pool = client.open()
        before = sessions(pool)
        with pytest.raises(asyncio.TimeoutError):
            pool.run(cancel(pool.engine))
        assert client.reports == []
        assert sessions(pool) & before


def test_a_write_on_a_standby_is_reported(cluster, patctl):
    """The pool of a former primary gets the same error."""
    from libpatroni.psycopg_pool import ConnectionPool

    with contextlib.closing(Client(Psycopg, cluster.source, patctl)) as client, \
            ConnectionPool(client.monitor, kwargs=LOGIN, select={"target": "async"}, min_size=1, open=True) as pool:
        with pytest.raises(psycopg.errors.ReadOnlySqlTransaction) as caught, pool.connection() as connection:
            connection.execute("CREATE TABLE other ()")
        assert (client.reports, libpatroni.is_retryable(caught.value)) == (["25006"], True)


def test_a_read_on_a_hung_replica_ends_without_an_option(cluster, patctl):
    from lab import processes
    from test_pools import stopped

    from libpatroni.psycopg_pool import ConnectionPool

    (replica,) = cluster.replicas()
    postmaster = processes.postmaster(replica.data)
    with libpatroni.Monitor(cluster.source, "demo", program=patctl) as monitor:
        monitor.select("async", wait=60)
        with ConnectionPool(monitor, kwargs=LOGIN, select={"target": "replica"}, min_size=1, max_size=1, open=True) as pool:
            pool.wait()
            with stopped([postmaster, *processes.descendants(postmaster)]):
                start = time.monotonic()
                with pytest.raises(psycopg.OperationalError, match="is not responding") as caught, pool.connection() as connection:
                    connection.execute("SELECT 1")
                print(f"the read ended after {time.monotonic() - start:.1f} s")
                assert libpatroni.is_retryable(caught.value, idempotent=True)
                with pool.connection() as connection:
                    assert connection.execute("SELECT pg_is_in_recovery()").fetchone() == (False,)
        assert monitor.select("async", wait=60).member.name == replica.name


def test_a_wrong_password_ends_the_wait_unless_the_pool_has_connections(cluster, patctl):
    from psycopg_pool import PoolTimeout

    from libpatroni.psycopg_pool import ConnectionPool

    cluster.primary().sql("CREATE USER rotated PASSWORD 'old'")
    login = "dbname=postgres user=rotated password=old"
    with libpatroni.Monitor(cluster.source, "demo", program=patctl) as monitor:
        with ConnectionPool(monitor, login, min_size=1, max_size=2, open=True) as pool:
            pool.wait(60)
            cluster.primary().sql("ALTER USER rotated PASSWORD 'new'")
            with pool.connection(), concurrent.futures.ThreadPoolExecutor() as threads:
                waiting = threads.submit(pool.getconn, 60)
                wait_for(lambda: pool.route.last_error, 60)
                cluster.primary().sql("ALTER USER rotated PASSWORD 'old'")
                pool.putconn(waiting.result())
        with ConnectionPool(monitor, login + "er", min_size=1, open=True) as pool, \
                pytest.raises(PoolTimeout, match=r"get a connection: .*authentication failed"):
            start = time.monotonic()
            pool.getconn(120)
        assert time.monotonic() - start < 120
