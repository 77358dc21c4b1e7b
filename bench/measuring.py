"""What bench/run and bench/compare.py share: the build, the use of two cores, and the ratio of two programs."""

import contextlib
import os
import pathlib
import shutil
import statistics
import subprocess
import sys
from collections.abc import Iterator, Sequence
from typing import NoReturn, Self

ROOT = pathlib.Path(__file__).resolve().parents[1]
ALL_CORES = os.sched_getaffinity(0)
SERVER_CORE = {min(ALL_CORES)}


def fail(message: str) -> NoReturn:
    sys.exit(f"{sys.argv[0]}: {message}")


def program(name: str) -> str:
    return shutil.which(name) or fail(f"{name} is missing: bench/install-dependencies")


def build_step(*command: object) -> None:
    done = subprocess.run([str(word) for word in command], cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if done.returncode:
        fail(f"the build failed; the packages may be missing (bench/install-dependencies)\n{done.stdout[-3000:]}")


def build(directory: pathlib.Path, target: str) -> None:
    """A new directory gets the preset `release`. An existing one keeps its settings."""
    preset = [] if (directory / "CMakeCache.txt").exists() else ["--preset", "release"]
    build_step("cmake", *preset, "-S", ROOT, "-B", directory, "-DPATRONI_BUILD_BENCHMARKS=ON")
    build_step("cmake", "--build", directory, "--target", target, "--parallel", 2)


def use_separate_core() -> None:
    """Pins this process and the measured ones to the last core."""
    os.sched_setaffinity(0, {max(ALL_CORES)})


@contextlib.contextmanager
def on_cores(cores: set[int]) -> Iterator[None]:
    """Processes that start within the context run on these cores."""
    before = os.sched_getaffinity(0)
    os.sched_setaffinity(0, cores)
    try:
        yield
    finally:
        os.sched_setaffinity(0, before)


class Server:
    """A server that runs on the first core, within a `with` statement. Its first line is "ready"."""

    def __init__(self, *arguments: object) -> None:
        self.arguments = [str(argument) for argument in arguments]

    def __enter__(self) -> Self:
        with on_cores(SERVER_CORE):
            self.process = subprocess.Popen(self.arguments, stdout=subprocess.PIPE, text=True)
        if self.line() != "ready":
            fail(f"does not start: {' '.join(self.arguments)}")
        return self

    def __exit__(self, *_: object) -> None:
        self.process.terminate()
        self.process.communicate()

    def line(self) -> str:
        assert self.process.stdout
        return str(self.process.stdout.readline()).strip()


def ratio(ours: Sequence[float], others: Sequence[float]) -> float:
    """Returns the median of the ratios in each round, because a disturbance affects both sides of a round."""
    return statistics.median(mine / other for mine, other in zip(ours, others, strict=True))
