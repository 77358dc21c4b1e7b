"""Connection pools with a real cluster. The last tests write numbered rows while the primary is killed, and check that no acknowledged row is lost.

The cluster uses synchronous mode. Otherwise the last rows would be lost with the server, regardless of the client.
"""

import asyncio
import concurrent.futures
import contextlib
import functools
import itertools
import os
import signal
import sys
import threading
import time

import pytest
from conftest import REPOSITORY, example, wait_for

import libpatroni
from libpatroni.testing import FakeCluster

psycopg = pytest.importorskip("psycopg")
psycopg_pool = pytest.importorskip("psycopg_pool")
asyncpg = pytest.importorskip("asyncpg")
sqlalchemy = pytest.importorskip("sqlalchemy")
sys.path.insert(0, str(REPOSITORY / "tests" / "servers"))

LOGIN = "user=postgres password=super-pass dbname=postgres"
URL = "postgresql+{}://postgres:super-pass@/postgres"
DSN = "postgresql://postgres:super-pass@/postgres"
#: The pool of psycopg, engines of SQLAlchemy, the pool of asyncpg, and an engine with asyncpg.
DRIVERS = ["pool", "psycopg", "psycopg2", "asyncpg", "asyncpg engine"]
INSERT = "INSERT INTO written VALUES ('{}', {})"


@pytest.fixture(scope="module")
def cluster():
    """Three members of Patroni 4.1 with an etcd."""
    from lab import cluster, parts, workspace
    from lab.etcd import Etcd

    try:
        folder = workspace.Workspace("python")
        etcd = Etcd(folder).start()
        members = cluster.modern_cluster(folder, etcd, dcs_extra="    synchronous_mode: true")
        members.source = f"etcd3://{etcd.address}"
        members.start()
    except parts.Missing as reason:
        pytest.skip(str(reason))
    members.primary().sql("CREATE TABLE written (writer text, n int)")
    yield members
    members.stop()
    etcd.stop()
    folder.remove()


@pytest.fixture
def monitor(cluster, patctl):
    with libpatroni.Monitor(cluster.source, "demo", program=patctl) as made:
        yield made


def test_reads_go_to_replicas(monitor):
    from libpatroni.psycopg_pool import ConnectionPool

    monitor.select("replica", or_primary=False, wait=120)  # Until Patroni has published a stream, reads go to the primary.
    with ConnectionPool(monitor, LOGIN, select={"target": "replica"}, open=True) as pool, pool.connection() as connection:
        assert connection.execute("SELECT pg_is_in_recovery()").fetchone() == (True,)


def test_a_wrong_password_causes_no_failover(monitor):
    from libpatroni.psycopg_pool import ConnectionPool

    events = monitor.events()
    assert next(events).kind == "current"
    with ConnectionPool(monitor, "user=postgres password=wrong dbname=postgres", min_size=1, open=True) as pool, \
            pytest.raises(Exception, match="couldn't get a connection"), pool.connection(timeout=2):
        pass
    monitor.close()
    assert "not_writable" not in [event.kind for event in events]


def test_a_pool_can_be_closed_while_it_waits(monitor):
    from libpatroni.psycopg_pool import ConnectionPool

    pool = ConnectionPool(monitor, LOGIN, select={"names": ["nosuch"]}, open=True)
    time.sleep(0.5)
    start = time.monotonic()
    pool.close()
    assert time.monotonic() - start < 3


def test_a_pool_timeout_has_the_reason(simulator, patctl):
    from libpatroni.psycopg_pool import ConnectionPool

    with libpatroni.Monitor(simulator.source, "demo", program=patctl) as monitor, \
            ConnectionPool(monitor, LOGIN, select={"names": ["nosuch"]}, open=True) as pool:
        for wait in (pool.getconn, pool.wait):
            with pytest.raises(psycopg_pool.PoolTimeout, match="pg1"):
                wait(timeout=2)


