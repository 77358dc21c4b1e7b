#!/usr/bin/env python3
"""Measures the overhead of patroni-router in front of PostgreSQL:  bench/router.py [--build DIRECTORY] [--rounds N] [PART...]

Parts: queries, connects, copy, idle, storm (default: all). The programs connect to the same PostgreSQL alternately through patroni-router,
through HAProxy with one thread, and directly. The figures are medians, with the CPU time of the proxy alone. `idle` measures the memory of
10,000 idle sessions, or fewer if the limit for open files is low. Their server only accepts logins. Needs pgbench, haproxy,
scripts/lab-install and a release build:  cmake --build build/bench --target patroni-router
"""

import argparse
import asyncio
import hashlib
import os
import pathlib
import re
import resource
import socket
import statistics
import struct
import subprocess
import sys
import time

ROOT = pathlib.Path(__file__).resolve().parent.parent
sys.path.insert(0, str(ROOT / "tests/servers"))
from lab import cluster, parts, processes, psql
from lab.etcd import Etcd
from lab.ports import free_port
from lab.waiting import wait_until
from lab.workspace import Workspace

HAPROXY = """global
    nbthread 1
    maxconn 9950
defaults
    mode tcp
    timeout client 30m
    timeout connect 4s
    timeout server 30m
listen primary
    bind 127.0.0.1:{port}
    server primary 127.0.0.1:{server}
"""
ROWS = 1_000_000  # of 1,000 bytes


class Lab:
    def __init__(self, router):
        self.router = router
        self.workspace = Workspace("router-speed")
        etcd = Etcd(self.workspace).start()
        self.cluster = cluster.modern_cluster(self.workspace, etcd, size=1, version=parts.NEWEST)
        self.cluster.start()
        self.member = self.cluster.primary()
        self.member.request("PATCH", "/config", '{"postgresql": {"parameters": {"max_connections": 600}}}')
        wait_until("a pending restart", lambda: self.member.status().get("pending_restart"), 30)
        self.member.request("POST", "/restart", "{}")
        self.cluster.wait_until_healthy()
        self.idle_port = free_port()
        self.proxies = {"direct": (self.member.postgres_port, None)}
        port, idle = free_port(), free_port()
        config = self.workspace.write("haproxy.cfg", HAPROXY.format(port=port, server=self.member.postgres_port) +
                                      f"listen idle\n    bind 127.0.0.1:{idle}\n    server idle 127.0.0.1:{self.idle_port}\n")
        haproxy = processes.start(["haproxy", "-db", "-f", config], self.workspace.path / "haproxy.log")
        self.proxies["HAProxy"] = (port, haproxy.pid)
        self.idle = {"HAProxy": (idle, haproxy.pid)}
        port, idle = free_port(), free_port()
        config = self.workspace.write("router.yml", f"""
clusters:
  demo:
    etcd3: {{hosts: ["{etcd.address}"]}}
    ports: {{primary: {{listen: "127.0.0.1:{port}", role: primary}}}}
  idle:
    scope: demo
    etcd3: {{hosts: ["{etcd.address}"]}}
    addresses: {{{self.member.name}: "127.0.0.1:{self.idle_port}"}}
    ports: {{primary: {{listen: "127.0.0.1:{idle}", role: primary}}}}
limits: {{max_sessions: 15000, max_waiting: 15000, connects: 100}}
status_listen: off
control: {self.workspace.path}/control
""")
        process = processes.start([router, "-c", config], self.workspace.path / "router.log")
        self.proxies["patroni-router"] = (port, process.pid)
        self.idle["patroni-router"] = (idle, process.pid)
        self.run("-i", "-s", "1", port=self.member.postgres_port)
        wait_until("the router connects to the primary", lambda: psql.ask(port, "SELECT 1").returncode == 0, 30)
        psql.ask(self.member.postgres_port, f"CREATE UNLOGGED TABLE big AS SELECT repeat('x', 999) AS text FROM generate_series(1, {ROWS})",
                 timeout=600).check_returncode()

    def control(self, *words):
        subprocess.run([self.router, *words, "--control", f"{self.workspace.path}/control"], check=True, stdout=subprocess.DEVNULL)

    def environment(self, port):
        return {**os.environ, "PGPASSWORD": "super-pass", "PGHOST": "127.0.0.1", "PGPORT": str(port), "PGUSER": "postgres",
                "PGDATABASE": "postgres", "PGSSLMODE": "disable"}

    def run(self, *options, port):
        done = subprocess.run(["pgbench", *options], env=self.environment(port), capture_output=True, text=True, check=False)
        return done.stdout if done.returncode == 0 else sys.exit(done.stderr)


