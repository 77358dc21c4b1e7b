#!/usr/bin/env python3
"""Measures how leader changes affect programs that write:  bench/failover.py [--writer FILE] [--times N] [SCENARIO...]

The cluster has three members, three etcd nodes and Patroni's default timeouts. Eight programs write continuously:

pool         with a Pool
guard        with a Monitor and a PoolGuard
router       through patroni-router
tested       through patroni-router, with a test of the connection before each use
pgbouncer    through PgBouncer in front of patroni-router
controlled_haproxy  through a HAProxy that patroni-router controls
hosts        with libpq's host list
haproxy      through HAProxy, configured as in Patroni's documentation

Each scenario runs N times. Prints the figures for docs/reference/performance.md. Fails if one of the first six programs lost a row that PostgreSQL had
acknowledged, except in `kill`. Also fails if a scenario does not have its effect, or a program does not write afterwards.
Needs haproxy, pgbouncer, nft (as root) and scripts/lab-install.
"""

import argparse
import contextlib
import functools
import json
import os
import pathlib
import signal
import statistics
import subprocess
import sys
import threading
import time

ROOT = pathlib.Path(__file__).resolve().parent.parent
sys.path.insert(0, str(ROOT / "tests/servers"))
from lab import cluster, controlled_haproxy, parts, processes
from lab.etcd import code
from lab.etcd_cluster import EtcdCluster
from lab.ports import free_port
from lab.relay import Relay
from lab.rows import lost_numbers, pauses
from lab.waiting import wait_until
from lab.workspace import Workspace

LOGIN = "user=postgres password=super-pass dbname=postgres"
HAPROXY = """global
    maxconn 100
defaults
    mode tcp
    retries 2
    timeout client 30m
    timeout connect 4s
    timeout server 30m
    timeout check 5s
listen primary
    bind 127.0.0.1:{port}
    option httpchk OPTIONS /primary
    http-check expect status 200
    default-server inter 3s fall 3 rise 2 on-marked-down shutdown-sessions
{servers}
"""
PGBOUNCER = """[databases]
postgres = host=127.0.0.1 port={server} user=postgres password=super-pass
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = {port}
unix_socket_dir =
auth_type = any
admin_users = pgbouncer
pool_mode = transaction
server_login_retry = 0.2
server_connect_timeout = 300
query_wait_timeout = 300
"""
ROUTER = """clusters:
  demo:
    etcd3: {{hosts: [{etcd}]}}
    ports:
      primary: {{listen: "127.0.0.1:{port}", role: primary, wait: 300s}}
drivers:
  - {{haproxy: {socket}, server: primary/primary, port: demo/primary}}
  - {{pgbouncer: "host=127.0.0.1 port={bouncer} user=pgbouncer", database: postgres, port: demo/primary}}
status_listen: off
control: {folder}/control
"""
OTHER_ROUTER = """clusters: {{demo: {{etcd3: {{hosts: [{etcd}]}}, ports: {{primary: {{listen: [], role: primary}}}}}}}}
status_listen: off
control: {folder}/other{number}
"""
OURS = ("pool", "guard", "router", "tested", "pgbouncer", "controlled_haproxy")


def require(condition, problem):
    if not condition:
        raise RuntimeError(problem)


class DcsLink:
    """A member's connection to etcd, which can be interrupted separately."""

    def __init__(self, etcd):
        self.relays = [Relay(node.port) for node in etcd.nodes]

    def section(self):
        return f"etcd3:\n  hosts: {','.join(relay.address for relay in self.relays)}\n  use_proxies: true\n"

    @contextlib.contextmanager
    def interrupted(self):
        for relay in self.relays:
            relay.shut()
        yield
        for relay in self.relays:
            relay.reopen()


