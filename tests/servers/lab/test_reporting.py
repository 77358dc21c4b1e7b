"""The gate of a release must read the right result from a run of pytest. These tests need no servers."""

import importlib
import os
import subprocess
import sys

import pytest

from . import parts

IMPORTS = """
import os, signal, time, unittest
from lab import parts, processes
from lab.reporting import assert_no_findings
"""


@pytest.fixture
def result_of(tmp_path, monkeypatch):
    """Returns a function that runs a module with our conftest.py, and judges its output as scripts/test does."""
    monkeypatch.syspath_prepend(parts.REPOSITORY / "scripts/lib/suite")

    def run(source):
        (tmp_path / "test_it.py").write_text(IMPORTS + source)
        environment = os.environ | {"PYTHONPATH": str(parts.REPOSITORY / "tests/servers")}
        done = subprocess.run([sys.executable, "-B", "-m", "pytest", "-p", "conftest", "--rootdir=."],
                              cwd=tmp_path, env=environment, stdout=subprocess.PIPE, text=True, check=False)
        return importlib.import_module("results").judge(done.returncode, done.stdout)
    return run


def test_each_finding_and_count_reaches_the_gate(result_of):
    result = result_of("""
def test_it(record_property):
    print("FAIL  a line of doctor")
    record_property("count", "1 of 5 rounds with a late alert")
    assert_no_findings(["cause not named", "HARM: 2 rows lost"])
""")
    assert result.reasons == ("test_it.py::test_it: cause not named", "test_it.py::test_it: HARM: 2 rows lost")
    assert result.has_harm
    assert result.inaccuracies == {"rounds with a late alert": [1, 5]}


def test_a_missing_server_is_a_skip_with_its_reason(result_of):
    result = result_of("""
def test_it():
    raise parts.Missing("no etcd")
""")
    assert (result.verdict, result.reasons) == ("skipped", ("test_it.py::test_it: no etcd",))


def test_a_failed_subtest_fails_its_test(result_of):
    result = result_of("""
class It(unittest.TestCase):
    def test_it(self):
        for number in (1, 2):
            with self.subTest(number):
                self.assertEqual(number, 2)
""")
    assert (result.passed, result.failed, result.reasons) == (0, 1, ("test_it.py::It::test_it: AssertionError: 1 != 2",))


def test_sigterm_ends_the_servers_and_fails_the_run(result_of, tmp_path):
    result = result_of("""
def test_earlier():
    pass

def test_it():
    with open("pid", "w") as file:
        print(processes.start(["sleep", "600"], "log").pid, file=file)
    os.kill(os.getpid(), signal.SIGTERM)
    time.sleep(600)
""")
    assert (result.verdict, result.passed) == ("failed", 1)
    with pytest.raises(ProcessLookupError):
        os.kill(int((tmp_path / "pid").read_text()), 0)
