"""The typed results and changes, with a simulated cluster."""

import asyncio
import signal
import threading
from datetime import UTC, datetime, timedelta

import pytest
from conftest import wait_for

from libpatroni import (
    AsyncMonitor,
    ChangeError,
    ConfigurationError,
    Monitor,
    PatroniError,
    is_retryable,
)
from libpatroni.plan import Change, report_stop


@pytest.fixture
def monitor(simulator, patctl):
    with Monitor(simulator.source, "demo", program=patctl) as made:
        yield made


def test_a_demotion_without_a_partner_needs_the_accepted_loss(monitor):
    demotion = {"standby_cluster": {"host": "127.0.0.1", "port": 1}}
    with pytest.raises(ChangeError, match="accept_data_loss"):
        monitor.edit_config(demotion, no_wait=True)
    assert monitor.edit_config(demotion, accept_data_loss=True, no_wait=True).kind == "done"


def test_each_change(monitor):
    outcome = monitor.switchover("pg2", leader="pg1", timeout=60)
    assert (outcome.kind, outcome.new_leader, outcome.verified) == ("done", "pg2", True)
    assert [(entry.timeline, entry.new_leader) for entry in monitor.history().entries] == [(1, "pg2")]
    assert monitor.failover("pg3").new_leader == "pg3"
    assert monitor.drain("pg3", anyway=True).new_leader in ("pg1", "pg2")
    assert monitor.rolling_restart().new_leader
    assert monitor.reload(role="replica").kind == monitor.reinit("pg3").kind == "done"
    assert monitor.restart("pg3", at=datetime.now(UTC) + timedelta(hours=1)).kind == "scheduled"
    prefix = '%m <"%u"> \\ # é: '
    monitor.edit_config({"ttl": 40}, parameters={"log_line_prefix": prefix, "wal_level": None}, no_wait=True)
    config = monitor.config()
    assert (config.ttl, config.parameters["log_line_prefix"], "wal_level" in config.parameters) == (40, prefix, False)
    monitor.edit_config({"ttl": timedelta(minutes=1)}, parameters={"lock_timeout": timedelta(milliseconds=1500)}, no_wait=True)
    assert (monitor.config().ttl, monitor.config().parameters["lock_timeout"]) == (60, "1500ms")
    monitor.pause()
    assert monitor.config().paused
    monitor.resume()
    assert not monitor.config().paused


def in_an_hour() -> datetime:
    return datetime.now(UTC).replace(microsecond=0) + timedelta(hours=1)


def test_a_scheduled_switchover_is_cancelled(monitor: Monitor) -> None:
    at = in_an_hour()
    monitor.switchover("pg2", at=at)
    assert monitor.status_report().clusters[0].scheduled_switchover.at_datetime == at
    assert monitor.cancel_switchover().kind == "done"
    assert monitor.status_report().clusters[0].scheduled_switchover is None
    assert monitor.cancel_switchover().reason == "nothing_to_do"


def test_scheduled_restarts_are_cancelled(monitor: Monitor) -> None:
    def scheduled() -> list:
        return [member.scheduled_restart_datetime for member in monitor.status_report().clusters[0].members]

    at = in_an_hour()
    with pytest.raises(PatroniError, match="accept_downtime"):
        monitor.restart(at=at)
    monitor.restart(at=at, accept_downtime=True)
    assert monitor.cancel_restart(["pg2"]).kind == "done"
    assert scheduled() == [at, None, at]
    monitor.cancel_restart(role="replica")
    assert scheduled() == [at, None, None]
    with pytest.raises(ConfigurationError):
        monitor.cancel_restart([])
    monitor.cancel_restart()
    assert scheduled() == [None, None, None]
    assert monitor.cancel_restart().reason == "nothing_to_do"


def test_asyncio_cancels_scheduled_changes(simulator, patctl: str) -> None:
    async def use() -> None:
        async with AsyncMonitor(simulator.source, program=patctl) as monitor:
            await monitor.switchover("pg2", at=in_an_hour())
            await monitor.cancel_switchover(scope="demo")
            await monitor.restart(["pg3"], at=in_an_hour())
            await monitor.cancel_restart(["pg3"])
            [cluster] = (await monitor.status_report()).clusters
            assert (cluster.scheduled_switchover, cluster.members[2].scheduled_restart) == (None, None)

    asyncio.run(use())


def is_announced(monitor):
    return monitor.status()["clusters"][0]["scheduled_switchover"] is not None


def test_a_cancelled_task_withdraws_its_change(monitor, simulator, patctl):
    async def switch_over(changing):
        try:
            return await changing.switchover("pg2", announce=60)
        except asyncio.CancelledError as cancellation:
            return cancellation.__cause__

    async def main():
        async with AsyncMonitor(simulator.source, "demo", program=patctl) as changing:
            task = asyncio.create_task(switch_over(changing))
            await asyncio.to_thread(wait_for, lambda: is_announced(monitor), 30)
            task.cancel()
            report = await task
            assert (report.kind, report.reason) == ("rejected", "cancelled")
            assert not is_announced(monitor)

    asyncio.run(main())


def test_a_stopped_plan_is_not_reported_by_its_last_step():
    done = {"error": None, "outcome": {"kind": "done", "reason": "none", "message": ""}, "verified": True, "notices": []}
    failure = {"kind": "incomplete", "reason": None, "delivery": "answered", "message": "stopped"}
    request = Change(("restart", "--rolling")).execute()
    request.finish({"exit_code": 1, "message": "stopped", "steps": [done], "failure": failure}, None)
    assert report_stop(request).kind == "incomplete"