def test_wrong_arguments_are_reported(simulator, patctl):
    from sqlalchemy.ext.asyncio import create_async_engine

    from libpatroni.psycopg_pool import AsyncConnectionPool, ConnectionPool
    from libpatroni.sqlalchemy import follow

    engine = create_async_engine(URL.format("psycopg"))
    with libpatroni.Monitor(simulator.source, "demo", program=patctl) as monitor:
        for make in (lambda: AsyncConnectionPool(monitor, LOGIN, open=False), lambda: follow(engine, monitor)):
            with pytest.raises(TypeError, match="AsyncMonitor"):
                make()
        with pytest.raises(TypeError, match="targt"):
            ConnectionPool(monitor, LOGIN, select={"targt": "replica"}, open=False)
        with ConnectionPool(monitor, LOGIN, select={"target": "replicas"}, open=True) as pool, \
                pytest.raises(psycopg_pool.PoolTimeout, match="target"):
            pool.getconn(timeout=1)
        engine = sqlalchemy.create_engine(URL.format("psycopg"))
        follow(engine, monitor, names=["nosuch"], wait=0.2)
        with pytest.raises(sqlalchemy.exc.OperationalError, match="pg1"):
            engine.connect()


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
@pytest.mark.parametrize("driver", ["psycopg", "psycopg2"])
def test_a_fork_keeps_the_session_of_the_parent(monitor, driver):
    from libpatroni.sqlalchemy import follow

    engine = sqlalchemy.create_engine(URL.format(driver))
    follow(engine, monitor)

    def session():
        with engine.connect() as connection:
            return connection.scalar(sqlalchemy.text("SELECT pg_backend_pid()"))

    own = session()
    child = os.fork()
    if not child:
        code = 1
        try:
            code = 0 if session() != own else 2
            monitor.close()
        finally:
            os._exit(code)
    assert os.waitpid(child, 0)[1] == 0
    assert session() == own
    engine.dispose()


def test_a_shutdown_interrupts_no_transaction(cluster, monitor):
    """PostgreSQL ends all sessions seconds before its Patroni releases the leader lock."""
    from libpatroni.psycopg_pool import ConnectionPool
    from libpatroni.sqlalchemy import follow

    monitor.select("sync")  # Otherwise no member can be promoted.
    primary = cluster.primary()
    engines = [sqlalchemy.create_engine(URL.format(driver), pool_size=3) for driver in ("psycopg", "psycopg2")]
    with ConnectionPool(monitor, LOGIN, min_size=3, open=True) as pool:
        pool.wait()
        for engine in engines:
            follow(engine, monitor)
            for connection in [engine.connect() for _ in range(3)]:
                connection.close()
        with pool.connection() as last:
            pass
        primary.signal(signal.SIGTERM)
        while last.guard.is_current:
            time.sleep(0.01)
        time.sleep(0.3)  # The other sessions end within milliseconds.
        assert monitor.cluster().lock_holder.postgres.port == last.guard.selection.port
        for engine in engines:
            with engine.begin() as connection:
                connection.execute(sqlalchemy.text(INSERT.format(engine.driver, 1)))
        with pool.connection() as connection:
            connection.execute(INSERT.format("pool", 1))
    for engine in engines:
        engine.dispose()
    primary.kill()
    primary.resume()
    cluster.wait_until_healthy()


def test_a_terminated_session_does_not_affect_the_others(monitor):
    """An administrator has terminated a session. Its error is the same as after a shutdown."""
    from libpatroni.psycopg_pool import ConnectionPool

    with ConnectionPool(monitor, LOGIN, min_size=4, open=True) as pool:
        pool.wait()

        def sessions():
            lent = [pool.getconn() for _ in range(4)]
            for connection in lent:
                pool.putconn(connection)
            return {connection.info.backend_pid for connection in lent}

        before = sessions()
        with pytest.raises(psycopg.errors.AdminShutdown), pool.connection() as connection:
            ended = connection.info.backend_pid
            connection.execute("SELECT pg_terminate_backend(pg_backend_pid())")
        time.sleep(0.5)  # until the Monitor has the report
        assert before - sessions() == {ended}


