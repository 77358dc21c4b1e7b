#!/usr/bin/env python3
"""Measures what fifty clients cost a cluster, also while its DCS is down:  bench/clients.py [--clients N] [--seconds S] [--bindir DIR]

The cluster runs in the lab with four hosts (tests/servers/hosts), with Patroni's default timing and failsafe mode. Each client is a `patctl follow`
that has selected the primary. Requests are counted in Patroni's log. Prints the table for docs/reference/performance.md, and fails if
the primary was demoted. Needs root, scripts/install-dependencies full and scripts/lab-install.
"""

import argparse
import os
import pathlib
import re
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests/servers"))
from hosts import faults  # type: ignore[import-not-found]
from hosts.cluster import Lab, programs_in  # type: ignore[import-not-found]
from hosts.layout import CA, REST_PORT, Setup  # type: ignore[import-not-found]
from hosts.machines import ADDRESS, DB_HOSTS, DOMAIN, LOGS  # type: ignore[import-not-found]
from lab import parts  # type: ignore[import-not-found]
from lab.waiting import wait_until  # type: ignore[import-not-found]

SETUP = Setup(patroni=parts.NEWEST,
              dynamic={"ttl": 30, "loop_wait": 10, "retry_timeout": 10, "failsafe_mode": True},
              local={"log": {"loggers": {"patroni.api": "DEBUG"}}})
MEMBER_URLS = f"--cacert {CA} --api " + ",".join(f"https://{host}.{DOMAIN}:{REST_PORT}" for host in DB_HOSTS)
SELECT = '{"id": 1, "ask": "select", "wait": 600}'


def cpu_seconds(lab: Lab, service: str) -> float:
    """Returns the CPU time of this service on all hosts."""
    stats = [(lab.process(host, service) / "stat").read_text().rpartition(")")[2].split() for host in DB_HOSTS]
    return sum(int(fields[11]) + int(fields[12]) for fields in stats) / os.sysconf("SC_CLK_TCK")


def counters(lab: Lab) -> list[float]:
    requests = sum(lab.patroni_log(host).count(f"API thread: {ADDRESS['admin']} ") for host in DB_HOSTS)
    return [requests, cpu_seconds(lab, "patroni"), cpu_seconds(lab, "dcs")]


def rates(lab: Lab, seconds: int) -> list[float]:
    before = counters(lab)
    time.sleep(seconds)
    return [(now - then) / seconds for now, then in zip(counters(lab), before, strict=True)]


def start_clients(lab: Lab, count: int, source: str) -> None:
    lab.write("admin", "/run/lab/select", SELECT + "\n")
    lab.must("admin", f"rm -f {LOGS}/client*.log")
    for number in range(count):
        lab.start("admin", f"client{number}", f"sh -c 'tail -f /run/lab/select | patctl follow {source} {SETUP.scope}'")
    logs = [lab.path("admin", f"{LOGS}/client{number}.log") for number in range(count)]
    wait_until("every client has the primary", lambda: all(re.search(r'"event": ?"answer"', log.read_text()) for log in logs), 120, 0.5)


def measure(lab: Lab, title: str, count: int, source: str, seconds: int) -> None:
    start_clients(lab, count, source)
    time.sleep(10)  # for the burst at the start
    requests, patroni, etcd = rates(lab, seconds)
    print(f"| {title} | healthy | {requests:.1f} | {patroni:.1%} | {etcd:.1%} |".replace("%", " %"), flush=True)
    hung_nodes = [faults.hang(lab, host, "dcs") for host in DB_HOSTS]
    requests, patroni, _ = rates(lab, seconds)
    print(f"| {title} | hung | {requests:.1f} | {patroni:.1%} | |".replace("%", " %"), flush=True)
    for number in range(count):
        lab.must("admin", f"kill -- -$(cat /run/lab/client{number}.pid)")
    for node in hung_nodes:
        node.repair()
    time.sleep(SETUP.dynamic["ttl"])  # until the members have renewed their keys
    log = lab.patroni_log("db1")
    if "demot" in log.lower():
        causes = re.findall(r"(?im)^.*(?:demot|Request failed).*$", log)
        sys.exit("\n".join([f"bench/clients.py: the primary was demoted (clients: {title}). Its log has:", *causes]))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--clients", type=int, default=50)
    parser.add_argument("--seconds", type=int, default=60, help="of each measurement")
    parser.add_argument("--bindir", help="has patctl; default: the newest build")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder, Lab(pathlib.Path(folder) / "lab", SETUP) as lab:
        lab.up(programs_in(options.bindir))
        time.sleep(2 * SETUP.dynamic["loop_wait"])  # until the key `failsafe` lists all members
        print("| clients | etcd | requests a second | CPU of Patroni | CPU of etcd |\n|---|---|---|---|---|")
        measure(lab, "none", 0, "", options.seconds)
        measure(lab, f"{options.clients} with the DCS", options.clients, "", options.seconds)
        measure(lab, f"{options.clients} with member URLs", options.clients, MEMBER_URLS, options.seconds)


if __name__ == "__main__":
    main()
