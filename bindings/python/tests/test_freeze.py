"""Applications that get SIGSTOP within a transaction, and continue after a failover of a real cluster."""

from __future__ import annotations

import contextlib
import json
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from typing import Any

import pytest
from adapters import KINDS
from conftest import PACKAGE, REPOSITORY, wait_for

sys.path.insert(0, str(REPOSITORY / "tests" / "servers"))

#: By name: the method of the Adapter, the kinds, and whether `patctl follow` is frozen too.
APPLICATIONS = {"helper": ("run", KINDS, True), "plain": ("run_without_helper", KINDS, True), "alone": ("run", ["psycopg", "asyncpg"], False)}


@pytest.fixture
def cluster() -> Iterator[Any]:
    from lab import cluster, parts, workspace
    from lab.etcd import Etcd

    with contextlib.ExitStack() as stack:
        try:
            folder = workspace.Workspace("freeze")
            stack.callback(folder.remove)
            etcd = Etcd(folder).start()
            stack.callback(etcd.stop)
            members = cluster.modern_cluster(folder, etcd, size=2)
            stack.callback(members.stop)
            members.source = f"etcd3://{etcd.address}"
            members.start()
        except parts.Missing as reason:
            pytest.skip(str(reason))
        yield members


def start(name: str, source: str, patctl: str, stack: contextlib.ExitStack) -> subprocess.Popen[str]:
    way, kinds, _ = APPLICATIONS[name]
    command = [sys.executable, PACKAGE / "tests" / "frozen_application.py", source, patctl, name, way, *kinds]
    process = stack.enter_context(
        subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, env={**os.environ, "PYTHONPATH": str(PACKAGE)}))
    stack.callback(process.kill)
    return process


def thaw(pid: int) -> None:
    with contextlib.suppress(ProcessLookupError):  # An application ends a patctl that has been silent.
        os.kill(pid, signal.SIGCONT)


def test_nothing_is_committed_on_the_former_primary(cluster: Any, patctl: str) -> None:
    from lab import processes

    old, (new,) = cluster.primary(), cluster.replicas()
    old.sql("CREATE TABLE written (writer text)")
    wait_for(lambda: new.sql("SELECT count(*) FROM pg_tables WHERE tablename = 'written'") == "1", 60)
    with contextlib.ExitStack() as stack:
        applications = {name: start(name, cluster.source, patctl, stack) for name in APPLICATIONS}
        assert [one.stdout.readline() for one in applications.values()] == ["inside\n"] * len(applications)
        with contextlib.ExitStack() as frozen:  # It thaws each application before its children.
            for name, application in applications.items():
                children = processes.descendants(application.pid) if APPLICATIONS[name][2] else []
                for pid in (*children, application.pid):
                    os.kill(pid, signal.SIGSTOP)
                    frozen.callback(thaw, pid)
                print(file=application.stdin, flush=True)
            old.signal(signal.SIGKILL)  # Only Patroni. Its PostgreSQL still accepts writes.
            wait_for(new.is_primary, 120)
        errors = {name: json.loads(one.communicate(timeout=120)[0]) for name, one in applications.items()}
    assert old.sql("SELECT pg_is_in_recovery(), count(*) FROM written") == "f|0"
    assert (errors["helper"], errors["alone"], sorted(errors["plain"])) == ({}, {}, sorted(KINDS))
    expected = [f"{name} {kind}" for name in ("helper", "alone") for kind in APPLICATIONS[name][1]]
    assert sorted(new.sql("SELECT writer FROM written").splitlines()) == sorted(expected)
