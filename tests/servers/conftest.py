"""The options and the fixtures of all tests with real servers. See README.md."""

import os
import pathlib
import signal
import tempfile
import threading

import pytest
from chaos import clients
from hosts.current_lab import CurrentLab
from hosts.layout import Setup
from lab import parts, processes, reporting

LOG_LINES = 200  # of each server. Patroni writes some lines in each HA loop while a test waits.
TEARDOWN_SECONDS = 20  # after a signal
HAS_SHOWN_LOGS = pytest.StashKey[bool]()


def pytest_addoption(parser):
    add = parser.getgroup("servers", "tests with real servers").addoption
    add("--bindir", type=pathlib.Path, metavar="DIR", help="test the programs in DIR (default: that of $PATCTL, or the newest build)")
    add("--checkout", type=pathlib.Path, default=parts.REPOSITORY, metavar="DIR", help="build the writers in Python and Go with the packages of DIR")
    add("--patroni", metavar="VERSION", help="use this Patroni, except in one_host and chaos, whose tests choose their own")
    add("--postgres", type=int, default=Setup.postgres, metavar="MAJOR", help="use this PostgreSQL in hosts, incidents, status_reports and write_checks")
    add("--seed", type=int, default=1, metavar="N", help="choose other random cases (default: %(default)s)")
    add("--save", type=pathlib.Path, metavar="DIR", help="write screenshots (browser), reads of doctor (systemd) or broken states (incidents) to DIR")
    add("--keep-logs", action="store_true", help="keep the directories with the configuration and the logs of the servers")
    add("--quick", dest="extent", action="store_const", const="quick", help="one_host: skip the tests that wait for a timeout of the cluster")
    add("--full", dest="extent", action="store_const", const="full", help="one_host: add the long tests, and those with further servers")
    add("--cases", type=int, default=300, metavar="N", help="predictions: compare N cases of each question (default: %(default)s)")
    add("--ssh", action="store_true", help="incidents: work on admin, with doctor --ssh")
    add("--control", action="store_true", help="incidents: repair without patctl, to test the incident itself")
    add("--downtime", type=int, default=40, metavar="SECONDS", help="status_reports: keep a patched host off so long (default: %(default)s)")
    add("--times", type=int, default=1, metavar="N", help="leader_lock: play each scenario at N phases of the HA loop (default: %(default)s)")
    add("--clients", type=int, default=500, metavar="N", help="leader_lock: imitate a crowd of N clients (default: %(default)s)")
    add("--minutes", type=float, default=5, metavar="M", help="chaos: begin no new round after this time (default: %(default)s)")
    add("--round", type=int, action="append", metavar="N", help="chaos: play only this round; can be repeated")
    add("--plan", action="store_true", help="chaos: only print the set-up and the first rounds")
    add("--judge", type=pathlib.Path, metavar="FILE", help="chaos: judge this record in test_saved_run")
    add("--systemd-dir", type=pathlib.Path, default=parts.REPOSITORY / "build/systemd-lab", metavar="DIR", help="systemd: keep the image in DIR")


def pytest_configure(config):
    """The labs read their options from the environment, because the benchmarks and the bindings use them without this file."""
    if bindir := config.option.bindir:
        if not (bindir / "patctl").exists():
            raise pytest.UsageError(f"--bindir: there is no patctl in {bindir}. Build it with scripts/build dev")
        os.environ["PATCTL"] = str(bindir.resolve() / "patctl")
    if config.option.keep_logs:
        os.environ["LAB_KEEP"] = "1"
    if config.option.save:
        config.option.save.mkdir(parents=True, exist_ok=True)
    os.environ["LAB_SEED"] = str(config.option.seed)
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
    elif report.failed and call.when != "teardown":
        if "current_lab" in item.funcargs:
            item.funcargs["current_lab"].has_failed = True
        add_logs(item, report)
    return report


def add_logs(item, report):
    for fixture in item.funcargs.values():
        if hasattr(fixture, "logs"):
            report.sections.append(("logs of the servers", fixture.logs()))
    # Later failures of a class often follow from its first one.
    if hasattr(item.cls, "workspace") and HAS_SHOWN_LOGS not in item.parent.stash:
        item.parent.stash[HAS_SHOWN_LOGS] = True
        report.sections.append(("logs of the servers", item.cls.workspace.logs(LOG_LINES)))


@pytest.fixture(scope="session")
def options(pytestconfig):
    return pytestconfig.option


@pytest.fixture(scope="session")
def patroni(options):
    return options.patroni or parts.MODERN


@pytest.fixture
def lab_setup(options, patroni):
    return Setup(postgres=options.postgres, patroni=patroni)


@pytest.fixture(scope="module")
def current_lab(options):
    """A lab with hosts ends with its module at the latest, because the process is in its network until then."""
    current = CurrentLab(options.keep_logs)
    processes.at_end(current.release_folder)
    yield current
    current.end()


@pytest.fixture(scope="session")
def writer_programs(options):
    """The programs under test, and the writers in C++, Python and Go. Their build downloads packages."""
    if os.geteuid() != 0:
        pytest.skip("only root can create hosts")
    with tempfile.TemporaryDirectory(prefix="lab-writers-") as folder:
        yield clients.build(options.checkout.resolve(), pathlib.Path(folder))
