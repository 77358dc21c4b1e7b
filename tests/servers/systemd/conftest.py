import os
import shutil

import pytest
from hosts.cluster import programs_in
from lab import parts, processes

from .cluster import Lab


@pytest.fixture(scope="module")
def lab(options):
    """The lab that is up, or else a new one. Without --patroni it has Debian's."""
    if os.geteuid() != 0 or not shutil.which("systemd-nspawn"):
        pytest.skip("needs root and systemd-nspawn (scripts/install-dependencies full installs it)")
    hosts = Lab(options.systemd_dir)
    if (hosts.folder / "state.json").exists():
        hosts.install(programs_in())
        yield hosts
        return
    processes.at_end(hosts.down)  # These hosts would outlive the process.
    try:
        hosts.up(programs_in(), options.patroni and parts.venv(options.patroni))
        yield hosts
    finally:
        hosts.down()
