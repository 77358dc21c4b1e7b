#!/usr/bin/python3
"""Runs clients and an operator on four hosts during random faults, and checks invariants. See README.md."""

import argparse
import concurrent.futures
import itertools
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time
import traceback
from typing import NamedTuple

HERE = pathlib.Path(__file__).resolve().parent
sys.path[:1] = [str(HERE), str(HERE.parent)]
sys.dont_write_bytecode = True

import claims  # noqa: F401 (registers its invariants)
import clients
import hindsight  # noqa: F401 (registers its checks)
import invariants
import outages  # noqa: F401 (registers its checks)
import pager
import paging  # noqa: F401 (registers its invariants)
import record
from hosts.cluster import Lab
from lab import parts
from lab.waiting import TimedOut
from plan import Plan
from sources import RegistratorLab
from timeline import Timeline
from world import World


def parsed_options():
    parser = argparse.ArgumentParser(description=__doc__)
    what = parser.add_mutually_exclusive_group(required=True)
    what.add_argument("--judge", type=pathlib.Path, nargs="+", metavar="FILE", help=f"judge the {record.FILE} of earlier runs again, without a lab")
    what.add_argument("--seed", type=int, nargs="+", metavar="N", help="choose the set-up and the faults; each seed gets a new cluster")
    parser.add_argument("--minutes", type=float, default=5, metavar="M", help="begin no new round after this time (default: 5)")
    parser.add_argument("--round", type=int, nargs="+", metavar="R", help="play only these rounds, to repeat a failure quickly")
    parser.add_argument("--plan", action="store_true", help="only print the set-up and the first rounds")
    parser.add_argument("-j", dest="jobs", type=int, default=1, metavar="N", help="run this many seeds at the same time")
    parser.add_argument("--bindir", metavar="DIR", help="directory of patctl and 09_pool (default: that of $PATCTL or the newest build)")
    parser.add_argument("--checkout", type=pathlib.Path, default=parts.REPOSITORY, metavar="DIR", help="take the packages for Python and Go from there")
    parser.add_argument("--keep", action="store_true", help="keep the logs of seeds that pass")
    parser.add_argument("-v", dest="verbose", action="store_true", help="print the timeline during the run")
    return parser.parse_args()


class Result(NamedTuple):
    outcome: str  # ok, FAIL or SKIP
    text: str


def play(plan, options, programs, folder, timeline):
    """Saves the record of the run in the folder."""
    with (RegistratorLab if plan.has_registrator else Lab)(folder / "lab", plan.setup) as lab:
        world = World(lab.up(programs), plan, timeline)
        try:
            world.start()
            end = time.monotonic() + 60 * options.minutes
            for number in options.round or itertools.takewhile(lambda _: time.monotonic() < end, itertools.count(1)):
                world.play(number)
            played = world.record()
        finally:
            world.end()
    played.save(folder / record.FILE)


def accuracy_of(played):
    """Returns the lines with the findings and their counts, which scripts/test adds up."""
    found = invariants.findings(played, invariants.ACCURACY)
    lines = [f"{at - played.begin:6.1f} s  {name}: {text}" for at, name, text in found]
    for name in invariants.ACCURACY:
        rounds = invariants.first_of_each_round(played, [(at, text) for at, kind, text in found if kind == name])
        lines.append(f"COUNT   {len(rounds)} of {len(played.rounds) - 1} rounds with {name}")
    return lines


def judged(path, timeline=()):
    """Returns the Result of a saved record. The text of a failure includes the lines of `timeline`."""
    played = record.Record.load(path)
    violations, accuracy = invariants.findings(played, invariants.SAFETY), accuracy_of(played)
    if not violations:
        return Result("ok", "\n".join([played.title, *played.results, *accuracy]))
    names = sorted({name for _, name, _ in violations})
    title = f"violated {', '.join(names)}; {played.title}"
    if any(name in invariants.HARM for name in names):
        title = f"HARM: {title}"
    lines = [f"{at - played.begin:6.1f} s  VIOLATED {name}: {text}" for at, name, text in violations]
    return Result("FAIL", "\n".join([title, *timeline, *played.notes, *accuracy, *lines]))


def played_and_judged(seed, options, programs):
    """Returns the Result. It needs its own process, which moves into the network of the lab."""
    plan, folder = Plan(seed), pathlib.Path(tempfile.mkdtemp(prefix=f"chaos-{seed}-"))
    timeline = Timeline(folder / "timeline.txt", options.verbose)
    try:
        play(plan, options, programs, folder, timeline)
        result = judged(folder / record.FILE, timeline.lines())
    except parts.Missing as missing:
        shutil.rmtree(folder)
        return Result("SKIP", f"seed {seed}: {missing}")
    except (TimedOut, RuntimeError, OSError, LookupError, TypeError, ValueError, subprocess.SubprocessError):
        result = Result("FAIL", "\n".join([f"seed {seed}: {plan}", *timeline.lines(), f"The run cannot be judged: {traceback.format_exc()}"]))
    if result.outcome == "ok" and not options.keep:
        shutil.rmtree(folder)
        return result
    if result.outcome == "ok":
        return result._replace(text=f"{result.text}; logs: {folder}")
    rounds = f"--round {' '.join(map(str, options.round))}" if options.round else f"--minutes {options.minutes:g}"
    build = f" --bindir {options.bindir}" * bool(options.bindir) + f" --checkout {options.checkout}" * (options.checkout != parts.REPOSITORY)
    return result._replace(text=f"{result.text}\nLogs and outputs: {folder}\nTo repeat it: tests/servers/chaos/run --seed {seed} {rounds}{build}")


def results_of_seeds(options):
    with tempfile.TemporaryDirectory(prefix="chaos-writers-") as folder:
        try:
            pager.programs()
            programs = clients.build(options.bindir, options.checkout.resolve(), pathlib.Path(folder))
        except parts.Missing as missing:
            yield Result("SKIP", str(missing))
            return
        with concurrent.futures.ProcessPoolExecutor(options.jobs, max_tasks_per_child=1) as pool:
            for future in concurrent.futures.as_completed([pool.submit(played_and_judged, seed, options, programs) for seed in options.seed]):
                yield future.result()


def print_plan(plan, options):
    print(f"seed {plan.seed}: {plan}")
    for number in options.round or range(1, 1 + round(options.minutes)):
        print(f"  round {number}: {plan.round(number)}")


def main():
    options = parsed_options()
    if options.plan and options.seed:
        for seed in options.seed:
            print_plan(Plan(seed), options)
        return 0
    counts = {"ok": 0, "FAIL": 0, "SKIP": 0}
    for result in map(judged, options.judge) if options.judge else results_of_seeds(options):
        counts[result.outcome] += 1
        print(f"{result.outcome:8}{result.text}", flush=True)
    print(f"{counts['ok']} passed, {counts['FAIL']} failed, {counts['SKIP']} skipped")
    return counts["FAIL"] != 0


if __name__ == "__main__":
    sys.exit(main())
