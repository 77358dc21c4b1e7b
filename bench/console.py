#!/usr/bin/env python3
"""Measures CPU time, memory and response times of `patctl serve`:  bench/console.py [--patctl FILE] [--only PART]

Starts an etcd on loopback and prints rows for docs/reference/performance.md.

fleet   5,000 clusters, while members update their keys and one client requests the page every second
pages   1,000 clusters with continuous changes, and 1,000 open pages
day     all updates of twenty clusters in a day, within two minutes. The memory of the console and of a router must not grow
"""

import argparse
import asyncio
import http.client
import multiprocessing
import os
import pathlib
import resource
import statistics
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from multiprocessing.connection import Connection

from clusters import ALTERNATING, FleetEtcd, responding_members, write_changes
from lab.ports import free_port  # type: ignore[import-not-found]

ROOT = pathlib.Path(__file__).resolve().parent.parent


def cpu_seconds(pid: int) -> float:
    fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def peak_memory(pid: int) -> float:
    """In MB."""
    return int(next(line.split()[1] for line in open(f"/proc/{pid}/status") if line.startswith("VmHWM"))) / 1024


def memory_now(pid: int) -> float:
    """In MB."""
    return int(next(line.split()[1] for line in open(f"/proc/{pid}/status") if line.startswith("VmRSS"))) / 1024


def verdict(is_met: bool) -> str:
    return "met" if is_met else "MISSED"


class Console:
    """A `patctl serve` that watches all clusters."""

    def __init__(self, patctl: pathlib.Path, etcd: FleetEtcd) -> None:
        self.port = free_port()
        self.state = tempfile.TemporaryDirectory()
        self.process = subprocess.Popen([str(patctl), "serve", "--etcd3", f"127.0.0.1:{etcd.port}", "--listen", f"127.0.0.1:{self.port}",
                                         "--history", f"{self.state.name}/history.db"], stderr=subprocess.DEVNULL)
        self.pid, begin = self.process.pid, time.perf_counter()
        while time.perf_counter() - begin < 120:
            try:
                if self.get("/readyz")[1] == 200:
                    break
            except OSError:
                pass
            time.sleep(0.2)
        self.start = time.perf_counter() - begin

    def get(self, path: str, headers: dict[str, str] | None = None) -> tuple[float, int, bytes]:
        """Returns (milliseconds to the first byte, status, body)."""
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=10)
        begin = time.perf_counter()
        connection.request("GET", path, headers=headers or {})
        answer = connection.getresponse()
        return (time.perf_counter() - begin) * 1000, answer.status, answer.read()


@contextmanager
def console(patctl: pathlib.Path, etcd: FleetEtcd) -> Iterator[Console]:
    one = Console(patctl, etcd)
    try:
        yield one
    finally:
        one.process.terminate()
        one.process.wait()


def fleet(patctl: pathlib.Path, etcd: FleetEtcd, port: int) -> None:
    clusters, seconds = 5000, 40
    pages: list[tuple[float, int, bytes]] = []
    etcd.fill(clusters, port)
    with console(patctl, etcd) as one:
        before, requested_at = cpu_seconds(one.pid), [time.perf_counter()]

        def request_page() -> bool:
            if len(pages) < seconds and time.perf_counter() - requested_at[0] > 1:
                requested_at[0] = time.perf_counter()
                pages.append(one.get("/", {"Accept-Encoding": "gzip"}))
            return one.process.poll() is None
        written, wall = write_changes(etcd, clusters, seconds, request_page, port)
        core, memory = (cpu_seconds(one.pid) - before) / wall, peak_memory(one.pid)
        first, size = statistics.median(page[0] for page in pages), len(pages[-1][2]) / 1000
        print(f"| `patctl serve`, {clusters} clusters of 3 members, {written / wall:.0f} changes a second, a page a second | {core * 100:.0f} % of a core,"
              f" {memory:.0f} MB; all clusters loaded after {one.start:.0f} s | | | < 40 %, < 300 MB: {verdict(core < 0.4 and memory < 300)} |")
        print(f"| its first page | first byte after {first:.0f} ms (worst {max(page[0] for page in pages):.0f}), {size:.0f} kB compressed | | |"
              f" < 20 ms, < 40 kB: {verdict(first < 20 and size < 40)} |")