@pytest.fixture
def run_by(cluster, monitor, patctl):
    """Returns a function that runs a statement in a transaction, with one of DRIVERS."""
    from sqlalchemy.ext.asyncio import create_async_engine

    from libpatroni.asyncpg import create_pool
    from libpatroni.psycopg_pool import ConnectionPool
    from libpatroni.sqlalchemy import follow

    async def by_async_engine(statement, login):
        async with libpatroni.AsyncMonitor(cluster.source, "demo", program=patctl) as own:
            engine = create_async_engine(URL.format("asyncpg"), connect_args=login, poolclass=sqlalchemy.NullPool)
            follow(engine, own)
            async with engine.begin() as connection:
                await connection.execute(sqlalchemy.text(statement))

    async def by_asyncpg(statement, login):
        async with libpatroni.AsyncMonitor(cluster.source, "demo", program=patctl) as own, \
                create_pool(own, DSN, select={"wait": 2}, min_size=1, **login) as pool, pool.acquire() as connection, connection.transaction():
            await connection.execute(statement)

    def run(driver, statement, user="postgres", password="super-pass"):
        login = {"user": user, "password": password}
        if driver.startswith("asyncpg"):
            asyncio.run((by_asyncpg if driver == "asyncpg" else by_async_engine)(statement, login))
        elif driver == "pool":
            with ConnectionPool(monitor, LOGIN, kwargs=login, min_size=1, open=True) as pool:
                while not pool.route.last_error and not pool.get_stats()["pool_available"]:
                    time.sleep(0.01)
                with pool.connection(timeout=1) as connection:
                    connection.execute(statement)
        else:
            engine = sqlalchemy.create_engine(URL.format(driver), connect_args=login, poolclass=sqlalchemy.NullPool)
            follow(engine, monitor)
            with engine.begin() as connection:
                connection.execute(sqlalchemy.text(statement))

    return run


def verdicts(run, *arguments):
    """Returns `is_retryable` for the error of a function: without arguments, and for an idempotent transaction."""
    with pytest.raises(Exception) as caught:
        run(*arguments)
    return libpatroni.is_retryable(caught.value), libpatroni.is_retryable(caught.value, idempotent=True)


@pytest.mark.parametrize("driver", DRIVERS)
def test_which_errors_are_retryable(run_by, driver):
    assert verdicts(run_by, driver, "SELECT 1 / 0") == (False, False)
    assert verdicts(run_by, driver, "DO $$BEGIN RAISE serialization_failure; END$$") == (True, True)
    assert verdicts(run_by, driver, "SELECT pg_terminate_backend(pg_backend_pid())") == (False, True)


@pytest.mark.parametrize("driver", DRIVERS)
def test_a_rejected_login_and_a_full_server_are_no_outage(cluster, monitor, run_by, driver):
    cluster.primary().sql("DROP USER IF EXISTS limited, disabled; CREATE USER limited PASSWORD 'p' CONNECTION LIMIT 0; CREATE USER disabled PASSWORD 'p' NOLOGIN")
    selection = monitor.select()
    events = monitor.events()
    assert verdicts(run_by, driver, "SELECT 1", "postgres", "wrong") == (False, False)
    assert verdicts(run_by, driver, "SELECT 1", "disabled", "p") == (False, False)
    assert verdicts(run_by, driver, "SELECT 1", "limited", "p") == (True, True)
    assert monitor.is_current(selection)
    monitor.close()
    assert "not_writable" not in [event.kind for event in events]


def test_an_interrupted_commit_is_not_retryable(cluster, monitor, run_by):
    """The sessions are terminated while their commits wait for the synchronous replica. The rows are committed nevertheless."""
    from lab import processes

    name = monitor.select("sync").member.name
    primary, replica = cluster.primary(), next(one for one in cluster.members if one.name == name)
    waiting = "FROM pg_stat_activity WHERE wait_event = 'SyncRep'"
    receivers = [pid for pid in processes.descendants(processes.postmaster(replica.data)) if "walreceiver" in processes.command_line(pid)]
    with concurrent.futures.ThreadPoolExecutor(len(DRIVERS)) as threads, stopped(receivers):
        results = threads.map(lambda driver: verdicts(run_by, driver, INSERT.format("in doubt", 1)), DRIVERS)
        wait_for(lambda: int(primary.sql(f"SELECT count(*) {waiting}")) == len(DRIVERS), 20)
        primary.sql(f"SELECT pg_terminate_backend(pid) {waiting}")
        assert list(results) == [(False, True)] * len(DRIVERS)
    assert int(primary.sql("SELECT count(*) FROM written WHERE writer = 'in doubt'")) == len(DRIVERS)


