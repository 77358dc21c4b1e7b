"""Monitors and pools in a child process, with the hooks of Python and without them, as under uWSGI."""

import asyncio
import concurrent.futures
import ctypes
import os
import select
import signal
import socket
import subprocess
import sys
import threading
import time
import traceback
import types
import weakref

import pytest
from conftest import PACKAGE, wait_for
from postgres import Postgres

from libpatroni import AsyncMonitor, ConfigurationError, Monitor
from libpatroni.testing import FakeCluster

pytestmark = pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")


def fork_in_c():
    time.sleep(0.2)  # Without the hooks, the child hangs if another thread is waiting for the interpreter lock.
    return ctypes.PyDLL(None).fork()


@pytest.fixture(params=[os.fork, fork_in_c], ids=["python", "c"])
def in_child(request):
    def run(work):
        child = request.param()
        if not child:
            try:
                signal.signal(signal.SIGALRM, signal.SIG_DFL)
                signal.alarm(60)
                work()
                os._exit(0)
            finally:
                os.write(2, traceback.format_exc().encode())
                os._exit(1)
        assert os.waitpid(child, 0)[1] == 0

    return run


@pytest.fixture
def monitor(simulator, patctl):
    with Monitor(simulator.source, "demo", program=patctl) as made:
        yield made


def test_threads_of_a_child_select_at_the_same_time(monitor, in_child):
    old = monitor.select()

    def work():
        with concurrent.futures.ThreadPoolExecutor(8) as threads:
            selections = list(threads.map(lambda _: monitor.select(), range(8)))
        assert all(monitor.is_current(one) for one in selections)
        monitor.close()

    in_child(work)
    assert monitor.is_current(old)


def test_nothing_of_the_parent_is_current_in_a_child(monitor, in_child):
    old, events = monitor.select(), monitor.events()

    def is_stale():
        assert not monitor.is_current(old)

    def has_no_events():
        assert list(events) == []

    def selects_again():
        monitor.report_error(old)
        assert monitor.is_current(monitor.select())

    for first_call in (is_stale, has_no_events, selects_again, monitor.close):
        in_child(first_call)
    assert monitor.is_current(old)
    assert monitor.select().member.name == "pg1"


def test_a_child_that_only_reads_the_cluster_sees_a_new_primary(simulator, monitor, in_child):
    monitor.select()

    def work():
        simulator.run("kill pg1", "run 30")
        wait_for(lambda: monitor.cluster() and monitor.cluster().writable in ("pg2", "pg3"), 30)

    in_child(work)


def test_the_master_of_uwsgi_gets_no_thread(simulator, patctl, monkeypatch, in_child):
    monkeypatch.setitem(sys.modules, "uwsgi", types.SimpleNamespace(worker_id=lambda: 0))
    before = set(threading.enumerate())
    with Monitor(simulator.source, "demo", program=patctl) as monitor:
        assert set(threading.enumerate()) <= before
        in_child(monitor.select)
        assert monitor.select().member.name == "pg1"  # Without a master, the first worker is this process.


def test_an_async_monitor_works_in_a_child(simulator, patctl, in_child):
    monitor = AsyncMonitor(simulator.source, "demo", program=patctl)

    def work():
        assert asyncio.run(monitor.select()).member.name == "pg1"

    work()
    in_child(work)
    asyncio.run(monitor.close())


def test_a_pool_belongs_to_the_process_that_opens_it(fake, monkeypatch, in_child):
    pytest.importorskip("psycopg_pool")
    from libpatroni.psycopg_pool import ConnectionPool

    server = Postgres()
    monkeypatch.setenv("FAKE_PORT", str(server.port))
    monitor = fake("works")
    with ConnectionPool(monitor, "dbname=app user=app", min_size=1) as pool:
        pool.wait()

        def work():
            with pytest.raises(ConfigurationError, match="before a fork"):
                pool.getconn()
            pool.close()

        in_child(work)
        assert not select.select(server.sessions[:1], [], [], 0)[0], "the child has ended the session of its parent"
    server.close()


def test_a_child_opens_a_pool_that_its_parent_has_created(fake, monkeypatch, in_child):
    """No pool is open in the parent: the threads of psycopg_pool wait for locks, which can crash a child that starts threads."""
    pytest.importorskip("psycopg_pool")
    from libpatroni.psycopg_pool import ConnectionPool

    server = Postgres()
    monkeypatch.setenv("FAKE_PORT", str(server.port))
    monitor = fake("works")
    unopened = ConnectionPool(monitor, "dbname=app user=app", min_size=1, open=False)
    with ConnectionPool(monitor, "dbname=app user=app", min_size=1) as pool:
        pool.wait()

    def work():
        with unopened:
            unopened.putconn(unopened.getconn())

    in_child(work)
    server.close()


