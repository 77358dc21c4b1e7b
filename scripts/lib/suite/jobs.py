"""What scripts/test runs: steps, whose results count, and the builds and installations that they need."""

import enum
from dataclasses import dataclass


class Load(enum.Enum):
    """What a job demands of the machine."""

    INSTALLS = enum.auto()  # It downloads, and holds the locks of apt and of the lab's directory.
    COMPILES = enum.auto()  # It can use every processor, and may write to any build tree.
    WAITS = enum.auto()  # It mostly waits, for example for servers on loopback.
    LAB = enum.auto()  # It needs as much as a lab with four hosts: half a processor, without delay.
    TWO_LABS = enum.auto()  # It needs two processors, as the unit tests with a sanitizer do.


@dataclass(frozen=True)
class Job:
    name: str
    command: str  # for bash, in the root of the checkout
    load: Load
    needs: tuple["Job", ...] = ()


@dataclass(frozen=True)
class Step(Job):
    """One command of a part. Its name is PART or PART/WORD."""

    reads: tuple[str, ...] = ()  # patterns of the files in inputs.SPECIFIC on which its result depends
    may_skip: tuple[str, ...] = ()  # patterns of the tests that do not apply to this step
    plays_faults: bool = False  # Its servers can fail by themselves on a busy machine, so a failure is played again.
    is_lint: bool = False  # Its findings need a change of the sources, so the full test waits for it.

    @property
    def part(self) -> str:
        return self.name.partition("/")[0]


def with_needs(jobs: list[Job]) -> list[Job]:
    """Returns the jobs and all that they need, each one once and after its needs."""
    found: dict[Job, None] = {}
    for job in jobs:
        found.update(dict.fromkeys([*with_needs(list(job.needs)), job]))
    return list(found)