def test_a_plan_that_has_lost_wal_is_not_done():
    done = {"error": None, "outcome": {"kind": "done", "reason": "none", "message": ""}, "verified": True, "notices": []}
    failure = {"kind": "incomplete", "reason": None, "delivery": "answered", "message": "pg1 has lost WAL"}
    request = Change(("switchover",)).execute()
    request.finish({"exit_code": 1, "message": "", "steps": [done], "failure": failure}, None)
    with pytest.raises(ChangeError, match="lost WAL") as caught:
        request.future.result()
    assert caught.value.kind == "incomplete"


def test_a_plan_with_a_silent_member_is_doubtful(simulator, monitor):
    assert not monitor.prepare("switchover", candidate="pg2").is_doubtful
    assert not monitor.prepare("switchover", candidate="nosuch").is_doubtful
    simulator.run("run 0.01", "kill pg2")  # Its key must not expire.
    plan = monitor.prepare("restart")
    assert (plan.refusal, plan.is_doubtful) == (None, True)


def test_ctrl_c_withdraws_a_change(monitor, caplog):
    def press_ctrl_c():
        wait_for(lambda: is_announced(monitor), 30)
        signal.pthread_kill(threading.main_thread().ident, signal.SIGINT)

    before = signal.signal(signal.SIGINT, signal.default_int_handler)  # A background job ignores the signal.
    try:
        threading.Thread(target=press_ctrl_c).start()
        with pytest.raises(KeyboardInterrupt) as caught:
            monitor.switchover("pg2", announce=60)
    finally:
        signal.signal(signal.SIGINT, before)
    assert caught.value.__cause__.reason == "cancelled"
    assert "a change was stopped" in caplog.text
    assert not is_announced(monitor)


def test_the_drain_of_a_replica_has_its_warnings(monitor):
    for outcome in (monitor.drain("pg3", anyway=True), monitor.prepare("drain", host="pg3", anyway=True).execute()):
        assert outcome.reason == "nothing_to_do"
        assert "no quorum" in outcome.warnings[0]


def test_a_plan_without_steps_moves_no_leader(monitor):
    plan = monitor.prepare("drain", host="pg3", anyway=True)
    monitor.switchover("pg3")
    with pytest.raises(PatroniError, match="no longer matches the plan"):
        plan.execute()


def test_a_drain_includes_every_cluster(simulator, patctl):
    with Monitor(simulator.source, program=patctl) as monitor:
        monitor.select()
        simulator.run("cluster later 4.1 etcd3")
        [leader] = [one.primary for one in monitor.status_report().clusters if one.scope == "later"]
        monitor.drain(leader, anyway=True)
        assert monitor.history(scope="later").entries


def test_a_rejected_change_raises(monitor):
    with pytest.raises(ChangeError, match="not a member") as caught:
        monitor.switchover("--anyway")
    assert (caught.value.kind, caught.value.reason, is_retryable(caught.value)) == ("rejected", "candidate_unknown", False)
    local_time = datetime(2030, 1, 1)
    for call in (lambda: monitor.drain("--anyway"), lambda: monitor.restart(iter([])), lambda: monitor.restart([None]),
                 lambda: monitor.reinit(""), monitor.edit_config, lambda: monitor.restart(at=local_time)):
        with pytest.raises(ConfigurationError):
            call()
    with pytest.raises(TypeError, match="canddate"):
        monitor.switchover(canddate="pg2")
    assert not monitor.history().entries


def test_the_status_has_each_member(simulator, monitor):
    simulator.run("kill pg3")
    [cluster] = monitor.status_report().clusters
    assert (cluster.verdict, cluster.primary, cluster.problems[0].member) == ("degraded", "pg1", "pg3")
    _, replica, lost = cluster.members
    assert (replica.role, replica.lag_bytes, replica.healthy, replica.postgres.host) == ("replica", 0, True, "127.0.0.1")
    assert (replica.lag_seconds, replica.lag_seconds_at_least) == (0, 0)
    assert replica.observed_at.utcoffset() == timedelta(0)
    assert (lost.healthy, lost.observed_at, lost.error.kind) == (False, None, "connect_refused")


def test_members_get_no_request_that_needs_their_lost_dcs(simulator, patctl):
    simulator.run("register postgres")
    with Monitor(simulator.registrator("postgres"), program=patctl) as monitor:
        assert monitor.switchover("container-pg2").new_leader == "pg2"
        assert (monitor.config().ttl, monitor.history().entries[0].new_leader) == (30, "pg2")
        simulator.run("quorum off", "advance 120000")
        for read in (monitor.config, monitor.history):
            with pytest.raises(PatroniError, match="no member is known to reach the DCS"):
                read()


def test_select_returns_the_new_primary_after_an_own_switchover(simulator, patctl):
    simulator.run("register postgres")
    with Monitor(simulator.registrator("postgres"), program=patctl) as monitor:
        assert monitor.select().member.name == "container-pg1"
        for candidate in ("container-pg2", "container-pg1", "container-pg2"):
            monitor.switchover(candidate)
            assert monitor.select().member.name == candidate


def test_asyncio(simulator, patctl):
    async def use():
        async with AsyncMonitor(simulator.source, "demo", program=patctl) as monitor:
            assert (await monitor.switchover("pg2")).new_leader == (await monitor.status_report()).clusters[0].primary == "pg2"
            assert (len((await monitor.history()).entries), (await monitor.config()).synchronous_mode) == (1, "off")
            with pytest.raises(ChangeError):
                await monitor.failover("nosuch")

    asyncio.run(use())
