"""Does patctl predict which members Patroni can promote?

The cases are random clusters without a leader. Patroni's `Ha.is_healthiest_node` runs once for each member. `patctl status` must return `takes_over`
for the same members, and its message about the missing leader must list them.
"""

import http.server
import json
import logging
import re
import threading
from types import SimpleNamespace

import patroni.postgresql  # noqa: F401  This import must be first, because the modules import each other.
from patroni import global_config
from patroni.dcs import (
    Cluster,
    ClusterConfig,
    Failover,
    Member,
    Status,
    SyncState,
    TimelineHistory,
)
from patroni.ha import Ha, _MemberStatus
from patroni.tags import Tags

from .shared import VERSION, patctl

logging.disable(logging.CRITICAL)

END = 1_000_000_000  # the last WAL position of the previous leader
HAS_SITES = "current_site" in Status._fields  # since 5.0
MODES = [None, None, True, "quorum" if "quorum" in SyncState._fields else True]  # quorum mode exists since 4.0
NAMES = ["pg1", "pg2", "pg3", "pg4"]


class Rest:
    """The REST API of a member. Responds with `document`, or closes the connection if it is None.

    After one response, the fields of `progress` replace those of `document`.
    """

    def __init__(self):
        self.document, self.progress = None, {}
        member = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def log_message(self, *_):
                pass

            def do_GET(self):
                if member.document is None:
                    self.close_connection = True
                    return
                body = json.dumps(member.document).encode()
                member.document, member.progress = member.document | member.progress, {}
                self.send_response(200)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        server.daemon_threads = True
        self.port = server.server_address[1]
        threading.Thread(target=server.serve_forever, daemon=True).start()


MEMBERS = {name: Rest() for name in NAMES}


class LocalTags(Tags):
    """The tags of the local member, as Patroni stores them."""

    def __init__(self, tags):
        self._tags = self._filter_tags(tags)

    @property
    def tags(self):
        return self._tags


def sometimes(rng, probability, values):
    return rng.choice(values) if rng.random() < probability else None


def make_site(rng):
    """Returns a site, or None."""
    return rng.choice(["east", "east", "west", "west", "north", None]) if HAS_SITES else None


def make_config(rng):
    mode = rng.choice(MODES)
    settings = {
        "ttl": 30,
        "maximum_lag_on_failover": sometimes(rng, 0.4, [0, 1000, 1048576, "33554432", 100_000_000]),
        "synchronous_mode": mode,
        "check_timeline": sometimes(rng, 0.25, [True, "on", False]),
        "failsafe_mode": sometimes(rng, 0.15, [True]),
        "pause": sometimes(rng, 0.1, [True]),
    }
    return {name: value for name, value in settings.items() if value is not None}


def make_member(rng, name, timeline):
    """Returns (response, member key). The response is None if the member does not respond."""
    tags = {"nofailover": sometimes(rng, 0.2, [True, True, False]), "failover_priority": sometimes(rng, 0.3, [0, 1, 2, 5, "0", "3"]),
            "nosync": sometimes(rng, 0.1, [True])}
    tags = {tag: value for tag, value in tags.items() if value is not None}
    received = END - rng.choice([0, 0, 0, 0, 4096, 500_000, 5_000_000, 50_000_000])
    own_timeline = timeline if rng.random() < 0.85 else timeline - 1
    response = {
        "state": "running", "role": "replica", "server_version": 150008, "timeline": own_timeline, "database_system_identifier": "7",
        "xlog": {"received_location": received, "replayed_location": received - rng.choice([0, 0, 100]), "replayed_timestamp": None, "paused": False},
        "patroni": {"version": VERSION, "scope": "demo", "name": name}} | ({"tags": tags} if tags else {})
    if rng.random() < 0.05:
        response["watchdog_failed"] = True
    key = {"conn_url": "postgres://127.0.0.1:1/postgres", "api_url": f"http://127.0.0.1:{MEMBERS[name].port}/patroni", "state": "running",
           "role": "replica", "version": VERSION, "xlog_location": received, "timeline": own_timeline} | ({"tags": tags} if tags else {})
    if site := make_site(rng):
        response["site"] = key["site"] = site
    return None if rng.random() < 0.12 else response, key


def statuses(responses, members):
    """Converts responses to the form that Patroni uses."""
    return [_MemberStatus.unknown(one) if responses.get(one.name) is None else _MemberStatus.from_api_response(one, responses[one.name]) for one in members]


