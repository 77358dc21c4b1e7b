#!/usr/bin/env python3
"""Measures how faults of replicas affect programs that read:  bench/reads.py [--reader FILE] [--patroni VERSION] [SCENARIO...]

Pools and routers with default settings read from a real cluster, beside HAProxy and libpq. A run takes about ten
minutes, and prints the figures for docs/reference/performance.md. bench/README.md has the method. Fails if a target is missed.
Needs haproxy and scripts/lab-install --postgres 18.
"""

import argparse
import dataclasses
import math
import os
import pathlib
import sys
import time
from collections.abc import Iterator

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests/servers"))
from lab import parts, replica_faults  # type: ignore[import-not-found]
from lab.replica_reader import Read, Reader  # type: ignore[import-not-found]
from lab.rows import pauses  # type: ignore[import-not-found]
from read_lab import LOOP_WAIT, ROOT, Member, ReadLab

FAULT_SECONDS = 50
MAX_AGE_SECONDS = 60 + 3 * LOOP_WAIT  # the default limit, an HA loop for each of the two positions, and one for the move
AGING_SECONDS = MAX_AGE_SECONDS + 20
SPREAD_SECONDS = 60
FINAL_SECONDS = 10  # The shares are those of the end of a scenario.
QUIET_SECONDS = 5  # A reader has left a replica if the scenario ends with this time without a read there.
LARGEST_SHARE = 0.7


@dataclasses.dataclass
class Period:
    """The time after an event."""

    begin: float
    end: float
    bad_ports: set[int]


def observe(seconds: float, *bad_replicas: Member) -> Period:
    begin = time.monotonic()
    time.sleep(seconds)
    return Period(begin, time.monotonic(), {replica.postgres_port for replica in bad_replicas})


# ---------------------------------------------------------------- scenarios

def start(_lab: ReadLab) -> Period:
    """The readers have started"""
    return observe(SPREAD_SECONDS)


def lost_stream(lab: ReadLab) -> Period:
    """Replica 1 has lost its stream"""
    with replica_faults.lost_stream(lab.primary, lab.replicas[0]):
        return observe(AGING_SECONDS, lab.replicas[0])


def blocked_replay(lab: ReadLab) -> Period:
    """The replay of replica 2 is blocked"""
    with replica_faults.blocked_replay(lab.primary, lab.replicas[1]):
        return observe(AGING_SECONDS, lab.replicas[1])


def rolling_restart(lab: ReadLab) -> Period:
    """Patroni has restarted one replica after the other"""
    for replica in lab.replicas:
        lab.request(replica, "POST", "/restart", {})
        lab.cluster.wait_until_healthy()
    return observe(SPREAD_SECONDS)


def diverged(lab: ReadLab) -> Period:
    """The primary was restored from a backup, and both replicas have diverged"""
    lab.backup.restore()
    return observe(FAULT_SECONDS, *lab.replicas)


def dead_primary(lab: ReadLab) -> Period:
    """Patroni and PostgreSQL were killed on the primary, and a replica was promoted after `ttl`"""
    lab.primary.kill()
    period = observe(FAULT_SECONDS)
    if not any(replica.is_primary() for replica in lab.replicas):
        sys.exit(f"bench/reads.py: no replica was promoted within {FAULT_SECONDS} s")
    return period


SCENARIOS = {scenario.__name__: scenario for scenario in (start, lost_stream, blocked_replay, rolling_restart, diverged, dead_primary)}


# ---------------------------------------------------------------- figures

@dataclasses.dataclass
class Figures:
    """Those of one reader in one scenario."""

    reads: int
    oldest: float  # seconds, of the reads from replicas
    failed: int
    shares: list[float]  # replica 1, replica 2, the primary
    seconds_to_leave: float | None  # None: no read went to a bad replica. Infinite: they still go there.
    longest_wait: float  # seconds without a successful read

    def row(self) -> str:
        shares = " / ".join(f"{share * 100:.0f}" for share in self.shares)
        if self.seconds_to_leave is None:
            left = ""
        elif self.seconds_to_leave == math.inf:
            left = "stays"
        else:
            left = f"{self.seconds_to_leave:.1f} s"
        return f"{self.reads} | {self.oldest:.1f} s | {self.failed} | {shares} | {left} | {self.longest_wait:.1f} s"


def oldest_age(lab: ReadLab, reads: list[Read]) -> float:
    ports = {replica.postgres_port for replica in lab.replicas}
    return max((lab.heartbeat.age_of(read) for read in reads if read.port in ports), default=0.0)