@pytest.mark.parametrize("is_observing", [False, True])
def test_a_child_observes_the_replicas_if_its_parent_did(fake, in_child, is_observing):
    monitor = fake("works")
    if is_observing:
        monitor.cluster()
    monitor.select()

    def work():
        assert monitor.status()["observed"] == [is_observing]
        monitor.cluster()
        assert monitor.status()["observed"][-1]
        monitor.close()

    in_child(work)
    assert monitor.status()["observed"][-1] == is_observing


def run_patched(first_line, program, *arguments):
    ended = subprocess.run([sys.executable, "-Wignore", "-c", f"{first_line}\nimport os, sys, time\nfrom libpatroni import *\n{program}", *arguments],
                           cwd=PACKAGE, capture_output=True, text=True, timeout=120, check=False)
    return ended.returncode, ended.stdout, ended.stderr


def test_greenlets_of_the_parent_do_nothing_in_a_child(simulator, patctl):
    pytest.importorskip("gevent")
    program = """
monitor = Monitor(sys.argv[1], program=sys.argv[2])
before = monitor.select()
inherited = monitor._follower._channel
child = os.fork()
if not child:
    own = monitor.select()
    while not inherited._is_closed:
        time.sleep(0.05)
    monitor.status()
    assert monitor.is_current(own) and not monitor.is_current(before)
    sys.exit()
status = os.waitpid(child, 0)[1]
monitor.status()
print(status, monitor.is_current(before))
"""
    assert run_patched("from gevent import monkey; monkey.patch_all()", program, simulator.source, patctl) == (0, "0 True\n", "")


CONNECTS = """
monitor = Monitor(sys.argv[1], hung_read_limit=600)
guard = Guard(monitor, monitor.select("{}"))
connection = socket.create_connection((guard.selection.host, guard.selection.port))
guard.watch(connection.fileno())
"""
USES_BEFORE_THE_FORK = {
    "writes": CONNECTS.format("primary"),
    "reads": CONNECTS.format("replica"),
    "missing socket": "monitor = Monitor('unix:' + sys.argv[2])",
    "single server": "monitor = Monitor('postgres://127.0.0.1:1'); monitor.select()",
}


@pytest.mark.parametrize("use", USES_BEFORE_THE_FORK)
def test_a_child_can_use_threads_and_locks_after_its_parent_has_used_a_monitor(use, tmp_path):
    """See wake_pipe.py."""
    program = USES_BEFORE_THE_FORK[use] + """
def waits():
    return {frame.f_code.co_name for thread, frame in sys._current_frames().items() if thread != threading.get_ident()}

deadline = time.monotonic() + 60
while waits() != {"select"}:  # Not every overwritten entry crashes the child.
    assert time.monotonic() < deadline, waits()
    time.sleep(0.01)
time.sleep(0.2)  # as in fork_in_c
child = ctypes.PyDLL(None).fork()
if child:
    sys.exit(os.waitpid(child, 0)[1])

def fill_stack(depth):
    return list(map(fill_stack, [depth - 1])) if depth else everyone.wait()

locks = [threading.Lock() for _ in range(2000)]
for lock in locks:
    lock.acquire()
    lock.acquire(timeout=0.00001)  # The release will search the list.
everyone = threading.Barrier(4)
threads = [threading.Thread(target=fill_stack, args=(200,)) for _ in range(4)]
for thread in threads:
    thread.start()
for thread in threads:
    thread.join()
for lock in locks:
    lock.release()
os._exit(0)
"""
    with socket.create_server(("127.0.0.1", 0)) as server, FakeCluster(address=server.getsockname()) as cluster:
        status, _, errors = run_patched("import ctypes, socket, threading", program, cluster.source, tmp_path / "missing")
    assert status == 0, errors


def test_eventlet_is_refused(simulator, patctl):
    pytest.importorskip("eventlet")
    errors = run_patched("import eventlet; eventlet.monkey_patch()", "Monitor(sys.argv[1], program=sys.argv[2])", simulator.source, patctl)[2]
    assert "ConfigurationError: eventlet is not supported" in errors


def test_a_closed_monitor_keeps_no_thread_for_a_child(fake, monkeypatch, in_child):
    """Python detaches an ended thread when it frees the object. After a fork in C, that can crash the child."""
    pytest.importorskip("psycopg_pool")
    from libpatroni.psycopg_pool import ConnectionPool

    server = Postgres()
    monkeypatch.setenv("FAKE_PORT", str(server.port))
    monitor, before = fake("works"), set(threading.enumerate())
    with ConnectionPool(monitor, "dbname=app user=app", min_size=1, open=True) as pool:
        pool.wait()
        [thread] = (weakref.ref(one) for one in set(threading.enumerate()) - before if one.name == "libpatroni links")
    monitor.close()
    server.close()
    wait_for(lambda: thread() is None, 60)
    in_child(monitor.close)
