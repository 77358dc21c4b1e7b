"""Tests of REFERENCE.md and README.md."""

import re
import subprocess
import sys

from conftest import PACKAGE, example

from libpatroni import Monitor


def test_the_reference_is_up_to_date():
    subprocess.run([sys.executable, PACKAGE / "reference", "--check"], check=True)


def test_the_first_example_runs(simulator, patctl, monkeypatch, capsys):
    monkeypatch.setenv("PATCTL", patctl)
    simulator.run("register postgres")
    exec(example("").replace("registrator+etcd://10.0.0.1:2379/postgres-8008", simulator.registrator("postgres")), {})  # noqa: S102
    assert capsys.readouterr().out == "container-pg1 primary None healthy\ncontainer-pg2 replica 0.0 healthy\ncontainer-pg3 replica 0.0 healthy\n"


def test_the_examples_of_the_client_run(simulator, patctl, monkeypatch, capsys):
    monkeypatch.setenv("PATCTL", patctl)
    program = example("monitor.events()").replace("etcd3://10.0.0.1", simulator.source).replace("batman", "demo")
    exec(program.replace("cluster.writable)", "cluster.writable); break"), {})  # noqa: S102
    assert re.match(r"writes go to 127.0.0.1 \d+\ncurrent pg1\n", capsys.readouterr().out)


def test_the_examples_of_changes_run(simulator, patctl, monkeypatch, capsys) -> None:
    monkeypatch.setenv("PATCTL", patctl)
    monkeypatch.setattr("getpass.getpass", lambda: "secret")
    simulator.run("register postgres")
    program = example("monitor.switchover(").replace("registrator+etcd://10.0.0.1:2379/postgres-8008", simulator.registrator("postgres"))
    exec(program, {})  # noqa: S102
    assert capsys.readouterr().out == "pg2 container-pg2\n8MB\n"


def test_the_example_of_scheduled_changes_runs(simulator, patctl) -> None:
    with Monitor(simulator.source, "demo", program=patctl) as monitor:
        exec(example("monitor.cancel_switchover("), {"monitor": monitor})  # noqa: S102
        assert monitor.status_report().clusters[0].scheduled_switchover is None


def test_the_example_of_the_fake_runs(monkeypatch):
    monkeypatch.setenv("PATCTL", "no such program")
    names = {}
    exec(example("FakeCluster"), names)  # noqa: S102
    names["test_failover"]()
