"""A cluster for the tests of your program. It needs neither servers nor patctl.

    with FakeCluster() as cluster, Monitor(cluster.source) as monitor:
        cluster.fail_over("pg2")
        assert monitor.select().member.name == "pg2"
"""

from __future__ import annotations

import concurrent.futures
import contextlib
import dataclasses
import json
import math
import selectors
import socket
import tempfile
import threading
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any, Self, get_args

from .channel import FORMAT, REVISION, UNIX
from .errors import PatroniError
from .follower import followers_of
from .model import Cluster, HostPort, Member
from .options import Target
from .request import Request
from .single_server import with_backend_port

#: Seconds between `alive` events, between checks of time limits, and until a Monitor must have read its events.
HEARTBEAT, TICK, READ_LIMIT = 5.0, 0.02, 30.0
#: That of patctl.
DEFAULT_MAX_LAG_SECONDS = 60.0
ROLES = {"primary": ("primary",), "replica": ("replica", "sync_standby"), "sync": ("sync_standby",), "async": ("replica",),
         "standby_leader": (), "any": ("primary", "replica", "sync_standby")}


@dataclass
class Client:
    """The connection of one Monitor."""

    connection: socket.socket
    unread: bytes = b""
    next_heartbeat: float = 0.0
    #: The open `select` questions with their deadlines, by id.
    waiting: dict[int, tuple[Mapping[str, Any], float]] = field(default_factory=dict)
    #: The last generation for each pool (`primary` or `replica`) and address.
    generations: dict[tuple[str, HostPort | None], int] = field(default_factory=dict)

    def send(self, event: str, **fields: Any) -> None:
        """Sends one line. An error is ignored, because the next read shows it."""
        line = {"format": FORMAT, "revision": REVISION, "event": event, "at": datetime.now(UTC).isoformat(timespec="milliseconds"),
                **dict.fromkeys(("id", "scope", "group", "member", "why", "cluster", "clear", "answer", "error")), **fields}
        with contextlib.suppress(OSError):
            self.connection.sendall(json.dumps(line, default=dataclasses.asdict).encode() + b"\n")

    def fail(self, number: int, kind: str, message: str) -> None:
        """Answers a question with an error."""
        self.send("answer", id=number, error={"kind": kind, "message": message, "delivery": "not_sent", "http_status": None})


