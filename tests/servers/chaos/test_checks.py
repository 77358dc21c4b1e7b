#!/usr/bin/env python3
"""Checks that each check can fail. It needs no root, no servers and no build."""

import collections
import functools
import json
import pathlib
import pickle
import sys
import traceback

HERE = pathlib.Path(__file__).resolve().parent
sys.path[:1] = [str(HERE), str(HERE.parent)]
sys.dont_write_bytecode = True

import documents
import invariants
import planted  # noqa: F401 (It registers its cases.)
import planting
from record import Record

ROOT = HERE.parents[2]
RECORDED = HERE / "recorded.json.xz"
CHECKS = invariants.SAFETY | invariants.ACCURACY


def expect(holds, text):
    if not holds:
        raise AssertionError(text)


@functools.cache
def pickled_calm():
    return pickle.dumps(planting.Calm(Record.load(RECORDED)))


def new_calm():
    return pickle.loads(pickled_calm())


def passes(record):
    found = invariants.findings(record, CHECKS)
    expect(not found, found)


def has_planted_violation(check):
    expect(any(check is one for one, _ in planting.CASES), "add one to planted.py")


def judges(check, plant, is_violation):
    calm = new_calm()
    plant(calm)
    found = list(check(calm.record))
    expect(bool(found) == is_violation, found or "the check has found nothing")


def fails_without_field_of_status(field):
    document = json.loads((ROOT / "tests/docs/samples/status-degraded.json").read_text())
    documents.Status.read(0, document)
    del document["clusters"][0][field]
    try:
        documents.Status.read(0, document)
    except KeyError:
        return
    raise AssertionError("the document was accepted")


def fails_after_renaming_in_metrics(name):
    metrics = 'patctl_alerts 1\npatctl_alert{severity="critical",problem="no_leader"} 1\n'
    expect(documents.console_alerts(metrics) == [("critical", "no_leader")], "the alert was not read")
    try:
        documents.console_alerts(metrics.replace(name, f"new_{name}"))
    except KeyError:
        return
    raise AssertionError("the metrics were accepted")


def tests():
    """Yields (title, function, arguments)."""
    yield "the recorded run passes", lambda: passes(Record.load(RECORDED)), ()
    yield "it passes with a calm round at its end", lambda: passes(new_calm().record), ()
    for name, checks in CHECKS.items():
        for check in checks:
            yield f"{name}: {check.__name__} has a planted violation", has_planted_violation, (check,)
    for check, plant in planting.CASES:
        yield f"{check.__name__} fails if {plant.__name__}", judges, (check, plant, True)
    for check, plant in planting.EXCUSED:
        yield f"{check.__name__} passes if {plant.__name__}", judges, (check, plant, False)
    for field in ("verdict", "accepts_writes", "promotion_within_seconds", "next_commands"):
        yield f"a status without {field} fails", fails_without_field_of_status, (field,)
    for name in ("patctl_alert{", "patctl_alerts", "severity", "problem"):
        yield f"metrics without {name} fail", fails_after_renaming_in_metrics, (name,)


def main():
    counts = collections.Counter()
    for title, function, arguments in tests():
        try:
            function(*arguments)
            counts["passed"] += 1
        except (AssertionError, LookupError, OSError, TypeError, ValueError):
            counts["failed"] += 1
            print(f"FAIL    {title}\n{traceback.format_exc(limit=-2)}")
    print(f"{counts['passed']} passed, {counts['failed']} failed, 0 skipped")
    return counts["failed"] != 0


if __name__ == "__main__":
    sys.exit(main())