class Writer:
    """A program that writes. `rows`: (milliseconds, number, result) of each attempt."""

    def __init__(self, program, name, options, *source):
        self.name, self.rows = name, []
        self.process = subprocess.Popen([program, name, f"{LOGIN} {options}", *source], stdout=subprocess.PIPE, text=True)
        processes.adopt(self.process)
        threading.Thread(target=self._read, daemon=True).start()

    def _read(self):
        for line in self.process.stdout:
            time_ms, number, what = line.split()
            self.rows.append((int(time_ms), int(number), what))

    def writes_to(self, port, begin):
        """True if the last attempt is later than the row `begin`, and has succeeded on this port."""
        return len(self.rows) > begin and self.rows[-1][2] == f"+{port}"

    def cost(self, begin, member):
        """Returns the cost since the row `begin`: (longest time without a row in ms, failed statements, failed connects, rows lost)."""
        rows = self.rows[begin:]
        times = [when for when, _, what in rows if what.startswith("+")]
        gap = max(pauses(times), default=0)
        connects = sum(what == "connect" for _, _, what in rows)
        failed = sum(not what.startswith("+") for _, _, what in rows) - connects
        confirmed = [number for _, number, what in rows if what.startswith("+")]
        return gap, failed, connects, len(lost_numbers(member.sql, self.name, confirmed, where=f"n >= {rows[0][1]}"))


class Lab:
    """A cluster of the tests' lab, with the proxies and the programs that write."""

    def __init__(self, program):
        self.etcd = EtcdCluster(Workspace("failover")).start()
        self.cluster = cluster.modern_cluster(Workspace("members"), self.etcd, version=parts.NEWEST)
        for member in self.cluster.members:
            member.etcd = DcsLink(self.etcd)
        self.cluster.start()
        self.configure(ttl=30, loop_wait=10, retry_timeout=10)
        self.failsafe_mode = False
        members = self.cluster.members
        hosts = f"host={','.join('127.0.0.1' for _ in members)} port={','.join(str(one.postgres_port) for one in members)}"
        port = free_port()
        config = self.cluster.workspace.write("haproxy.cfg", HAPROXY.format(port=port, servers="\n".join(
            f"    server {one.name} {one.postgres_address} maxconn 100 check port {one.rest_port}" for one in members)))
        processes.start(["haproxy", "-db", "-f", config], self.cluster.workspace.path / "haproxy.log")
        primary = self.cluster.primary()
        self.router = pathlib.Path(program).resolve().parent / "patroni-router"
        router, bouncer, controlled, folder = free_port(), free_port(), free_port(), self.cluster.workspace.path
        socket, write = folder / "admin.sock", self.cluster.workspace.write
        etcd = ", ".join(f'"{node.address}"' for node in self.etcd.nodes)
        for command, config in (
                (["haproxy", "-db", "-f"], write("controlled.cfg", controlled_haproxy.CONFIGURATION.format(socket=socket, port=controlled, replica_port=free_port()))),
                (["pgbouncer"], write("pgbouncer.ini", PGBOUNCER.format(server=router, port=bouncer))),
                ([self.router, "-c"],
                 write("router.yml", ROUTER.format(etcd=etcd, port=router, socket=socket, folder=folder, bouncer=bouncer)))):
            processes.start([*command, config], folder / (config.name + ".log"))
        writers = {
            "pool": ("", "etcd3://" + self.etcd.addresses(), "demo", "pool"),
            "guard": ("connect_timeout=2", "etcd3://" + self.etcd.addresses(), "demo"), "router": (f"host=127.0.0.1 port={router}",),
            "tested": (f"host=127.0.0.1 port={router}", "tested"),
            "pgbouncer": (f"host=127.0.0.1 port={bouncer}",), "controlled_haproxy": (f"host=127.0.0.1 port={controlled}",),
            # If the response to a statement is lost in `isolate`, only a keepalive ends the wait for it. The default is two hours.
            "hosts": (f"{hosts} connect_timeout=2 keepalives_idle=30 keepalives_interval=10 target_session_attrs=read-write",),
            "haproxy": (f"host=127.0.0.1 port={port} connect_timeout=10",)}
        for name in writers:
            primary.sql(f"CREATE TABLE {name} (n bigint)")
        self.writers = [Writer(program, name, *options) for name, options in writers.items()]
        self.wait_for_writers()

    def request(self, method, path, body):
        """Sends a request to the primary's Patroni, which must execute it."""
        status, text = self.cluster.primary().request(method, path, json.dumps(body))
        require(status == 200, f"{method} {path}: {status} {text}")

    def configure(self, **settings):
        self.request("PATCH", "/config", settings)

    def set_failsafe_mode(self, wanted):
        if self.failsafe_mode != wanted:
            self.configure(failsafe_mode=wanted)
            self.failsafe_mode = wanted
            time.sleep(12)  # until every member has the new configuration

    def wait_for_writers(self):
        """Waits until all members are healthy and all programs write to the primary."""
        self.cluster.wait_until_healthy()
        port = self.cluster.primary().postgres_port
        for writer in self.writers:
            wait_until(f"{writer.name} writes to the primary", functools.partial(writer.writes_to, port, len(writer.rows)), 120)


