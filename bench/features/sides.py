"""The two ways to measure one side of a row: a whole command, and calls within a program that keeps running."""

import contextlib
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import NamedTuple

from measuring import program

BATCH_SECONDS = 0.04
ENVIRONMENT = {"PATH": os.environ["PATH"], "LANG": "C.UTF-8"}  # No proxy, login or configuration of the user applies.


class Sample(NamedTuple):
    figure: float  # in the unit of the row
    cpu: float | None = None  # seconds


type Side = contextlib.AbstractContextManager[Callable[[], Sample]]


class WrongResult(Exception):
    """A program has failed, or its result is not the expected one."""


@contextlib.contextmanager
def new_home() -> Iterator[dict[str, str]]:
    """Yields the environment of a user who has no member cache yet."""
    with tempfile.TemporaryDirectory() as home:
        yield ENVIRONMENT | {"HOME": home, "XDG_CACHE_HOME": f"{home}/cache"}


class Command(NamedTuple):
    """It must exit with 0, and its output must have that many `matches` of the regular expression `expected`."""

    arguments: Sequence[object]
    expected: str
    matches: int = 1

    def run(self, environment: Mapping[str, str], wrapper: Sequence[object] = ()) -> tuple[Sample, str]:
        """Returns its times and its output."""
        words = [str(word) for word in (*wrapper, *self.arguments)]
        with tempfile.TemporaryFile("w+") as output:
            redirections = [(os.POSIX_SPAWN_DUP2, output.fileno(), descriptor) for descriptor in (1, 2)]
            begin = time.perf_counter()
            _, status, usage = os.wait4(os.posix_spawn(words[0], words, environment, file_actions=redirections), 0)
            wall = time.perf_counter() - begin
            output.seek(0)
            text = output.read()
        found = len(re.findall(self.expected, text))
        if status or found != self.matches:
            raise WrongResult(f"{' '.join(words)[:300]}: exit code {os.waitstatus_to_exitcode(status)}, "
                              f"{found} matches of {self.expected} instead of {self.matches}\n{text[:1000]}")
        return Sample(wall, usage.ru_utime + usage.ru_stime), text


@contextlib.contextmanager
def runs(command: Command, *, is_cold: bool = False, pause: float = 0) -> Iterator[Callable[[], Sample]]:
    """Times a command. It has the member cache of a run `pause` seconds ago, unless it `is_cold`."""
    def measure() -> Sample:
        time.sleep(pause)
        if is_cold:
            shutil.rmtree(environment["XDG_CACHE_HOME"], ignore_errors=True)
        return command.run(environment)[0]

    with new_home() as environment:
        if not is_cold:
            command.run(environment)
        yield measure


@contextlib.contextmanager
def _traced(command: Command, tool: Sequence[object], read: Callable[[str], float]) -> Iterator[Callable[[], Sample]]:
    def measure() -> Sample:
        command.run(environment, [*tool, "-o", report])
        return Sample(read(report.read_text()))

    with new_home() as environment:
        report = pathlib.Path(environment["HOME"], "report")
        yield measure


def peak_memory(command: Command) -> Side:
    """In MB. That needs GNU time, because a child process of Python inherits Python's peak."""
    return _traced(command, [program("time"), "-f", "%M"], lambda kib: int(kib) * 1024 / 1e6)


def started_threads(command: Command) -> Side:
    """Unlike their peak, their number does not depend on how fast the servers respond."""
    return _traced(command, [program("strace"), "-f", "--seccomp-bpf", "-e", "trace=clone,clone3"], lambda trace: trace.count("+++ exited"))


def cpu_of_family(pid: int) -> float:
    """Returns the CPU seconds of a process and its children, such as `patctl follow`. Those of ended children are whole clock ticks."""
    process = pathlib.Path(f"/proc/{pid}")
    ticks = sum(map(int, (process / "stat").read_text().rpartition(")")[2].split()[13:15]))
    seconds = time.clock_gettime(~pid << 3 | 2) + ticks / os.sysconf("SC_CLK_TCK")  # the clock of clock_getcpuclockid
    for children in process.glob("task/*/children"):
        with contextlib.suppress(OSError):  # The thread or the child has just ended.
            seconds += sum(cpu_of_family(int(child)) for child in children.read_text().split())
    return seconds


class Calls:
    """A program of bench/calls_*. It prepares the call $BENCH_CALL, and then reads numbers.

    For each number, it makes the call that often, and prints "done". It fails if a result differs from $BENCH_EXPECTED.
    """

    def __init__(self, arguments: Sequence[object], environment: Mapping[str, str]) -> None:
        self.arguments = [str(word) for word in arguments]
        self.environment = environment
        self.count = 1

    def __enter__(self) -> Callable[[], Sample]:
        with contextlib.ExitStack() as stack:
            environment = stack.enter_context(new_home()) | dict(self.environment)
            self.errors = stack.enter_context(tempfile.TemporaryFile("w+"))
            self.process = stack.enter_context(subprocess.Popen(self.arguments, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                                                stderr=self.errors, text=True))
            self.batch(1)  # This call includes the start.
            self.stack = stack.pop_all()
        return self.measure

    def __exit__(self, *_: object) -> None:
        self.stack.close()

    def measure(self) -> Sample:
        """Discards a batch that was too short, and makes the next ones longer."""
        while (sample := self.batch(self.count)).figure * self.count < BATCH_SECONDS / 2:
            self.count = round(BATCH_SECONDS / sample.figure)
        return sample

    def batch(self, count: int) -> Sample:
        """Returns the times for one call."""
        assert self.process.stdin and self.process.stdout
        cpu, begin = cpu_of_family(self.process.pid), time.perf_counter()
        print(count, file=self.process.stdin, flush=True)
        if self.process.stdout.readline() != "done\n":
            self.errors.seek(0)
            raise WrongResult(f"{' '.join(self.arguments)}: {self.errors.read()[-1000:]}")
        wall = time.perf_counter() - begin
        return Sample(wall / count, (cpu_of_family(self.process.pid) - cpu) / count)
