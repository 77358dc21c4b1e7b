"""Crashes, hangs and wrong output of patctl, wrong arguments, forks, and cleanup."""

import asyncio
import gc
import logging
import os
import pathlib
import signal
import subprocess
import sys
import threading
import time

import pytest
from conftest import PACKAGE

from libpatroni import (
    AsyncMonitor,
    ConfigurationError,
    Monitor,
    PatroniError,
    PatroniTimeout,
    channel,
    follower,
)
from libpatroni.plan import Change


def test_a_crashed_process_is_restarted(fake):
    monitor = fake("crashes")
    first = monitor.select(wait=10)
    assert first.member.name == "pg2"  # The first process crashed, and the request was repeated.
    assert monitor.is_current(first)


def test_a_change_is_not_repeated(fake):
    monitor = fake("crashes")
    with pytest.raises(PatroniError) as caught:
        monitor._wait(Change(("switchover",)).execute(), 10)
    assert (caught.value.kind, caught.value.delivery) == ("reset", "may_have_been_sent")


def test_a_change_may_go_on_after_close(fake):
    monitor = fake("works")  # It answers no change.
    future = monitor._follower.send(Change(("switchover",)).apply())
    monitor.close()
    assert future.exception().delivery == "may_have_been_sent"


def test_connections_are_stale_after_a_restart(fake, tmp_path):
    monitor = fake("works")
    old = monitor.select()
    os.kill(int((tmp_path / "log").read_text()), signal.SIGKILL)
    assert monitor.select().member.name == "pg2"
    assert not monitor.is_current(old)


def test_a_hung_process_is_restarted(fake, tmp_path, monkeypatch):
    monkeypatch.setattr(channel, "SILENCE_LIMIT", 0.5)
    monitor = fake("hangs")
    with pytest.raises(PatroniTimeout, match="has printed nothing"):
        monitor.select(wait=1)
    assert len((tmp_path / "log").read_text().split()) > 1


def test_a_suspended_process_is_replaced_immediately(fake, tmp_path, monkeypatch):
    monkeypatch.setattr(channel, "SILENCE_LIMIT", 0.5)
    monkeypatch.setattr(follower, "SILENCE_LIMIT", 0.5)
    monitor = fake("works")
    old = monitor.select()
    os.kill(int((tmp_path / "log").read_text()), signal.SIGSTOP)
    while monitor.is_current(old):
        time.sleep(0.01)
    start = time.monotonic()
    assert monitor.select(wait=10).member.name == "pg2"
    assert time.monotonic() - start < 1.5, "the pool has no connection until then"


def test_invalid_output(fake, tmp_path):
    monitor = fake("invalid_output")
    with pytest.raises(PatroniTimeout, match="Hello!"):
        monitor.select(wait=0.5)
    assert len((tmp_path / "log").read_text().split()) < 8, "the delay increases"


@pytest.mark.parametrize("number", [0, 2])
def test_another_format(fake, number):
    with pytest.raises(ConfigurationError, match=f"patroni.follow/{number}.*install both from one release"):
        fake(f"format_{number}")


def test_an_older_patctl_is_refused(fake):
    with pytest.raises(ConfigurationError, match="^patctl is older than this package: install both from one release$"):
        fake("older")


def test_no_change_is_sent_after_a_downgrade(fake, tmp_path):
    monitor = fake("downgraded")
    with pytest.raises(PatroniError, match="exited"):
        monitor.pause()
    with pytest.raises(ConfigurationError, match="patctl is older than this package") as caught:
        monitor.pause()
    assert caught.value.delivery == "not_sent" and "execute" not in (tmp_path / "log.input").read_text()


def test_a_change_fails_if_patctl_never_starts(fake):
    with pytest.raises(PatroniError, match="exited") as caught:
        fake("never_starts").pause()
    assert caught.value.delivery == "not_sent"


def test_a_change_without_a_result_may_have_been_made(fake):
    with pytest.raises(PatroniError, match="no field 'result'") as caught:
        fake("lacks_result").pause()
    assert caught.value.delivery == "may_have_been_sent"


def test_a_newer_patctl_works(fake):
    """The fake has unknown fields in its lines, its cluster, its member and its answer, and sends an unknown event."""
    assert fake("works").select().member.name == "pg1"


def test_killed(fake, tmp_path):
    monitor = fake("hangs")
    os.kill(int((tmp_path / "log").read_text()), signal.SIGKILL)
    with pytest.raises(PatroniTimeout, match="was killed by SIGKILL$"):
        monitor.select(wait=0.2)


def test_rejected_arguments_are_reported_immediately(fake):
    before = threading.active_count()
    with pytest.raises(ConfigurationError, match="no such scheme"):
        fake("rejects_arguments")
    assert threading.active_count() == before, "it is not restarted"


