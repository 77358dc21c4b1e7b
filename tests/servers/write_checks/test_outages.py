"""Compares the outages of a console that tests writes with those of a writer."""

import json
import time

import pytest
from hosts import faults
from hosts.layout import POSTGRES_PORT
from hosts.observer import PostgresObserver
from lab.rows import pauses
from lab.waiting import wait_until

from .checked_lab import CheckedLab

RUNS = 3
ALLOWANCE = 1  # seconds; see README.md


@pytest.fixture
def lab(current_lab, lab_setup):
    return current_lab.use(CheckedLab.running, lab_setup)


def outages(lab):
    return json.loads(lab.from_console("/outages"))["outages"]


def compare(lab, prepare, observed_cause=None):
    """`prepare` returns the function that causes the fault."""
    for _ in range(RUNS):
        with lab.fault() as repair:
            cause = prepare(repair)
            writer = PostgresObserver(lab)
            repair(writer.end)
            lab.start_console(repair)
            begin = time.time()
            time.sleep(2)
            assert not outages(lab), outages(lab)
            cause()
            wait_until("an outage", lambda: outages(lab), 120, 1)
            time.sleep(2)
            times = [at for at, _ in writer.commits(begin, time.time())]
            real = max(pauses([*times, time.time()]))
            limits = [(outage["at_least_seconds"], outage["at_most_seconds"]) for outage in outages(lab)]
            print(f"        writer {real:.1f} s, console {limits}", flush=True)
            assert len(limits) == 1 and limits[0][0] - ALLOWANCE <= real <= limits[0][1] + ALLOWANCE, outages(lab)
            assert not observed_cause or outages(lab)[0]["cause"] == observed_cause, outages(lab)


def test_switchover(lab):
    compare(lab, lambda _repair: lambda: lab.must("admin", "patctl switchover --yes"))


def test_crash(lab):
    compare(lab, lambda _repair: lambda: faults.kill_postgres(lab, lab.primary()))


def test_lost_standby(lab):
    """The etcd node of the standby keeps running, because its loss can make Patroni demote the primary."""
    def prepare(repair):
        primary, standby = lab.set_synchronous()

        def lose_standby():
            repair(faults.cut(lab, standby, primary, POSTGRES_PORT).repair)
            repair(faults.hang(lab, standby, "patroni").repair)
        return lose_standby
    compare(lab, prepare, "commits_blocked")
