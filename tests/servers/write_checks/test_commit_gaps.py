"""Every long time between two test commits is an outage in the console, unless the console could not test."""

import contextlib
import time

import pytest
from hosts import faults
from hosts.layout import POSTGRES_PORT
from hosts.observer import PostgresObserver
from lab.rows import pauses
from lab.waiting import wait_until

from .checked_lab import CheckedLab
from .test_outages import ALLOWANCE, outages

FAULT = 12  # seconds
NO_COMMIT = "No test write has committed since"


@pytest.fixture
def lab(current_lab, lab_setup):
    return current_lab.use(CheckedLab.running, lab_setup)


def page(lab):
    return lab.must("admin", f"curl -sf http://127.0.0.1:8010/c/etcd3/{lab.setup.scope}")


def wait_for_commit(lab):
    wait_until("a test commit", lambda: "has committed a test write" in page(lab), 120, 0.5)


@contextlib.contextmanager
def console_and_writer(lab):
    """Yields a function that returns the longest pause of the writer."""
    with lab.fault() as repair:
        writer = PostgresObserver(lab)
        repair(writer.end)
        lab.start_console(repair)
        begin = time.time()
        time.sleep(2)
        yield lambda: max(pauses([*(at for at, _ in writer.commits(begin, time.time())), time.time()]))


def only_outage(lab, longest_pause):
    wait_until("an outage", lambda: outages(lab), 120, 1)
    wait_for_commit(lab)
    time.sleep(2)
    [outage] = outages(lab)
    real = longest_pause()
    print(f"        writer {real:.1f} s, console {outage}", flush=True)
    assert outage["at_least_seconds"] - ALLOWANCE <= real <= outage["at_most_seconds"] + ALLOWANCE, outage
    return outage


def test_stalled_primary(lab):
    with console_and_writer(lab) as longest_pause:
        with faults.hang_postgres(lab, lab.primary()):
            time.sleep(FAULT)
        assert only_outage(lab, longest_pause)["seconds"] >= FAULT


def test_firewall_in_front_of_the_console(lab):
    with console_and_writer(lab) as longest_pause:
        with faults.cut(lab, "admin", lab.primary(), POSTGRES_PORT):
            wait_until("the failing tests on the page", lambda: NO_COMMIT in page(lab), 60, 0.5)
            assert "lead crit" not in page(lab)
        assert only_outage(lab, longest_pause)["unconfirmed"]


def test_suspended_console(lab):
    with console_and_writer(lab):
        with faults.hang(lab, "admin", "console"):
            time.sleep(FAULT)
        time.sleep(3)
        wait_for_commit(lab)
        assert not outages(lab)


def test_refused_login(lab):
    primary = lab.primary()
    with console_and_writer(lab):
        lab.sql(primary, "ALTER ROLE monitor NOLOGIN")
        try:
            wait_until("the warning", lambda: '"sql_unread"' in lab.from_console(), 60, 0.5)
            time.sleep(FAULT)
        finally:
            lab.sql(primary, "ALTER ROLE monitor LOGIN")
        wait_for_commit(lab)
        assert not outages(lab)


def test_power_loss(lab):
    primary = lab.primary()
    with console_and_writer(lab) as longest_pause, faults.lose_power(lab, primary):
        shown = wait_until("the failing tests on the page", lambda: NO_COMMIT in (text := page(lab)) and text, 60, 0.5)
        assert "lead crit" in shown and "<td>not responding" in shown and f"{primary} is running" not in shown, shown
        outage = only_outage(lab, longest_pause)
        assert not outage["unconfirmed"] and outage["new_leader"] != primary, outage
