"""The console names the cause of an outage: from the logs on other hosts, or from its own polls."""

import json

import pytest
from hosts import faults
from hosts.ssh import enable_ssh
from lab.waiting import wait_until

from .checked_lab import CheckedLab


@pytest.fixture
def lab(current_lab, lab_setup):
    return current_lab.use(CheckedLab.running, lab_setup)


def explained_outage(lab):
    def find():
        return next((outage for outage in json.loads(lab.from_console("/outages"))["outages"] if outage["cause"]), None)
    return wait_until("an outage with a cause", find, 120, 1)


def test_stopped_patroni_from_the_logs(lab):
    enable_ssh(lab)
    with lab.fault() as repair:
        lab.start_console(repair, "--ssh")
        primary = lab.primary()
        repair(faults.stop(lab, primary, "patroni").repair)
        outage = explained_outage(lab)
        assert (outage["cause"], outage["old_leader"], outage["new_leader"]) == ("patroni_stopped", primary, lab.primary()), outage


def test_stopped_dcs_without_logs(lab):
    with lab.fault() as repair:
        lab.start_console(repair)
        stopped = [faults.kill(lab, host, "dcs") for host in lab.setup.db_hosts]
        with faults.Fault(*(fault.repair for fault in stopped)):
            wait_until("the members report the loss of the DCS", lambda: '"store_unseen"' in lab.from_console(), 90, 1)
        outage = explained_outage(lab)
        assert outage["cause"] == "dcs_down", outage
