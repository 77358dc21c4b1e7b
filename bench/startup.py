#!/usr/bin/env python3
"""Compares `patronictl list` with the drop-in, `patctl` and a minimal C program:  bench/startup.py [-n RUNS] [--patctl FILE]

Starts a cluster of three members (Patroni 4.1 on etcd v3, from scripts/lab-install). The programs run alternately, so that other load affects
them equally. All read the same configuration file of a member. The peak memory comes from separate runs with GNU time, because a child process
of Python inherits Python's peak.
"""

import argparse
import json
import os
import pathlib
import statistics
import subprocess
import sys
import time

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests/servers"))

from lab import cluster, parts, workspace
from lab.etcd import Etcd, code

MEMORY_RUNS = 5
WITH_OPENSSL = ["-fPIE", "-pie", "-Wl,-u,TLS_client_method", "-l:libssl.a", "-l:libcrypto.a"]


class Program:
    """A command line and its measurements."""

    def __init__(self, title, arguments, environment):
        self.title = title
        self.arguments = [str(argument) for argument in arguments]
        self.environment = environment
        self.wall = []
        self.cpu = []
        self.memory = []

    def check(self, expected):
        """Checks that the program works and that its output contains the expected names."""
        done = subprocess.run(self.arguments, env=self.environment, capture_output=True, text=True, check=False, timeout=60)
        missing = [text for text in expected if text not in done.stdout]
        if done.returncode or missing:
            sys.exit(f"{self.title}: exit {done.returncode}, not in its output: {missing}\n{done.stdout}{done.stderr}")

    def run(self, output):
        begin = time.perf_counter()
        pid = os.posix_spawn(self.arguments[0], self.arguments, self.environment,
                             file_actions=[(os.POSIX_SPAWN_DUP2, output, 1), (os.POSIX_SPAWN_DUP2, output, 2)])
        _, status, usage = os.wait4(pid, 0)
        wall = time.perf_counter() - begin
        if status:
            sys.exit(f"{self.title}: ended with {os.waitstatus_to_exitcode(status)}")
        self.wall.append(wall)
        self.cpu.append(usage.ru_utime + usage.ru_stime)

    def run_for_memory(self, time_program):
        done = subprocess.run([time_program, "-f", "%M", *self.arguments], env=self.environment, stdout=subprocess.DEVNULL,
                              stderr=subprocess.PIPE, text=True, check=True, timeout=60)
        self.memory.append(int(done.stderr.split()[-1]) * 1024)


def minimal_list(etcd, program, link_options):
    """Builds the C program and returns its command line."""
    subprocess.run([parts.program("cc"), "-O2", pathlib.Path(__file__).with_name("minimal_list.c"), *link_options, "-o", program], check=True)
    body = json.dumps({"key": code("/service/demo/"), "range_end": code("/service/demo0"), "limit": "1000"})
    return [program, etcd.address.split(":")[1], body]


def programs(members, etcd, patctl, folder):
    """Returns the programs to compare. The first one is the reference, and the last one is the lower limit."""
    environment = {"PATH": os.environ["PATH"], "HOME": str(folder), "XDG_CONFIG_HOME": str(folder), "LANG": "C.UTF-8"}
    config = members.members[0].config
    return [
        Program("patronictl list", [parts.venv(parts.MODERN) / "bin/patronictl", "-c", config, "list"], environment),
        Program("the drop-in's list", [patctl.parent / "patronictl", "-c", config, "list"], environment),
        Program("patctl discover", [patctl, "discover", "-c", config], environment),
        Program("patctl status", [patctl, "status", "-c", config], environment),
        Program("C program with unused OpenSSL, linked like patctl", minimal_list(etcd, folder / "with_openssl", WITH_OPENSSL), environment),
        Program("static C program, the same request", minimal_list(etcd, folder / "static", ["-static"]), environment),
    ]


def measure(compared, runs):
    time_program = parts.program("time")
    with open(os.devnull, "w", encoding="ascii") as nothing:
        for _ in range(runs):
            for program in compared:
                program.run(nothing.fileno())
    for _ in range(MEMORY_RUNS):
        for program in compared:
            program.run_for_memory(time_program)


def table(compared):
    base = compared[0]
    lines = ["| program | wall, median (min-max) | CPU, median | peak memory | wall, times faster | CPU, times less | memory, times less | wall / C program |",
             "|---|---|---|---|---|---|---|---|"]
    for program in compared:
        wall, cpu, memory = (statistics.median(values) for values in (program.wall, program.cpu, program.memory))
        ratios = ["", "", ""]
        if program is not base:
            pairs = ((base.wall, wall), (base.cpu, cpu), (base.memory, memory))
            ratios = [f"{statistics.median(values) / mine:.1f}" if mine else "?" for values, mine in pairs]
        lines.append(f"| {program.title} | {wall * 1e3:.2f} ms ({min(program.wall) * 1e3:.2f}-{max(program.wall) * 1e3:.2f})"
                     f" | {cpu * 1e3:.2f} ms | {memory / 1e6:.1f} MB | {' | '.join(ratios)} | {wall / statistics.median(compared[-1].wall):.1f} |")
    return "\n".join(lines)


def environment(patctl):
    """Describes the environment of the measurements."""
    python = subprocess.run([parts.venv(parts.MODERN) / "bin/python", "--version"], capture_output=True, text=True, check=True)
    pip = subprocess.run([parts.venv(parts.MODERN) / "bin/pip", "list", "--format=freeze", "--disable-pip-version-check"],
                         capture_output=True, text=True, check=True).stdout.split()
    libraries = [line for line in pip if line.startswith(("patroni=", "click=", "urllib3=", "prettytable=", "PyYAML="))]
    load = ", ".join(f"{value:.2f}" for value in os.getloadavg())
    return (f"{os.cpu_count()} cores, load {load}; {python.stdout.strip()}, {', '.join(libraries)}; "
            f"patctl of {patctl.stat().st_size / 1e6:.1f} MB")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("-n", type=int, default=30, metavar="RUNS", help="timed runs of each program (default: 30)")
    parser.add_argument("--patctl", metavar="FILE", help="the program (default: $PATCTL or the newest build*/**/patctl)")
    options = parser.parse_args()
    if options.patctl:
        os.environ["PATCTL"] = options.patctl
    try:
        patctl = parts.patctl()
        parts.program("time")
        space = workspace.Workspace("bench")
        etcd = Etcd(space).start()
        members = cluster.modern_cluster(space, etcd)
    except parts.Missing as reason:
        sys.exit(f"startup.py: {reason}")
    members.start()
    time.sleep(3)  # every member has published its key
    compared = programs(members, etcd, patctl, space.folder("home"))
    for program in compared:
        expected = [code(f"/service/demo/members/{name}") for name in members.names] if program in compared[-2:] else members.names
        program.check(expected)
        program.check(expected)  # the second run has its files in the page cache
    print(f"{environment(patctl)}; {options.n} runs of each, alternately")
    measure(compared, options.n)
    print(table(compared))


if __name__ == "__main__":
    main()
