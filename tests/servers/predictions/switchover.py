"""Does patctl predict which switchovers Patroni rejects?

The cases are random clusters with a running leader. Patroni has two checks: `is_failover_possible` of its REST API, which rejects the request, and
that of `Ha`, with which the leader discards it. `patctl switchover --dry-run` must fail in the same cases.

patctl also refuses a candidate that does not catch up, which Patroni does not check. So the replicas catch up after their first response.
"""

import json
from types import SimpleNamespace

from patroni import global_config
from patroni.api import RestApiHandler
from patroni.dcs import (
    Cluster,
    ClusterConfig,
    Failover,
    Leader,
    Member,
    Status,
    SyncState,
    TimelineHistory,
)
from patroni.ha import Ha

from .shared import VERSION, patctl
from .takeover import END, HAS_SITES, MEMBERS, NAMES, make_config, make_member, statuses


def rejection(names, config, responses, keys, sync, candidate, timeline):
    """Returns the reason why Patroni rejects the switchover, or None."""
    members = [Member.from_node(5, name, "x", json.dumps(keys[name])) for name in names]
    cluster = Cluster(
        "7", ClusterConfig(5, config, 5), Leader(5, "x", members[0]), Status.from_node(json.dumps({"optime": END})), members,
        Failover.from_node(5, json.dumps({"leader": names[0]} | ({"member": candidate} if candidate else {}))),
        SyncState.from_node(5, json.dumps(sync) if sync else None),
        TimelineHistory.from_node(5, json.dumps([[line, 1000, "x"] for line in range(1, timeline)])), None)
    global_config.update(cluster)

    ha = Ha.__new__(Ha)
    ha.cluster = ha.old_cluster = cluster
    ha.dcs = SimpleNamespace(ttl=30, failsafe=None)
    ha.state_handler = SimpleNamespace(name=names[0], supports_multiple_sync=True, is_primary=lambda: True, sysid="7")
    ha.fetch_nodes_statuses = lambda members: statuses(responses, members)
    if config.get("pause") and not candidate:
        return "a paused cluster needs a candidate"
    api = RestApiHandler.__new__(RestApiHandler)
    api.server = SimpleNamespace(patroni=SimpleNamespace(ha=ha))
    site = [None] * HAS_SITES
    return api.is_failover_possible(cluster, names[0], candidate, *site, "switchover") or (None if ha.is_failover_possible() else "no healthy members found")


def check(rng):
    """Returns the wrong result of patctl, or an empty text."""
    names = NAMES[: rng.choice([2, 3, 3, 4])]
    config = make_config(rng)
    config.pop("failsafe_mode", None)
    timeline = rng.choice([3, 3, 7])
    responses, keys = {}, {}
    for name in names:
        responses[name], keys[name] = make_member(rng, name, timeline)
        if responses[name]:
            responses[name]["replication_state"] = "streaming"
    leader = {"state": "running", "role": "primary", "server_version": 150008, "timeline": timeline, "database_system_identifier": "7",
              "xlog": {"location": END}, "patroni": {"version": VERSION, "scope": "demo", "name": names[0]}}
    responses[names[0]] = leader
    keys[names[0]] |= {"role": "primary", "xlog_location": END, "timeline": timeline}
    keys[names[0]].pop("tags", None)
    for name in names:
        MEMBERS[name].document = responses[name]
    for name in names[1:]:
        MEMBERS[name].progress = {"timeline": timeline, "xlog": {"received_location": END, "replayed_location": END, "paused": False}}
    mode, sync = config.get("synchronous_mode"), None
    if mode and rng.random() < 0.9:
        sync = {"leader": names[0], "sync_standby": ",".join(name for name in names[1:] if rng.random() < 0.6) or None,
                "quorum": rng.choice([0, 0, 1]) if mode == "quorum" else 0}
    candidate = rng.choice([None, *names[1:]])

    expected = rejection(names, config, responses, keys, sync, candidate, timeline)
    stored = {"initialize": "7", "config": config, "leader": names[0], "status": {"optime": END},
              "history": [[line, 1000, "x"] for line in range(1, timeline)], **{f"members/{name}": keys[name] for name in names}}
    stored |= {"sync": sync} if sync else {}
    done = patctl(stored, "switchover", "--dry-run", *(["--candidate", candidate] if candidate else []))
    if (done.returncode != 0) == bool(expected):
        return ""
    lags = {name: responses[name] and (END - keys[name]["xlog_location"], responses[name]["timeline"], responses[name].get("tags"), responses[name].get("watchdog_failed"))
            for name in names[1:]}
    return f"to {candidate}: Patroni: {expected}, patctl (exit {done.returncode}) {done.stdout}{done.stderr}\n     {config} sync {sync} timeline {timeline}\n     {lags}"
