"""With registrator, a member has two names: that of its container, and that in Patroni."""

from typing import Any

from libpatroni import Cluster, ClusterStatus, Member, MemberStatus, Monitor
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


def test_an_older_patctl_reports_one_name(fake: Any) -> None:
    member = fake("works").select().member
    assert (member.name, member.patroni_name, member.alias) == ("pg1", None, None)


def test_find_prefers_the_exact_name() -> None:
    for cluster_type, member_type in ((Cluster, Member), (ClusterStatus, MemberStatus)):
        first, second = member_type("a", patroni_name="b", alias="c"), member_type("b")
        cluster = cluster_type(members=(first, second))
        assert [cluster.find(name) for name in ("a", "b", "c", "d", None)] == [first, second, first, None, None]
