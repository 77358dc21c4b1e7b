"""The source postgres://HOST:PORT, and systems without the calls of Linux."""

import asyncio
import os
import subprocess
import sys

import pytest
from conftest import PACKAGE

from libpatroni import AsyncMonitor, ConfigurationError, Monitor, PatroniError

WITHOUT_LINUX = """
import select, socket, sys
del select.POLLRDHUP, socket.TCP_INFO
import libpatroni
sys.platform = "darwin"
with socket.create_server(("127.0.0.1", 0)) as server, libpatroni.Monitor(f"postgres://127.0.0.1:{server.getsockname()[1]}", hung_read_limit=1) as monitor:
    guard = libpatroni.Guard(monitor, monitor.select("replica"))
    connection = socket.create_connection((guard.selection.host, guard.selection.port))
    guard.watch(connection.fileno())
    assert guard.is_current
    server.accept()[0].close()
    assert connection.recv(1) == b"" and not guard.is_current
"""


@pytest.fixture(autouse=True)
def without_patctl(monkeypatch):
    monkeypatch.setenv("PATCTL", "no such program")


def test_every_selection_is_that_server():
    with Monitor("postgres://[::1]:5433/", "shop", options=["--user=app"]) as monitor:
        for target in ("primary", "replica", "sync"):
            selection = monitor.select(target, or_primary=False)
            assert (selection.host, selection.port, monitor.is_current(selection)) == ("::1", 5433, True)
        assert next(monitor.events()).cluster.writable == "[::1]:5433"
        with pytest.raises(ConfigurationError, match="target"):
            monitor.select("leader")


def test_nothing_is_claimed_or_changed():
    async def use():
        async with AsyncMonitor("postgresql://localhost") as monitor:
            [cluster] = (await monitor.status_report()).clusters
            assert (cluster.verdict, cluster.members[0].name, cluster.members[0].healthy) == ("unknown", "localhost:5432", False)
            for call in (monitor.pause, monitor.history):
                with pytest.raises(PatroniError, match="without Patroni"):
                    await call()

    asyncio.run(use())


@pytest.mark.parametrize("rest", ["", "app:secret@db", "db/shop", "db:0", "db:65536", "db:secret", "a,b", "db?password=secret"])
def test_the_source_has_only_an_address(rest):
    with pytest.raises(ConfigurationError, match="HOST:PORT") as caught:
        Monitor("postgres://" + rest)
    assert "secret" not in str(caught.value)


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
def test_a_child_process_has_new_connections():
    with Monitor("postgres://localhost") as monitor:
        old = monitor.select()
        child = os.fork()
        if not child:
            try:
                os._exit(monitor.is_current(old) or not monitor.is_current(monitor.select()))
            finally:
                os._exit(2)
        assert os.waitpid(child, 0)[1] == 0


def test_no_call_of_linux_is_needed():
    subprocess.run([sys.executable, "-c", WITHOUT_LINUX], cwd=PACKAGE, check=True, timeout=60)


WITH_FEW_DESCRIPTORS = """
import contextlib, logging, os, resource, sys
from libpatroni import Monitor, PatroniError

logging.disable()
resource.setrlimit(resource.RLIMIT_NOFILE, (64, 64))
taken = []
with contextlib.suppress(OSError):
    while True:
        taken.append(os.open(os.devnull, os.O_RDONLY))
for _ in range(int(sys.argv[1])):
    os.close(taken.pop())
try:
    monitor = Monitor("postgres://127.0.0.1:1")
except PatroniError as error:
    print(error.kind)
else:
    for file in taken:
        os.close(file)
    print(monitor.select().port)
"""


@pytest.mark.parametrize(("free", "result"), [(0, "limit"), (2, "1")])
def test_a_lack_of_descriptors_is_reported_or_outlasted(free, result):
    ended = subprocess.run([sys.executable, "-c", WITH_FEW_DESCRIPTORS, str(free)], cwd=PACKAGE, capture_output=True, text=True, timeout=120, check=False)
    assert (ended.stdout.strip(), ended.stderr) == (result, "")
