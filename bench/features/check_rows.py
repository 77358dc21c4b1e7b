"""The rows that plan a change or examine simulated clusters. No other tool does that, so the peer is our call on an easier input."""

import json
from collections.abc import Iterator

from .inputs import Input, Lab, Shape, hba_config
from .programs import BY_HAND, library, patctl
from .read_rows import patctl_status
from .sides import Command, Side, peak_memory, runs, started_threads
from .table import Row

THROUGH_DCS = "the same through etcd v3"


def switchover(interface: str, clusters: Input, *, is_cold: bool = False) -> Side:
    if interface == "patctl":
        return runs(patctl(clusters, "switchover --dry-run", "(?i)switch over from"), is_cold=is_cold)
    return library(interface, "switchover", clusters, "possible")


def doctor_command(clusters: Input) -> Command:
    return patctl(clusters, "doctor --timeout 30 -f json", r'"api_url": "[^"]+",\s*"ok": true', clusters.count)


def doctor(interface: str, clusters: Input) -> Side:
    return runs(doctor_command(clusters)) if interface == "patctl" else library(interface, "doctor", clusters, clusters.count)


def rolling_restart(clusters: Input) -> Command:
    return patctl(clusters, "restart --rolling --dry-run", r'(?i)restart "?pg\d+', clusters.count - 1)  # The leader gets a switchover.


def further_hba_rule(clusters: Input) -> Side:
    change = clusters.lab.workspace.write(f"hba-{clusters.shape.hba_rules}.json", json.dumps(hba_config(clusters.shape.hba_rules + 1)))
    new_rule = f"db{clusters.shape.hba_rules - 3} "
    return runs(patctl(clusters, f"edit-config --dry-run --apply {change}", f"(?s)\\A.*{new_rule}"), is_cold=True)


def rows_for_one_cluster(clusters: Input, interface: str) -> Iterator[Row]:
    target = 3 if interface == "patctl" and clusters.shape.clusters > 1 else None
    yield Row("dry run of a switchover", interface, clusters, THROUGH_DCS, lambda: switchover(interface, clusters),
              lambda: switchover(interface, clusters.through_dcs()), target)
    if interface in ("C++", "patctl"):
        yield Row("`doctor`", interface, clusters, THROUGH_DCS, lambda: doctor(interface, clusters), lambda: doctor(interface, clusters.through_dcs()))


def rows(lab: Lab) -> Iterator[Row]:
    def cluster_of(size: int = 3, hba_rules: int = 0) -> Input:
        return Input(lab, Shape(size=size, hba_rules=hba_rules), "etcd3").scoped()

    among_many = Input(lab, Shape(1000)).scoped()
    for interface in (*BY_HAND, "patctl"):
        yield from rows_for_one_cluster(among_many.alone(), interface)
        yield from rows_for_one_cluster(among_many, interface)
    yield Row("dry run of a switchover without a cache", "patctl", among_many, THROUGH_DCS, lambda: switchover("patctl", among_many, is_cold=True),
              lambda: switchover("patctl", among_many.through_dcs(), is_cold=True))

    large, smaller, tenfold = cluster_of(300), cluster_of(30), "10 times the same for 30 members"
    yield Row("dry run of a rolling restart", "patctl", large, tenfold, lambda: runs(rolling_restart(large)), lambda: runs(rolling_restart(smaller)),
              peer_runs=10)
    yield Row("peak memory of a dry run of a rolling restart", "patctl", large, "`status` of that cluster",
              lambda: peak_memory(rolling_restart(large)), lambda: peak_memory(patctl_status(large)), unit="MB")
    yield Row("`doctor`", "patctl", large, tenfold, lambda: doctor("patctl", large), lambda: doctor("patctl", smaller), peer_runs=10)
    yield Row("threads that `doctor` starts", "patctl", large, "the same for 30 members", lambda: started_threads(doctor_command(large)),
              lambda: started_threads(doctor_command(smaller)), unit="threads")
    yield Row("dry run of `edit-config` that adds a rule", "patctl", cluster_of(hba_rules=4000), "8 times the same for 500 rules",
              lambda: further_hba_rule(cluster_of(hba_rules=4000)), lambda: further_hba_rule(cluster_of(hba_rules=500)), peer_runs=8)
