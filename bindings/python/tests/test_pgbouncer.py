"""`backend_port` and `pooler`, with a real PgBouncer on each member of a real cluster."""

from __future__ import annotations

import concurrent.futures
import contextlib
import functools
import signal
import socket
import sys
import threading
import time
from collections.abc import Iterator
from typing import Any

import pytest
from adapters import KINDS, Adapter, configure_django
from conftest import REPOSITORY, wait_for
from test_identity import KINDS as AUTOCOMMIT_KINDS
from test_identity import Client, name_of
from test_statement_errors import asyncpg

from libpatroni import (
    ConfigurationError,
    Guard,
    Monitor,
    UnknownCommitError,
    is_retryable,
)
from libpatroni.psycopg_pool import ConnectionPool
from libpatroni.testing import FakeCluster

sys.path.insert(0, str(REPOSITORY / "tests" / "servers"))

SETTINGS = """\
[databases]
postgres = host={host} port={postgres_port} pool_mode=transaction pool_size=12
few = host={host} port={postgres_port} pool_mode=transaction pool_size=2 dbname=postgres
statements = host={host} port={postgres_port} pool_mode=statement pool_size=2 dbname=postgres
[pgbouncer]
listen_addr = {host}
listen_port = {port}
unix_socket_dir =
server_round_robin = 1
auth_type = scram-sha-256
auth_file = {users}
"""


class PgBouncer:
    """With the default `server_login_retry`, which is the harder case."""

    def __init__(self, member: Any, port: int) -> None:
        self.address = (member.postgres_address.partition(":")[0], port)
        users = member.workspace.write("users", '"postgres" "super-pass"\n')
        settings = SETTINGS.format(host=self.address[0], postgres_port=member.postgres_port, port=port, users=users)
        self._settings = member.workspace.write(f"pgbouncer-{member.name}.ini", settings)

    def start(self) -> None:
        from lab import parts, processes

        self._process = processes.start([parts.program("pgbouncer"), self._settings], self._settings.with_suffix(".log"))
        wait_for(self._listens, 60)

    def stop(self) -> None:
        from lab import processes

        processes.kill(self._process)

    @contextlib.contextmanager
    def frozen(self) -> Iterator[None]:
        self._process.send_signal(signal.SIGSTOP)
        try:
            yield
        finally:
            self._process.send_signal(signal.SIGCONT)

    def _listens(self) -> bool:
        with socket.socket() as probe:
            return probe.connect_ex(self.address) == 0


@pytest.fixture(scope="module")
def cluster() -> Iterator[Any]:
    """Two members on different loopback addresses, so that their PgBouncers have the same port."""
    from lab import cluster, parts, ports, workspace
    from lab.etcd import Etcd

    with contextlib.ExitStack() as stack:
        try:
            folder = workspace.Workspace("pgbouncer")
            stack.callback(folder.remove)
            etcd = Etcd(folder).start()
            stack.callback(etcd.stop)
            members = cluster.modern_cluster(folder, etcd, size=2)
            stack.callback(members.stop)
            members.source, members.backend_port = f"etcd3://{etcd.address}", ports.free_port()
            for number, member in enumerate(members.members, 2):
                member.postgres_address = f"127.0.0.{number}:{member.postgres_port}"
                member.variables["PATRONI_POSTGRESQL_PROXY_ADDRESS"] = f"127.0.0.{number}:{members.backend_port}"
                member.pgbouncer = PgBouncer(member, members.backend_port)
                member.pgbouncer.start()
                stack.callback(member.pgbouncer.stop)
            members.start()
        except parts.Missing as reason:
            pytest.skip(str(reason))
        members.primary().sql("CREATE TABLE written (writer text, n int)")
        yield members


@pytest.mark.parametrize("port", [0, 65536, "6432", True, 6432.0])
def test_a_wrong_port_is_refused(port: Any) -> None:
    with FakeCluster() as fake, Monitor(fake.source) as monitor:
        with pytest.raises(ConfigurationError, match="backend_port"):
            monitor.select(backend_port=port)
        with pytest.raises(ConfigurationError, match="backend_port"):
            ConnectionPool(monitor, select={"backend_port": port}, open=False)


def test_a_guard_reports_the_address_of_postgresql(fake: Any) -> None:
    monitor = fake("works")
    with socket.create_server(("127.0.0.1", 0)) as pooler, socket.create_connection(pooler.getsockname(), timeout=30) as connection:
        direct, guard = monitor.select(), Guard(monitor, monitor.select(backend_port=pooler.getsockname()[1]))
        assert (direct.port, guard.selection.parameters["port"]) == (5432, pooler.getsockname()[1])
        guard.watch(connection.fileno())
        guard.report_error("57P01")
        assert connection.recv(1) == b""
        assert not guard.is_current and not monitor.is_current(direct)


