"""Counts the seconds in which the programs reported something false.

A real cluster in the lab of tests/servers/hosts goes through situations. An observer checks whether each PostgreSQL accepts a write, and from where
it is streaming. Every second the test reads the reports of `patctl status` (from the DCS, from a member's URL, and with `--all`),
`patctl dsn`, `patctl serve` (its API and its metrics), `patctl check fleet` and patroni-router, which all run on the host admin. It counts:

  missed       no primary or more than one, but the verdict was calm and there was no critical problem
  false alarm  one constant primary, but there was an alert
  length       wrong duration of the time without a leader
  no verdict   the cluster was healthy again, but the verdict stayed unknown
  "..."        a false statement about a member

testbed.py has the number of seconds in which a program must detect a change. A situation has passed if nothing is counted. Needs root
and scripts/lab-install. Each situation takes one to two minutes. Without --patroni, the situations take turns with three versions.
"""

import contextlib
import itertools
import time

import pytest
from lab import parts
from lab.reporting import assert_no_findings

from . import situations
from .testbed import Testbed

VERSIONS = (parts.OLD, "3.3.11", parts.MODERN)


def number(version):
    return [int(part) for part in version.split(".")]


def can_play(version, name):
    return number(version) >= number(situations.SINCE[name])


def in_turns():
    """Returns (version, name) of each situation. Those of one version are adjacent, so that they share a cluster."""
    cases = []
    for name, version in zip(situations.ALL, itertools.cycle(VERSIONS)):
        cases.append((version if can_play(version, name) else parts.MODERN, name))
    return sorted(cases, key=lambda case: number(case[0]))


def pytest_generate_tests(metafunc):
    if version := metafunc.config.option.patroni:
        metafunc.parametrize("version, name", [(version, name) for name in situations.ALL])
    else:
        metafunc.parametrize("version, name", in_turns())


@contextlib.contextmanager
def started_testbed(*arguments):
    with Testbed(*arguments) as testbed:
        testbed.start()
        yield testbed


def test_situation(current_lab, options, version, name):
    if not can_play(version, name):
        pytest.skip(f"for Patroni {situations.SINCE[name]} and later")
    testbed = current_lab.use(started_testbed, version, options.postgres, name in situations.OF_A_STANDBY_CLUSTER, options.downtime)
    begin = time.time()
    try:
        errors = testbed.play(situations.ALL[name])
    finally:
        print(*testbed.changes(begin), sep="\n")
    assert_no_findings(f"{source}, {seconds} s {kind}: {example}" for (source, kind), (seconds, example) in sorted(errors.items()))
