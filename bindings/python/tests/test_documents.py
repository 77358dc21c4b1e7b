"""Tests of REFERENCE.md and README.md."""

import re
import subprocess
import sys

from conftest import PACKAGE, example


def test_the_reference_is_up_to_date():
    subprocess.run([sys.executable, PACKAGE / "reference", "--check"], check=True)


def test_the_first_example_runs(simulator, patctl, monkeypatch, capsys):
    monkeypatch.setenv("PATCTL", patctl)
    first = example("")
    assert "etcd3://10.0.0.1" in first
    exec(first.replace("etcd3://10.0.0.1", simulator.source).replace("cluster.writable)", "cluster.writable); break"), {})  # noqa: S102
    assert re.match(r"writes go to 127.0.0.1 \d+\ncurrent pg1\n", capsys.readouterr().out)


def test_the_example_of_the_fake_runs(monkeypatch):
    monkeypatch.setenv("PATCTL", "no such program")
    names = {}
    exec(example("FakeCluster"), names)  # noqa: S102
    names["test_failover"]()
