"""Clients with member URLs or registrator lose no row, and are not held without need. See README.md."""

import contextlib
import time

import pytest
from chaos.clients import MOST_STARTS
from lab import parts
from lab.reporting import assert_no_findings

from . import crowd, scenarios
from .all_writers import AllWriters
from .judgement import judge
from .servers import DefaultServers, Servers

FAILOVERS = {"kill": scenarios.Kill, "hang": scenarios.Hang}
OTHER_FAULTS = {"restart": scenarios.Restart, "pause": scenarios.Pause, "drop": scenarios.Drop,
                "alone_stopped": scenarios.StoppedReplicas, "alone_tagged": scenarios.TaggedReplicas, "reject": scenarios.Reject}
WITH_CROWD = {"start": crowd.StartWithoutDcs, "kill": crowd.CrowdedKill, "untrusted": crowd.UntrustedKill, "dcs": crowd.HungDcs}


class Rounds:
    """Each round is judged from the end of the previous one, so that no row is left out."""

    def __init__(self, servers, writers):
        self.servers, self.writers = servers, writers
        self.unable_writers = []
        self._judged_until = time.time()
        servers.callback(writers.end)

    def play(self, scenario, phase):
        played = scenario(self.servers, self.writers)
        played.play(phase)
        begin, self._judged_until = self._judged_until, time.time()
        figures, problems = judge(played, begin, self._judged_until)
        print(f"{played.title}; {played.primary} at {phase:.0%} of its HA loop, at {played.struck_at:.1f}", *figures, sep="\n")
        assert_no_findings(problems)


@contextlib.contextmanager
def with_all_writers(folder, patroni, programs):
    with Servers(folder, patroni) as servers:
        servers.start(programs)
        rounds = Rounds(servers, AllWriters(servers.lab))
        # Patroni 0.90 has no GET /cluster, which lists the members with their PostgreSQL addresses.
        rounds.unable_writers = rounds.writers.start(optional_sources=["urls"] if servers.is_old else [])
        yield rounds


@contextlib.contextmanager
def with_crowd(folder, patroni, programs, clients):
    """Each scenario starts the crowd with the source that it needs."""
    with DefaultServers(folder, patroni) as servers:
        servers.start(programs)
        yield Rounds(servers, crowd.Crowd(servers, clients))


def pytest_generate_tests(metafunc):
    if "phase" in metafunc.fixturenames:
        metafunc.parametrize("phase", list(scenarios.phases(metafunc.config.option.times)))


@pytest.fixture
def rounds(current_lab, patroni, writer_programs):
    return current_lab.use(with_all_writers, patroni, writer_programs)


@pytest.fixture
def crowded_rounds(current_lab, options, patroni, writer_programs):
    if patroni == parts.OLD:
        pytest.skip(f"Patroni {patroni} has no failsafe mode")
    if options.times > (most := MOST_STARTS // len(WITH_CROWD)):
        pytest.fail(f"The writers of the crowd have too few tables for so many starts. Use at most --times {most}")
    if options.clients < len(crowd.LANGUAGES):
        pytest.fail(f"The crowd has {len(crowd.LANGUAGES)} real writers. Use at least that number for --clients")
    return current_lab.use(with_crowd, patroni, writer_programs, options.clients)


def test_healthy_cluster(rounds, patroni):
    rounds.writers.require_rows(time.time())
    if names := [writer.name for writer in rounds.unable_writers]:
        pytest.skip(f"{', '.join(names)} cannot write to a healthy cluster of Patroni {patroni}")


@pytest.mark.parametrize("name", FAILOVERS)
def test_failover(rounds, name, phase):
    rounds.play(FAILOVERS[name], phase)


@pytest.mark.parametrize("name", OTHER_FAULTS)
def test_primary_remains(rounds, patroni, name, phase):
    if OTHER_FAULTS[name].needs_pause and patroni == parts.OLD:
        pytest.skip(f"Patroni {patroni} cannot be paused")
    rounds.play(OTHER_FAULTS[name], phase)


@pytest.mark.parametrize("name", WITH_CROWD)
def test_crowd(crowded_rounds, name, phase):
    crowded_rounds.play(WITH_CROWD[name], phase)
