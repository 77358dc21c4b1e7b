"""Which lines of `patctl follow` renew the permission to write."""

import math
import time
import types
from datetime import UTC, datetime, timedelta

import pytest

from libpatroni.write_permission import Moment, WritePermission

CLUSTER = ("demo", None)
WRITER = types.SimpleNamespace(scope="demo", group=None, is_for_writes=True)


def now():
    return datetime.now(UTC)


def test_a_new_process_renews_it_only_after_it_has_found_the_primary():
    permission = WritePermission()
    permission.on_alive(now(), 0)
    permission.on_selected(CLUSTER)
    permission.on_process_ended()
    permission.on_alive(now(), 3600)
    permission.on_writable(("other", None))
    assert permission.has_ended(WRITER)
    permission.on_writable(CLUSTER)
    assert not permission.has_ended(WRITER)
    permission.on_alive(now(), 7200)
    assert permission.seconds_left(WRITER, Moment.now()) > 3600


def test_a_fake_cluster_sets_no_limit():
    permission = WritePermission()
    permission.on_alive(now(), None)
    permission.on_selected(CLUSTER)
    assert permission.seconds_left(WRITER, Moment.now()) == math.inf


@pytest.mark.parametrize(("age", "most"), [(0, 3600), (3000, 600), (3600, 0), (-7200, 3600)])
def test_it_counts_from_the_time_of_its_line(age, most):
    """A line is from the future if the date was set back."""
    permission = WritePermission()
    permission.on_selected(CLUSTER)
    permission.on_alive(now() - timedelta(seconds=age), 3600)
    assert most - 300 < permission.seconds_left(WRITER, Moment.now()) <= most


@pytest.mark.parametrize("clock", ["time", "monotonic"])
def test_either_clock_ends_it(monkeypatch, clock):
    permission = WritePermission()
    permission.on_selected(CLUSTER)
    permission.on_alive(now(), 3600)
    later = getattr(time, clock)() + 3601
    monkeypatch.setattr(time, clock, lambda: later)
    assert permission.has_ended(WRITER)
