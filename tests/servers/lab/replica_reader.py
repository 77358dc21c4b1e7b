"""Records the reads of the program bench/replica_reader.cpp. It needs a table `heartbeat` with one number `n`."""

import dataclasses
import os
import pathlib
import subprocess
import threading
import time

from . import processes

LOGIN = "user=postgres password=super-pass dbname=postgres sslmode=disable gssencmode=disable"


@dataclasses.dataclass(frozen=True)
class Read:
    start: float  # time.monotonic()
    end: float
    port: int | None = None  # None: the read has failed
    heartbeat: int = 0


class Reader:
    """A process of replica_reader.cpp."""

    def __init__(self, title: str, program: pathlib.Path, mode: str, options: str, *arguments: str, libpq: str = "") -> None:
        self.title = title
        self.reads: list[Read] = []
        self._command = [str(program), mode, f"{LOGIN} {options}", *arguments]
        self._environment = {**os.environ, "LD_PRELOAD": libpq}
        self._start()

    def restart(self) -> None:
        self.stop()
        self._start()

    def stop(self) -> None:
        processes.kill(self._process)

    def between(self, begin: float, end: float) -> list[Read]:
        return [read for read in self.reads if begin <= read.start < end]

    def _start(self) -> None:
        self._process = subprocess.Popen(self._command, stdout=subprocess.PIPE, text=True, env=self._environment)
        processes.adopt(self._process)
        threading.Thread(target=self._record, args=(self._process,), daemon=True).start()

    def _record(self, process: "subprocess.Popen[str]") -> None:
        for line in process.stdout or ():
            match line.split():
                case [start, port, heartbeat]:
                    self.reads.append(Read(float(start), time.monotonic(), int(port), int(heartbeat)))
                case [start, "failed"]:
                    self.reads.append(Read(float(start), time.monotonic()))
