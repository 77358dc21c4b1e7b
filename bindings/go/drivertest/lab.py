"""A real cluster for the tests in Go. Prints the URL of its DCS, then executes one command per line until the end of its input.

    freeze    suspends Patroni on the primary. PostgreSQL continues
    thaw      resumes this Patroni, and waits until the cluster is healthy
    kill      kill -9 of the primary and its Patroni
    hang      suspends Patroni and PostgreSQL on every replica
    resume    resumes them
    fill      leaves no connection for the role `reader` on one replica, and prints its port
    empty     frees them
    swap      gives the port of the primary to another cluster, until `swap back`. It needs the argument `single`: one member with a long ttl
    poolers   prints the port of the PgBouncers. It needs the argument `pgbouncer`: each member has its own address and a PgBouncer
    register  writes the entries of registrator, and prints their URL

Prints the name of the primary after each other command, such as `primary`. Without the lab, it prints "missing: REASON".
"""

import contextlib
import os
import pathlib
import shutil
import signal
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3] / "tests/servers"))
sys.dont_write_bytecode = True

from lab import (
    cluster,
    etcd,
    parts,
    port_swap,
    ports,
    processes,
    readers,
    registrator,
    waiting,
    workspace,
)

PGBOUNCER = """[databases]
postgres = host={host} port={postgres_port}
statements = host={host} port={postgres_port} dbname=postgres pool_mode=statement
dropped = host={host} port={postgres_port}
[pgbouncer]
listen_addr = {host}
listen_port = {port}
unix_socket_dir =
auth_type = scram-sha-256
auth_file = {users}
pool_mode = transaction
server_login_retry = 0.2
default_pool_size = 3
"""


def start_pgbouncers(members: cluster.Cluster) -> int:
    """Gives each member its own loopback address, because the PgBouncers have the same port. Returns that port."""
    program = shutil.which("pgbouncer", path="/usr/sbin:/usr/bin")
    if not program:
        raise parts.Missing("pgbouncer is not installed")
    folder, port = members.workspace, ports.free_port()
    users = folder.write("users", '"postgres" "super-pass"\n')
    for number, member in enumerate(members.members, start=2):
        host = f"127.0.0.{number}"
        member.postgres_address = f"{host}:{member.postgres_port}"
        member.extra = f"  proxy_address: {host}:{port}\n"  # Continues the section postgresql.
        settings = PGBOUNCER.format(host=host, postgres_port=member.postgres_port, port=port, users=users)
        processes.start([program, folder.write(f"{member.name}.ini", settings)], folder.path / f"{member.name}-pgbouncer.log")
    return port


def primary_with_standby(members):
    """Waits for a synchronous standby, because otherwise there is no failover."""
    waiting.wait_until("a synchronous standby", lambda: any(member.get("/sync")[0] == 200 for member in members.replicas()))
    return members.primary()


def signal_host(member, number):
    member.signal(number)
    postmaster = processes.postmaster(member.data)
    os.kill(postmaster, number)
    for pid in processes.descendants(postmaster):
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, number)


def serve_single(primary):
    with contextlib.ExitStack() as swap:
        for command in map(str.strip, sys.stdin):
            if command == "swap":
                swap.enter_context(port_swap.swapped(primary))
            else:
                swap.close()
            print(primary.name, flush=True)


def main():
    is_single = sys.argv[1:] == ["single"]
    folder = workspace.Workspace("go")
    try:
        store = etcd.Etcd(folder).start()
        if is_single:
            members = cluster.modern_cluster(folder, store, size=1, dcs_extra="    ttl: 900\n").start()
        else:  # Without synchronous mode, the last acknowledged rows are lost when the primary is killed.
            members = cluster.modern_cluster(folder, store, dcs_extra="    synchronous_mode: true\n")
            pooler_port = start_pgbouncers(members) if sys.argv[1:] == ["pgbouncer"] else None
            members.start()
    except parts.Missing as reason:
        print("missing:", reason, flush=True)
        return
    print(f"etcd3://{store.address}", flush=True)
    if is_single:
        serve_single(members.primary())
        return
    frozen, hung = None, []
    filled = contextlib.ExitStack()
    for command in map(str.strip, sys.stdin):
        if command == "thaw":
            frozen.signal(signal.SIGCONT)
            members.wait_until_healthy()
        elif command == "resume":
            for member in hung:
                signal_host(member, signal.SIGCONT)
        primary = primary_with_standby(members)
        if command == "register":
            registrator.register(store, [primary, *members.replicas()])
            print("registrator+" + registrator.url(store), flush=True)
            continue
        if command == "poolers":
            print(pooler_port, flush=True)
            continue
        if command == "fill":
            readers.create_role(members)
            replica = members.replicas()[0]
            filled.enter_context(readers.filled(replica))
            print(replica.postgres_port, flush=True)
            continue
        if command == "empty":
            filled.close()
        elif command == "freeze":
            primary.signal(signal.SIGSTOP)
            frozen = primary
        elif command == "kill":
            primary.kill()
        elif command == "hang":
            hung = members.replicas()
            for member in hung:
                signal_host(member, signal.SIGSTOP)
        print(primary.name, flush=True)


main()
