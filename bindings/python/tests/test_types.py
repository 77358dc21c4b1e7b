"""The types of options: mypy finds typing errors, and the types match patctl."""

import inspect
import re
import subprocess
import sys
import typing

import pytest
from conftest import PACKAGE

from libpatroni import ChangeOptions, Command, Monitor, SelectOptions

PROGRAM = """\
from sqlalchemy import Engine
from libpatroni import AsyncMonitor, ChangeError, MemberRole, Monitor, PatroniError
from libpatroni.asyncpg import create_pool
from libpatroni.psycopg_pool import ConnectionPool
from libpatroni.sqlalchemy import follow

async def use(monitor: Monitor, other: AsyncMonitor, engine: Engine) -> None:
    monitor.select("replica")
    monitor.select("replicas")  # wrong
    await other.select("leader")  # wrong
    monitor.prepare("switchover", candidate="pg2", announce=3)
    monitor.prepare("switchover", canditate="pg2")  # wrong
    await other.prepare("swichover")  # wrong
    ConnectionPool(monitor, select={"target": "replica", "max_lag_bytes": 1})
    ConnectionPool(monitor, select={"max_lag": 1})  # wrong
    ConnectionPool(monitor, select={"target": "standby"})  # wrong
    create_pool(other, select={"target": "any", "wait": 5})
    create_pool(other, select={"name": ["pg1"]})  # wrong
    monitor.switchover("pg2", announce=3, scope="demo").new_leader
    monitor.switchover(canddate="pg2")  # wrong
    (await other.restart(["pg2"], role="replica")).warnings
    other.pause().kind  # wrong
    monitor.status_report().clusters[0].members[0].lag  # wrong
    follow(engine, monitor, target="sync", wait=1)
    follow(engine, monitor, targt="sync")  # wrong

def compare(monitor: Monitor, error: PatroniError, change_error: ChangeError) -> list[bool]:
    cluster = monitor.status_report().clusters[0]
    role: MemberRole = cluster.members[0].role
    return [
        role == "primary",
        role == "leader",  # wrong
        monitor.select().member.role == "leader",  # wrong
        monitor.select().member.state == "streaming",
        monitor.select().member.state == "streamin",  # wrong
        cluster.verdict == "healthy",  # wrong
        cluster.problems[0].kind == "lagging",
        cluster.problems[0].kind == "lag",  # wrong
        cluster.problems[0].severity == "error",  # wrong
        monitor.status_report().problems[0].kind in ("timeout", "stale_entry"),
        monitor.clusters[0].kind == "ok",  # wrong
        next(monitor.events()).kind == "failover",  # wrong
        monitor.pause().kind == "ok",  # wrong
        monitor.pause().reason == "nothing",  # wrong
        error.kind == "rejected",
        error.kind == "refused",  # wrong
        error.delivery == "sent",  # wrong
        change_error.kind == "timeout",  # wrong
        change_error.reason == "unknown_candidate",  # wrong
    ]
"""


def test_mypy_finds_exactly_the_typing_errors(tmp_path):
    pytest.importorskip("mypy")
    (tmp_path / "program.py").write_text(PROGRAM)
    result = subprocess.run([sys.executable, "-m", "mypy", "--strict", "--cache-dir=/dev/null", tmp_path / "program.py"],
                            cwd=PACKAGE, capture_output=True, text=True, check=False)
    found = set(re.findall(r"(\w+)\.py:(\d+): error", result.stdout))
    assert found == {("program", str(number)) for number, line in enumerate(PROGRAM.splitlines(), 1) if "# wrong" in line}, result.stdout


def test_the_options_are_those_of_select():
    assert set(SelectOptions.__annotations__) == set(inspect.signature(Monitor.select).parameters) - {"self", "wait"}


def test_the_commands_and_options_are_those_of_patctl(patctl):
    def help_of(*command):
        return subprocess.run([patctl, *command, "--help"], capture_output=True, text=True, check=False).stdout

    def options(text):
        return {name.replace("-", "_") for name in re.findall(r"^  (?:-\w,|   ) --([\w-]+)", text, re.MULTILINE)}

    helps = {command: help_of(command) for command in set(re.findall(r"^  ([a-z][a-z-]+)", help_of(), re.MULTILINE))}
    changes = {command: options(text) for command, text in helps.items() if "dry_run" in options(text)}
    assert set(changes) == set(typing.get_args(Command))
    of_the_monitor = options(helps["follow"]) - {"timeout"} | {"dry_run", "yes", "quiet", "explain", "if_plan", "format"}
    arguments = {"scheduled_change"}  # flush takes it without an option
    assert set().union(*changes.values(), arguments) - of_the_monitor == set(ChangeOptions.__annotations__)