@contextlib.contextmanager
def stopped(pids):
    """Within the context the processes are stopped, and their connections stay open."""
    try:
        for pid in pids:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGSTOP)
        yield
    finally:
        for pid in pids:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGCONT)


def test_a_read_on_a_hung_host_ends(cluster, patctl):
    from lab import processes

    from libpatroni.psycopg_pool import ConnectionPool

    with libpatroni.Monitor(cluster.source, "demo", program=patctl, hung_read_limit=2) as monitor:
        name = monitor.select("async").member.name
        replica = next(one for one in cluster.members if one.name == name)
        with ConnectionPool(monitor, LOGIN, select={"target": "replica", "names": [name]}, min_size=1, open=True) as pool, \
                concurrent.futures.ThreadPoolExecutor(1) as threads, pool.connection() as connection:
            connection.execute("SELECT pg_sleep(2.5)")  # The limit does not apply to a healthy server.
            postmaster = processes.postmaster(replica.data)
            with stopped([replica._process.pid, postmaster, *processes.descendants(postmaster)]):
                error = threads.submit(connection.execute, "SELECT 1").exception(timeout=3.5)
            assert f"{name} is not responding" in str(error)
            assert libpatroni.is_retryable(error, idempotent=True)


def test_asyncpg_reads_from_replicas_and_reports_errors(cluster, patctl):
    from libpatroni.asyncpg import create_pool

    async def use():
        async with libpatroni.AsyncMonitor(cluster.source, "demo", program=patctl) as monitor:
            async with create_pool(monitor, DSN, select={"target": "replica", "or_primary": False}, min_size=1) as pool:
                assert await pool.fetchval("SELECT pg_is_in_recovery()")
            async with create_pool(monitor, DSN, min_size=1, max_size=1, server_settings={"default_transaction_read_only": "on"}) as pool:
                session = await pool.fetchval("SELECT pg_backend_pid()")
                with pytest.raises(asyncpg.ReadOnlySQLTransactionError):
                    await pool.fetch(INSERT.format("read-only", 1))
                await asyncio.sleep(0.5)  # until the Monitor has the report
                assert await pool.fetchval("SELECT pg_backend_pid()") != session

    asyncio.run(use())


@pytest.fixture
def fake_cluster(cluster, monitor, monkeypatch):
    """Its members have the address of the real primary, which has the user, database and table of the examples in README.md."""
    primary = monitor.select()
    monkeypatch.setenv("PGPASSWORD", "app-pass")
    with psycopg.connect(f"{primary.conninfo} {LOGIN}", autocommit=True) as connection:
        if not connection.execute("SELECT 1 FROM pg_roles WHERE rolname = 'app'").fetchone():
            connection.execute("CREATE USER app PASSWORD 'app-pass'")
            connection.execute("CREATE DATABASE shop OWNER app")
    with psycopg.connect(f"{primary.conninfo} dbname=shop user=app") as connection:
        connection.execute("DROP TABLE IF EXISTS visits; CREATE TABLE visits (id serial)")
    with FakeCluster(scope="batman", address=(primary.host, primary.port)) as made:
        yield made


def test_the_example_for_fastapi(fake_cluster):
    client = pytest.importorskip("fastapi.testclient")
    names = {}
    exec(example("FastAPI").replace("etcd3://10.0.0.1", fake_cluster.source), names)  # noqa: S102
    with client.TestClient(names["app"]) as site:
        assert site.post("/visits").json() == 1
        fake_cluster.fail_over()
        assert site.post("/visits").json() == 2


