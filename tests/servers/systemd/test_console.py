"""The console under its shipped unit. DynamicUser gives it no home directory, and so no cache of patctl."""

import json
import shlex

import pytest
from lab import parts
from lab.console_memory import Console, check_forget
from lab.waiting import wait_until

from .cluster import SCOPE, SOURCE, UNIT
from .machines import DATABASES

URL = "http://127.0.0.1:8010"


@pytest.fixture
def console(lab):
    lab.write("admin", "/etc/systemd/system/patctl-serve.service", (parts.REPOSITORY / "apps/console/patctl-serve.service").read_text())
    lab.write("admin", "/etc/default/patctl-serve", f"PATCTL_SERVE_OPTIONS={SOURCE} --tokens /etc/patctl.tokens --allow restart\n")
    shown = lab.run("admin", "patctl serve --new-token ben 2>&1 >/etc/patctl.tokens && sed -i s/viewer/operator/ /etc/patctl.tokens", check=True).stdout
    token = max(shown.split(), key=len)

    def call(path, body=None):
        words = ["curl", "-sS", "--fail-with-body", "-H", f"Authorization: Bearer {token}", "-H", "X-Patctl: 1", URL + path]
        words += [] if body is None else ["--json", json.dumps(body)]
        ended = lab.run("admin", shlex.join(words))
        if ended.returncode != 0:
            raise OSError(f"{path}: {ended.stdout}")
        return json.loads(ended.stdout)

    lab.run("admin", "systemctl daemon-reload; systemctl start patctl-serve || { journalctl -u patctl-serve; exit 1; }", check=True)
    try:
        started = Console(call, "etcd3", SCOPE)
        wait_until("three members", lambda: len(started.roles()) == 3, 30, 0.5)
        yield started
    finally:
        print(lab.run("admin", "journalctl -u patctl-serve").stdout)
        lab.run("admin", "systemctl stop patctl-serve; systemctl clean --what=state patctl-serve")


def test_a_forgotten_member_does_not_block_a_restart(lab, console):
    primary = lab.wait_healthy()
    removed = next(host for host in DATABASES if host != primary)
    lab.run(removed, f"systemctl stop {UNIT}", check=True)
    try:
        check_forget(console, removed)
        assert lab.primary() not in (primary, removed, None)
    finally:
        lab.run(removed, f"systemctl start {UNIT}", check=True)
        lab.wait_healthy()
