"""`hung_read_limit` with a server that accepts connections in the kernel only, like a stopped process."""

import errno
import select
import socket
import threading
import time

import pytest
from conftest import wait_for

from libpatroni import ConfigurationError, Guard, Monitor
from libpatroni.testing import FakeCluster

LIMIT = 0.4


@pytest.fixture
def server():
    with socket.create_server(("127.0.0.1", 0)) as made:
        yield made


@pytest.fixture
def cluster(server):
    with FakeCluster(address=server.getsockname()) as made:
        yield made


def connect(monitor, target):
    guard = Guard(monitor, monitor.select(target))
    connection = socket.create_connection((guard.selection.host, guard.selection.port), timeout=5)
    guard.watch(connection.fileno())
    return guard, connection


def test_only_reads_end_and_only_with_the_option(cluster):
    with Monitor(cluster.source, hung_read_limit=LIMIT) as monitor, Monitor(cluster.source) as without:
        kept = [connect(monitor, "primary"), connect(without, "replica")]
        start = time.monotonic()
        guard, connection = connect(monitor, "replica")
        assert connection.recv(1) == b""
        assert LIMIT * 0.9 < time.monotonic() - start < LIMIT + 1
        assert (guard.is_current, guard.why_cut) == (False, "libpatroni closed the connection, because pg2 is not responding.")
        assert all(one.is_current for one, _ in kept)
        wait_for(lambda: "libpatroni probe" not in [thread.name for thread in threading.enumerate()])


def test_a_server_that_sends_data_is_not_probed(cluster, server):
    with Monitor(cluster.source, hung_read_limit=1) as monitor:
        guard, _connection = connect(monitor, "replica")
        with server.accept()[0] as session:
            for _ in range(25):
                session.send(b"x")
                time.sleep(0.05)
            assert guard.is_current
            assert not select.select([server], [], [], 0)[0]


def test_a_server_that_refuses_new_connections_is_not_hung(cluster, server):
    with Monitor(cluster.source, hung_read_limit=LIMIT) as monitor:
        guard, _connection = connect(monitor, "replica")
        with server.accept()[0]:
            server.close()
            time.sleep(2 * LIMIT)
            assert guard.is_current


def test_a_lack_of_descriptors_does_not_end_the_check(cluster, monkeypatch):
    def fail(*_):
        raise OSError(errno.EMFILE, "too many open files")

    with Monitor(cluster.source, hung_read_limit=LIMIT) as monitor:
        _guard, connection = connect(monitor, "replica")
        with monkeypatch.context() as patch:
            patch.setattr("os.dup", fail)
            time.sleep(2 * LIMIT)
        assert connection.recv(1) == b""


@pytest.mark.parametrize("limit", [0, -1, float("nan"), float("inf")])
def test_a_wrong_limit(cluster, limit):
    with pytest.raises(ConfigurationError, match="hung_read_limit"):
        Monitor(cluster.source, hung_read_limit=limit)
