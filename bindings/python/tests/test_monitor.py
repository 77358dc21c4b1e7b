"""Monitor with a simulated cluster: selection, events, and changes."""

import concurrent.futures
import threading
import time

import pytest

from libpatroni import ConfigurationError, Monitor, PatroniError, PatroniTimeout


@pytest.fixture
def monitor(simulator, patctl):
    with Monitor(simulator.source, "demo", program=patctl) as made:
        yield made


def test_selects(monitor):
    primary = monitor.select()
    assert primary.member.name == monitor.cluster().writable == "pg1"
    assert primary.conninfo == f"host='127.0.0.1' port={primary.port}"
    assert monitor.is_current(primary)
    assert monitor.select("replica").member.name in ("pg2", "pg3")
    assert monitor.select("any", names=["pg3"]).member.name == "pg3"
    assert [member.name for member in monitor.cluster("demo").members] == ["pg1", "pg2", "pg3"]


def test_a_timeout_has_the_reasons(monitor):
    with pytest.raises(PatroniTimeout, match="pg2") as caught:
        monitor.select("replica", tags={"disk": "fast"}, or_primary=False, wait=0.2)
    assert caught.value.kind == "timeout"
    with pytest.raises(ConfigurationError, match="target"):
        monitor.select("leader")


def test_reports_a_failover(simulator, monitor):
    old = monitor.select()
    events = monitor.events()
    first = next(events)
    assert (first.kind, first.cluster.writable) == ("current", "pg1")
    simulator.run("kill pg1", "run 30")
    event = next(event for event in events if event.kind == "writable")
    assert event.member == event.cluster.writable != "pg1"
    assert event.at is not None
    assert not monitor.is_current(old)
    assert monitor.select().member.name == event.member


def test_serves_many_threads_with_one_process(monitor):
    with concurrent.futures.ThreadPoolExecutor(50) as threads:
        chosen = list(threads.map(lambda _: monitor.select().member.name, range(500)))
    assert set(chosen) == {"pg1"}


def test_changes_the_cluster(monitor):
    refused = monitor.prepare("switchover", candidate="nosuch", scope="demo")
    assert "nosuch" in refused.refusal
    assert refused.execute().kind == "rejected"
    assert "already the leader" in monitor.prepare("switchover", candidate="pg1", scope="demo").summary
    plan = monitor.prepare("switchover", candidate="pg2", scope="demo")
    assert plan.refusal is None
    assert "pg2" in plan.summary
    assert plan.warnings
    outdated = [monitor.prepare("switchover", candidate="pg3", scope="demo"), monitor.prepare("restart", member="pg2", scope="demo"),
                monitor.prepare("switchover", candidate="pg1", scope="demo")]
    outcome = plan.execute()
    assert (outcome.kind, outcome.new_leader, outcome.verified) == ("done", "pg2", True)
    for old in outdated:
        assert (old.execute().kind, old.execute().reason) == ("rejected", "conflict")
    with pytest.raises(ConfigurationError):
        monitor.prepare("status", scope="demo")


def test_status(monitor):
    assert monitor.status()["clusters"][0]["primary"] == "pg1"


def test_close_ends_waiting_calls(simulator, patctl):
    monitor = Monitor(simulator.source, "demo", program=patctl)
    events = monitor.events()
    threading.Timer(0.5, monitor.close).start()
    start = time.monotonic()
    with pytest.raises(PatroniError, match="closed"):
        monitor.select("sync", wait=20)
    assert [event.kind for event in events] == ["current"]
    assert time.monotonic() - start < 5
    with pytest.raises(PatroniError, match="closed"):
        monitor.select()
    monitor.close()
