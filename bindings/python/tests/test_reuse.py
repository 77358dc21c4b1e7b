"""A pool reuses the answer about its primary exactly as long as patctl has said that it holds."""

import os
import signal
import subprocess
import sys
import time

import pytest
from conftest import PACKAGE, wait_for

from libpatroni import Monitor, PatroniTimeout
from libpatroni.pool_selector import PoolSelector


@pytest.fixture
def monitor(simulator, patctl, monkeypatch):
    monkeypatch.setattr("libpatroni.monitor.RESPONSE_MARGIN", 0.1)
    with Monitor(simulator.source, "demo", program=patctl) as made:
        yield made


@pytest.fixture
def selector(monitor):
    made = PoolSelector(monitor, {})
    wait_for(lambda: is_reused(made), 30)
    return made


def is_reused(selector):
    """Whether the second of two selections comes from the answer to the first."""
    first, second = selector.select(30), selector.select(30)
    return second.generation == first.generation + 1 and second._last_generation == first._last_generation


def pid_of(monitor):
    return monitor._follower._channel._process.pid


def test_a_frozen_patctl_is_not_awaited_until_the_permission_ends(monitor, selector, monkeypatch):
    pid = pid_of(monitor)
    os.kill(pid, signal.SIGSTOP)
    try:
        os.waitid(os.P_PID, pid, os.WSTOPPED)
        wait_for(lambda: not monitor._follower._channel.has_unhandled_output())
        selections = [selector.select(0) for _ in range(100)]
        assert len({one.generation for one in selections}) == 100 and all(map(monitor.is_current, selections))
        later = time.time() + 60
        monkeypatch.setattr(time, "time", lambda: later)
        with pytest.raises(PatroniTimeout):
            selector.select(0)
    finally:
        os.kill(pid, signal.SIGCONT)


def test_a_failover_ends_it(monitor, selector, simulator):
    before = selector.select(30)
    simulator.run("kill pg1", "run 10")
    wait_for(lambda: not monitor.is_current(before), 60)
    assert selector.select(60).member.name != "pg1"


def test_any_event_of_the_cluster_ends_it(monitor, selector):
    before = selector.select(30)
    monitor.pause()
    wait_for(lambda: monitor.cluster().paused, 30)
    assert selector.select(30).generation > before._last_generation
    assert monitor.is_current(before)


def test_a_report_ends_it_before_patctl_has_answered(monitor, selector):
    before = selector.select(30)
    monitor.report_error(before, "57P01")
    assert selector.select(30).generation > before._last_generation


def test_unread_lines_suspend_it(monitor, selector, monkeypatch):
    before = selector.select(30)
    monkeypatch.setattr(monitor._follower._channel, "has_unhandled_output", lambda: True)
    assert selector.select(30).generation > before._last_generation


def test_the_end_of_patctl_ends_it(monitor, selector):
    before, channel = selector.select(30), monitor._follower._channel
    os.kill(pid_of(monitor), signal.SIGKILL)
    wait_for(lambda: monitor._follower._channel is not channel, 30)
    assert selector.select(30).run > before.run


def test_replicas_still_take_turns(monitor):
    selector = PoolSelector(monitor, {"target": "replica"})
    wait_for(lambda: {selector.select(30).member.name for _ in range(2)} == {"pg2", "pg3"}, 30)


def test_a_program_with_threads_does_not_load_asyncio():
    subprocess.run([sys.executable, "-c", "import sys, libpatroni; assert 'asyncio' not in sys.modules"], cwd=PACKAGE, check=True)
