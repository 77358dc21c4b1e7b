"""A row, its measurement, and the table."""

import dataclasses
import math
import statistics
import time
from collections.abc import Callable
from typing import Literal

from measuring import ratio

from .sides import Sample, Side


@dataclasses.dataclass(frozen=True)
class Row:
    call: str
    interface: str
    input: object
    peer: str
    ours: Callable[[], Side]
    theirs: Callable[[], Side]
    target: float | None = None  # the highest ratio
    most_seconds: float | None = None  # a target for our own figure instead
    peer_runs: int = 1  # The peer has a smaller input, so its figure counts this often.
    unit: Literal["s", "MB", "threads"] = "s"
    seconds: float = 1  # No further round begins after this time.

    def __str__(self) -> str:
        return f"{self.call} | {self.interface} | {self.input} | {self.peer}"

    def text_of(self, figure: float) -> str:
        if self.unit != "s":
            return f"{figure:.0f} {self.unit}"
        factor, unit = (1, "s") if figure >= 0.9995 else (1e3, "ms") if figure >= 0.9995e-3 else (1e6, "us")
        return f"{figure * factor:.3g} {unit}"


@dataclasses.dataclass(frozen=True)
class Result:
    ratio: float
    line: str
    is_acceptable: bool


def failure(row: Row) -> Result:
    return Result(math.inf, f"| {row} | FAILED | | | | |", False)


def result_of(row: Row, ours: list[Sample], theirs: list[Sample]) -> Result:
    figures, others = [one.figure for one in ours], [one.figure * row.peer_runs for one in theirs]
    figure, times = statistics.median(figures), ratio(figures, others)
    cpu = [(mine.cpu, other.cpu * row.peer_runs) for mine, other in zip(ours, theirs, strict=True) if mine.cpu and other.cpu]
    cpu_times = f"{ratio(*zip(*cpu, strict=True)):.2f}" if cpu else ""
    target, is_met = "", True
    if row.target:
        target, is_met = f"{row.target:g}", times <= row.target
    elif row.most_seconds:
        target, is_met = row.text_of(row.most_seconds), figure <= row.most_seconds
    verdict = target and f"<= {target}: {'met' if is_met else 'MISSED'}"
    return Result(times, f"| {row} | {row.text_of(figure)} | {row.text_of(statistics.median(others))} | {times:.2f} | {cpu_times} | {verdict} |", is_met)


def measure(row: Row, rounds: int) -> Result:
    """A row with a target gets three times as many rounds, and three times as much time."""
    effort = 3 if row.target or row.most_seconds else 1
    ours: list[Sample] = []
    theirs: list[Sample] = []
    with row.ours() as our_side, row.theirs() as their_side:
        end = time.monotonic() + row.seconds * effort
        while not ours or (len(ours) < rounds * effort and time.monotonic() < end):
            ours.append(our_side())
            theirs.append(their_side())
    return result_of(row, ours, theirs)


def table(results: list[Result]) -> str:
    head = ["| call | interface | input | peer | ours | the peer's | ratio | ratio of CPU time | target |", "|---" * 9 + "|"]
    return "\n".join(head + [result.line for result in sorted(results, key=lambda result: -result.ratio)])
