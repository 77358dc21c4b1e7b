#!/usr/bin/env python3
"""Compares `patctl status` with `kubectl get pods` at a long round trip:  scripts/lib/offline bench/kubernetes_latency.py [MILLISECONDS]

Needs root, scripts/lab-install --kubernetes, and $PATCTL. The default is 300 ms. No pod can be reached directly.
"""

import contextlib
import pathlib
import queue
import socket
import statistics
import subprocess
import sys
import threading
import time
from collections.abc import Iterator

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests/servers"))
from lab import operators, parts, workspace  # type: ignore[import-not-found]
from lab.relay import Relay, copy, pieces  # type: ignore[import-not-found]


class LongLine(Relay):  # type: ignore[misc]
    """Delays each byte by half a round trip. The handshake of TCP takes another one."""

    def __init__(self, port: int, round_trip: float) -> None:
        self.round_trip = round_trip
        super().__init__(port)

    def carry(self, client: socket.socket, server: socket.socket) -> None:
        for side in (client, server):
            side.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        time.sleep(self.round_trip)
        copy(client, self.delayed(client), server, self.delayed(server))

    def delayed(self, source: socket.socket) -> Iterator[bytes]:
        line: queue.Queue[tuple[float, bytes] | None] = queue.Queue()

        def receive() -> None:
            with contextlib.suppress(OSError):
                for data in pieces(source):
                    line.put((time.monotonic() + self.round_trip / 2, data))
            line.put(None)

        threading.Thread(target=receive, daemon=True).start()
        for due, data in iter(line.get, None):
            time.sleep(max(0, due - time.monotonic()))
            yield data


def seconds_of(command: list[str], variables: dict[str, str]) -> float:
    """The median of five runs. Another one before them fills the caches."""
    times = []
    for _ in range(6):
        begin = time.perf_counter()
        subprocess.run(command, env=variables, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=True)
        times.append(time.perf_counter() - begin)
    return statistics.median(times[1:])


def main() -> None:
    folder = workspace.Workspace("latency")
    site = operators.Site(folder, operators.ZALANDO)
    try:
        site.start()
        with LongLine(int(site.forward.address.rpartition(":")[2]), int(sys.argv[1] if sys.argv[1:] else 300) / 1000) as line:
            variables = {**site.variables, "HOME": str(folder.folder("home"))}
            for user in operators.USERS:
                site.kubernetes.add_context(user, user, line.address)
                peer = seconds_of(["kubectl", "--context", user, "get", "pods"], variables)
                own = seconds_of([str(parts.patctl()), "status", "--context", user, "--check"], variables)
                print(f"{user}: status {own:.2f} s, kubectl get pods {peer:.2f} s, ratio {own / peer:.2f}", flush=True)
    finally:
        site.stop()
        folder.remove()


if __name__ == "__main__":
    main()
