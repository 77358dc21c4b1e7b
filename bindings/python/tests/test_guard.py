"""Tests that a Guard closes exactly the connections whose writes could be lost."""

import os
import signal
import socket

import pytest
from conftest import wait_for

from libpatroni import Guard


@pytest.fixture(params=["127.0.0.1", "::1"])
def connection(request, monkeypatch):
    """A connection to a server that sends nothing."""
    with socket.create_server((request.param, 0), family=socket.AF_INET6 if ":" in request.param else socket.AF_INET) as server:
        monkeypatch.setenv("FAKE_PORT", str(server.getsockname()[1]))
        with socket.create_connection(server.getsockname()[:2], timeout=5) as made, server.accept()[0]:
            yield made


def test_closes_a_connection_in_use(fake, connection):
    monitor = fake("works")
    guard = Guard(monitor, monitor.select())
    guard.watch(connection.fileno())
    assert guard.is_current
    guard.report_error("57P01")
    assert connection.recv(1) == b""
    assert not guard.is_current


def test_closes_a_connection_that_was_cut_during_its_login(fake, connection):
    monitor = fake("works")
    guard = Guard(monitor, monitor.select())
    guard.report_error("57P01")
    wait_for(lambda: not guard.is_current)
    guard.watch(connection.fileno())
    assert connection.recv(1) == b""


def test_keeps_a_connection_in_use_without_data_loss(fake, connection):
    monitor = fake("works")
    guard = Guard(monitor, monitor.select())
    guard.watch(connection.fileno())
    guard.report_error("08006")
    wait_for(lambda: not guard.is_current)
    connection.settimeout(0.2)
    with pytest.raises(socket.timeout):
        connection.recv(1)


def test_keeps_another_connection_with_the_same_descriptor(fake, connection):
    monitor = fake("works")
    guard = Guard(monitor, monitor.select())
    guard.watch(connection.fileno())
    ours, theirs = socket.socketpair()
    with ours, theirs:
        os.dup2(ours.fileno(), connection.fileno())
        guard.report_error("57P01")
        wait_for(lambda: not guard.is_current)
        theirs.send(b"x")
        assert connection.recv(1) == b"x"


def test_closes_stale_connections_after_a_restart_of_the_process(fake, connection, tmp_path):
    """The next process reports another primary, pg2."""
    monitor = fake("works")
    guard = Guard(monitor, monitor.select())
    guard.watch(connection.fileno())
    os.kill(int((tmp_path / "log").read_text()), signal.SIGKILL)
    assert connection.recv(1) == b""


def test_a_reused_descriptor_is_not_kept_open(fake):
    """The reader of a pipe would wait indefinitely for its end, as `subprocess` does when patctl restarts."""
    monitor = fake("works")
    guard = Guard(monitor, monitor.select())
    reader, writer = os.pipe()
    with socket.create_server(("127.0.0.1", 0)) as server, socket.create_connection(server.getsockname()) as connection:
        guard.watch(connection.fileno())
        os.dup2(writer, connection.fileno())
        assert not guard._watched.cut("the test") and guard._watched.silence is None
    os.close(writer)
    os.set_blocking(reader, False)
    with open(reader, "rb", buffering=0) as pipe:
        assert pipe.read() == b""