def test_django(cluster, fake_cluster, monkeypatch):
    django = pytest.importorskip("django")
    from django.conf import settings
    from django.core.signals import request_started
    from django.db import InternalError, OperationalError, connection, connections

    names = {}
    exec(example("DATABASES").replace("etcd3://10.0.0.1", fake_cluster.source), names)  # noqa: S102
    for database in names["DATABASES"].values():  # test_django_pool.py has the pool.
        database.update(OPTIONS={}, CONN_MAX_AGE=600)
    if not settings.configured:  # monkeypatch inspects the settings.
        settings.configure()
    monkeypatch.setattr(settings, "_wrapped", django.utils.functional.empty)  # Other tests configure Django too.
    settings.configure(DATABASES={**names["DATABASES"], "wrong": {"ENGINE": "libpatroni.django", "NAME": "app", "PATRONI": {"url": "x"}}})
    django.setup()

    def session(statement="SELECT pg_backend_pid()"):
        with connection.cursor() as cursor:
            cursor.execute(statement)
            return cursor.fetchone()[0], connection.guard.selection.member.name

    def request():
        request_started.send(None)
        return session()

    with pytest.raises(django.core.exceptions.ImproperlyConfigured, match="source"):
        connections["wrong"].cursor()
    with connection.monitor as monitor:
        assert connections["replica"].monitor is monitor
        assert connections["replica"].select_member().member.name == "pg2"
        assert request() == request()
        monkeypatch.setenv("PGHOSTADDR", "127.0.0.9")
        monkeypatch.setenv("PATH", f"{cluster.primary().programs}:{os.environ['PATH']}")
        connection.client.runshell(["-c", "SELECT 1"])
        fake_cluster.fail_over("pg2")
        assert request()[1] == "pg2"
        fake_cluster.fail_over("pg3")
        with pytest.raises(OperationalError, match="writes to pg2 could be lost") as caught:  # within a request
            session()
        assert (libpatroni.is_retryable(caught.value), libpatroni.is_retryable(caught.value, idempotent=True)) == (False, True)
        assert request()[1] == "pg3"

        reports = []
        monkeypatch.setattr(monitor, "report_error", lambda selection, sqlstate, **_: reports.append(sqlstate))
        session("SELECT set_config('default_transaction_read_only', 'on', false)")
        with pytest.raises(InternalError) as caught:
            session("INSERT INTO visits DEFAULT VALUES")
        assert (reports, libpatroni.is_retryable(caught.value)) == (["25006"], True)
        connection.close()


def test_a_typed_switchover(cluster, monitor, tmp_path):
    (tmp_path / "password").write_text("s3cret")
    candidate = monitor.select("sync").member.name
    with pytest.raises(libpatroni.ChangeError) as caught:
        monitor.switchover(candidate)
    assert caught.value.kind == "rejected"
    outcome = monitor.switchover(candidate, api_user="admin", api_password_file=tmp_path / "password")
    assert outcome.new_leader == cluster.primary().name == candidate
    cluster.wait_until_healthy()
    wait_for(lambda: [entry.new_leader for entry in monitor.history().entries[-1:]] == [candidate], 60)
    assert monitor.config().synchronous_mode == "on"
    monitor.select("sync")  # for the next test


def test_the_example_repeats_an_interrupted_transaction(fake_cluster):
    from libpatroni.psycopg_pool import Connection, ConnectionPool

    class Interrupted(Connection):
        def execute(self, *arguments):
            if fake_cluster.primary == "pg1":
                fake_cluster.fail_over()
            return super().execute(*arguments)

    with libpatroni.Monitor(fake_cluster.source) as monitor, \
            ConnectionPool(monitor, "dbname=shop user=app", connection_class=Interrupted, min_size=1, open=True) as pool:
        names = {"pool": pool}
        exec(example("run_transaction(pool"), names)  # noqa: S102
        with pool.connection() as connection:
            assert (fake_cluster.primary, connection.execute("SELECT id FROM visits").fetchall()) == ("pg2", [(names["visit"],)])


class Writers:
    """Write until the end, and record the acknowledged rows."""

    def __init__(self):
        self.written = {}
        self.errors = {}
        self.stopped = threading.Event()

    def write(self, name, insert):
        written, errors = self.written.setdefault(name, []), self.errors.setdefault(name, [])
        number = 0
        while not self.stopped.is_set():
            number += 1
            try:
                insert(INSERT.format(name, number))
                written.append((time.monotonic(), number))
            except Exception as error:  # noqa: BLE001  A pool can raise any exception.
                errors.append(error)
            time.sleep(0.01)

    async def write_async(self, name, insert):
        written, errors = self.written.setdefault(name, []), self.errors.setdefault(name, [])
        number = 0
        while not self.stopped.is_set():
            number += 1
            try:
                await insert(INSERT.format(name, number))
                written.append((time.monotonic(), number))
            except Exception as error:  # noqa: BLE001
                errors.append(error)
            await asyncio.sleep(0.01)


