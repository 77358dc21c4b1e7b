#!/usr/bin/env python3
"""Compares patroni::Pool with pgxpool, a bare connection and patroni::AsioPool:  bench/pool.py [--rounds N]

Uses the release build of bench/run, starts a real cluster, and prints the table for bench/README.md. The compared programs take turns, so
that other load affects them equally. Fails if a target is missed. Needs Go, libpq-dev and scripts/lab-install.
"""

import argparse
import os
import pathlib
import statistics
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests/servers"))
sys.dont_write_bytecode = True
from lab import cluster, parts  # type: ignore[import-not-found]
from lab.etcd import Etcd  # type: ignore[import-not-found]
from lab.workspace import Workspace  # type: ignore[import-not-found]

BUILD = ROOT / "build/bench"
LOGIN = "dbname=postgres user=postgres password=super-pass sslmode=disable"
Sample = tuple[float, float, float]  # the pool and the other side in microseconds, and their ratio
COROUTINES = "1,000 coroutines; ratio of transactions a second"  # only here, a higher ratio is better
ROWS = {  # title: the other side, the target
    "acquire and release": ("pgxpool", None),
    "`SELECT 1` with a lease": ("bare connection", 1.05),
    "`SELECT 1` with a lease of a read pool": ("bare connection", 1.05),
    "`SELECT 1` in a transaction": ("bare connection", 1.05),
    "control: `SELECT 1` without the pool": ("bare connection", None),
    COROUTINES: ("blocking pool", 0.9),
}


def output(*command: str | pathlib.Path) -> str:
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    if done.returncode:
        sys.exit(f"bench/pool.py: {command[0]} has failed:\n{done.stdout[-3000:]}{done.stderr[-3000:]}")
    return done.stdout


def build() -> None:
    output("cmake", "--build", BUILD, "--target", "bench_pool_load")
    output("go", "build", "-C", "bench/pool_pgx", "-o", BUILD / "pool_pgx")


def measure_round(source: str, port: int) -> list[Sample]:
    """Returns a sample for each of ROWS."""
    def ours(part: str) -> list[float]:
        return [float(word) for word in output(BUILD / "bin/bench_pool_load", part, source, LOGIN).split()]

    other = float(output(BUILD / "pool_pgx", "acquire", f"{LOGIN} host=127.0.0.1 port={port}"))
    [pool] = ours("acquire")
    samples = [(pool, other, pool / other)]
    for part in ("query", "read", "transaction", "control", "coroutines"):
        pool, bare, ratio = ours(part)
        samples.append((pool, bare, ratio))
    return samples


def time_text(microseconds: float) -> str:
    return f"{microseconds / 1000:.3g} ms" if microseconds >= 1000 else f"{microseconds:.3g} us"


def print_table(rounds: list[list[Sample]]) -> bool:
    """Returns True if all targets are met."""
    all_met = True
    print("| measured | pool | compared with | ratio | range of the rounds | target |\n|---|---|---|---|---|---|")
    for (title, (other_side, target)), samples in zip(ROWS.items(), zip(*rounds, strict=True), strict=True):
        pool, other, ratio = (statistics.median(column) for column in zip(*samples, strict=True))
        ratios = [sample[2] for sample in samples]
        verdict = ""
        if target is not None:
            sign, is_met = (">=", ratio >= target) if title == COROUTINES else ("<=", ratio <= target)
            all_met &= is_met
            verdict = f"{sign} {target}: {'met' if is_met else 'MISSED'}"
        print(f"| {title} | {time_text(pool)} | {other_side}: {time_text(other)} | {ratio:.2f} | {min(ratios):.2f} to {max(ratios):.2f} | {verdict} |")
    return all_met


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rounds", type=int, default=15)
    options = parser.parse_args()
    build()
    etcd = Etcd(Workspace("pool")).start()
    primary = cluster.modern_cluster(Workspace("member"), etcd, version=parts.NEWEST).start().primary()
    rounds = [measure_round(f"etcd3://{etcd.address}", primary.postgres_port) for _ in range(options.rounds)]
    all_met = print_table(rounds)
    print(f"\nLoad average: {os.getloadavg()[0]:.1f}; usable processors: {len(os.sched_getaffinity(0))}")
    return 0 if all_met else 1


if __name__ == "__main__":
    sys.exit(main())
