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

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests/integration"))
from lab import operators, parts, workspace  # type: ignore[import-not-found]
from lab.listening import Listening  # type: ignore[import-not-found]


class LongLine(Listening):  # type: ignore[misc]
    """Delays each byte by half a round trip. The handshake of TCP takes another one."""

    def __init__(self, port: int, round_trip: float) -> None:
        self.target, self.round_trip = port, round_trip
        super().__init__()

    def accepted(self, client: socket.socket) -> None:
        server = socket.create_connection(("127.0.0.1", self.target))
        for source, sink, wait in ((client, server, self.round_trip), (server, client, 0.0)):
            line: queue.Queue[tuple[float, bytes]] = queue.Queue()
            threading.Thread(target=self.receive, args=(source, line, wait), daemon=True).start()
            threading.Thread(target=self.deliver, args=(sink, line), daemon=True).start()

    def receive(self, source: socket.socket, line: queue.Queue[tuple[float, bytes]], wait: float) -> None:
        time.sleep(wait)
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                line.put((time.monotonic() + self.round_trip / 2, data))
        line.put((0, b""))

    @staticmethod
    def deliver(sink: socket.socket, line: queue.Queue[tuple[float, bytes]]) -> None:
        sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        with contextlib.suppress(OSError):
            while (item := line.get())[1]:
                time.sleep(max(0, item[0] - time.monotonic()))
                sink.sendall(item[1])
            sink.shutdown(socket.SHUT_WR)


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
                print(f"{user}: status {own:.2f} s, kubectl get pods {peer:.2f} s, ratio {own / peer:.2f} (limit 2)", flush=True)
    finally:
        site.stop()
        folder.remove()


if __name__ == "__main__":
    main()
