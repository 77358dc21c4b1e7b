"""Every pool checks the server of a new connection, with real servers."""

import concurrent.futures
import contextlib
import functools
import threading

import pytest
import test_statement_errors as pools
from conftest import wait_for
from postgres import Postgres
from test_statement_errors import LOGIN, Client, error_of, psycopg

from libpatroni import Monitor, PatroniError, is_retryable
from libpatroni.identity import read_identifier
from libpatroni.psycopg_pool import AsyncConnectionPool, ConnectionPool
from libpatroni.sqlalchemy import follow

NAME = "SELECT current_setting('cluster_name')"


class AsyncPsycopg:
    is_async = True

    def __init__(self, monitor, login, run):
        self.run = run
        self.pool = AsyncConnectionPool(monitor, kwargs=login, min_size=1, open=False)
        run(self.pool.open())

    @contextlib.contextmanager
    def lend(self):
        connection = self.run(self.pool.getconn(30))
        assert connection.info.transaction_status == psycopg.pq.TransactionStatus.IDLE
        assert connection.autocommit == self.pool.kwargs.get("autocommit", False)
        try:
            yield lambda statement: self.run(self.run(connection.execute(statement)).fetchone())[0]
        finally:
            self.run(self.pool.putconn(connection))

    def close(self):
        self.run(self.pool.close())


KINDS = [pools.Psycopg, AsyncPsycopg, pools.Asyncpg, pools.PsycopgEngine, pools.Psycopg2Engine, pools.AsyncpgEngine, pools.Django]


@pytest.fixture(scope="module")
def primary():
    from lab import cluster, parts, workspace
    from lab.etcd import Etcd

    try:
        folder = workspace.Workspace("identity")
        etcd = Etcd(folder).start()
        members = cluster.modern_cluster(folder, etcd, size=1, dcs_extra="    ttl: 900\n").start()
    except parts.Missing as reason:
        pytest.skip(str(reason))
    member = members.primary()
    member.source = f"etcd3://{etcd.address}"
    member.sql("CREATE USER refused PASSWORD 'super-pass'; REVOKE EXECUTE ON FUNCTION pg_control_system FROM PUBLIC")
    yield member
    members.stop()
    etcd.stop()
    folder.remove()


@pytest.fixture(params=KINDS)
def client(request, primary, patctl):
    with contextlib.closing(Client(request.param, primary.source, patctl)) as made:
        yield made


def name_of(pool):
    with pool.lend() as execute:
        return execute(NAME)


def record_identifiers(monitor):
    identifiers, check = set(), monitor._follower.is_expected_server
    monitor._follower.is_expected_server = lambda selection, identifier: identifiers.add(identifier) or check(selection, identifier)
    return identifiers


def record_questions(monitor):
    asked, send = [], monitor._follower.send
    monitor._follower.send = lambda request: asked.append(request._fields["ask"]) or send(request)
    return asked


def test_the_expected_server_needs_no_question(client):
    asked = record_questions(client.monitor)
    assert name_of(client.open()) == "demo"
    assert set(asked) == {"select"}


def test_a_new_connection_needs_no_question_and_no_thread(primary, patctl, monkeypatch):
    engine = pools.sqlalchemy.create_engine("postgresql+psycopg://", connect_args=LOGIN, poolclass=pools.sqlalchemy.NullPool)
    with Monitor(primary.source, program=patctl) as monitor:
        follow(engine, monitor)
        engine.connect().close()
        asked = record_questions(monitor)
        monkeypatch.delattr(threading.Thread, "start")
        for _ in range(50):
            engine.connect().close()
    assert len(asked) < 10  # It asks while a line of patctl is unread.


def test_the_query_ends_when_the_monitor_is_closed(simulator, patctl):
    with contextlib.closing(Postgres()) as hung, concurrent.futures.ThreadPoolExecutor(1) as thread, \
            contextlib.closing(Client(pools.PsycopgEngine, simulator.source, patctl, addresses={"pg1": f"127.0.0.1:{hung.port}"})) as client:
        attempt = thread.submit(error_of, client.open(), NAME)
        wait_for(lambda: client.monitor._follower.deadlines._pending, 30)
        client.monitor.close()
        assert "the Monitor was closed" in str(attempt.result())


