"""The options and the fixtures of all tests with real servers. See README.md."""

import os
import pathlib
import signal
import threading

import pytest
from lab import parts, processes, reporting

LOG_LINES = 200  # of each server. Patroni writes some lines in each HA loop while a test waits.
TEARDOWN_SECONDS = 20  # after a signal
HAS_SHOWN_LOGS = pytest.StashKey[bool]()


def pytest_addoption(parser):
    add = parser.getgroup("servers", "tests with real servers").addoption
    add("--bindir", type=pathlib.Path, metavar="DIR", help="test the programs in DIR (default: that of $PATCTL, or the newest build)")
    add("--keep-logs", action="store_true", help="keep the directories with the configuration and the logs of the servers")
    add("--quick", dest="extent", action="store_const", const="quick", help="one_host: skip the tests that wait for a timeout of the cluster")
    add("--full", dest="extent", action="store_const", const="full", help="one_host: add the long tests, and those with further servers")


def pytest_configure(config):
    """The labs read their options from the environment, because the benchmarks and the bindings use them without this file."""
    if bindir := config.option.bindir:
        if not (bindir / "patctl").exists():
            raise pytest.UsageError(f"--bindir: there is no patctl in {bindir}. Build it with scripts/build dev")
        os.environ["PATCTL"] = str(bindir.resolve() / "patctl")
    if config.option.keep_logs:
        os.environ["LAB_KEEP"] = "1"
    os.environ["LAB_EXTENT"] = config.option.extent or "normal"
    config.pluginmanager.register(reporting)
    processes.on_ending_signals(interrupt)


def interrupt(number, _frame):
    """Lets pytest end its fixtures and print its report. A second signal, or the time limit, kills the servers instead."""
    processes.on_ending_signals(processes.end_on_signal)
    limit = threading.Timer(TEARDOWN_SECONDS, os.kill, (os.getpid(), number))
    limit.daemon = True
    limit.start()
    raise KeyboardInterrupt(signal.Signals(number).name)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item, call):
    """A missing server skips the test. A failure shows the logs of the servers."""
    report = yield
    if call.excinfo and call.excinfo.errisinstance(parts.Missing):
        report.outcome = "skipped"
        report.longrepr = (str(item.path), 0, str(call.excinfo.value))
    elif report.failed:
        add_logs(item, report)
    return report


def add_logs(item, report):
    # Later failures of a class often follow from its first one.
    if hasattr(item.cls, "workspace") and HAS_SHOWN_LOGS not in item.parent.stash:
        item.parent.stash[HAS_SHOWN_LOGS] = True
        report.sections.append(("logs of the servers", item.cls.workspace.logs(LOG_LINES)))