def cpu(pid):
    """Returns the CPU time in nanoseconds."""
    tasks = pathlib.Path(f"/proc/{pid}/task").iterdir() if pid else ()
    return sum(int((task / "schedstat").read_text().split()[0]) for task in tasks)


def in_turn(lab, rounds, measure):
    """Returns {proxy: (median time, median CPU time)}. `measure(port)` returns (time, divisor of the CPU time)."""
    found = {name: [] for name in lab.proxies}
    for _ in range(rounds):
        for name, (port, pid) in lab.proxies.items():
            before = cpu(pid)
            value, count = measure(port)
            found[name].append((value, (cpu(pid) - before) / count))
    return {name: [statistics.median(column) for column in zip(*values)] for name, values in found.items()}


def row(title, found, unit, scale, cpu_unit, cpu_scale):
    cells = [f"{value * scale:,.2f} {unit}" + (f", {used * cpu_scale:,.1f} {cpu_unit}" if used else "") for value, used in found.values()]
    ratio = found["patroni-router"][1] / found["HAProxy"][1]
    print(f"| {title} | {' | '.join(cells)} | {ratio:.2f} |", flush=True)


def pgbench(lab, count, clients, *options):
    def measure(port):
        text = lab.run("-n", "-S", "-c", str(clients), "-t", str(count // clients), *options, port=port)
        return float(re.search(r"tps = ([0-9.]+)", text)[1]), count
    return measure


def queries(lab, rounds):
    for clients in (1, 16, 200):
        found = in_turn(lab, rounds, pgbench(lab, 60_000 if clients > 1 else 20_000, clients, "-M", "prepared"))
        row(f"SELECT by key, {clients} clients", found, "/s", 1, "us CPU each", 1e-3)


def connects(lab, rounds):
    row("a connection for each SELECT", in_turn(lab, rounds, pgbench(lab, 400, 4, "-C")), "/s", 1, "us CPU each", 1e-3)


def copy(lab, rounds):
    def measure(port):
        begin = time.monotonic()
        done = subprocess.run([parts.system_postgres() / "psql", "-X", "-q", "-c", "COPY big TO STDOUT"], env=lab.environment(port),
                              stdout=subprocess.DEVNULL, check=True)
        return time.monotonic() - begin, 1 + done.returncode
    row("COPY of 1 GB to the client", in_turn(lab, rounds, measure), "s", 1, "s CPU", 1e-9)

    def copy_in(port):
        begin = time.monotonic()
        producer = subprocess.Popen([sys.executable, "-c", (f"import sys\npiece = ('x' * 999 + '\\n') * 1000\n"
                                  f"for _ in range({ROWS // 1000}): sys.stdout.write(piece)")], stdout=subprocess.PIPE)
        # The server discards the rows, because disk time would hide the cost of the connection.
        subprocess.run([parts.system_postgres() / "psql", "-X", "-q", "-c", "COPY big FROM STDIN WHERE false"], env=lab.environment(port),
                       stdin=producer.stdout, check=True)
        producer.wait()
        return time.monotonic() - begin, 1
    row("COPY of 1 GB to the server", in_turn(lab, rounds, copy_in), "s", 1, "s CPU", 1e-9)


# ---------------------------------------------------------------- idle sessions

async def accept_login(reader, writer):
    try:
        size = struct.unpack(">I", await reader.readexactly(4))[0]
    except asyncio.IncompleteReadError:  # A health check connected and closed the connection.
        return
    await reader.readexactly(size - 4)
    writer.write(b"R\0\0\0\x08\0\0\0\0Z\0\0\0\x05I")
    await reader.read()
    writer.close()


def serve_idle(port):
    """Runs in a separate process."""
    async def serve():
        server = await asyncio.start_server(accept_login, "127.0.0.1", port, backlog=4096)
        await server.serve_forever()
    asyncio.run(serve())


def memory(pid):
    return int(re.search(r"VmRSS:\s+(\d+)", pathlib.Path(f"/proc/{pid}/status").read_text())[1]) * 1024


def idle(lab, _):
    # A proxy needs two descriptors for each session.
    count = min(10_000, (resource.getrlimit(resource.RLIMIT_NOFILE)[0] - 600) // 2)
    child = os.fork()
    if child == 0:
        serve_idle(lab.idle_port)
    try:
        wait_until("the server", lambda: socket.create_connection(("127.0.0.1", lab.idle_port)).close() is None, 10)
        hello = struct.pack(">II", 16, 196608) + b"user\0a\0\0"
        for name, (port, pid) in lab.idle.items():
            before, sessions = memory(pid), []
            for _ in range(count):
                sessions.append(socket.create_connection(("127.0.0.1", port)))
                sessions[-1].sendall(hello)
            answered = sum(one.recv(15) == b"R\0\0\0\x08\0\0\0\0Z\0\0\0\x05I" for one in sessions)
            used, begin = (memory(pid) - before) / count, cpu(pid)
            time.sleep(5)
            print(f"| {answered:,} idle sessions, {name} | {used:,.0f} bytes each, {(cpu(pid) - begin) / 5e7:.2f} % of a core |", flush=True)
            begin = cpu(pid)
            rate, queries = pgbench(lab, 60_000, 100, "-M", "prepared")(lab.proxies[name][0])
            print(f"| 100 busy clients in addition, {name} | {rate:,.0f} /s, {(cpu(pid) - begin) / queries / 1e3:.1f} us CPU each |", flush=True)
            for one in sessions:
                one.close()
    finally:
        os.kill(child, 9)
        os.waitpid(child, 0)


# ---------------------------------------------------------------- simultaneous logins

async def log_in(port, done):
    """Records the time of the server's ReadyForQuery, or its error."""
    reader, writer = await asyncio.open_connection("127.0.0.1", port)
    writer.write(struct.pack(">II", 41, 196608) + b"user\0postgres\0database\0postgres\0\0")
    while True:
        kind, size = struct.unpack(">cI", await reader.readexactly(5))
        body = await reader.readexactly(size - 4)
        if kind == b"R" and body[:4] == b"\0\0\0\5":  # An MD5 password request.
            inner = hashlib.md5(b"super-passpostgres").hexdigest().encode()
            answer = b"md5" + hashlib.md5(inner + body[4:]).hexdigest().encode() + b"\0"
            writer.write(b"p" + struct.pack(">I", len(answer) + 4) + answer)
        elif kind in b"ZE":
            done.append(time.monotonic() if kind == b"Z" else body)
            return writer


async def all_log_in(lab, clients):
    port, done = lab.proxies["patroni-router"][0], []
    lab.control("hold", "demo/primary")
    logins = [asyncio.create_task(log_in(port, done)) for _ in range(clients)]
    await asyncio.sleep(3)
    assert not done, "no login succeeds while the port is on hold"
    begin = time.monotonic()
    lab.control("release", "demo/primary")
    for writer in await asyncio.gather(*logins):
        writer.close()
    refused = [one for one in done if isinstance(one, bytes)]
    return max(one for one in done if isinstance(one, float)) - begin, len(refused)


def storm(lab, _):
    """Measures the logins of clients that have waited for a primary, as after a failover."""
    took, refused = asyncio.run(all_log_in(lab, 500))
    print(f"| 500 waiting clients: the last one is logged in after | {took:.1f} s, {refused} were refused |", flush=True)


PARTS = {function.__name__: function for function in (queries, connects, copy, idle, storm)}


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--build", type=pathlib.Path, default=ROOT / "build/bench")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("part", nargs="*", choices=[[], *PARTS], help=", ".join(PARTS))
    options = parser.parse_args()
    hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
    lab = Lab(options.build.resolve() / "bin/patroni-router")
    print("| | direct | HAProxy | patroni-router | CPU, router / HAProxy |\n|---|---|---|---|---|")
    for name in options.part or PARTS:
        PARTS[name](lab, options.rounds)


if __name__ == "__main__":
    main()
