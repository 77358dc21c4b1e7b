"""Tests of REFERENCE.md and README.md."""

import re
import subprocess
import sys

from conftest import PACKAGE, example


def test_the_reference_is_up_to_date():
    subprocess.run([sys.executable, PACKAGE / "reference", "--check"], check=True)


def test_the_first_example_runs(simulator, patctl, monkeypatch, capsys):
    monkeypatch.setenv("PATCTL", patctl)
    simulator.run("register postgres")
    exec(example("").replace("registrator+etcd://10.0.0.1:2379/postgres-8008", simulator.registrator("postgres")), {})  # noqa: S102
    assert capsys.readouterr().out == "container-pg1 primary None healthy\ncontainer-pg2 replica 0 healthy\ncontainer-pg3 replica 0 healthy\n"


def test_the_examples_of_the_client_run(simulator, patctl, monkeypatch, capsys, tmp_path):
    monkeypatch.setenv("PATCTL", patctl)
    (tmp_path / "password").write_text("secret")
    exec(example("monitor.events()").replace("etcd3://10.0.0.1", simulator.source).replace("cluster.writable)", "cluster.writable); break"), {})  # noqa: S102
    assert re.match(r"writes go to 127.0.0.1 \d+\ncurrent pg1\n", capsys.readouterr().out)
    exec(example("monitor.switchover(").replace("etcd3://10.0.0.1", simulator.source).replace("/run/secrets/patroni", str(tmp_path / "password")), {})  # noqa: S102
    assert capsys.readouterr().out == "pg2\npg2 8MB\n"


def test_the_example_of_the_fake_runs(monkeypatch):
    monkeypatch.setenv("PATCTL", "no such program")
    names = {}
    exec(example("FakeCluster"), names)  # noqa: S102
    names["test_failover"]()
