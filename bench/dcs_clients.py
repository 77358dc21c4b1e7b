#!/usr/bin/env python3
"""Measures what routers cost a DCS:  scripts/lib/offline bench/dcs_clients.py [--clients N] [--seconds S] [DCS ...]

A DCS is endpoints, configmaps, consul or zookeeper. The cluster is healthy, and has three members with Patroni's default timing. Prints the
open connections of each router, and what they add to the requests and the CPU time of the API server of Kubernetes. Needs
scripts/lab-install --consul --kubernetes, and $PATCTL.
"""

import argparse
import contextlib
import json
import pathlib
import re
import statistics
import subprocess
import sys
import textwrap
import time
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests/servers"))
from lab import cluster, http_client, parts, processes  # type: ignore[import-not-found]
from lab.consul import Consul  # type: ignore[import-not-found]
from lab.kubernetes import Kubernetes  # type: ignore[import-not-found]
from lab.ports import free_port  # type: ignore[import-not-found]
from lab.waiting import wait_until  # type: ignore[import-not-found]
from lab.workspace import Workspace  # type: ignore[import-not-found]
from lab.zookeeper import Zookeeper  # type: ignore[import-not-found]

KINDS = ("endpoints", "configmaps", "consul", "zookeeper")
TIMING = {"ttl": 30, "loop_wait": 10, "retry_timeout": 10}
SETTLING_SECONDS = 15
REQUESTS = re.compile(r'^apiserver_request_total\{.*resource="(?:pods|endpoints|configmaps)".*verb="(?:GET|LIST|WATCH)".*\} (\S+)$', re.MULTILINE)
CPU = re.compile(r"^process_cpu_seconds_total (\S+)$", re.MULTILINE)


def start_cluster(stack: contextlib.ExitStack, workspace: Workspace, kind: str) -> Any:
    """Returns the DCS."""
    if kind in ("consul", "zookeeper"):
        dcs = Consul(workspace) if kind == "consul" else Zookeeper(workspace)
    else:
        dcs = Kubernetes(workspace, uses_endpoints=kind == "endpoints")
    stack.callback(dcs.stop)
    dcs.start()
    members = cluster.modern_cluster(workspace, dcs, version=parts.NEWEST)
    if isinstance(dcs, Kubernetes):
        for number, member in enumerate(members.members, start=1):
            dcs.make_pod(member.name)
            member.store_extra = f"  pod_ip: 192.0.2.{number}\n"
    stack.callback(members.stop)
    members.start()
    members.primary().request("PATCH", "/config", json.dumps(TIMING))
    return dcs


def start_router(stack: contextlib.ExitStack, workspace: Workspace, dcs: Any, number: int) -> int:
    """Returns its pid when it has found the primary."""
    section = dcs.section("reader") if isinstance(dcs, Kubernetes) else dcs.section()
    status = f"127.0.0.1:{free_port()}"
    file = workspace.write(f"router{number}.yml", (
        f"clusters:\n  demo:\n{textwrap.indent(section, '    ')}    ports: {{primary: {{listen: [], role: primary}}}}\n"
        f"status_listen: {status}\ncontrol: {workspace.path}/control{number}\n"))
    router = processes.start([parts.built("patroni-router"), "-c", file], workspace.path / "routers.log", folder=workspace.path)
    stack.callback(processes.kill, router)
    wait_until("the router is ready", lambda: http_client.request("GET", f"http://{status}/ready/primary")[0] == 200, 60)
    return int(router.pid)


def connections(port: int, pids: list[int]) -> list[int]:
    sockets = subprocess.run(["ss", "-Htnp", "state", "established", f"dport = :{port}"], capture_output=True, text=True, check=True).stdout
    return [sockets.count(f"pid={pid},") for pid in pids]


def counters(dcs: Any) -> tuple[float, float]:
    """Returns the reads and the CPU seconds of the API server."""
    _, text = dcs._request("GET", "/metrics")
    return sum(map(float, REQUESTS.findall(text))), float(CPU.findall(text)[0])


def rates(dcs: Any, seconds: int) -> list[float]:
    time.sleep(SETTLING_SECONDS)
    before = counters(dcs)
    time.sleep(seconds)
    return [(now - then) / seconds for now, then in zip(counters(dcs), before, strict=True)]


def measure(kind: str, clients: int, seconds: int) -> None:
    with contextlib.ExitStack() as stack:
        workspace = Workspace(kind)
        stack.callback(workspace.remove)
        dcs = start_cluster(stack, workspace, kind)
        idle = rates(dcs, seconds) if isinstance(dcs, Kubernetes) else None
        pids = [start_router(stack, workspace, dcs, number) for number in range(clients)]
        if idle:
            requests, cpu = rates(dcs, seconds)
            print(f"{kind}: {(requests - idle[0]) * 60 / clients:.1f} requests a minute for each router; CPU from {idle[1]:.1%} to {cpu:.1%} of a core")
        counts = []
        for _ in range(SETTLING_SECONDS * 5):
            counts += connections(dcs.port, pids)
            time.sleep(0.2)
        print(f"{kind}: {statistics.median(counts):g} connections for each router, at most {max(counts)}", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--clients", type=int, default=50)
    parser.add_argument("--seconds", type=int, default=60)
    parser.add_argument("kinds", nargs="*", metavar="DCS", default=KINDS)
    options = parser.parse_args()
    for kind in options.kinds:
        measure(kind, options.clients, options.seconds)


if __name__ == "__main__":
    main()
