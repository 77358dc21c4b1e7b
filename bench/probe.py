#!/usr/bin/env python3
"""Measures what the check for a hung PostgreSQL costs that server:  bench/probe.py [--rounds N]

Starts a real cluster with one member. The check is compared with a login and one query. The figure is the CPU
time of the postmaster and of its processes that have ended. Needs scripts/lab-install.
"""

import argparse
import functools
import os
import pathlib
import socket
import statistics
import sys
import time
from collections.abc import Callable

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests/servers"))
sys.dont_write_bytecode = True
from lab import cluster, parts, processes  # type: ignore[import-not-found]
from lab.etcd import Etcd  # type: ignore[import-not-found]
from lab.workspace import Workspace  # type: ignore[import-not-found]

GSS_REQUEST = b"\0\0\0\x08\x04\xd2\x16\x30"  # as in src/client/requests/port_probe.cpp


def check(port: int) -> None:
    with socket.create_connection(("127.0.0.1", port), timeout=10) as connection:
        connection.sendall(GSS_REQUEST)
        connection.shutdown(socket.SHUT_WR)
        if not connection.recv(1):
            sys.exit("bench/probe.py: PostgreSQL did not respond to the check")


def cpu_seconds(postmaster: int) -> float:
    fields = pathlib.Path(f"/proc/{postmaster}/stat").read_text(encoding="utf-8").rpartition(")")[2].split()
    return sum(int(ticks) for ticks in fields[11:15]) / os.sysconf("SC_CLK_TCK")  # utime, stime, cutime, cstime


def milliseconds_of(action: Callable[[], object], count: int, postmaster: int) -> float:
    before = cpu_seconds(postmaster)
    for _ in range(count):
        action()
    time.sleep(0.2)  # The last process must have ended.
    return (cpu_seconds(postmaster) - before) / count * 1000


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rounds", type=int, default=5)
    options = parser.parse_args()
    etcd = Etcd(Workspace("probe")).start()
    primary = cluster.modern_cluster(Workspace("member"), etcd, size=1, version=parts.NEWEST).start().primary()
    postmaster = processes.postmaster(primary.data)
    checks, logins = [], []
    for _ in range(options.rounds):
        checks.append(milliseconds_of(functools.partial(check, primary.postgres_port), 1000, postmaster))
        logins.append(milliseconds_of(functools.partial(primary.sql, "SELECT 1"), 100, postmaster))
    ratio = statistics.median(one / login for one, login in zip(checks, logins, strict=True))
    print(f"check: {statistics.median(checks):.2f} ms; login and SELECT 1: {statistics.median(logins):.2f} ms; ratio: {ratio:.2f}")


if __name__ == "__main__":
    main()