def test_a_server_may_refuse_the_query(client):
    identifiers = record_identifiers(client.monitor)
    assert name_of(client.open(user="refused")) == "demo"
    assert (identifiers, client.reports) == ({""}, [])


@pytest.mark.parametrize("kind", KINDS)
def test_the_query_has_a_time_limit(kind, simulator, patctl, monkeypatch):
    monkeypatch.setattr("libpatroni.sqlalchemy.WAIT", 1)
    monkeypatch.setattr("libpatroni.django.base.WAIT", 1)
    for pool in (ConnectionPool, AsyncConnectionPool):
        monkeypatch.setattr(pool, "__init__", functools.partialmethod(pool.__init__, timeout=1))
    with contextlib.closing(Postgres()) as hung, \
            contextlib.closing(Client(kind, simulator.source, patctl, addresses={"pg1": f"127.0.0.1:{hung.port}"})) as client:
        selecting = client.monitor.select()  # The short waits must not include the start of the Monitor.
        if kind.is_async:
            client.loop.run_until_complete(selecting)
        error = error_of(client.open(), NAME)
        assert "has not sent its system identifier" in str(error) and is_retryable(error)
        assert not client.reports


def test_the_factories_of_the_program_do_not_matter(primary, patctl):
    def no_rows(_):
        raise AssertionError

    with Monitor(primary.source, program=patctl) as monitor:
        identifiers = record_identifiers(monitor)
        login = {**LOGIN, "row_factory": no_rows, "cursor_factory": no_rows, "prepare_threshold": 0}
        with ConnectionPool(monitor, kwargs=login, select={"target": "replica"}, min_size=1, open=True) as pool, pool.connection() as connection:
            assert connection.info.transaction_status == psycopg.pq.TransactionStatus.IDLE
    assert identifiers == {primary.status()["database_system_identifier"]}


@pytest.mark.parametrize("driver", ["psycopg", "psycopg2"])
@pytest.mark.parametrize("autocommit", [False, True])
@pytest.mark.parametrize("user", ["postgres", "refused"])
def test_the_query_keeps_the_autocommit_setting(primary, driver: str, autocommit: bool, user: str) -> None:
    login = {**LOGIN, "user": user, "host": "127.0.0.1", "port": primary.postgres_port}
    with contextlib.closing(pytest.importorskip(driver).connect(**login)) as connection:
        connection.autocommit = autocommit
        assert bool(read_identifier(connection)) == (user == "postgres")
        assert (connection.autocommit, connection.info.transaction_status) == (autocommit, 0)


def test_only_new_pools_continue_after_forget_cluster(client):
    old = client.open()
    assert name_of(old) == "demo"
    forgetting = client.monitor.forget_cluster("demo")
    if client.kind.is_async:
        client.loop.run_until_complete(forgetting)
    assert name_of(client.open()) == "demo"
    error = error_of(old, NAME)
    assert "was forgotten" in str(error) and not is_retryable(error)


def test_a_new_thread_of_django_does_not_continue_after_forget_cluster(simulator, patctl):
    with contextlib.closing(Client(pools.Django, simulator.source, patctl)) as client:
        old_thread, new_thread = client.open().idle
        old_thread.select_member()
        client.monitor.forget_cluster("demo")
        for connection in (old_thread, new_thread):
            with pytest.raises(PatroniError, match="was forgotten"):
                connection.select_member()


def test_no_pool_uses_another_cluster_at_the_same_port(primary, patctl):
    from lab.port_swap import swapped

    with contextlib.ExitStack() as stack:
        lanes = []
        for kind in KINDS:  # Each has its own thread, because they wait for their timeouts.
            thread = stack.enter_context(concurrent.futures.ThreadPoolExecutor(1))
            client = Client(kind, primary.source, patctl)
            stack.callback(thread.submit, client.close)
            pool = thread.submit(client.open).result()
            assert thread.submit(name_of, pool).result() == "demo"
            lanes.append((thread, client, pool))
        with swapped(primary):
            for attempt in [thread.submit(error_of, pool, NAME) for thread, _, pool in lanes]:
                assert "system identifier" in str(attempt.result()) and is_retryable(attempt.result())
            assert not any(client.reports for _, client, _ in lanes)
        for thread, _, pool in lanes:
            wait_for(lambda thread=thread, pool=pool: not thread.submit(name_of, pool).exception(), 120)