def with_pool(writers, source, patctl):
    from libpatroni.psycopg_pool import ConnectionPool

    with libpatroni.Monitor(source, "demo", program=patctl) as monitor, ConnectionPool(monitor, LOGIN, min_size=2, open=True) as pool:

        def insert(statement):
            with pool.connection() as connection:
                connection.execute(statement)

        writers.write("pool", insert)


def with_engine(writers, source, patctl, driver):
    from libpatroni.sqlalchemy import follow

    engine = sqlalchemy.create_engine(URL.format(driver))
    with libpatroni.Monitor(source, "demo", program=patctl) as monitor:
        follow(engine, monitor)

        def insert(statement):
            with engine.begin() as connection:
                connection.execute(sqlalchemy.text(statement))

        writers.write(driver, insert)
        engine.dispose()


async def with_async(writers, source, patctl):
    from sqlalchemy.ext.asyncio import create_async_engine

    from libpatroni.asyncpg import create_pool
    from libpatroni.psycopg_pool import AsyncConnectionPool
    from libpatroni.sqlalchemy import follow

    engines = [create_async_engine(URL.format(driver)) for driver in ("psycopg", "asyncpg")]
    async with libpatroni.AsyncMonitor(source, "demo", program=patctl) as monitor, \
            AsyncConnectionPool(monitor, LOGIN, min_size=2, open=False) as pool, create_pool(monitor, DSN, min_size=2) as of_asyncpg:
        for engine in engines:
            follow(engine, monitor)

        async def insert(statement):
            async with pool.connection() as connection:
                await connection.execute(statement)

        async def insert_by_engine(engine, statement):
            async with engine.begin() as connection:
                await connection.execute(sqlalchemy.text(statement))

        async def insert_by_asyncpg(statement):
            async with of_asyncpg.acquire() as connection, connection.transaction():
                await connection.execute(statement)

        await asyncio.gather(writers.write_async("async pool", insert), writers.write_async("asyncpg", insert_by_asyncpg),
                             *(writers.write_async(f"async engine {one.driver}", functools.partial(insert_by_engine, one)) for one in engines))
        for engine in engines:
            await engine.dispose()


def kill(member):
    """Like a crash of the host."""
    member.kill()


def kill_patroni(member):
    """PostgreSQL continues. Statements there wait indefinitely unless the connection is closed."""
    member.signal(signal.SIGKILL)


@pytest.mark.parametrize("end", [kill_patroni, kill])
def test_no_acknowledged_row_is_lost(cluster, patctl, end):
    primary = cluster.primary()
    primary.sql("TRUNCATE written")
    writers = Writers()
    threads = [threading.Thread(target=with_pool, args=(writers, cluster.source, patctl)),
               threading.Thread(target=with_engine, args=(writers, cluster.source, patctl, "psycopg")),
               threading.Thread(target=with_engine, args=(writers, cluster.source, patctl, "psycopg2")),
               threading.Thread(target=lambda: asyncio.run(with_async(writers, cluster.source, patctl)))]
    for thread in threads:
        thread.start()
    try:
        time.sleep(3)
        killed = time.monotonic()
        end(primary)
        deadline = killed + 60
        while time.monotonic() < deadline and not any(one.is_primary() for one in cluster.members if one is not primary):
            time.sleep(0.1)
        promoted = time.monotonic()
        time.sleep(5)
    finally:
        writers.stopped.set()
        for thread in threads:
            thread.join(30)
    new = next(one for one in cluster.members if one is not primary and one.is_primary())
    for name, written in writers.written.items():
        found = {int(row) for row in new.sql(f"SELECT n FROM written WHERE writer = '{name}'").split()}
        acknowledged = {number for _, number in written}
        waited = max(later[0] - one[0] for one, later in itertools.pairwise(written))
        print(f"{name}: {len(acknowledged)} rows, nothing for {waited:.1f} s, errors: {writers.errors[name]}")
        assert acknowledged <= found, f"{name}: lost {sorted(acknowledged - found)}"
        assert written[-1][0] > promoted + 2, f"{name} does not write after the failover: {writers.errors[name][-3:]}"
        assert all(libpatroni.is_retryable(error, idempotent=True) for error in writers.errors[name]), writers.errors[name]
    assert len(writers.written) == 7
    primary.kill()  # The next test uses the other two members.