class RestClient:
    """An additional client that queries the members' REST APIs during the scenario."""

    def __init__(self, members):
        self.longest, self.stopped = dict.fromkeys((member.name for member in members), 0.0), threading.Event()
        self.threads = [threading.Thread(target=self._query, args=(member,), daemon=True) for member in members]
        for thread in self.threads:
            thread.start()

    def _query(self, member):
        while not self.stopped.wait(0.05):
            begin = time.monotonic()
            with contextlib.suppress(OSError):
                member.request("GET", "/patroni", None)
            self.longest[member.name] = max(self.longest[member.name], time.monotonic() - begin)

    def end(self):
        self.stopped.set()
        for thread in self.threads:
            thread.join()
        return ", ".join(f"{name} {seconds:.2f} s" for name, seconds in self.longest.items())


# ---------------------------------------------------------------- scenarios

def switchover(lab):
    """A switchover by Patroni's REST API"""
    client = RestClient(lab.cluster.members)
    lab.request("POST", "/switchover", {"leader": lab.cluster.primary().name})
    time.sleep(5)
    print(f"longest response time of each REST API during the switchover: {client.end()}", file=sys.stderr, flush=True)


def run_announced(lab, command, *words):
    subprocess.run([lab.router.with_name("patctl"), command, *words, "--etcd3", lab.etcd.addresses(), "--announce", "--yes", "--api-user", "admin",
                    "--api-password-file", lab.cluster.workspace.write("password", "s3cret\n", mode=0o600)], check=True, stdout=sys.stderr)


def announced_switchover(lab):
    """An announced switchover"""
    run_announced(lab, "switchover", "demo")


def announced_drain(lab):
    """An announced `drain` of the leader's host"""
    run_announced(lab, "drain", lab.cluster.primary().name)


def announced_restart(lab):
    """An announced `restart --rolling`"""
    run_announced(lab, "restart", "demo", "--rolling")


def watched_by_100(lab, change):
    folder = lab.cluster.workspace.path
    routers = [processes.start([lab.router, "-c", lab.cluster.workspace.write(f"other{number}.yml", OTHER_ROUTER.format(
        etcd=", ".join(f'"{node.address}"' for node in lab.etcd.nodes), folder=folder, number=number))], folder / "others.log")
        for number in range(100)]
    time.sleep(15)  # until all routers have found the cluster
    try:
        change(lab)
        time.sleep(10)
        require(all(router.poll() is None for router in routers), "a router has ended")
    finally:
        for router in routers:
            processes.kill(router)


def switchover_watched_by_100(lab):
    """A switchover by Patroni's REST API, with 100 more routers"""
    watched_by_100(lab, switchover)


def announced_switchover_watched_by_100(lab):
    """An announced switchover, with 100 more routers"""
    watched_by_100(lab, announced_switchover)