def promotable(names, config, responses, keys, sync, failsafe, failover, timeline, status):
    """Returns the members that can acquire the leader lock, from Patroni's own check on each member."""
    cluster = Cluster(
        "7", ClusterConfig(5, config, 5), None, Status.from_node(json.dumps(status)), [Member.from_node(5, name, "x", json.dumps(keys[name])) for name in names],
        Failover.from_node(5, json.dumps(failover)) if failover else None, SyncState.from_node(5, json.dumps(sync) if sync else None),
        TimelineHistory.from_node(5, json.dumps([[line, 1000, "x"] for line in range(1, timeline)])), failsafe)
    global_config.update(cluster)

    found = set()
    for name in names:
        response = responses[name]
        if response is None:
            continue
        position = max(response["xlog"]["received_location"], response["xlog"]["replayed_location"])
        ha = Ha.__new__(Ha)
        ha.patroni = LocalTags(response.get("tags", {}))
        ha.patroni.site = response.get("site")
        ha.cluster = ha.old_cluster = cluster
        ha._released_leader_key_timestamp = float("-inf")
        ha._last_timeline = None
        ha.dcs = SimpleNamespace(ttl=30, failsafe=failsafe, manual_failover=lambda *_, **__: True)
        ha.watchdog = SimpleNamespace(is_healthy=not response.get("watchdog_failed"))
        ha.state_handler = SimpleNamespace(
            name=name, is_starting=lambda: False, supports_multiple_sync=True, is_primary=lambda: False, sysid="7",
            last_operation=lambda position=position: position, replica_cached_timeline=lambda _, line=response["timeline"]: line)
        ha.fetch_nodes_statuses = lambda members: statuses(responses, members)
        ha.fetch_node_status = lambda member: statuses(responses, [member])[0]
        if ha.is_healthiest_node():
            found.add(name)
    return found


def check(rng):
    """Returns the wrong result of patctl, or an empty text."""
    names = NAMES[: rng.choice([2, 3, 3, 4])]
    config = make_config(rng)
    timeline = rng.choice([3, 3, 3, 7])
    responses, keys = {}, {}
    for name in names:
        responses[name], keys[name] = make_member(rng, name, timeline)
        MEMBERS[name].document, MEMBERS[name].progress = responses[name], {}
    mode, sync, failsafe, failover = config.get("synchronous_mode"), None, None, None
    if mode and rng.random() < 0.9:
        leader = rng.choice(["pg9", "pg9", names[0]])
        sync = {"leader": leader, "sync_standby": ",".join(name for name in names if rng.random() < 0.6 and name != leader) or None,
                "quorum": rng.choice([0, 0, 1]) if mode == "quorum" else 0}
    if config.get("failsafe_mode"):
        failsafe = {name: keys[name]["api_url"] for name in names if rng.random() < 0.9}
    if rng.random() < (0.3 if HAS_SITES else 0.1):
        failover = {"leader": sometimes(rng, 0.7, ["pg9", names[0]]), "member": sometimes(rng, 0.4 if HAS_SITES else 0.7, names)}
        failover["site"] = None if failover["member"] else make_site(rng)
        failover = {field: value for field, value in failover.items() if value} or None
        if failover and len(failover) == 2 and "quorum" not in MODES:
            del failover["leader"]  # With both fields, Patroni before 4.0 also promotes the old leader if the candidate is not eligible.

    status = {"optime": END} | ({"current_site": site} if (site := make_site(rng)) else {})
    expected = promotable(names, config, responses, keys, sync, failsafe, failover, timeline, status)
    stored = {"initialize": "7", "config": config, "status": status, "history": [[line, 1000, "x"] for line in range(1, timeline)],
              **{f"members/{name}": keys[name] for name in names}}
    stored |= {name: value for name, value in (("sync", sync), ("failsafe", failsafe), ("failover", failover)) if value}
    cluster = json.loads(patctl(stored, "status", "-f", "json").stdout)["clusters"][0]
    reported = {member["name"] for member in cluster["members"] if member["takes_over"]}
    messages = " ".join(problem["message"] for problem in cluster["problems"] if problem["kind"] in ("no_leader", "leader_unseen"))
    named = re.search(r"Patroni will promote ((?:pg\d(?:, | or )?)+)", messages)
    listed = set(re.findall(r"pg\d", named[1])) if named else set()
    # While the cluster is paused, a member that does not respond may be the primary. Then there is no prediction.
    is_uncertain = not any(responses.values()) or (config.get("pause") and None in responses.values())
    if reported == expected and (listed == expected or is_uncertain):
        return ""
    lags = {name: response and (END - response["xlog"]["received_location"], response["timeline"], response.get("tags"), response.get("watchdog_failed"),
                                response.get("site"))
            for name, response in responses.items()}
    return f"Patroni: {sorted(expected)}, status: {sorted(reported)}, message: {messages}\n     {config} sync {sync} failsafe {failsafe and list(failsafe)} " \
           f"failover {failover} timeline {timeline} status {status}\n     {lags}"