class FakeCluster:
    """A cluster whose first member is the primary. Pass `source` to a Monitor or an AsyncMonitor, and close the cluster or use it in `with`.

    Each function returns when all Monitors of this process have seen its change. `select` returns the first matching member. Status, history,
    configuration, `discover`, `get`, `wait_for_members` and changes are not supported.

    `address` is the host and port of your test database, for all members or by member name. Pools then open real connections, and a failover
    closes them. That database does not become read-only or hung. The default is 127.0.0.1 with the ports 1, 2 and so on.
    `synchronous` names the synchronous replicas, and `tags` has the tags by member name.
    """

    #: The source for a Monitor: `unix:/PATH`.
    source: str

    def __init__(self, members: Sequence[str] = ("pg1", "pg2", "pg3"), *, scope: str = "demo",
                 address: tuple[str, int] | Mapping[str, tuple[str, int]] | None = None, synchronous: Sequence[str] = (),
                 tags: Mapping[str, Mapping[str, Any]] | None = None) -> None:
        addresses = address if isinstance(address, Mapping) else dict.fromkeys(members, address)
        if isinstance(members, str) or not members or not {*addresses, *synchronous, *(tags or {})} <= set(members):
            raise ValueError("members must be a list of names, with every name in address, synchronous and tags")
        if any(isinstance(one, str) for one in addresses.values()):
            raise ValueError('address must be a host and a port, such as ("127.0.0.1", 5432)')
        self._scope = scope
        self._members = {
            name: Member(name, "sync_standby" if name in synchronous else "replica", "streaming",
                         HostPort(*(addresses.get(name) or ("127.0.0.1", number))), timeline=1, lag_bytes=0, tags=(tags or {}).get(name),
                         patroni_name=name, lag_seconds=0.0)
            for number, name in enumerate(members, 1)}
        self._update(members[0], role="primary", state="running", holds_lock=True, writable=True, lag_bytes=None, lag_seconds=None)
        self._frozen: set[str] = set()
        self._clients: list[Client] = []
        self._lock = threading.Lock()
        self._closing = threading.Event()
        self._directory = tempfile.TemporaryDirectory(prefix="libpatroni")
        self._listener = socket.socket(socket.AF_UNIX)
        self._listener.bind(self._directory.name + "/s")
        self._listener.listen()
        self.source = UNIX + self._listener.getsockname()
        self._thread = threading.Thread(target=self._serve, name="libpatroni fake", daemon=True)
        self._thread.start()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def close(self) -> None:
        """Ends the cluster. Close its Monitors first."""
        self._closing.set()
        self._thread.join()
        for connection in (self._listener, *(client.connection for client in self._clients)):
            connection.close()
        self._directory.cleanup()

    @property
    def primary(self) -> str | None:
        """The name of the primary, or None."""
        return next((one.name for one in self._members.values() if one.writable), None)

    def fail_over(self, to: str | None = None) -> str:
        """Freezes the primary, if there is one, and promotes a replica. Returns its name. The default is a synchronous replica, then the one with
        the least lag."""
        with self._changing(to):
            candidates = [one for one in self._running() if not one.writable and to in (None, one.name)]
            if to is not None and to == self.primary:
                raise ValueError(f"{to} is the primary already. Name a replica")
            if not candidates:
                raise ValueError(f"there is no failover candidate{f' named {to}' if to else ''}. Call recover() for a frozen member first")
            new = min(candidates, key=lambda one: (one.role != "sync_standby", one.lag_bytes or 0))
            old = self._release_lock()
            self._update(new.name, role="primary", state="running", holds_lock=True, lag_bytes=None, lag_seconds=None, lag_seconds_at_least=0.0)
            self._publish("lock_moved", new.name)
            self._publish("role", new.name, f"{new.role} -> primary")
            if old:
                self._remove(old)
            self._update(new.name, writable=True)
            self._next_timeline(new.name)
            self._publish("writable", new.name)
            for replica in self._running():
                if replica.name != new.name:
                    self._next_timeline(replica.name)
        return new.name

    def freeze(self, member: str | None = None) -> None:
        """Simulates a hung member whose keys have expired. The default is the primary: its write connections are closed, and `select` waits
        until `fail_over`."""
        with self._changing(member):
            name = member or self.primary
            if name is None or name in self._frozen:
                raise ValueError(f"{name} is frozen already" if name else "there is no primary. Name the member to freeze")
            if name == self.primary:
                self._release_lock()
            self._remove(name)

    def recover(self, member: str) -> None:
        """Adds a frozen member or a former primary to the cluster again, as a replica."""
        with self._changing(member):
            if member not in self._frozen:
                raise ValueError(f"{member} is not frozen")
            self._frozen.remove(member)
            self._update(member, role="replica", state="streaming", lag_bytes=0, lag_seconds=0.0, lag_seconds_at_least=0.0,
                         timeline=max(one.timeline or 1 for one in self._members.values()))
            self._publish("member_joined", member)

    def lag(self, member: str, lag_bytes: int) -> None:
        """Sets the lag of a replica, for `max_lag_bytes`. As in a real cluster, this sends no event and closes no connection."""
        with self._changing(member):
            if member == self.primary or lag_bytes < 0:
                raise ValueError("only a replica can have a lag, and the lag cannot be negative")
            self._update(member, lag_bytes=lag_bytes)

    def lag_seconds(self, member: str, seconds: float) -> None:
        """Sets the age of a replica's data, for `max_lag_seconds` and its default. This sends no event and closes no connection."""
        with self._changing(member):
            if member == self.primary or not 0 <= seconds < math.inf:
                raise ValueError("only a replica can have a lag, and its age must be a number of seconds, 0 or more")
            self._update(member, lag_seconds=seconds, lag_seconds_at_least=seconds)

    # ---- changes

    @contextlib.contextmanager
    def _changing(self, member: str | None) -> Iterator[None]:
        if member is not None and member not in self._members:
            raise ValueError(f"{member} is not a member. Use one of {', '.join(self._members)}")
        if self._closing.is_set():
            raise ValueError("the FakeCluster is closed")
        self._wait_for_monitors()  # A Monitor that is still connecting would miss the events.
        with self._lock:
            yield
            self._answer_selects()
        self._wait_for_monitors()

    def _wait_for_monitors(self) -> None:
        """A Monitor handles lines in their order, so it has seen all earlier events when it has an answer."""
        for follower in followers_of(self.source):
            with contextlib.suppress(PatroniError):  # The Monitor is closed.
                if concurrent.futures.wait([follower.send(Request("status", dict))], READ_LIMIT).not_done:
                    raise TimeoutError(f"a Monitor has not read its events within {READ_LIMIT:g} s")

    def _running(self) -> list[Member]:
        return [one for one in self._members.values() if one.name not in self._frozen]

    def _update(self, name: str, **fields: Any) -> None:
        self._members[name] = dataclasses.replace(self._members[name], **fields)

    def _release_lock(self) -> str | None:
        old = self.primary
        if old:
            self._update(old, holds_lock=False, writable=False)
            self._publish("lock_lost", old)
            self._cut(old)
            self._publish("not_writable", old, self._cluster().why_not_writable)
        return old

    def _cut(self, name: str) -> None:
        self._update(name, generation=self._members[name].generation + 1)
        self._publish("cut", name, self._cluster().why_not_writable)
        for client in self._clients:
            self._clear(client, "primary", self._members[name].postgres, cut_in_use=True)

    def _remove(self, name: str) -> None:
        self._frozen.add(name)
        self._publish("member_left", name)

    def _next_timeline(self, name: str) -> None:
        self._update(name, timeline=(self._members[name].timeline or 1) + 1)
        self._publish("timeline", name, f"now on timeline {self._members[name].timeline}")

    def _cluster(self) -> Cluster:
        leader = next((one.name for one in self._running() if one.holds_lock), None)
        why = f"{leader} holds the leader lock but has not responded yet" if leader else "the leader lock is free"
        return Cluster(kind="with_leader" if leader else "no_leader", writable=self.primary, why_not_writable=None if self.primary else why,
                       members=tuple(self._running()))

    def _publish(self, event: str, member: str, why: str | None = None) -> None:
        for client in self._clients:
            client.send(event, scope=self._scope, member=member, why=why, cluster=self._cluster())

    def _clear(self, client: Client, pool: str, address: HostPort | None, *, cut_in_use: bool) -> None:
        if (pool, address) in client.generations:
            client.send("clear", scope=self._scope,
                        clear={"target": pool, "postgres": address, "generation": client.generations[pool, address], "cut_in_use": cut_in_use})

    # ---- the protocol of docs/contributors/follow-protocol.md

    def _serve(self) -> None:
        with selectors.PollSelector() as selector:
            selector.register(self._listener, selectors.EVENT_READ)
            while not self._closing.is_set():
                ready = selector.select(TICK)
                with self._lock:
                    for key, _ in ready:
                        if key.data is None:
                            client = self._accept()
                            selector.register(client.connection, selectors.EVENT_READ, client)
                        elif not self._read(key.data):
                            selector.unregister(key.fileobj)
                            self._clients.remove(key.data)
                            key.data.connection.close()
                    self._answer_selects()
                    for client in self._clients:
                        self._send_heartbeat(client)

    def _accept(self) -> Client:
        client = Client(self._listener.accept()[0])
        client.connection.settimeout(READ_LIMIT)
        self._clients.append(client)
        self._send_heartbeat(client)
        client.send("current", scope=self._scope, cluster=self._cluster())
        return client

    def _send_heartbeat(self, client: Client) -> None:
        if time.monotonic() >= client.next_heartbeat:
            client.next_heartbeat = time.monotonic() + HEARTBEAT
            client.send("alive")

    def _read(self, client: Client) -> bool:
        """Handles the questions that have arrived. Returns False at the end of the connection."""
        text = b""
        with contextlib.suppress(OSError):
            text = client.connection.recv(65536)
        *lines, client.unread = (client.unread + text).split(b"\n")
        for question in map(json.loads, lines):
            number, ask = question["id"], question["ask"]
            if ask == "select":
                client.waiting[number] = question, time.monotonic() + question.get("wait", 30)
                self._answer_selects()
            elif ask == "cancel":
                if client.waiting.pop(number, None):
                    client.fail(number, "cancelled", "the question was cancelled")
            elif ask in ("report", "observe"):
                client.send("answer", id=number, answer={})
            elif ask == "forget_cluster":
                self._forget(client, question["scope"])
                client.send("answer", id=number, answer={})
            else:
                client.fail(number, "unsupported", f"a FakeCluster does not support {ask}")
        return bool(text)

    def _forget(self, client: Client, scope: str) -> None:
        """The cluster still exists, so it is found again."""
        if scope == self._scope:
            client.generations.clear()
            client.send("forgotten", scope=scope, cluster=Cluster())
            client.send("current", scope=scope, cluster=self._cluster())

    def _answer_selects(self) -> None:
        for client in self._clients:
            for number, (question, deadline) in list(client.waiting.items()):
                target = question.get("target", "primary")
                try:
                    member = self._select(target, question)
                except (TypeError, ValueError, AttributeError) as error:
                    client.fail(number, "config", f"select: {error}")
                else:
                    if member:
                        key = ("primary" if target == "primary" else "replica", member.postgres)
                        client.generations[key] = client.generations.get(key, 0) + 1
                        client.send("answer", id=number, answer={"scope": self._scope, "group": None, "postgres": member.postgres,
                                                                 "address": with_backend_port(member.postgres, question),
                                                                 "generation": client.generations[key], "member": member})
                    elif time.monotonic() >= deadline:
                        client.fail(number, "timeout", f'no member of {question.get("scope", self._scope)} matches "{target}"')
                    else:
                        continue
                del client.waiting[number]

    def _select(self, target: str, question: Mapping[str, Any]) -> Member | None:
        if target not in ROLES:
            raise ValueError(f"target: expected {' or '.join(get_args(Target))}")
        if question.get("scope", self._scope) != self._scope or question.get("group"):
            return None
        limit = question.get("max_lag_seconds")
        if limit is None and not question.get("names"):
            return self._first_match(target, question, DEFAULT_MAX_LAG_SECONDS) or self._first_match(target, question, math.inf)
        return self._first_match(target, question, math.inf if limit is None or limit == "off" else limit)

    def _first_match(self, target: str, question: Mapping[str, Any], max_lag_seconds: float) -> Member | None:
        names = question.get("names")
        for member in self._running():
            tags = {name: str(value).lower() for name, value in (member.tags or {}).items()}
            has_tags = all(tags.get(name) == str(value).lower() for name, value in question.get("tags", {}).items())
            is_fresh = member.lag_seconds_at_least <= max_lag_seconds and (member.lag_bytes or 0) <= question.get("max_lag_bytes", math.inf)
            is_usable = member.writable or (tags.get("noloadbalance") != "true" and is_fresh)
            if member.role in ROLES[target] and (not names or member.name in names) and has_tags and is_usable:
                return member
        return self._select("primary", {"names": names}) if target == "replica" and question.get("or_primary", True) else None