def kill(lab):
    """kill -9 of the primary and its Patroni"""
    killed = lab.cluster.primary()
    killed.kill()
    wait_until("another primary", lambda: any(one.is_primary() for one in lab.cluster.members), 90)
    killed.resume()


def freeze(lab):
    """Patroni on the primary is hung for 60 s"""
    frozen = lab.cluster.primary()
    frozen.signal(signal.SIGSTOP)
    try:
        time.sleep(60)
    finally:
        frozen.signal(signal.SIGCONT)


def kill_etcd_leader(lab):
    """kill -9 of the etcd leader"""
    node = wait_until("etcd has a leader", lambda: next((one for one in lab.etcd.nodes if one.is_leader()), None))
    node.kill()
    time.sleep(10)
    lab.etcd.run_again(node)


def kill_each_etcd_node(lab):
    """kill -9 of each etcd node in turn"""
    for node in lab.etcd.nodes:
        node.kill()
        time.sleep(5)
        lab.etcd.run_again(node)
        wait_until(f"{node.name} is healthy", node.is_healthy, 60)


def cut_off_without_failsafe(lab):
    """Only the primary cannot reach etcd for 60 s, failsafe_mode off"""
    with lab.cluster.primary().etcd.interrupted():
        time.sleep(60)
    time.sleep(12)


def cut_off_with_failsafe(lab):
    """Only the primary cannot reach etcd for 60 s, failsafe_mode on"""
    cut_off_without_failsafe(lab)


def isolate(lab):
    """The primary's host is disconnected from the network for 60 s"""
    alone = lab.cluster.primary()
    ports = f"{{ {alone.postgres_port}, {alone.rest_port} }}"
    replication_ports = alone.sql("SELECT string_agg(client_port::text, ', ') FROM pg_stat_replication")
    subprocess.run(["nft", "-f", "-"], text=True, check=True, input=f"""table inet cut_off {{
    set replication {{ type inet_service; elements = {{ {replication_ports} }} }}
    chain to_all {{
        type filter hook input priority 0;
        tcp dport @replication accept
        tcp sport @replication accept
        tcp dport {ports} drop
        tcp sport {ports} drop
    }}
    }}""")
    try:
        time.sleep(0.1)  # As in `hang`, the replicas get the commits that were confirmed before the fault.
        subprocess.run(["nft", "flush", "set", "inet", "cut_off", "replication"], check=True)
        with alone.etcd.interrupted():
            time.sleep(60)
    finally:
        subprocess.run(["nft", "delete", "table", "inet", "cut_off"], check=True)
    time.sleep(12)


def hang(lab):
    """The primary's host is hung for 60 s: PostgreSQL and Patroni"""
    hung = lab.cluster.primary()
    postgres = processes.postmaster(hung.data)
    family = [postgres, *processes.descendants(postgres)]
    senders = [pid for pid in family if "walsender" in processes.command_line(pid)]
    hung.signal(signal.SIGSTOP)
    try:
        for pid in set(family) - set(senders):
            os.kill(pid, signal.SIGSTOP)
        time.sleep(0.1)  # A commit that has not been sent yet would be lost as in `kill`, whatever the client does.
        for pid in senders:
            os.kill(pid, signal.SIGSTOP)
        time.sleep(60)
    finally:
        for pid in reversed(family):
            os.kill(pid, signal.SIGCONT)
        hung.signal(signal.SIGCONT)


def lose_etcd_without_failsafe(lab):
    """etcd is unreachable for 60 s, failsafe_mode off"""
    for node in lab.etcd.nodes:
        node.signal(signal.SIGSTOP)
    try:
        time.sleep(60)
    finally:
        for node in lab.etcd.nodes:
            node.signal(signal.SIGCONT)
    time.sleep(12)


def lose_etcd_with_failsafe(lab):
    """etcd is unreachable for 60 s, failsafe_mode on"""
    lose_etcd_without_failsafe(lab)


