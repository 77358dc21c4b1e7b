"""FakeCluster, and its comparison with `patctl follow` on the simulator."""

import asyncio
import itertools
import math
import os
import pathlib
import threading

import pytest
from postgres import Postgres

from libpatroni import (
    AsyncMonitor,
    ConfigurationError,
    Monitor,
    PatroniError,
    PatroniTimeout,
)
from libpatroni.testing import FakeCluster

QUESTIONS = [{"target": target, "names": names, "or_primary": or_primary, "tags": tags}
             for target, names, or_primary, tags in itertools.product(
                 ("primary", "replica", "sync", "async", "standby_leader", "any"), (["pg1"], ["pg2"]), (True, False), (None, {"disk": "fast"}))]


def selected(monitor, **question):
    try:
        return monitor.select(**question, wait=0).member.name
    except PatroniTimeout:
        return None


def story(monitor, fail_over):
    """Returns the selections before a failover, its events, and the state after it."""
    old = monitor.select()
    monitor.select("replica", names=["pg2"], or_primary=False)  # patctl probes a replica before its first use.
    selections = [selected(monitor, **question) for question in QUESTIONS]
    events, seen = monitor.events(), []
    fail_over()
    for event in events:
        # When the old member key expires and what the replicas publish depends on the HA loops.
        if event.kind not in ("state", "member_left", "timeline", "role"):
            seen.append((event.kind, event.member, event.cluster.kind, event.cluster.writable, getattr(event.cluster.lock_holder, "name", None)))
        if event.kind == "writable":
            break
    return selections, seen, monitor.is_current(old), monitor.select().member.name


def test_a_failover_is_like_that_of_patctl(simulator, patctl):
    with Monitor(simulator.source, "demo", program=patctl) as monitor:
        real = story(monitor, lambda: simulator.run("kill pg1", "run 30"))
    with FakeCluster() as cluster, Monitor(cluster.source, "demo") as monitor:
        assert story(monitor, lambda: cluster.fail_over(real[-1])) == real


def test_every_monitor_has_seen_a_change_when_the_call_returns():
    with FakeCluster() as cluster, Monitor(cluster.source) as first, Monitor(cluster.source, "demo") as second:
        for _ in range(100):
            old = [monitor.select() for monitor in (first, second)]
            new = cluster.fail_over()
            assert [monitor.cluster().writable for monitor in (first, second)] == [new, new]
            assert not first.is_current(old[0]) and not second.is_current(old[1])
            cluster.recover(old[0].member.name)


def test_select_waits_while_the_primary_is_frozen():
    async def use(cluster):
        async with AsyncMonitor(cluster.source) as monitor:
            old = await monitor.select()
            cluster.freeze()
            assert (cluster.primary, monitor.cluster().writable, monitor.is_current(old)) == (None, None, False)
            waiting = asyncio.ensure_future(monitor.select())
            assert not (await asyncio.wait([waiting], timeout=0.1))[0]
            cluster.fail_over("pg3")
            assert (await waiting).member.name == "pg3"

    with FakeCluster() as cluster:
        asyncio.run(use(cluster))


def test_lag_tags_and_synchronous_replicas():
    with FakeCluster(synchronous=["pg3"], tags={"pg3": {"disk": "Fast"}}) as cluster, Monitor(cluster.source) as monitor:
        assert selected(monitor, target="sync") == selected(monitor, target="replica", tags={"disk": "fast"}) == "pg3"
        cluster.lag("pg2", 101)
        assert [selected(monitor, target="replica", max_lag_bytes=limit) for limit in (101, 100)] == ["pg2", "pg3"]
        cluster.freeze("pg3")
        assert selected(monitor, target="replica", max_lag_bytes=100) == "pg1"
        assert selected(monitor, target="replica", max_lag_bytes=100, or_primary=False) is None


def test_the_age_of_a_replica():
    with FakeCluster() as cluster, Monitor(cluster.source) as monitor:
        cluster.lag_seconds("pg2", 3600)
        cluster.lag_seconds("pg3", 30)
        assert [selected(monitor, target="replica", max_lag_seconds=limit) for limit in (None, 30, 29, math.inf)] == ["pg3", "pg3", "pg1", "pg2"]
        old = monitor.select("replica", names=["pg1", "pg2"]).member
        assert (old.name, old.lag_seconds, old.lag_seconds_at_least) == ("pg2", 3600, 3600)
        cluster.lag_seconds("pg3", 61)
        assert selected(monitor, target="replica") == "pg1"
        assert selected(monitor, target="replica", or_primary=False) == "pg2"
        assert selected(monitor, target="replica", or_primary=False, max_lag_seconds=60) is None
        cluster.fail_over("pg2")
        assert monitor.select().member.lag_seconds is None


def test_the_backend_port_replaces_that_of_a_member():
    with FakeCluster() as cluster:
        for source in (cluster.source, "postgres://127.0.0.1:5433"):
            with Monitor(source) as monitor:
                assert monitor.select(backend_port=6432).port == 6432


def test_a_failover_closes_connections_to_the_test_database():
    psycopg = pytest.importorskip("psycopg")
    from libpatroni.psycopg_pool import ConnectionPool

    server = Postgres()
    with FakeCluster(address=("127.0.0.1", server.port)) as cluster, Monitor(cluster.source) as monitor, \
            ConnectionPool(monitor, "user=app", min_size=1, open=True) as pool:
        with pytest.raises(psycopg.OperationalError, match="writes to pg1 could be lost"), pool.connection() as connection:
            cluster.fail_over()
            connection.execute("SELECT 1")
        with pool.connection() as connection:
            assert connection.guard.selection.member.name == "pg2"
    server.close()


def test_wrong_calls_change_nothing():
    with pytest.raises(ValueError, match="every name"):
        FakeCluster(synchronous=["pg4"])
    with FakeCluster(["pg1"]) as cluster, Monitor(cluster.source) as monitor:
        for call in (cluster.fail_over, lambda: cluster.freeze("pg2"), lambda: cluster.lag("pg1", 1), lambda: cluster.recover("pg1")):
            with pytest.raises(ValueError):
                call()
        with pytest.raises(ConfigurationError, match="target"):
            monitor.select("leader")
        with pytest.raises(PatroniError, match="does not support prepare"):
            monitor.prepare("pause")
        assert selected(monitor) == "pg1"


def test_cleanup():
    before = set(os.listdir("/proc/self/fd")), set(threading.enumerate())
    with FakeCluster() as cluster, Monitor(cluster.source) as monitor:
        monitor.select()
    assert set(os.listdir("/proc/self/fd")) <= before[0] and set(threading.enumerate()) <= before[1]
    assert not os.path.exists(cluster.source.removeprefix("unix:"))


def test_wrong_arguments_are_named():
    with pytest.raises(ValueError, match="address must be"):
        FakeCluster(address="127.0.0.1:5432")
    with FakeCluster() as cluster:
        with pytest.raises(ValueError, match="pg1 is the primary already"):
            cluster.fail_over("pg1")
        with pytest.raises(ConfigurationError, match="options is a string"):
            Monitor(cluster.source, options="--user=app")
        with Monitor(pathlib.Path(cluster.source)) as monitor:
            assert monitor.select().member.name == "pg1"
