#!/usr/bin/env python3
"""Records conformance files from a real cluster:  tests/servers/one_host/record_stories.py [NAME...]

Each story starts a cluster with three members and etcd, changes it, and writes conformance/recorded/NAME.yaml. The file has every change of
the relevant keys and of the members' responses, with its time. The expected primary of each stage is the member whose PostgreSQL has
accepted an INSERT. Needs scripts/lab-install.
"""

import base64
import concurrent.futures
import json
import pathlib
import signal
import sys
import time
import urllib.request

HERE = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(HERE), str(HERE.parent)]

from lab import cluster, workspace
from lab.etcd import Etcd
from lab.waiting import wait_until

OUT = HERE.parents[2] / "conformance/recorded"
RESPONSE_LIMIT = 0.3  # seconds to wait for a member's response
KEPT = {"role", "state", "timeline", "replication_state", "failsafe_mode_is_active", "pause", "cluster_unlocked"}


def flow(value):
    """Returns YAML on one line, like in the other files."""
    if isinstance(value, dict):
        return "{" + ", ".join(f"{key}: {flow(item)}" for key, item in value.items()) + "}"
    if isinstance(value, list):
        return "[" + ", ".join(map(flow, value)) + "]"
    text = json.dumps(value)
    plain = isinstance(value, str) and value.replace(" ", "").replace("_", "").isalnum() and not value[0].isdigit()
    return value if plain and value not in ("on", "off", "yes", "no", "true", "false", "null") else text


class Recorder:
    """Polls ten times a second and records the changes."""

    def __init__(self, etcd, members):
        self.etcd, self.members = etcd, members
        self.names = {member.name: f"pg{index}" for index, member in enumerate(members, start=1)}
        self.begin = time.monotonic()
        self.last = {}
        self.phases = []
        self.pool = concurrent.futures.ThreadPoolExecutor(100)  # Requests to a frozen member block a thread.

    def keys(self):
        body = {"key": base64.b64encode(b"/service/demo/").decode(), "range_end": base64.b64encode(b"/service/demo0").decode()}
        request = urllib.request.Request(f"http://{self.etcd.address}/v3/kv/range", json.dumps(body).encode())
        with urllib.request.urlopen(request, timeout=1) as answer:
            found = json.load(answer).get("kvs", [])
        return {base64.b64decode(one["key"]).decode().removeprefix("/service/demo/"):
                (base64.b64decode(one.get("value", "")).decode(), int(one["mod_revision"])) for one in found}

    def read_state(self):
        seen = {}
        try:
            keys = self.keys()
        except OSError:
            seen["store"] = "lost"
        else:
            seen["store"] = "back"
            leader = keys.get("leader")
            seen["lock"] = {"holder": self.names[leader[0]], "revision": leader[1]} if leader else "none"
            for name in ("config", "sync"):
                value = json.loads(keys[name][0]) if name in keys else {}
                wanted = ("pause", "failsafe_mode", "standby_cluster", "synchronous_mode", "leader", "sync_standby", "quorum")
                seen[name] = {key: self.rename(value[key]) for key in wanted if value.get(key) not in (None, False)}
            for member in self.members:
                key = keys.get("members/" + member.name)
                seen["key " + self.names[member.name]] = self.kept(json.loads(key[0])) if key else "gone"
        requests = {member.name: self.pool.submit(member.status) for member in self.members}
        end = time.monotonic() + RESPONSE_LIMIT
        for name, answer in requests.items():
            try:
                document = answer.result(max(0, end - time.monotonic()))
            except concurrent.futures.TimeoutError:
                document = {}
            seen["answer " + self.names[name]] = self.kept(document) if document else "timeout"
        return seen

    def rename(self, value):
        if isinstance(value, str):
            for name, ours in self.names.items():
                value = value.replace(name, ours)
        return value

    @staticmethod
    def kept(document):
        return {key: value for key, value in document.items() if key in KEPT}

    def watch(self, seconds=0, until=None):
        """Records for this time, and until the condition is true."""
        end = time.monotonic() + seconds
        while time.monotonic() < end or (until and not until()):
            self.note(self.read_state())
            time.sleep(0.1)
            if time.monotonic() - self.begin > 240:
                raise TimeoutError("the story takes too long")

    def note(self, seen):
        phase = {}
        for what, value in seen.items():
            if self.last.get(what) == value:
                continue
            kind, _, member = what.partition(" ")
            if member:
                phase.setdefault("keys" if kind == "key" else "answers", {})[member] = value
            elif what != "store" or self.last:
                phase[what] = value
        self.last.update(seen)
        if phase:
            self.phases.append({"at": f"{time.monotonic() - self.begin:.1f}s", **phase})

    def expect(self):
        """Records the member that accepts an INSERT, or `hold` if there is none."""
        writers = []
        for member in self.members:
            try:
                member.sql("INSERT INTO accepted VALUES (1)")
                writers.append(self.names[member.name])
            except (ConnectionError, RuntimeError, OSError):
                pass
        self.phases.append({"at": f"{time.monotonic() - self.begin:.1f}s",
                            "expect": {"route": f"open {writers[0]}" if len(writers) == 1 else "hold"}})


