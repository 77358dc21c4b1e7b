"""Runs clients and an operator on four hosts during random faults, and checks invariants. See README.md."""

import itertools
import pathlib
import threading
import time

import pytest
from hosts.cluster import Lab
from lab import parts
from lab.reporting import assert_no_findings

from . import (
    availability,  # noqa: F401 (registers its invariants)
    claims,  # noqa: F401 (registers its invariants)
    hindsight,  # noqa: F401 (registers its checks)
    invariants,
    outages,  # noqa: F401 (registers its checks)
    pager,
    paging,  # noqa: F401 (registers its invariants)
    record,
)
from .plan import Plan
from .sources import RegistratorLab
from .timeline import Timeline
from .world import World


def lab_for(folder, plan):
    return (RegistratorLab if plan.has_registrator else Lab)(folder / "lab", plan.setup)


def play(world, options):
    """Returns the Record."""
    try:
        world.start()
        end = time.monotonic() + 60 * options.minutes
        for number in options.round or itertools.takewhile(lambda _: time.monotonic() < end, itertools.count(1)):
            world.play(number)
        return world.record()
    finally:
        world.end()


def count_inaccuracies(played, record_property):
    """scripts/test adds up the counts."""
    found = invariants.findings(played, invariants.ACCURACY)
    for at, name, text in found:
        print(f"{at - played.begin:6.1f} s  {name}: {text}")
    for name in invariants.ACCURACY:
        rounds = invariants.first_of_each_round(played, [(at, text) for at, kind, text in found if kind == name])
        record_property("count", f"{len(rounds)} of {len(played.rounds) - 1} rounds with {name}")


def judge(path, record_property):
    played = record.Record.load(path)
    violations = invariants.findings(played, invariants.SAFETY)
    count_inaccuracies(played, record_property)
    print(played.title, *played.results, *played.notes, sep="\n")
    for at, name, text in violations:
        print(f"{at - played.begin:6.1f} s  VIOLATED {name}: {text}")
    findings = []
    for name in sorted({name for _, name, _ in violations}):
        mark = "HARM: " if name in invariants.HARM else ""
        findings.append(f"{mark}violated {name}; {played.title}")
    assert_no_findings(findings)


@pytest.fixture(scope="session")
def plan(options):
    chosen = Plan(options.seed)
    if options.plan:
        rounds = [f"  round {number}: {chosen.round(number)}" for number in options.round or range(1, 1 + round(options.minutes))]
        pytest.skip("\n".join([f"only the plan of seed {options.seed}: {chosen}", *rounds]))
    pager.programs()
    parts.program("haproxy")
    return chosen


def test_seed(plan, writer_programs, current_lab, options, monkeypatch, record_property):
    print(f"seed {plan.seed}: {plan}")
    lab = current_lab.use(lab_for, plan)
    timeline = Timeline(current_lab.folder / "timeline.txt")
    world = World(lab.up(writer_programs), plan, timeline)
    monkeypatch.setattr(threading, "excepthook", world.note_error)
    play(world, options).save(current_lab.folder / record.FILE)
    lab.down()
    judge(current_lab.folder / record.FILE, record_property)


def test_saved_run(options):
    """Its counts are only printed, because they are not those of this build."""
    judge(options.judge or pathlib.Path(__file__).with_name("recorded.json.xz"), print)