def seconds_to_leave(reads: list[Read], period: Period) -> float | None:
    last = max((read.start for read in reads if read.port in period.bad_ports), default=None)
    if last is None:
        return None
    if last > period.end - QUIET_SECONDS:
        return math.inf
    return max(0.0, last - period.begin)


def longest_wait(reader: Reader, begin: float, end: float) -> float:
    """It includes the 0.25 s of the read itself."""
    successes = sorted(read.end for read in reader.reads if read.port and begin < read.end < end)
    return float(max(pauses([begin, *successes, end])))


def figures_of(lab: ReadLab, reader: Reader, begin: float, period: Period) -> Figures:
    reads = reader.between(begin, period.end)
    final_ports = [read.port for read in reader.between(period.end - FINAL_SECONDS, period.end)]
    if not final_ports:
        sys.exit(f"bench/reads.py: {reader.title} no longer reads")
    return Figures(reads=len(reads),
                   oldest=oldest_age(lab, reads),
                   failed=sum(read.port is None for read in reads),
                   shares=[final_ports.count(member.postgres_port) / len(final_ports) for member in (*lab.replicas, lab.primary)],
                   seconds_to_leave=seconds_to_leave(reads, period),
                   longest_wait=longest_wait(reader, begin, period.end))


def misses_in_leaving(lab: ReadLab, figures: dict[Reader, Figures]) -> Iterator[str]:
    for reader in (*lab.pools, *lab.routers):
        seconds = figures[reader].seconds_to_leave
        if seconds is None:
            yield f"{reader.title} did not use the replica before its fault"
        elif seconds == math.inf:
            yield f"{reader.title} has not left the bad replica"
        if figures[reader].oldest > MAX_AGE_SECONDS:
            yield f"{reader.title} has read data that was more than {MAX_AGE_SECONDS} s old"


def misses_in_spreading(lab: ReadLab, figures: dict[Reader, Figures]) -> Iterator[str]:
    for pool in lab.pools:
        *replicas, primary = figures[pool].shares
        if max(replicas) > LARGEST_SHARE:
            yield f"{pool.title} sends {max(replicas):.0%} of its reads to one replica"
        if primary:
            yield f"{pool.title} sends {primary:.0%} of its reads to the primary"


def misses_in_waiting(lab: ReadLab, figures: dict[Reader, Figures]) -> Iterator[str]:
    limit = figures[lab.haproxy].longest_wait + LOOP_WAIT
    for reader in (*lab.pools, *lab.routers):
        if figures[reader].longest_wait > limit:
            yield f"{reader.title} had no read for more than {limit:.1f} s"


def measure(lab: ReadLab, name: str) -> bool:
    """Prints the table of a scenario. Returns True if its targets are met."""
    scenario = SCENARIOS[name]
    if scenario is not start:
        lab.spread_readers()
    begin = time.monotonic()
    period = scenario(lab)
    time.sleep(1)  # until the last reads have ended
    figures = {reader: figures_of(lab, reader, begin, period) for reader in lab.readers}
    print(f"{scenario.__doc__} (load average {os.getloadavg()[0]:.1f}):\n")
    print("| reader | reads | oldest read | failed | % on replica 1 / replica 2 / primary | time to leave | longest wait |\n" + "|---" * 7 + "|")
    for reader, its_figures in figures.items():
        print(f"| {reader.title} | {its_figures.row()} |")
    if scenario is dead_primary:
        find_misses = misses_in_waiting
    elif period.bad_ports:
        find_misses = misses_in_leaving
    else:
        find_misses = misses_in_spreading
    misses = [f"MISSED: {miss}." for miss in find_misses(lab, figures)]
    print("", *(misses or ["The targets are met."]), "", sep="\n", flush=True)
    return not misses


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--reader", metavar="FILE", type=pathlib.Path, default=ROOT / "build/bench/bin/bench_replica_reader",
                        help="replica_reader of any build, beside its patroni-router (default: the release build of bench/run)")
    parser.add_argument("--patroni", metavar="VERSION", default=parts.NEWEST, help="such as 3.3.11 (default: %(default)s)")
    parser.add_argument("scenarios", nargs="*", metavar="SCENARIO", choices=[[], *SCENARIOS], help=", ".join(SCENARIOS))
    options = parser.parse_args()
    lab, results = None, []
    for name, scenario in SCENARIOS.items():
        if name in (options.scenarios or SCENARIOS):
            lab = lab or ReadLab(options.reader.resolve(), options.patroni)
            results.append(measure(lab, name))
            if scenario is diverged:  # The cluster does not recover.
                lab.stop()
                lab = None
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
