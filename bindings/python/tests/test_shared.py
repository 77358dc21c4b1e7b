"""Monitors that share one `patctl follow --listen`, which follows two simulated clusters."""

import os
import signal
import socket
import subprocess
import tempfile

import pytest
from conftest import wait_for

from libpatroni import ConfigurationError, Guard, Monitor, PatroniError, PatroniTimeout


class Server:
    def __init__(self, command, source):
        self.source = source
        self._command = [*command, "--listen", source]
        self._process = None

    def start(self):
        self._process = subprocess.Popen(self._command, stdin=subprocess.DEVNULL)

    def send_signal(self, number):
        self._process.send_signal(number)

    def kill(self):
        if self._process:
            self._process.kill()
            self._process.wait()


@pytest.fixture
def server(simulator, patctl):
    """It is not started yet."""
    with tempfile.TemporaryDirectory() as directory:  # tmp_path can be too long for a socket.
        made = Server([patctl, "follow", simulator.source], f"unix:{directory}/follow")
        yield made
        made.kill()


def test_a_scope_hides_the_other_clusters(simulator, server, monkeypatch):
    monkeypatch.setenv("PATCTL", "no such program")
    simulator.run("cluster other 4.1 etcd3")
    server.start()
    with Monitor(server.source, "other") as monitor, Monitor(server.source) as of_all:
        assert [of_all.select(scope=scope).scope for scope in ("demo", "other")] == ["demo", "other"]
        assert monitor.select().scope == "other"
        assert [cluster.scope for cluster in monitor.clusters] == ["other"]
        assert [cluster["scope"] for cluster in monitor.status()["clusters"]] == ["other"]
        with pytest.raises(ConfigurationError, match="follows only other"):
            monitor.select(scope="demo")
        with pytest.raises(PatroniError) as caught:
            monitor.prepare("pause")
        assert caught.value.kind == "unsupported"


def test_a_failover_reaches_every_monitor(simulator, server):
    server.start()
    with Monitor(server.source, "demo") as first, Monitor(server.source, "demo") as second:
        old = {monitor: monitor.select() for monitor in (first, second)}
        simulator.run("kill pg1", "run 30")
        wait_for(lambda: not any(monitor.is_current(selection) for monitor, selection in old.items()), 20)
        assert first.select().member.name == second.select().member.name != "pg1"


def test_a_missing_or_lost_socket(simulator, server):
    with Monitor(server.source, "demo") as monitor, socket.create_server(("127.0.0.1", 0)) as postgres, \
            socket.create_connection(postgres.getsockname(), timeout=20) as connection:
        with pytest.raises(PatroniTimeout, match="cannot connect to unix:.*No such file"):
            monitor.select(wait=0)
        server.start()
        guard = Guard(monitor, monitor.select())
        guard.watch(connection.fileno())
        server.kill()
        with pytest.raises(PatroniTimeout):
            monitor.select(wait=0)
        assert guard.is_current, "there is no way to replace the connection"
        simulator.run("kill pg1", "run 30")
        server.start()
        assert connection.recv(1) == b""
        assert not guard.is_current
        assert monitor.is_current(monitor.select())


@pytest.mark.parametrize("fault", [signal.SIGKILL, signal.SIGSTOP])
def test_silence_closes_write_connections(server, fault):
    server.start()
    with Monitor(server.source, "demo") as monitor, socket.create_server(("127.0.0.1", 0)) as postgres, \
            socket.create_connection(postgres.getsockname(), timeout=60) as connection:
        guard, reader = Guard(monitor, monitor.select()), monitor.select("replica")
        guard.watch(connection.fileno())
        server.send_signal(fault)
        assert connection.recv(1) == b""
        assert not monitor.is_current(guard.selection)
        assert monitor.is_current(reader)
        server.kill()
        server.start()
        assert monitor.is_current(monitor.select())


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
def test_a_fork_has_its_own_connection(server):
    server.start()
    with Monitor(server.source, "demo") as monitor:
        old = monitor.select()
        child = os.fork()
        if not child:
            code = 1
            try:
                if not monitor.is_current(old) and monitor.is_current(monitor.select(wait=10)):
                    monitor.close()
                    code = 0
            finally:
                os._exit(code)
        assert os.waitpid(child, 0)[1] == 0
        monitor.select()
        assert monitor.is_current(old)


def test_wrong_arguments(tmp_path):
    for options in ({"options": ["--user=root"]}, {"program": "patctl"}):
        with pytest.raises(ConfigurationError, match="Pass them to the shared"):
            Monitor(f"unix:{tmp_path}/s", **options)
    for source in ("unix:follow", "unix:", f"unix:{tmp_path}/{'x' * 108}"):
        with pytest.raises(ConfigurationError, match="absolute path"):
            Monitor(source)


def test_a_worker_can_save_the_members_but_not_change_them(server, tmp_path):
    server.start()
    with Monitor(server.source, "demo") as monitor:
        monitor.select()
        monitor.save_known(tmp_path / "known")
        assert "pg3" in (tmp_path / "known").read_text()
        with pytest.raises(PatroniError) as caught:
            monitor.forget_member("pg3")
        assert caught.value.kind == "unsupported"
    with pytest.raises(ConfigurationError):
        Monitor(server.source, known_file=tmp_path / "known")
