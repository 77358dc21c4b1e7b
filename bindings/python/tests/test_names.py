"""With registrator, a member has two names: that of its container, and that in Patroni."""

import json
import urllib.request
from typing import Any

import pytest

from libpatroni import (
    Cluster,
    ClusterStatus,
    ConfigurationError,
    HostPort,
    Member,
    MemberStatus,
    Monitor,
    PatroniError,
    Selection,
)
from libpatroni.follower import Follower
from libpatroni.testing import FakeCluster


def test_results_have_both_names_and_calls_accept_both(simulator: Any, patctl: str) -> None:
    simulator.run("register postgres")
    with Monitor(simulator.registrator("postgres"), program=patctl) as monitor:
        [status] = monitor.status_report().clusters
        assert status.find("pg2").name == "container-pg2"
        for name in ("pg2", "container-pg2"):
            selected = monitor.select("replica", names=[name], or_primary=False, wait=10).member
            for member in (selected, status.find(name), monitor.cluster().find(name)):
                assert (member.patroni_name, member.alias) == ("pg2", "container-pg2")

        outcome = monitor.switchover("container-pg2")
        assert (outcome.new_leader, outcome.new_leader_alias) == ("pg2", "container-pg2")
        outcome = monitor.prepare("switchover", candidate="pg3").execute()
        assert (outcome.new_leader, outcome.new_leader_alias) == ("pg3", "container-pg3")
        entry = monitor.history().entries[-1]
        assert (entry.new_leader, entry.new_leader_alias) == ("pg3", "container-pg3")
        outcome = monitor.drain("container-pg3", anyway=True)
        assert outcome.new_leader_alias == f"container-{outcome.new_leader}"


def test_other_sources_have_no_alias(simulator: Any, patctl: str) -> None:
    with Monitor(simulator.source, "demo", program=patctl) as monitor:
        for member in (monitor.select().member, monitor.status_report().clusters[0].find("pg1")):
            assert (member.name, member.patroni_name, member.alias) == ("pg1", "pg1", None)
        assert monitor.switchover("pg2").new_leader_alias is None
    with FakeCluster() as cluster, Monitor(cluster.source) as monitor:
        member = monitor.select().member
        assert (member.name, member.patroni_name, member.alias) == ("pg1", "pg1", None)
    with Monitor("postgres://localhost") as monitor:
        for member in (monitor.select().member, monitor.status_report().clusters[0].find("localhost:5432")):
            assert (member.name, member.patroni_name, member.alias) == ("localhost:5432", None, None)


def test_find_prefers_the_exact_name() -> None:
    for cluster_type, member_type in ((Cluster, Member), (ClusterStatus, MemberStatus)):
        first, second = member_type("a", patroni_name="b", alias="c"), member_type("b")
        cluster = cluster_type(members=(first, second))
        assert [cluster.find(name) for name in ("a", "b", "c", "d", None)] == [first, second, first, None, None]


def register_equal_names(simulator: Any) -> str:
    """Returns a source in which pg1 is the container `patroni` on host1, and so on."""
    simulator.run("register postgres")
    keys = simulator.source.replace("etcd3", "http") + "/v2/keys"
    etcd = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    for port in (8008, 5432):
        with etcd.open(f"{keys}/postgres-{port}") as response:
            entries = sorted(json.load(response)["node"]["nodes"], key=lambda entry: entry["key"])
        for number, entry in enumerate(entries, 1):
            key = f"{keys}/equal-{port}/host{number}:patroni:{port}"
            etcd.open(urllib.request.Request(key, f"value={entry['value']}".encode(), method="PUT")).close()
    return simulator.registrator("equal")


def test_a_name_of_several_containers_selects_none(simulator: Any, patctl: str) -> None:
    with Monitor(register_equal_names(simulator), program=patctl) as monitor:
        [status] = monitor.status_report().clusters
        for name in ("patroni@host2", "pg2", status.find("pg2").api_url.split("/")[2]):
            member = monitor.select("replica", names=[name], wait=10).member
            assert (member.name, member.alias) == ("patroni@host2", "patroni")
        assert (status.find("patroni"), monitor.cluster().find("patroni")) == (None, None)
        with pytest.raises(ConfigurationError):
            monitor.select("any", names=["patroni"])
        simulator.run("kill pg2", "kill pg3")
        with pytest.raises(ConfigurationError):
            monitor.forget_member("patroni")
        assert monitor.forget_member("patroni@host3")


def test_the_source_can_have_a_system_identifier(simulator: Any, patctl: str) -> None:
    source = register_equal_names(simulator)
    with Monitor(source, program=patctl) as monitor:
        [status] = monitor.status_report().clusters
    with Monitor(f"{source}?system_identifier={status.system_identifier}", "demo", program=patctl) as monitor:
        assert monitor.select().member.patroni_name == "pg1"
    with Monitor(f"{source}?system_identifier=1", "demo", program=patctl) as monitor, pytest.raises(PatroniError) as caught:
        monitor.select()
    assert caught.value.kind == "not_found"


@pytest.mark.parametrize(("name", "port", "is_other"), [("patroni@host1", 1, False), ("patroni", 2, True)])
def test_the_address_identifies_a_container_after_a_restart_of_patctl(name: str, port: int, is_other: bool) -> None:
    old = Selection("127.0.0.1", 1, 1, Member("patroni", alias="patroni"), "demo")
    follower = Follower("patctl", None)
    follower.clusters["demo", None] = Cluster(writable=name, members=(Member(name, alias="patroni", postgres=HostPort("127.0.0.1", port)),))
    assert follower._has_other_primary(old) == is_other
