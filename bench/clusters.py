"""Simulates thousands of clusters in an etcd, with members that respond and update their keys. For bench/stores.py and bench/console.py."""

import asyncio
import contextlib
import http.client
import json
import multiprocessing
import pathlib
import sys
import time
from collections.abc import Callable, Iterator
from multiprocessing.connection import Connection
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests/servers"))
from lab.etcd import Etcd, code  # type: ignore[import-not-found]
from lab.workspace import Workspace  # type: ignore[import-not-found]

POSITION = 67393700


def member_value(number: int, member: int, position: int = POSITION, port: int = 8008) -> str:
    """Returns the value of a member key. Each member has its own loopback address."""
    address = f"127.{member}.{number // 250}.{number % 250 + 1}"
    return json.dumps({"conn_url": f"postgres://{address}:5432/postgres", "api_url": f"http://{address}:{port}/patroni", "state": "running",
                       "role": "primary" if member == 1 else "replica", "version": "4.1.4", "xlog_location": position, "timeline": 3})


def keys_of(number: int, port: int) -> dict[str, str]:
    scope = f"/service/cluster{number:05d}/"
    keys = {"config": '{"ttl":30,"loop_wait":10,"retry_timeout":10,"maximum_lag_on_failover":1048576}', "initialize": "7711379695816302360",
            "leader": "pg1", "status": '{"optime":67393700}', "history": '[[1,67393608,"no recovery target specified","2026-11-23T14:54:33+00:00","pg1"]]',
            "failover": "{}", "sync": '{"leader":null,"sync_standby":null}', "failsafe": '{"pg1":"http://10.0.0.1:8008/patroni"}',
            "optime/leader": "67393700"}
    for member in (1, 2, 3):
        keys[f"members/pg{member}"] = member_value(number, member, port=port)
    return {scope + name: value for name, value in keys.items()}


class FleetEtcd(Etcd):  # type: ignore[misc]
    """A running etcd of the lab, with one connection for all writes."""

    def __init__(self) -> None:
        super().__init__(Workspace("bench"), election_ms=1000)
        self.start()
        self.connection = http.client.HTTPConnection(self.address, timeout=60)

    def call(self, path: str, body: dict[str, Any]) -> Any:
        self.connection.request("POST", "/v3" + path, json.dumps(body))
        return json.loads(self.connection.getresponse().read())

    def fill(self, clusters: int, port: int = 8008) -> list[str]:
        """Returns all keys, sorted. `port` is that of the members' REST APIs.

        All keys of a cluster have one revision. So its member key does not prove that the leader is promoted, and a Monitor must query it.
        """
        self.call("/kv/deleterange", {"key": code("/service/"), "range_end": code("/service0")})
        names: list[str] = []
        for first in range(0, clusters, 10):
            keys: dict[str, str] = {}
            for number in range(first, min(first + 10, clusters)):
                keys.update(keys_of(number, port))
            names += keys
            self.call("/kv/txn", {"success": [{"request_put": {"key": code(key), "value": code(value)}} for key, value in keys.items()]})
        return sorted(names)


def write_changes(etcd: FleetEtcd, clusters: int, seconds: float, should_continue: Callable[[], bool], port: int, rate: int = 2000,
                  most: int = 10**9) -> tuple[int, float]:
    """Updates member keys, twenty in one transaction. Returns (changes, seconds)."""
    per_transaction = 20
    begin, written = time.perf_counter(), 0
    while should_continue() and written < most and time.perf_counter() - begin < seconds:
        changes = {}
        for _ in range(per_transaction):
            number, written = written % clusters, written + 1
            member = written // clusters % 3 + 1
            changes[f"/service/cluster{number:05d}/members/pg{member}"] = member_value(number, member, POSITION + written, port)
        etcd.call("/kv/txn", {"success": [{"request_put": {"key": code(key), "value": code(value)}} for key, value in changes.items()]})
        time.sleep(max(0.0, begin + written / rate - time.perf_counter()))
    return written, time.perf_counter() - begin


FORK = multiprocessing.get_context("fork")  # Only a forked process shares the next two values.
ALTERNATING = FORK.Value("b", 0)  # 1: standbys alternate between streaming and the archive
REQUESTS = FORK.Value("q", 0)  # that all members have received


class Members(asyncio.Protocol):
    """The REST APIs of all members, each on its own address."""

    transport: asyncio.Transport

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        assert isinstance(transport, asyncio.Transport)
        self.transport = transport

    def data_received(self, _: bytes) -> None:
        REQUESTS.value += 1
        member, high, low = (int(part) for part in self.transport.get_extra_info("sockname")[0].split(".")[1:])
        is_primary = member == 1
        xlog = {"location": POSITION} if is_primary else {"received_location": POSITION, "replayed_location": POSITION, "paused": False}
        status = {"state": "running", "role": "primary" if is_primary else "replica", "server_version": 150020, "xlog": xlog, "timeline": 3,
                  "dcs_last_seen": int(time.time()), "database_system_identifier": "7711379695816302360",
                  "postmaster_start_time": "2026-11-23 15:02:38.318677+00:00",
                  "patroni": {"version": "4.1.4", "scope": f"cluster{high * 250 + low - 1:05d}", "name": f"pg{member}"}}
        if not is_primary:
            status["replication_state"] = "in archive recovery" if ALTERNATING.value and int(time.time()) % 2 else "streaming"
        self.transport.write(b"HTTP/1.0 200 OK\r\nContent-Type: application/json\r\n\r\n" + json.dumps(status).encode())
        self.transport.close()


def serve_members(pipe: Connection) -> None:
    async def run() -> None:
        server = await asyncio.get_running_loop().create_server(Members, "0.0.0.0", 0, backlog=4096)
        pipe.send(server.sockets[0].getsockname()[1])
        await server.serve_forever()
    asyncio.run(run())


@contextlib.contextmanager
def responding_members() -> Iterator[int]:
    """Yields the port on which all members respond."""
    receiver, sender = multiprocessing.Pipe()
    process = FORK.Process(target=serve_members, args=(sender,), daemon=True)
    process.start()
    try:
        yield receiver.recv()
    finally:
        process.kill()
        process.join()
