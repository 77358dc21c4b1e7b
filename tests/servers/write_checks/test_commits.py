"""Generates settings and states of standbys. Compares what patctl concludes without a login with a real commit."""

import itertools
import random
import threading

import pytest
from hosts import faults
from hosts.observer import Session
from lab.waiting import wait_until

from .checked_lab import CheckedLab

NAMES = ("db2", "DB3", "db2, db3", "*", "FIRST 2 (db3, db2)", "ANY 1 (db2, db3)", "ANY 2 (db1, db2, db3)", "ANY 2 (db2, other)")
SETTINGS = [{"postgresql": {"parameters": {"synchronous_standby_names": names}}} for names in NAMES]
SETTINGS += [{"synchronous_mode": mode, "synchronous_mode_strict": is_strict, "synchronous_node_count": count}
             for mode, is_strict, count in itertools.product((True, "quorum"), (True, False), (1, 2))]
NO_SETTING = {"synchronous_mode": None, "synchronous_mode_strict": None, "synchronous_node_count": None,
              "postgresql": {"parameters": {"synchronous_standby_names": None}}}
STANDBYS = ("db2", "db3")
STATES = [states for states in itertools.product(("working", "stalled", "absent"), repeat=2) if states != ("working", "working")]


@pytest.fixture
def lab(current_lab, lab_setup):
    return current_lab.use(CheckedLab.running, lab_setup)


def commits():
    """Returns whether a commit on the primary is confirmed within 3 s."""
    session = Session("db1", "app")
    wait_until("a login", lambda: session.row("SELECT 1"), 30, 0.2)
    connection = session.connection
    timer = threading.Timer(3, connection.cancel)
    timer.start()
    is_confirmed = session.row("SELECT pg_logical_emit_message(true, 'test', '')") is not None
    timer.cancel()
    timer.join()
    connection.close()
    return is_confirmed


def wait_for_patroni(lab):
    """It changes the standbys in steps. It is done when three HA loops have changed nothing."""
    seen = {}

    def is_settled():
        loops = lab.patroni_log("db1").count("the leader with the lock")
        return loops >= seen.setdefault(lab.sql("db1", "SHOW synchronous_standby_names"), loops) + 3
    wait_until("three HA loops", is_settled, 90, 0.5)


def set_state(lab, host, state, repair):
    if state == "stalled":
        pid = lab.sql(host, "SELECT pid FROM pg_stat_wal_receiver")
        repair(faults.hang_process(lab, host, pid).repair)
    elif state == "absent":
        repair(faults.stop(lab, host, "patroni").repair)


def cases():
    states = STATES * 2
    random.Random(1).shuffle(states)
    return [pytest.param(setting, pair, id="-".join([str(number), *pair])) for number, (setting, pair) in enumerate(zip(SETTINGS, states))]


@pytest.mark.parametrize("setting, states", cases())
def test_generated_standbys(lab, setting, states):
    lab.configure({"loop_wait": 1})
    absent = [host for host, state in zip(STANDBYS, states) if state == "absent"]
    with lab.fault() as repair:
        repair(lab.configure, NO_SETTING)
        lab.configure(setting)
        wait_for_patroni(lab)
        is_predictable = "stalled" not in states and commits()
        plan = lab.run("admin", f"patctl restart {lab.setup.scope} {' '.join(absent)} --dry-run") if is_predictable else None
        for host, state in zip(STANDBYS, states):
            set_state(lab, host, state, repair)
        wait_for_patroni(lab)
        is_open = commits()
        status = lab.status("--timeout 30")
        print(f"        {setting} {states}: {'confirmed' if is_open else 'blocked'}", flush=True)
        assert (status["accepts_writes"], status["code"] == 2) == (is_open, not is_open)
        assert not plan or ("all commits" in plan.stdout) != is_open, plan.stdout


@pytest.mark.parametrize("mode", [True, "quorum"])
def test_the_advice_ends_strict_mode(lab, mode):
    lab.configure({"loop_wait": 1})
    with lab.fault() as repair:
        repair(lab.configure, NO_SETTING)
        lab.configure({"synchronous_mode": mode, "synchronous_mode_strict": True})
        wait_for_patroni(lab)
        for host in STANDBYS:
            set_state(lab, host, "absent", repair)
        wait_for_patroni(lab)
        assert not commits()
        in_vain = lab.run("admin", "patctl edit-config synchronous_mode_strict=false --dry-run")
        assert (in_vain.returncode != 0) == (mode == "quorum"), in_vain.stdout

        advice = next(words for words in lab.status("")["next_commands"] if words.startswith("edit-config"))
        lab.must("admin", "patctl " + advice.replace("--dry-run", "--yes"))
        assert commits()
