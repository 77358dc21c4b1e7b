"""patctl polls the replicas only for a program that uses the cluster state or the events."""

import logging

import pytest
from conftest import wait_for

from libpatroni import Monitor


@pytest.mark.parametrize("use", [Monitor.events, Monitor.cluster, lambda monitor: monitor.clusters], ids=["events", "cluster", "clusters"])
def test_the_first_use_observes_the_replicas(fake, use, caplog):
    caplog.set_level(logging.INFO)
    monitor = fake("works")
    assert monitor.is_current(monitor.select())
    assert monitor.status()["observed"] == [False]
    use(monitor)
    use(monitor)
    assert monitor.status()["observed"] == [False, True]
    assert [one for one in caplog.records if one.levelno > logging.INFO] == []


@pytest.mark.parametrize("is_observing", [False, True])
def test_a_restart_keeps_the_choice(fake, is_observing):
    monitor = fake("crashes")
    if is_observing:
        monitor.cluster()
    assert monitor.select().member.name == "pg2"
    assert monitor.status()["observed"] == [is_observing]


def test_a_repeated_crash_is_logged_once(fake, tmp_path, caplog):
    fake("always_crashes")
    wait_for(lambda: len((tmp_path / "log").read_text().split()) >= 3, 60)
    assert caplog.text.count("exited with code 3") == 1
