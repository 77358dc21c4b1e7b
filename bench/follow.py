#!/usr/bin/env python3
"""Measures the latency of `patctl follow`:  bench/follow.py PATCTL SIMULATED_ETCD

Sends 5,000 requests that need no other server. A reported change takes half of the round trip. The limit is 1 ms.
"""

from __future__ import annotations

import json
import statistics
import subprocess
import sys
import time

LIMIT = 1000.0
TIMES = 5000


def measure(patctl: str, simulator: str) -> list[float]:
    """Returns the round-trip times in microseconds."""
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True, "bufsize": 1}
    with subprocess.Popen([simulator], **pipes) as store:  # type: ignore[call-overload]
        address = store.stdout.readline().strip()
        print("cluster demo 4.1 etcd3", file=store.stdin)
        with subprocess.Popen([patctl, "follow", f"etcd3://{address}", "demo"], **pipes) as follow:  # type: ignore[call-overload]
            while json.loads(follow.stdout.readline())["event"] != "current":
                pass
            times = []
            for number in range(TIMES):
                request = json.dumps({"id": number, "ask": "report", "postgres": {"host": "10.0.0.1", "port": 5432}, "sqlstate": "23505"})
                start = time.perf_counter()
                print(request, file=follow.stdin)
                while json.loads(follow.stdout.readline())["id"] != number:
                    pass
                times.append((time.perf_counter() - start) * 1e6)
            follow.terminate()
        store.terminate()
    return times


if __name__ == "__main__":
    times = measure(*sys.argv[1:])
    for name, value in (("median", statistics.median(times)), ("99 of 100 within", statistics.quantiles(times, n=100)[98])):
        print(f"{name}: {value / 2:.0f} µs one way, {value / 2 / LIMIT:.3f} of the limit")
