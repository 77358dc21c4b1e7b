"""The cluster, the proxies, the writer and the readers of bench/reads.py."""

import contextlib
import json
import pathlib
import sys
import threading
import time
from typing import Any

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests/servers"))
import lab.cluster  # type: ignore[import-not-found]
from lab import parts, processes, psql, replica_faults
from lab.etcd import Etcd  # type: ignore[import-not-found]
from lab.ports import free_port  # type: ignore[import-not-found]
from lab.replica_reader import Read, Reader  # type: ignore[import-not-found]
from lab.waiting import TimedOut, wait_until  # type: ignore[import-not-found]
from lab.workspace import Workspace  # type: ignore[import-not-found]

Member = Any  # lab.member.Member, which has no annotations
LOOP_WAIT = 10
COMMIT_INTERVAL = 0.25
LIBPQ_VERSION = 18  # load_balance_hosts needs 16 or later.
HAPROXY = """global
    maxconn 100
defaults
    mode tcp
    retries 2
    timeout client 30m
    timeout connect 4s
    timeout server 30m
    timeout check 5s
listen replicas
    bind 127.0.0.1:{port}
    balance roundrobin
    option httpchk OPTIONS /replica
    http-check expect status 200
    default-server inter 3s fall 3 rise 2 on-marked-down shutdown-sessions
{servers}
"""
ROUTER = """clusters:
  demo:
    {source}
    ports:
      replica: {{listen: "127.0.0.1:{port}", role: replica}}
status_listen: off
control: {control}
"""


class Heartbeat:
    """Counts its commits in a table."""

    def __init__(self, primary: Member) -> None:
        self._commit_times: list[float] = []
        self._has_ended = threading.Event()
        primary.sql("CREATE TABLE heartbeat AS SELECT 0 AS n")
        threading.Thread(target=self._write, args=(primary,), daemon=True).start()

    def end(self) -> None:
        self._has_ended.set()

    def age_of(self, read: Read) -> float:
        """Returns the seconds from the oldest commit that the read has missed to its start."""
        if read.heartbeat >= len(self._commit_times):
            return 0.0
        return float(max(0.0, read.start - self._commit_times[read.heartbeat]))

    def _write(self, primary: Member) -> None:
        while not self._has_ended.is_set():
            with contextlib.suppress(parts.library("psycopg2").Error), replica_faults.session(primary) as session:
                while True:
                    session.execute("UPDATE heartbeat SET n = %s", (len(self._commit_times) + 1,))
                    self._commit_times.append(time.monotonic())
                    time.sleep(COMMIT_INTERVAL)
            time.sleep(COMMIT_INTERVAL)


class ReadLab:
    """A primary and two replicas, with Patroni's default timing. `primary` is the first one."""

    def __init__(self, reader: pathlib.Path, version: str) -> None:
        libpq = parts.postgres(LIBPQ_VERSION).parent / "lib/libpq.so.5"
        self.workspace = Workspace("reads")
        self.etcd = Etcd(self.workspace).start()
        self.cluster = lab.cluster.modern_cluster(self.workspace, self.etcd, version=version).start()
        self.primary, self.replicas = self.cluster.primary(), self.cluster.replicas()
        self.request(self.primary, "PATCH", "/config", {"ttl": 30, "loop_wait": LOOP_WAIT, "retry_timeout": 10, "postgresql": {"use_pg_rewind": False}})
        self.heartbeat = Heartbeat(self.primary)
        self.backup = replica_faults.Backup(self.primary)
        self._start_readers(reader, str(libpq))

    @staticmethod
    def request(member: Member, method: str, path: str, body: dict[str, object]) -> None:
        status, text = member.request(method, path, json.dumps(body))
        if status != 200:
            raise RuntimeError(f"{method} {path}: {status} {text}")

    def stop(self) -> None:
        self.heartbeat.end()
        processes.end_all()

    def spread_readers(self) -> None:
        """Gives the readers a minute to use both replicas again. Kept sessions never return, so they start again."""
        self.cluster.wait_until_healthy()
        begin, ports = time.monotonic(), {replica.postgres_port for replica in self.replicas}

        def uses_both(reader: Reader) -> bool:
            return ports <= {read.port for read in reader.between(begin, time.monotonic())}

        with contextlib.suppress(TimedOut):  # The table shows such a reader.
            wait_until("reads on both replicas", lambda: all(map(uses_both, [*self.pools, *self.routers, self.haproxy])), 60, 1)
        for reader in self.kept_sessions:
            reader.restart()
        time.sleep(2)

    def _start_readers(self, program: pathlib.Path, libpq: str) -> None:
        members = self.cluster.members
        router = program.with_name("patroni-router")
        haproxy = self._start_haproxy()
        time.sleep(4)  # Until its first check, HAProxy also uses the primary.
        dcs_router = self._start_router(router, "dcs-router", f'etcd3: {{hosts: ["{self.etcd.address}"]}}')
        url_router = self._start_router(router, "url-router", f"api: {json.dumps([member.rest_address for member in members])}")
        hosts = (f"host={','.join('127.0.0.1' for _ in members)} port={','.join(str(member.postgres_port) for member in members)} "
                 "target_session_attrs=prefer-standby load_balance_hosts=random")
        sources = {"DCS": f"etcd3://{self.etcd.address}", "member URLs": ",".join(member.api_url for member in members)}
        self.pools = [Reader(f"`Pool`, {name}", program, "pool", "", source) for name, source in sources.items()]
        self.routers = [Reader("router, DCS", program, "new", dcs_router), Reader("router, member URLs", program, "new", url_router)]
        self.haproxy = Reader("HAProxy", program, "new", haproxy)
        self.kept_sessions = [Reader("router, kept sessions", program, "kept", dcs_router), Reader("HAProxy, kept sessions", program, "kept", haproxy)]
        self.readers = [*self.pools, *self.routers, self.haproxy, Reader("libpq", program, "new", hosts, libpq=libpq), *self.kept_sessions]

    def _start_haproxy(self) -> str:
        port = free_port()
        servers = "\n".join(f"    server {one.name} {one.postgres_address} check port {one.rest_port}" for one in self.cluster.members)
        return self._start_proxy("haproxy", ["haproxy", "-db", "-f"], HAPROXY.format(port=port, servers=servers), port)

    def _start_router(self, program: pathlib.Path, name: str, source: str) -> str:
        port = free_port()
        config = ROUTER.format(source=source, port=port, control=self.workspace.path / f"{name}.control")
        return self._start_proxy(name, [str(program), "-c"], config, port)

    def _start_proxy(self, name: str, command: list[str], config: str, port: int) -> str:
        """Returns libpq's options for the proxy."""
        folder = self.workspace.folder(name)
        processes.start([*command, self.workspace.write(f"{name}.conf", config)], folder.with_suffix(".log"), folder=folder)
        wait_until(f"a read through {name}", lambda: psql.ask(port, "SELECT 1").returncode == 0)
        return f"host=127.0.0.1 port={port}"
