"""The source `postgres://HOST:PORT`: one server without Patroni. This module answers instead of patctl."""

from __future__ import annotations

import dataclasses
import json
import urllib.parse
from collections import deque
from collections.abc import Iterator, Mapping
from datetime import UTC, datetime
from typing import Any, get_args

from .channel import FORMAT, REVISION, Channel
from .errors import ConfigurationError, PatroniError
from .model import Cluster, HostPort, Member
from .options import Target
from .status import ClusterStatus, MemberStatus, SourceProblem
from .wake_pipe import WakePipe

SCHEMES = ("postgres://", "postgresql://")


def server_address(source: str) -> HostPort:
    """Raises ConfigurationError. Its text does not have the source, which may contain a password."""
    wrong = ConfigurationError("the source is not of the form postgres://HOST:PORT. Pass the user, the password and the database to the driver", "config")
    try:
        url = urllib.parse.urlsplit(source)
        port = 5432 if url.port is None else url.port
    except ValueError:
        raise wrong from None
    if not url.hostname or not port or url.path.strip("/") or any(mark in source for mark in "@,?#%"):
        raise wrong
    return HostPort(url.hostname, port)


class SingleServer(Channel):
    """Sends nothing to the server."""

    def __init__(self, address: HostPort, scope: str | None) -> None:
        self._scope = scope
        self._member = Member(str(address), "primary", postgres=address, writable=True)
        self._lines: deque[bytes] = deque()
        self._is_stopped = False
        self._wake_pipe = WakePipe()
        self._put("current", cluster=Cluster(kind="with_leader", writable=self._member.name, members=(self._member,)))

    def send(self, line: bytes) -> None:
        question = json.loads(line)
        try:
            self._put("answer", id=question["id"], answer=self._answer(question))
        except PatroniError as error:
            self._put("answer", id=question["id"], error=vars(error))

    def stop(self) -> None:
        self._is_stopped = True
        self._wake_pipe.wake()

    def lines(self) -> Iterator[bytes]:
        while self._lines or not self._is_stopped:
            if self._lines:
                yield self._lines.popleft()
            else:
                self._wake_pipe.sleep()

    def end(self, *, is_hung: bool) -> PatroniError:
        self._wake_pipe.close()
        return PatroniError("the Monitor was closed", "cancelled")

    def abandon(self) -> None:
        pass

    def _answer(self, question: Mapping[str, Any]) -> dict[str, Any]:
        if question["ask"] == "select":
            if question["target"] not in get_args(Target):
                raise ConfigurationError(f"target: expected {' or '.join(get_args(Target))}", "config")
            postgres = self._member.postgres
            address = with_backend_port(postgres, question)
            return {"scope": self._scope, "group": None, "postgres": postgres, "address": address, "generation": 1, "member": self._member}
        if question["ask"] == "status":
            member = MemberStatus(self._member.name, postgres=self._member.postgres)
            problem = SourceProblem("unsupported", member.name, "a single server has no Patroni, so its health is unknown")
            return {"format": "patroni.status/1", "source": "postgres", "observed_at": _now(), "elapsed_ms": 0,
                    "clusters": [ClusterStatus(self._scope, members=(member,))], "problems": [problem]}
        if question["ask"] in ("report", "cancel"):
            return {}
        raise PatroniError(f"{self._member.name} is a single server without Patroni. Use a cluster as the source", "unsupported")

    def _put(self, event: str, **fields: Any) -> None:
        line = {"format": FORMAT, "revision": REVISION, "event": event, "at": _now(), "scope": self._scope,
                **dict.fromkeys(("id", "group", "member", "why", "cluster", "answer", "error")), **fields}
        self._lines.append(json.dumps(line, default=dataclasses.asdict).encode())
        self._wake_pipe.wake()


def _now() -> str:
    return datetime.now(UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z")


def with_backend_port(postgres: HostPort | None, question: Mapping[str, Any]) -> HostPort | None:
    """Returns the `address` of an answer to `select`, for a source without patctl."""
    return postgres and HostPort(postgres.host, question.get("backend_port", postgres.port))
