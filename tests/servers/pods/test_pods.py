"""On Kubernetes, a pool and the router lose no row, and are served whenever the operator's Service is. See README.md."""

import contextlib
import os
import shutil

import pytest
from chaos.clients import build_python
from hosts.cluster import programs_in
from lab.reporting import assert_no_findings

from . import scenarios
from .application import LONG_READER, Application
from .cluster import PodLab
from .judgement import HEADER, Judgement
from .layout import OPERATORS, PodSetup

SCENARIOS = {"frozen_api_server": scenarios.FrozenApiServer, "network_policy": scenarios.NetworkPolicy, "host_names": scenarios.HostNames,
             "frozen_replica": scenarios.FrozenReplica, "rolling_update": scenarios.RollingUpdate, "reused_address": scenarios.ReusedAddress,
             "killed_patroni": scenarios.KilledPatroni,
             "api_server_down": scenarios.ApiServerDown}  # It is the last one, because the endpoints controller returns slowly.


@pytest.fixture(scope="module")
def programs(options, tmp_path_factory):
    if os.geteuid() != 0:
        pytest.skip("only root can create pods")
    python = build_python(options.checkout.resolve(), tmp_path_factory.mktemp("clients"))
    shutil.copy(LONG_READER, python)
    yield [*programs_in(), python]
    shutil.rmtree(python)


@contextlib.contextmanager
def running_application(folder, setup, programs):
    with PodLab(folder, setup) as lab:
        application = Application(lab.up(programs))
        try:
            yield application
        finally:
            application.end()


@pytest.mark.parametrize("name", SCENARIOS)
@pytest.mark.parametrize("kind", OPERATORS, scope="module")
def test_scenario(current_lab, options, patroni, programs, kind, name):
    setup = PodSetup(postgres=options.postgres, patroni=patroni, kind=kind)
    played = SCENARIOS[name](current_lab.use(running_application, setup, programs))
    played.play()
    judgement = Judgement(played)
    print(f"\n{name} with {kind}, from {played.begin:.1f} to {played.end:.1f}", HEADER, *judgement.figures(), *played.notes, sep="\n")
    assert_no_findings(judgement.findings())
