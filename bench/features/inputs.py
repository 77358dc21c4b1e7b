"""The clusters that the rows read. Each server starts when a row first needs it."""

import base64
import contextlib
import dataclasses
import functools
import itertools
import json
import pathlib
import sys
from typing import Any, Literal, NamedTuple, Self

from measuring import ROOT, SERVER_CORE, Server, on_cores

sys.path.insert(0, str(ROOT / "tests/servers"))
from lab import cluster, http_client, parts  # type: ignore[import-not-found]
from lab.consul import Consul  # type: ignore[import-not-found]
from lab.etcd import Etcd, code  # type: ignore[import-not-found]
from lab.workspace import Workspace  # type: ignore[import-not-found]

LOGIN = "dbname=postgres user=postgres password=super-pass sslmode=disable"
SOURCE_NAMES = {"registrator": "registrator", "etcd3": "etcd v3", "consul": "Consul", "members": "member list"}


class Member(NamedTuple):
    api: str  # a URL
    postgres: str


@dataclasses.dataclass(frozen=True)
class Shape:
    """Simulated clusters."""

    clusters: int = 1
    size: int = 3
    version: str = "4.1.4"
    uses_tls: bool = False
    hba_rules: int = 0

    def __str__(self) -> str:
        words = [f"{self.size} members" if self.clusters == 1 else f"{self.clusters:,} clusters of {self.size}"]
        details = {"TLS": self.uses_tls, "Patroni 0.90": self.version == "0.90", f"{self.hba_rules:,} rules in `pg_hba`": self.hba_rules}
        return ", ".join(words + [text for text, applies in details.items() if applies])