@pytest.mark.parametrize("kind", AUTOCOMMIT_KINDS)
def test_the_identity_query_needs_no_transaction(cluster: Any, patctl: str, kind: Any, monkeypatch: Any) -> None:
    """The pools are in autocommit mode, which SQLAlchemy and Django set only after that query."""
    from sqlalchemy.dialects.postgresql import psycopg, psycopg2

    monkeypatch.setattr(psycopg.PGDialect_psycopg, "_type_info_fetch", lambda *_: None)  # SQLAlchemy looks for hstore in a transaction.
    monkeypatch.setattr(psycopg2.PGDialect_psycopg2, "_hstore_oids", lambda *_: None)
    addresses = {one.name: "{}:{}".format(*one.pgbouncer.address) for one in cluster.members}
    login = {"dbname": "statements", **({"autocommit": True} if kind.__name__ == "AsyncPsycopg" else {})}
    with contextlib.closing(Client(kind, cluster.source, patctl, addresses=addresses)) as client:
        assert name_of(client.open(**login)) == "demo"


@pytest.mark.parametrize("kind", ["psycopg", "asyncpg", "engine+psycopg"])
def test_reads_avoid_a_pgbouncer_that_is_down(cluster: Any, patctl: str, kind: str) -> None:
    (replica,) = cluster.replicas()
    with Monitor(cluster.source, program=patctl) as monitor:
        monitor.select("async", wait=60)
    replica.pgbouncer.stop()
    try:
        with contextlib.closing(Adapter(kind, cluster.source, patctl, target="replica", backend_port=cluster.backend_port)) as adapter:
            assert adapter.run(lambda execute: execute("SELECT pg_is_in_recovery()")) is False
    finally:
        replica.pgbouncer.start()


@pytest.mark.parametrize("kind", ["psycopg", "asyncpg"])
def test_reads_leave_a_frozen_pgbouncer(cluster: Any, patctl: str, kind: str) -> None:
    (replica,) = cluster.replicas()
    with contextlib.closing(Adapter(kind, cluster.source, patctl, target="replica", backend_port=cluster.backend_port)) as adapter:
        def is_on_replica() -> Any:
            return adapter.run(lambda execute: execute("SELECT pg_is_in_recovery()"))

        wait_for(is_on_replica, 60)
        with replica.pgbouncer.frozen():
            assert is_on_replica() is False


def test_wrong_arguments_for_a_published_pooler() -> None:
    with FakeCluster() as fake, Monitor(fake.source) as monitor:
        assert monitor.select(pooler=True).port == 1
        for wrong in ({"pooler": 6432}, {"pooler": True, "backend_port": 6432}):
            with pytest.raises(ConfigurationError, match="pooler"):
                ConnectionPool(monitor, select=wrong, open=False)


def test_a_published_pooler_is_selected(cluster: Any, patctl: str) -> None:
    with Monitor(cluster.source, program=patctl) as monitor:
        direct, pooled = monitor.select(), monitor.select(pooler=True)
    assert (pooled.host, pooled.port) == cluster.primary().pgbouncer.address
    assert pooled._postgres == (direct.host, direct.port) != (pooled.host, pooled.port)


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("option", ["backend_port", "pooler"])
def test_the_defaults_of_a_driver_misplace_no_row(cluster: Any, patctl: str, kind: str, option: str) -> None:
    """Two clients share two sessions of the server, and repeat their statements often enough for every driver to prepare them."""
    primary, tables = cluster.primary(), ("orders", "refunds")
    primary.sql("DROP TABLE IF EXISTS orders, refunds; CREATE TABLE orders (meant_for text); CREATE TABLE refunds (meant_for text)")
    select = {option: True if option == "pooler" else cluster.backend_port}
    together = threading.Barrier(len(tables), timeout=60)
    configure_django()

    def write(table: str) -> None:
        def insert(execute: Any) -> None:
            execute(f"INSERT INTO {table} VALUES ('{table}') RETURNING 1")

        with contextlib.closing(Adapter(kind, cluster.source, patctl, dbname="few", **select)) as adapter:
            together.wait()
            for _ in range(10):
                adapter.run_without_helper(lambda execute: (insert(execute), together.wait()))
            for _ in range(30):
                adapter.run_without_helper(insert)
            assert adapter.run(lambda execute: execute("SELECT count(*) FROM pg_prepared_statements")) == 0

    with concurrent.futures.ThreadPoolExecutor(len(tables)) as threads:
        assert [run.exception() for run in [threads.submit(write, table) for table in tables]] == [None, None]
    for table in tables:
        assert primary.sql(f"SELECT meant_for, count(*) FROM {table} GROUP BY 1") == f"{table}|40"


def test_the_choice_of_the_user_takes_precedence(cluster: Any, patctl: str) -> None:
    login = "user=postgres password=super-pass"
    with Monitor(cluster.source, program=patctl) as monitor:
        for select, kwargs, threshold in [({"pooler": True}, {"prepare_threshold": 3}, 3), ({"pooler": True}, {}, None), ({}, {}, 5)]:
            with ConnectionPool(monitor, login, select=select, kwargs=kwargs, min_size=1, open=True) as pool, pool.connection() as connection:
                assert connection.prepare_threshold == threshold