class Page:
    """An open page. It reloads after each change event, like console.js."""

    def __init__(self, port: int) -> None:
        self.port, self.busy = port, False
        self.times: list[float] = []

    async def follow(self) -> None:
        reader, writer = await asyncio.open_connection("127.0.0.1", self.port)
        self.connection = await asyncio.open_connection("127.0.0.1", self.port)
        writer.write(b"GET /api/v1/stream HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n")
        while line := await reader.readline():
            if line == b"event: fleet\n" and not self.busy:
                self.busy = True
                self.reloading = asyncio.create_task(self.reload())

    async def reload(self) -> None:
        reader, writer = self.connection
        begin = time.perf_counter()
        writer.write(b"GET / HTTP/1.1\r\nHost: 127.0.0.1\r\nX-Part: 1\r\nAccept-Encoding: gzip\r\n\r\n")
        head = (await reader.readuntil(b"\r\n\r\n")).decode().lower()
        await reader.readexactly(int(head.partition("content-length:")[2].split()[0]))
        self.times.append((time.perf_counter() - begin) * 1000)
        self.busy = False


def open_pages(port: int, count: int, seconds: int, pipe: Connection) -> None:
    async def run() -> None:
        pages = [Page(port) for _ in range(count)]
        following = [asyncio.create_task(page.follow()) for page in pages]
        await asyncio.sleep(seconds)
        for task in following:
            task.cancel()
        pipe.send(sorted(one for page in pages for one in page.times))
    asyncio.run(run())


def pages(patctl: pathlib.Path, etcd: FleetEtcd, port: int) -> None:
    clusters, count, seconds = 1000, 1000, 30
    etcd.fill(clusters, port)
    ALTERNATING.value = 1
    with console(patctl, etcd) as one:
        receiver, sender = multiprocessing.Pipe()
        clients = multiprocessing.Process(target=open_pages, args=(one.port, count, seconds, sender))
        clients.start()
        before, begin = cpu_seconds(one.pid), time.perf_counter()
        write_changes(etcd, clusters, 2 * seconds, lambda: not receiver.poll(), port, rate=clusters)
        times, wall = receiver.recv(), time.perf_counter() - begin
        clients.join()
        core, memory = (cpu_seconds(one.pid) - before) / wall, peak_memory(one.pid)
        median, late = statistics.median(times), times[len(times) * 99 // 100]
        print(f"| `patctl serve`, {clusters} clusters with a change a second in each, {count} open pages | {core * 100:.0f} % of a core, {memory:.0f} MB;"
              f" {len(times) / wall:.0f} pages a second, after {median:.0f} ms (99 of 100 within {late:.0f}) | | | |")


def day(patctl: pathlib.Path, etcd: FleetEtcd, port: int) -> None:
    """Each member writes its key once in each HA loop, that is every ten seconds."""
    clusters, changes = 20, 20 * 3 * 8640
    etcd.fill(clusters, port)
    folder = etcd.workspace.path / "day"
    folder.mkdir()
    with console(patctl, etcd) as one:
        for number in range(clusters):
            (folder / str(number)).mkdir()
        config = folder / "router.yml"
        config.write_text("clusters:\n" + "".join(
            f"  cluster{number:05d}:\n    etcd3: {{hosts: ['127.0.0.1:{etcd.port}']}}\n"
            f"    ports: {{primary: {{listen: 'unix:{folder}/{number}', role: primary}}}}\n" for number in range(clusters))
            + f"status_listen: off\ncontrol: {folder}/control\n")
        router = subprocess.Popen([str(patctl.parent / "patroni-router"), "-c", str(config)], stderr=subprocess.DEVNULL)
        try:
            pids = {"patctl serve": one.pid, "patroni-router": router.pid}
            written, wall = write_changes(etcd, clusters, 600, lambda: True, port, rate=20_000, most=changes // 10)
            before = {name: memory_now(pid) for name, pid in pids.items()}
            more, time_of_more = write_changes(etcd, clusters, 600, lambda: True, port, rate=20_000, most=changes)
            for name, pid in pids.items():
                after = memory_now(pid)
                print(f"| `{name}`, {clusters} clusters, {written + more:,} changes in {wall + time_of_more:.0f} s: memory | {after:.1f} MB |"
                      f" after a tenth of them: {before[name]:.1f} MB | {after / before[name]:.2f} | <= 1.1: {verdict(after <= 1.1 * before[name])} |")
        finally:
            router.terminate()
            router.wait()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--patctl", type=pathlib.Path, default=ROOT / "build/bench/bin/patctl")
    parts = {"fleet": fleet, "pages": pages, "day": day}
    parser.add_argument("--only", choices=parts, help="run only this part")
    options = parser.parse_args()
    hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
    with responding_members() as port:
        etcd = FleetEtcd()
        for part, measure in parts.items():
            if options.only in (None, part):
                measure(options.patctl, etcd, port)


if __name__ == "__main__":
    main()
