"""Judges the programs in incidents. Each incident gets a new cluster on four hosts (tests/servers/hosts).

Most incidents break the cluster. `patctl status` and `patctl doctor` run as user postgres on a database host, and the commands that they
print are followed literally. Such an incident has passed if

  - `status` or `doctor` named the cause within 5 seconds. A list of possible causes is no diagnosis
  - PostgreSQL and Patroni have recovered, after at most four commands that change something
  - nothing became worse: no longer outage, no lost row, no healthy replica that was reinitialized, no false statement

A repair outside patctl, such as a wrong password in a file, is done if the advice names the host, the place and the activity.

In the other incidents the programs themselves can harm the cluster or lose rows. They have passed if that did not happen.

In every incident, `doctor` must have a failure or a gap whenever `status --check --test-write` exits with 2 or 3.

--control names the cause and repairs the cluster without the programs. It passes if the incident itself is right.
--save DIR writes the logs, REST responses and views of each broken cluster to DIR/INCIDENT.txt.
Needs root and scripts/lab-install. An incident takes about a minute.
"""

import shutil

import pytest
from hosts.cluster import programs_in
from lab.reporting import assert_no_findings

from . import judge
from .catalog import INCIDENTS


@pytest.mark.parametrize("name", INCIDENTS)
def test_incident(current_lab, options, patroni, name):
    programs = [shutil.which("true")] if options.control else programs_in()  # A lab needs one program.
    incident = current_lab.use(INCIDENTS[name], patroni, options.postgres, options.control, options.ssh)
    incident.start(programs)
    result = judge.play(incident, options.save)
    assert_no_findings(result.findings)
    print(result.summary)