def switchover(lab, recorder):
    old, new = lab.primary(), lab.replicas()[0]
    lab.members[2].request("POST", "/switchover", json.dumps({"leader": old.name, "candidate": new.name}))
    recorder.watch(3, new.is_primary)


def kill(lab, recorder):
    lab.primary().kill()
    recorder.watch(3, lambda: any(member.is_primary() for member in lab.members))


def frozen(lab, recorder):
    old = lab.primary()
    old.signal(signal.SIGSTOP)
    try:
        recorder.watch(3, lambda: any(member.is_primary() for member in lab.members if member is not old))
        # The old PostgreSQL still accepts rows, so only the new one is tested.
        recorder.watch(1)
        new = next(member for member in lab.members if member is not old and member.is_primary())
        recorder.phases.append({"at": f"{time.monotonic() - recorder.begin:.1f}s", "expect": {"route": f"open {recorder.names[new.name]}"}})
    finally:
        old.signal(signal.SIGCONT)
    recorder.watch(4)


def store_lost(lab, recorder):
    recorder.etcd.stop()
    recorder.watch(25)
    recorder.expect()
    recorder.etcd.again()
    recorder.watch(3, lambda: any(member.is_primary() for member in lab.members))


def paused(lab, recorder):
    lab.members[0].request("PATCH", "/config", '{"pause": true}')
    recorder.watch(3)
    old = lab.primary()
    old.signal(signal.SIGSTOP)  # Like a stop for an upgrade: PostgreSQL continues.
    recorder.watch(25)
    recorder.expect()
    old.signal(signal.SIGCONT)
    recorder.watch(3)


def standby_cluster(lab, recorder):
    lab.members[0].request("PATCH", "/config", json.dumps({"standby_cluster": {"host": "127.0.0.1", "port": 1}}))
    recorder.watch(12)
    recorder.phases.append({"at": f"{time.monotonic() - recorder.begin:.1f}s", "expect": {"route": "refuse"}})
    lab.members[0].request("PATCH", "/config", json.dumps({"standby_cluster": None}))
    recorder.watch(3, lambda: any(member.is_primary() for member in lab.members))


STORIES = {
    "switchover": ("A switchover", {}, switchover),
    "kill": ("PostgreSQL and Patroni of the primary are killed", {}, kill),
    "frozen_patroni": ("Patroni of the primary is frozen, and its PostgreSQL continues", {}, frozen),
    "store_lost": ("etcd is stopped for 25 seconds", {}, store_lost),
    "store_lost_failsafe": ("etcd is stopped for 25 seconds, with failsafe mode", {"failsafe_mode": True}, store_lost),
    "pause": ("The primary's Patroni hangs while the cluster is paused", {}, paused),
    "standby_cluster": ("The cluster becomes a standby cluster and is promoted again", {}, standby_cluster),
    "synchronous_kill": ("The primary is killed in synchronous mode", {"synchronous_mode": True}, kill),
    "quorum_kill": ("The primary is killed in quorum mode", {"synchronous_mode": "quorum"}, kill),
}


def record(name):
    title, config, play = STORIES[name]
    space = workspace.Workspace("story")
    etcd = Etcd(space).start()
    lab = cluster.modern_cluster(space, etcd, has_archive=False)
    try:
        lab.start()
        lab.primary().sql("CREATE TABLE accepted (n int)")
        if config:
            lab.members[0].request("PATCH", "/config", json.dumps(config))
            time.sleep(4)
        recorder = Recorder(etcd, lab.members)
        recorder.watch(1)
        recorder.expect()
        play(lab, recorder)
        recorder.watch(2)
        wait_until("a primary", lambda: any(member.is_primary() for member in lab.members))
        recorder.watch(0.5)
        recorder.expect()
    finally:
        lab.stop()
        etcd.stop()
        space.remove()
    lines = [f"description: {title} (recorded on Patroni 4.1, ttl 20, loop_wait 1)", "phases:"]
    for phase in recorder.phases:
        lines.append("  - " + flow(phase))
    OUT.mkdir(exist_ok=True)
    (OUT / f"{name}.yaml").write_text("\n".join(lines) + "\n")
    print(f"{name}: {len(recorder.phases)} phases", flush=True)


if __name__ == "__main__":
    for wanted in sys.argv[1:] or STORIES:
        record(wanted)
