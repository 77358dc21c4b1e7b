"""Checks that each check can fail. It needs no root, no servers and no build."""

import json
import pathlib
import pickle

import pytest
from lab import parts

from . import (
    documents,
    invariants,
    planted,  # noqa: F401 (It registers its cases.)
    planting,
)
from .record import Record

RECORDED = pathlib.Path(__file__).with_name("recorded.json.xz")
CHECKS = invariants.SAFETY | invariants.ACCURACY


@pytest.fixture(scope="module")
def pickled_calm():
    return pickle.dumps(planting.Calm(Record.load(RECORDED)))


@pytest.fixture
def calm(pickled_calm):
    return pickle.loads(pickled_calm)


def test_the_recorded_run_passes():
    assert not invariants.findings(Record.load(RECORDED), CHECKS)


def test_it_passes_with_a_calm_round_at_its_end(calm):
    assert not invariants.findings(calm.record, CHECKS)


@pytest.mark.parametrize("check", [check for checks in CHECKS.values() for check in checks])
def test_check_has_a_planted_violation(check):
    assert any(check is one for one, _ in planting.CASES), "add one to planted.py"


@pytest.mark.parametrize("check, plant", planting.CASES)
def test_check_finds_a_violation(calm, check, plant):
    plant(calm)
    assert list(check(calm.record))


@pytest.mark.parametrize("check, plant", planting.EXCUSED)
def test_check_accepts_what_a_limit_allows(calm, check, plant):
    plant(calm)
    assert not list(check(calm.record))


@pytest.mark.parametrize("field", ["verdict", "accepts_writes", "promotion_within_seconds", "next_commands"])
def test_a_status_without_a_field_fails(field):
    document = json.loads((parts.REPOSITORY / "tests/docs/samples/status-degraded.json").read_text())
    documents.Status.read(0, document)
    del document["clusters"][0][field]
    with pytest.raises(KeyError):
        documents.Status.read(0, document)


@pytest.mark.parametrize("name", ["patctl_alert{", "patctl_alerts", "severity", "problem"])
def test_metrics_without_a_name_fail(name):
    metrics = 'patctl_alerts 1\npatctl_alert{severity="critical",problem="no_leader"} 1\n'
    assert documents.console_alerts(metrics) == [("critical", "no_leader")]
    with pytest.raises(KeyError):
        documents.console_alerts(metrics.replace(name, f"new_{name}"))