def restart(lab):
    """Patroni restarts the primary's PostgreSQL"""
    lab.request("POST", "/restart", {})


def pause(lab):
    """Maintenance mode for 30 s"""
    lab.configure(pause=True)
    time.sleep(30)
    lab.configure(pause=None)


def delete_leader_key(lab):
    """The leader key is deleted"""
    response = lab.etcd.nodes[0].call("/kv/deleterange", {"key": code("/service/demo/leader")})
    require(response.get("deleted") == "1", f"the leader key was not deleted: {response}")
    time.sleep(15)


def change_ttl(lab):
    """A changed `ttl`, with new leases for all keys"""
    lab.configure(ttl=40)
    time.sleep(15)
    lab.configure(ttl=30)
    time.sleep(15)


SCENARIOS = {function.__name__: function for function in (
    switchover, announced_switchover, announced_drain, announced_restart, switchover_watched_by_100,
    announced_switchover_watched_by_100, kill, freeze, hang, isolate, kill_etcd_leader,
    kill_each_etcd_node, lose_etcd_with_failsafe, lose_etcd_without_failsafe, cut_off_with_failsafe, cut_off_without_failsafe, restart, pause,
    delete_leader_key, change_ttl)}
WITH_FAILSAFE = (lose_etcd_with_failsafe, cut_off_with_failsafe)
WITH_LEADER_CHANGE = (switchover, announced_switchover, announced_drain, switchover_watched_by_100, announced_switchover_watched_by_100,
                      kill, freeze, hang, isolate, cut_off_without_failsafe)


def measure(lab, scenario, times):
    """Prints a row of the table, with the median and the maximum for each writer."""
    costs = {writer.name: [] for writer in lab.writers}
    lab.set_failsafe_mode(scenario in WITH_FAILSAFE)
    for _ in range(times):
        old_primary, started = lab.cluster.primary(), time.monotonic()
        begins = [max(0, len(writer.rows) - 1) for writer in lab.writers]
        scenario(lab)
        lab.wait_for_writers()
        time.sleep(1)
        primary = lab.cluster.primary()
        print(f"{scenario.__name__} took {time.monotonic() - started:.0f} s", file=sys.stderr, flush=True)
        if scenario in WITH_LEADER_CHANGE:
            require(primary is not old_primary, f"{scenario.__name__}: {primary.name} is still the primary")
        for writer, begin in zip(lab.writers, begins):
            costs[writer.name].append(writer.cost(begin, primary))
    cells = []
    for cost in costs.values():
        gaps, failed, connects, lost = zip(*cost)
        cells.append(f"{statistics.median(gaps) / 1000:.1f} ({max(gaps) / 1000:.1f}) s, {max(failed)} + {max(connects)}, {sum(lost)}")
    print(f"| {scenario.__doc__}, {times} times | {' | '.join(cells)} |", flush=True)
    # If PostgreSQL is killed, rows that no standby had received are lost for every writer.
    return 0 if scenario is kill else sum(lost for name in OURS for *_, lost in costs[name])


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--writer", default=ROOT / "build/bench/bin/bench_failover_writer",
                        help="failover_writer of any build (default: the release build of bench/run)")
    parser.add_argument("--times", type=int, default=3)
    parser.add_argument("scenario", nargs="*", choices=[[], *SCENARIOS], help=", ".join(SCENARIOS))
    options = parser.parse_args()
    lab = Lab(options.writer)
    print("longest time without a row: median (maximum); maximum of failed statements + failed connects; lost acknowledged rows\n")
    print("| | Pool | Monitor, PoolGuard | patroni-router | a tested connection | PgBouncer in front of it | HAProxy controlled by it | libpq's host list | HAProxy |\n"
          + "|---" * 9 + "|")
    lost = sum(measure(lab, SCENARIOS[name], options.times) for name in options.scenario or SCENARIOS)
    return f"{lost} acknowledged rows are lost" if lost else 0


if __name__ == "__main__":
    sys.exit(main())