def test_the_cursors_of_two_asyncpg_processes(cluster: Any, patctl: str, monkeypatch: Any) -> None:
    async def read(connection: Any) -> list[int]:
        monkeypatch.setattr("asyncpg.connection._uid", 0)  # Each process counts from here.
        return [row[0] async for row in connection.cursor("SELECT generate_series(1, 3)")]

    with contextlib.closing(Adapter("asyncpg", cluster.source, patctl, pooler=True)) as adapter:
        for _ in range(30):
            assert adapter.run(lambda _: adapter.awaited(read(adapter.handle))) == [1, 2, 3]


def test_django_uses_no_cursor_of_the_server(cluster: Any, patctl: str) -> None:
    for select, expected in [({"pooler": True}, True), ({}, None)]:
        with contextlib.closing(Adapter("django", cluster.source, patctl, **select)) as adapter:
            assert adapter.database.settings_dict.get("DISABLE_SERVER_SIDE_CURSORS") is expected


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("cause", ["no such database", "unsupported startup parameter"])
def test_a_rejected_login_fails_at_once(cluster: Any, patctl: str, kind: str, cause: str, monkeypatch: Any) -> None:
    """Each adapter would try for 30 s, and its error would then be retryable."""
    if cause == "unsupported startup parameter":
        monkeypatch.setenv("PGOPTIONS", "-cgeqo=off")
        with_setting = functools.partial(asyncpg.connect, server_settings={"geqo": "off"})  # asyncpg ignores the variable.
        monkeypatch.setattr(asyncpg, "connect", with_setting)
    dbname = "unknown" if cause == "no such database" else "postgres"
    started = time.monotonic()
    with pytest.raises(Exception, match=cause) as caught, \
            contextlib.closing(Adapter(kind, cluster.source, patctl, dbname=dbname, backend_port=cluster.backend_port)) as adapter:
        adapter.run(lambda execute: execute("SELECT 1"))
    assert not is_retryable(caught.value) and time.monotonic() - started < 30


class Writer:
    """Writes numbered rows, and records the server of each acknowledged one."""

    def __init__(self, kind: str) -> None:
        self.kind = kind
        self.servers: dict[int, int] = {}
        self.unknown: set[int] = set()

    def write(self, cluster: Any, patctl: str, stopped: threading.Event) -> None:
        with contextlib.closing(Adapter(self.kind, cluster.source, patctl, backend_port=cluster.backend_port)) as adapter:
            number = 0
            while not stopped.wait(0.02):
                number += 1
                statement = f"INSERT INTO written VALUES ('{self.kind}', {number}) RETURNING inet_server_port()"
                try:
                    self.servers[number] = adapter.run(lambda execute, statement=statement: execute(statement))
                except UnknownCommitError:
                    self.unknown.add(number)
                if adapter.family == "django" and adapter.variant:
                    adapter.database.close_if_unusable_or_obsolete()  # The end of a request.


def test_writers_wait_through_a_switchover_and_a_restart_of_pgbouncer(cluster: Any, patctl: str) -> None:
    configure_django()  # Not in two threads at once.
    old, (new,) = cluster.primary(), cluster.replicas()
    writers, stopped = [Writer(kind) for kind in KINDS], threading.Event()

    def wait_for_rows_on(member: Any) -> None:
        starts = [len(one.servers) for one in writers]
        wait_for(lambda: any(run.done() for run in runs) or all(
            list(one.servers.values())[start:].count(member.postgres_port) >= 5 for one, start in zip(writers, starts)), 120)

    with Monitor(cluster.source, program=patctl, api_user="admin", api_password="s3cret") as monitor, \
            concurrent.futures.ThreadPoolExecutor(len(writers)) as threads:
        monitor.wait_for_members(2)
        runs = [threads.submit(one.write, cluster, patctl, stopped) for one in writers]
        try:
            wait_for_rows_on(old)
            monitor.switchover(new.name)
            wait_for_rows_on(new)
            new.pgbouncer.stop()
            time.sleep(1)  # The writers wait for it, so they use no server directly.
            count = new.sql("SELECT count(*) FROM written")
            time.sleep(1)
            assert new.sql("SELECT count(*) FROM written") == count
            new.pgbouncer.start()
            wait_for_rows_on(new)
        finally:
            stopped.set()
    assert {one.kind: run.exception() for one, run in zip(writers, runs) if run.exception()} == {}
    for one in writers:
        found = [int(row) for row in new.sql(f"SELECT n FROM written WHERE writer = '{one.kind}'").split()]
        assert sorted(number for number in found if number not in one.unknown) == list(one.servers), one.kind
        assert len(found) == len(set(found)) and len(one.unknown) <= 2, one.kind
        servers = list(one.servers.values())
        assert old.postgres_port not in servers[servers.index(new.postgres_port):], one.kind