def test_asyncio_reports_rejected_arguments(patctl):
    async def follow():
        async with AsyncMonitor("htp://127.0.0.1:1", program=patctl):
            pass

    with pytest.raises(ConfigurationError, match="htp"):
        asyncio.run(follow())


def test_a_source_without_a_scheme_is_a_file(patctl, simulator, tmp_path):
    with pytest.raises(ConfigurationError, match=r"127\.0\.0\.1: no such file\. A URL begins"):
        Monitor("127.0.0.1", program=patctl)
    file = tmp_path / "patroni.yml"
    file.write_text(f"scope: demo\netcd3:\n  hosts: {simulator.source.partition('://')[2]}\n")
    with Monitor(str(file), program=patctl) as monitor:
        assert monitor.select().member.name == "pg1"


@pytest.mark.parametrize("url", ["etcd3://root:secret@127.0.0.1:1", "http://root:secret@127.0.0.1:1"])
def test_the_process_list_shows_no_password(patctl, url):
    with Monitor(url, "demo", program=patctl) as monitor:
        process = pathlib.Path(f"/proc/{monitor._follower._channel._process.pid}")
        assert b"secret" not in (process / "cmdline").read_bytes()
        assert url.encode() in (process / "environ").read_bytes()


def test_a_warning_of_patctl_is_logged(patctl, caplog):
    with Monitor(None, "demo", options=["--etcd3=root:secret@127.0.0.1:1"], program=patctl):
        assert "a password in an argument" in caplog.text


def test_an_error_shows_no_password():
    with pytest.raises(ConfigurationError, match=r"^127\.0\.0\.1:1: no such file"):
        Monitor("root:secret@127.0.0.1:1")


def test_no_program(tmp_path):
    with pytest.raises(ConfigurationError, match="no such program"):
        Monitor("etcd3://127.0.0.1:1", program=str(tmp_path / "none"))
    (tmp_path / "text").write_text("Hello!")
    with pytest.raises(ConfigurationError, match="not an executable program"):
        Monitor("etcd3://127.0.0.1:1", program=str(tmp_path / "text"))


def test_an_error_is_not_hidden_by_its_report(fake):
    monitor = fake("works")
    selection = monitor.select()
    monitor.close()
    assert not monitor.is_current(selection)
    monitor.report_error(selection, "57P01")


def files():
    return len(os.listdir("/proc/self/fd"))


def test_cleanup(simulator, patctl):
    before = files(), threading.active_count()
    for _ in range(5):
        with Monitor(simulator.source, "demo", program=patctl) as monitor:
            monitor.select()
            events = monitor.events()
            next(events)
        monitor = Monitor(simulator.source, "demo", program=patctl)
        monitor.select()
        del monitor  # without close()
        gc.collect()
    assert (files(), threading.active_count()) == before
    assert subprocess.run(["pgrep", "-P", str(os.getpid()), "-x", "patctl"], check=False).returncode == 1


def test_the_end_of_the_interpreter_ends_the_process(simulator, patctl):
    for end in ("", "import os; os.kill(os.getpid(), 9)"):
        script = f"""
from libpatroni import Monitor
monitor = Monitor({simulator.source!r}, "demo", program={patctl!r})
monitor.select()
print(monitor._follower._channel._process.pid, flush=True)
{end}"""
        child = subprocess.run([sys.executable, "-c", script], cwd=PACKAGE, stdout=subprocess.PIPE, timeout=20, check=False)
        deadline = time.monotonic() + 5
        while os.path.exists(f"/proc/{int(child.stdout)}") and time.monotonic() < deadline:
            time.sleep(0.05)
        assert not os.path.exists(f"/proc/{int(child.stdout)}")


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
def test_a_fork_has_its_own_process(simulator, patctl):
    with Monitor(simulator.source, "demo", program=patctl) as monitor:
        old = monitor.select()
        child = os.fork()
        if not child:
            code = 1
            try:
                if not monitor.is_current(old) and monitor.is_current(monitor.select(wait=10)):
                    monitor.close()
                    code = 0
            finally:
                os._exit(code)
        assert os.waitpid(child, 0)[1] == 0
        assert monitor.is_current(old)
        assert monitor.select().member.name == "pg1"


def test_an_exception_from_a_log_handler_does_not_end_the_monitor(simulator, patctl, caplog, capsys):
    class Failing(logging.Handler):
        def emit(self, record):
            raise RuntimeError("the log is full")

    caplog.set_level(logging.INFO, "libpatroni")
    handler = Failing()
    logging.getLogger("libpatroni").addHandler(handler)
    try:
        with Monitor(simulator.source, "demo", program=patctl) as monitor:
            monitor.select()
            simulator.run("kill pg1", "run 30")
            assert monitor.select(names=["pg2", "pg3"]).member.name != "pg1"
    finally:
        logging.getLogger("libpatroni").removeHandler(handler)
    assert "the log is full" in capsys.readouterr().err
