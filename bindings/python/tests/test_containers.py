"""What a broker needs: discover, get, wait_for_members, forget_cluster and addresses."""

import asyncio

import pytest

from libpatroni import (
    AsyncMonitor,
    ConfigurationError,
    Monitor,
    PatroniError,
    PatroniTimeout,
    is_retryable,
)
from libpatroni.pool_selector import PoolSelector
from libpatroni.testing import FakeCluster


@pytest.fixture(params=["etcd3", "registrator", "curl"])
def monitor(request, simulator, patctl):
    simulator.run("register postgres")
    sources = {"etcd3": simulator.source, "registrator": simulator.registrator("postgres"),
               "curl": simulator.source.replace("etcd3", "http") + "/v2/keys/postgres-8008"}
    with Monitor(sources[request.param], program=patctl) as made:
        yield made


def test_discover(monitor):
    assert [member.name[-3:] for member in monitor.discover().members] == ["pg1", "pg2", "pg3"]
    assert {member.scope for member in monitor.discover(scope="demo").members} == {"demo"}


def test_get(monitor):
    response = monitor.get("pg2", "/primary")
    assert (response.status, response.json()["patroni"]["name"]) == (503, "pg2")
    assert len(monitor.get("pg1", "/metrics").text.splitlines()) > 1
    for member, path in (("pg9", "/"), ("", "/"), ("pg1", "patroni"), ("pg1", "/ HTTP/1.0\r\n")):
        with pytest.raises(ConfigurationError):
            monitor.get(member, path)


def test_wait_for_members(monitor):
    monitor.wait_for_members(3)
    with pytest.raises(PatroniTimeout):
        monitor.wait_for_members(4, wait=2)
    with pytest.raises(PatroniTimeout):
        monitor.wait_for_members(1, scope="never", wait=2)


def test_a_second_cluster_under_the_key(simulator, patctl):
    simulator.run("register postgres demo")
    source = simulator.registrator("postgres")
    with Monitor(source, program=patctl) as monitor:
        monitor.wait_for_members(3)
        simulator.run("cluster other 4.1 etcd3 a b", "register postgres other")
        assert monitor.get("b", "/patroni").json()["patroni"]["scope"] == "other"
        with pytest.raises(ConfigurationError, match="several clusters"):
            monitor.prepare("reload")
    with Monitor(source, "other", program=patctl) as monitor:
        assert [cluster.scope for cluster in monitor.status_report().clusters] == ["other"]
    with Monitor(source, "never", program=patctl) as monitor, pytest.raises(PatroniError) as caught:
        monitor.status_report()
    assert caught.value.kind == "not_found"


def test_async(simulator, patctl):
    async def run():
        async with AsyncMonitor(simulator.source, program=patctl) as monitor:
            await monitor.wait_for_members(3, scope="demo")
            return len((await monitor.discover()).members), (await monitor.get("pg1", "/primary")).status

    assert asyncio.run(run()) == (3, 200)


def test_addresses(simulator, patctl):
    with Monitor(simulator.source, program=patctl, addresses={"pg1": "127.0.0.1:6543"}) as monitor:
        assert monitor.select().port == 6543
    with pytest.raises(ConfigurationError):
        Monitor(simulator.source, program=patctl, addresses={"pg1": "127.0.0.1:port"})


def check_forget_cluster(monitor):
    used, unused = PoolSelector(monitor, {}), PoolSelector(monitor, {"scope": "demo"})
    before = used.select(30)
    monitor.forget_cluster("other")
    assert monitor.is_current(before)
    monitor.forget_cluster("demo")
    assert monitor.is_current(PoolSelector(monitor, {}).select(30))
    assert not monitor.is_current(before)
    for old in (used, unused):
        with pytest.raises(PatroniError) as caught:
            old.select(30)
        assert caught.value.kind == "not_found"


def test_forget_cluster(monitor):
    check_forget_cluster(monitor)


def test_forget_a_fake_cluster():
    with FakeCluster() as cluster, Monitor(cluster.source) as monitor:
        check_forget_cluster(monitor)


def test_a_mistake_in_the_source_ends_the_wait_of_a_pool(simulator, patctl):
    psycopg_pool = pytest.importorskip("psycopg_pool")
    from libpatroni.psycopg_pool import ConnectionPool

    for scheme in ("etcd3-tls", "http"):
        with Monitor(simulator.source.replace("etcd3", scheme), program=patctl) as monitor, ConnectionPool(monitor, open=True) as pool:
            with pytest.raises(psycopg_pool.PoolTimeout) as caught:
                pool.getconn(60)
            assert pool.route.is_lasting and not is_retryable(caught.value)