@dataclasses.dataclass(frozen=True)
class Fleet:
    """The running servers of a Shape."""

    etcd: str
    clusters: dict[str, list[Member]]  # by scope; the primary is first
    ca_file: str

    @property
    def scope(self) -> str:
        """The cluster of all calls about one cluster."""
        return list(self.clusters)[len(self.clusters) // 2]


def hba_config(rules: int) -> dict[str, Any]:
    """Each customer has a database, a user and a network."""
    customers = [f"host db{number} user{number} 10.{number // 250}.{number % 250}.0/24 scram-sha-256" for number in range(rules - 3)]
    return {"postgresql": {"pg_hba": ["local all all trust", "host replication all all md5", *customers, "host all all 127.0.0.1/32 md5"]}}


class Lab(contextlib.ExitStack):
    """The build and the servers of one run. The servers of tests/servers end with this process."""

    def __init__(self, build: pathlib.Path) -> None:
        super().__init__()
        self.bin = build / "bin"
        self.workspace = Workspace("compare")
        self.fleet = functools.cache(self._start_fleet)
        self.consul = functools.cache(self._start_consul)

    def _start_fleet(self, shape: Shape) -> Fleet:
        ca_file = str(self.workspace.path / f"ca-{hash(shape)}.pem") if shape.uses_tls else ""
        server = self.enter_context(Server(self.bin / "bench_fleet", shape.clusters, shape.size, shape.version, *filter(None, [ca_file])))
        etcd, scheme, clusters = server.line(), "https" if shape.uses_tls else "http", {}
        for _ in range(shape.clusters):
            scope, *addresses = server.line().split()
            clusters[scope] = [Member(f"{scheme}://{api}", postgres) for api, postgres in itertools.batched(addresses, 2, strict=True)]
            if shape.hba_rules:
                status, text = http_client.request("PATCH", clusters[scope][0].api + "/config", json.dumps(hba_config(shape.hba_rules)))
                assert status == 200, text
        return Fleet(etcd, clusters, ca_file)

    def _start_consul(self, shape: Shape) -> str:
        """Returns the address of a real Consul with a copy of Patroni's keys."""
        with on_cores(SERVER_CORE):
            consul = Consul(Workspace("consul")).start()
        _, text = http_client.request("POST", f"http://{self.fleet(shape).etcd}/v3/kv/range", range_of("/service/"))
        session = json.loads(consul.call("PUT", "/v1/session/create", "{}"))["ID"]
        values = {base64.b64decode(pair["key"]).decode()[1:]: pair.get("value", "") for pair in json.loads(text)["kvs"]}
        # As in a running cluster, the member keys are newer than the leader key.
        for keys in itertools.batched(sorted(values, key=lambda key: "/members/" in key), 64, strict=False):
            consul.call("PUT", "/v1/txn", json.dumps([{"KV": {"Verb": "lock", "Session": session, "Key": key, "Value": values[key]}} for key in keys]))
        return str(consul.address)

    @functools.cached_property
    def real(self) -> Any:
        """A real cluster of three members, with Patroni's default timing."""
        with on_cores(SERVER_CORE):
            members = cluster.modern_cluster(self.workspace, Etcd(self.workspace).start(), version=parts.NEWEST).start()
        status, text = members.primary().request("PATCH", "/config", '{"ttl": 30, "loop_wait": 10, "retry_timeout": 10}')
        assert status == 200, text
        return members

    @property
    def original_patronictl(self) -> Any:
        return parts.venv(parts.NEWEST) / "bin/patronictl"


def range_of(prefix: str) -> str:
    return json.dumps({"key": code(prefix), "range_end": code(prefix[:-1] + "0")})


@dataclasses.dataclass(frozen=True)
class Input:
    """Simulated clusters with the source in which a client finds them. The client is for all of them, unless it `is_scoped`."""

    lab: Lab
    shape: Shape
    kind: Literal["registrator", "etcd3", "consul", "members"] = "registrator"
    is_scoped: bool = False

    def __str__(self) -> str:
        return f"{'one of ' if self.is_scoped and self.shape.clusters > 1 else ''}{self.shape}, {SOURCE_NAMES[self.kind]}"

    def scoped(self) -> Self:
        return dataclasses.replace(self, is_scoped=True)

    def through_dcs(self) -> Self:
        return dataclasses.replace(self, kind="etcd3")

    def alone(self) -> Self:
        return dataclasses.replace(self, shape=dataclasses.replace(self.shape, clusters=1))

    @property
    def fleet(self) -> Fleet:
        return self.lab.fleet(self.shape)

    @property
    def count(self) -> int:
        """The number of `members`."""
        return self.shape.size * (1 if self.is_scoped else self.shape.clusters)

    @property
    def members(self) -> list[Member]:
        return self.fleet.clusters[self.fleet.scope] if self.is_scoped else [member for one in self.fleet.clusters.values() for member in one]

    @property
    def primary(self) -> Member:
        return self.fleet.clusters[self.fleet.scope][0]

    @property
    def primary_name(self) -> str:
        return f"patroni@{self.fleet.scope}-pg1" if self.kind == "registrator" else "pg1"

    @property
    def dcs(self) -> str:
        return self.lab.consul(self.shape) if self.kind == "consul" else self.fleet.etcd

    @property
    def source(self) -> str:
        if self.kind == "registrator":
            return f"registrator+etcd://{self.dcs}/patroni-8008" + ("?members=https" if self.shape.uses_tls else "")
        return ",".join(member.api for member in self.members) if self.kind == "members" else f"{self.kind}://{self.dcs}"

    @property
    def keys_request(self) -> tuple[str, str]:
        """The path and the body with which a peer reads the members in the source."""
        prefix = f"/service/{self.fleet.scope}/" if self.is_scoped else "/service/"
        if self.kind == "registrator":
            return "/v2/keys/patroni-8008?recursive=true&quorum=true", ""
        return (f"/v1/kv{prefix}?recurse=1", "") if self.kind == "consul" else ("/v3/kv/range", range_of(prefix))

    def settings(self) -> dict[str, str]:
        """The programs in bench/calls_* get these as the variables BENCH_NAME."""
        return {
            "KIND": self.kind, "SOURCE": self.source, "CA": self.fleet.ca_file, "VERSION": self.shape.version,
            "FOLLOWED": self.fleet.scope if self.is_scoped else "",  # the scope of the client
            "SCOPE": self.fleet.scope, "MEMBER": self.primary_name, "API": self.primary.api,  # for calls about one cluster or member
            "DCS": f"http://{self.dcs}", "KEYS_PATH": self.keys_request[0], "KEYS_BODY": self.keys_request[1],
            "APIS": ",".join(member.api for member in self.scoped().members),
            "SERVERS": ",".join(member.postgres for member in self.scoped().members),
        }
