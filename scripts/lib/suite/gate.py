"""Decides whether the results of a step allow a release. CONTRIBUTING.md has the rules."""

import pathlib

from inputs import KNOWN_FINDINGS, matches
from jobs import Step
from results import Result, Verdict


def known_findings() -> tuple[str, ...]:
    """Returns the patterns of the failures that the last release has too, as "STEP: REASON"."""
    file = pathlib.Path(KNOWN_FINDINGS)
    return tuple(file.read_text(encoding="utf-8").splitlines()) if file.exists() else ()


def allows_release(step: Step, results: list[Result]) -> bool:
    """`results` are those for one state of the sources, the oldest first."""
    if not results or any(result.has_harm for result in results):
        return False
    last = results[-1]
    if last.verdict is Verdict.FAILED and step.plays_faults:
        return all(matches(f"{step.name}: {reason}", known_findings()) for reason in last.reasons)
    return last.verdict is Verdict.PASSED


def results_that_count(step: Step, recorded: list[Result], sources: str) -> list[Result]:
    """`recorded` are all runs with the current subjects of the step, the oldest first. `sources` is the current hash of all its files.

    The last commit on which the step ran still counts after a fix of another program or library, if the step has passed there.
    """
    if current := [result for result in recorded if result.sources == sources]:
        return current
    if not recorded:
        return []
    before_fix = [result for result in recorded if result.sources == recorded[-1].sources]
    return before_fix if before_fix[-1].commit and allows_release(step, before_fix) else []


def needs_quiet_machine(step: Step, results: list[Result]) -> bool:
    return step.plays_faults and any(result.verdict is Verdict.FAILED for result in results)
