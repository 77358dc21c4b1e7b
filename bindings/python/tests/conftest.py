"""Fixtures for the tests. They use $PATCTL and $SIMULATED_ETCD, or the programs of the newest build in this checkout."""

import os
import pathlib
import re
import subprocess
import sys
import time

import pytest

from libpatroni import AsyncMonitor, Monitor

PACKAGE = pathlib.Path(__file__).resolve().parents[1]
REPOSITORY = PACKAGE.parents[1]


def program(variable, name):
    """Returns the path of a program. Skips the test if there is none."""
    built = sorted(REPOSITORY.glob(f"build/*/bin/{name}"), key=lambda path: path.stat().st_mtime)
    path = os.environ.get(variable) or (built[-1] if built else None)
    if not path:
        pytest.skip(f"no {name}. Set ${variable} to its path, or run scripts/build dev")
    return str(path)


def example(text):
    """Returns the first Python example of README.md that contains the text."""
    return next(one for one in re.findall(r"```python\n(.*?)```", (PACKAGE / "README.md").read_text(encoding="utf-8"), re.DOTALL) if text in one)


def wait_for(condition, limit=5):
    deadline = time.monotonic() + limit
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.01)


@pytest.fixture(scope="session")
def patctl():
    return program("PATCTL", "patctl")


class Simulator:
    """A simulated cluster with the members pg1, pg2 and pg3. pg1 is the leader."""

    def __init__(self):
        command = [program("SIMULATED_ETCD", "simulated-etcd")]
        self._process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.source = "etcd3://" + self._process.stdout.readline().strip()

    def registrator(self, image):
        """Returns the source for the entries of the command `register`."""
        return f"{self.source.replace('etcd3', 'registrator+etcd')}/{image}-8008"

    def run(self, *commands):
        for command in commands:
            self._process.stdin.write(command + "\n")
            self._process.stdin.flush()
            answer = self._process.stdout.readline()
            assert answer == "ok\n", f"{command}: {answer}"

    def close(self):
        self._process.stdin.close()
        self._process.wait()
        self._process.stdout.close()


@pytest.fixture
def simulator():
    running = Simulator()
    running.run("cluster demo 4.1 etcd3", "run 1")
    yield running
    running.close()


@pytest.fixture
def fake(tmp_path, monkeypatch):
    """Returns a function that creates a Monitor with tests/fake.py. `kind` selects its behaviour."""
    monkeypatch.setenv("FAKE_LOG", str(tmp_path / "log"))
    made = []

    def make(kind, is_async=False):
        program = tmp_path / kind
        program.write_text(f"#!{sys.executable}\n" + pathlib.Path(__file__).with_name("fake.py").read_text())
        program.chmod(0o755)
        made.append((AsyncMonitor if is_async else Monitor)("etcd3://127.0.0.1:1", program=str(program)))
        return made[-1]

    yield make
    for monitor in made:
        monitor._end()


def pytest_terminal_summary(terminalreporter):
    """Prints the same last line as all tests of this project."""
    counts = [len(terminalreporter.stats.get(name, [])) for name in ("passed", "failed", "error", "skipped")]
    terminalreporter.write_line(f"{counts[0]} passed, {counts[1] + counts[2]} failed, {counts[3]} skipped")
