"""Credentials that are given when a Monitor is created. The last tests use real servers that demand a login."""

import asyncio
import json
import logging
import os
import pathlib
import signal
import subprocess
import sys
from collections.abc import Iterator
from typing import Any

import pytest
from conftest import PACKAGE, REPOSITORY, example, wait_for

from libpatroni import AsyncMonitor, ChangeError, ConfigurationError, Monitor

sys.path.insert(0, str(REPOSITORY / "tests" / "servers"))

#: The lab's members demand this login.
API_LOGIN = {"api_user": "admin", "api_password": "s3cret"}
DCS_LOGIN = {"dcs_user": "app", "dcs_password": 'etcd "s3cret" \\ é'}
OPTION = "--credentials-on-stdin"
#: Replaces patctl. Each start adds its arguments and the first line of its input to a file.
RECORDER = """\
import json, os, sys
print(json.dumps({"format": "patroni.follow/1", "revision": 1, "event": "alive"}), flush=True)
start = {"pid": os.getpid(), "arguments": sys.argv[1:], "line": json.loads(sys.stdin.readline())}
with open(sys.argv[0] + ".log", "a") as log:
    log.write(json.dumps(start) + "\\n")
sys.stdin.read()
"""


@pytest.fixture
def recorder(tmp_path: pathlib.Path) -> str:
    program = tmp_path / "recorder"
    program.write_text(f"#!{sys.executable}\n{RECORDER}")
    program.chmod(0o755)
    program.with_suffix(".log").touch()
    return str(program)


def start_of(recorder: str, number: int) -> dict[str, Any]:
    log = pathlib.Path(recorder + ".log")
    wait_for(lambda: log.read_text().count("\n") >= number, 20)
    return json.loads(log.read_text().splitlines()[number - 1])


def process_of(monitor: Monitor) -> int:
    return monitor._follower._channel._process.pid


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
def test_each_process_gets_the_credentials_first(recorder: str) -> None:
    credentials = {**API_LOGIN, **DCS_LOGIN, "consul_token": "two\nlines"}
    with Monitor("etcd3://127.0.0.1:1", "demo", program=recorder, **credentials) as monitor:
        first = start_of(recorder, 1)
        assert first["arguments"] == ["follow", OPTION, "--", "etcd3://127.0.0.1:1", "demo"]
        assert first["line"] == credentials

        monitor._follower.send(monitor._status(dict))  # An open question is sent again after a restart.
        os.kill(first["pid"], signal.SIGKILL)
        assert start_of(recorder, 2)["line"] == credentials

        child = os.fork()
        if not child:
            try:
                monitor._follower.send(monitor._status(dict))
                start_of(recorder, 3)
                monitor.close()
            finally:
                os._exit(0)
        os.waitpid(child, 0)
        assert start_of(recorder, 3)["line"] == credentials


def test_without_credentials_patctl_expects_none(recorder: str) -> None:
    with Monitor("etcd3://127.0.0.1:1", program=recorder, api_password=None, consul_token=""):
        start = start_of(recorder, 1)
        assert OPTION not in start["arguments"]
        assert start["line"]["ask"] == "observe"


def test_a_shared_socket_refuses_credentials(tmp_path: pathlib.Path) -> None:
    with pytest.raises(ConfigurationError, match="credentials") as caught:
        Monitor(f"unix:{tmp_path}/follow", **API_LOGIN)
    assert "s3cret" not in repr(caught.value)


def test_a_single_server_ignores_credentials() -> None:
    with Monitor("postgres://localhost", **API_LOGIN) as monitor:
        assert monitor.select().port == 5432


@pytest.mark.parametrize("credentials", [
    {"api_password": "s3cret"},
    {"api_user": "admin", "api_password": ""},
    {"api_user": "admin", "api_password": b"s3cret"},
    {"consul_token": "s3cret"},
])
def test_wrong_credentials_are_reported_without_the_secret(simulator: Any, patctl: str, caplog: Any, credentials: dict) -> None:
    caplog.set_level(logging.DEBUG)
    with pytest.raises(ConfigurationError, match="api_user|api_password|Consul") as caught:
        Monitor(simulator.source, program=patctl, **credentials)
    assert "s3cret" not in repr(caught.value) + caplog.text
    assert "--credentials" not in str(caught.value)


DJANGO_PROGRAM = """\
import json, sys
import django
from django.conf import settings
from django.db import connection
from django.views.debug import ExceptionReporter

settings.configure(SECRET_KEY="key", INSTALLED_APPS=["django.contrib.auth", "django.contrib.contenttypes"],
                   DATABASES={"default": {"ENGINE": "libpatroni.django", "NAME": "app", "PATRONI": json.load(sys.stdin)}})
django.setup()
try:
    print(connection.monitor.pause().kind, connection.monitor.resume().kind)
except Exception:
    print(ExceptionReporter(None, *sys.exc_info(), is_email=True).get_traceback_html())
"""


def run_django(settings: dict[str, Any]) -> str:
    """Uses its own process, because Django can be configured only once."""
    pytest.importorskip("django")
    return subprocess.run([sys.executable, "-c", DJANGO_PROGRAM], input=json.dumps(settings), cwd=PACKAGE,
                          stdout=subprocess.PIPE, text=True, check=True).stdout


def test_an_error_report_of_django_has_no_secret(tmp_path: pathlib.Path) -> None:
    report = run_django({"source": f"unix:{tmp_path}/follow", **API_LOGIN})
    assert "ImproperlyConfigured" in report
    assert report.count("s3cret") == 0


# ---- real servers


@pytest.fixture(scope="module")
def cluster() -> Iterator[Any]:
    """Two members of Patroni 4.1 with registrator's entries. Those are in a second etcd, which demands a login."""
    from lab import cluster, parts, registrator, workspace
    from lab.etcd import Etcd

    try:
        folder, other_folder = workspace.Workspace("python-login"), workspace.Workspace("python-registry")
        etcd, closed_etcd = Etcd(folder).start(), Etcd(other_folder).start()
        members = cluster.modern_cluster(folder, etcd, size=2).start()
    except parts.Missing as reason:
        pytest.skip(str(reason))
    members.registrations = registrator.register(etcd, members.members)
    members.source = "registrator+" + registrator.url(etcd)
    registrator.register(closed_etcd, members.members)
    closed_etcd.require_login_v2("root-pass", DCS_LOGIN["dcs_user"], DCS_LOGIN["dcs_password"])
    members.source_with_login = "registrator+" + registrator.url(closed_etcd)
    yield members
    members.stop()
    etcd.stop()
    closed_etcd.stop()
    folder.remove()
    other_folder.remove()


def test_the_credentials_serve_every_call_and_are_not_visible(cluster: Any, patctl: str, caplog: Any) -> None:
    caplog.set_level(logging.DEBUG)
    with Monitor(cluster.source_with_login, program=patctl, **API_LOGIN, **DCS_LOGIN) as monitor:
        monitor.select()
        plan = monitor.prepare("reload")
        assert plan.execute().kind == "done"
        for name in ("cmdline", "environ"):
            assert b"s3cret" not in pathlib.Path(f"/proc/{process_of(monitor)}/{name}").read_bytes()

        os.kill(process_of(monitor), signal.SIGKILL)
        monitor.status_report()
        assert monitor.reload().kind == "done"
        assert "s3cret" not in repr((monitor, vars(monitor), vars(monitor._follower), plan)) + caplog.text


def test_the_login_of_a_call_takes_precedence(cluster: Any, patctl: str, tmp_path: pathlib.Path) -> None:
    password_file = tmp_path / "password"
    password_file.write_text("s3cret")
    with Monitor(cluster.source, program=patctl, api_user="admin", api_password="mistyped") as monitor:
        with pytest.raises(ChangeError) as caught:
            monitor.reload()
        assert caught.value.reason == "not_authenticated"
        assert "mistyped" not in str(caught.value)
        assert monitor.reload(api_user="admin", api_password_file=password_file).kind == "done"


def test_asyncio_takes_credentials(cluster: Any, patctl: str) -> None:
    async def use() -> None:
        async with AsyncMonitor(cluster.source, program=patctl, **API_LOGIN) as monitor:
            assert (await monitor.reload()).kind == "done"

    asyncio.run(use())


def test_django_takes_credentials(cluster: Any, patctl: str) -> None:
    assert run_django({"source": cluster.source_with_login, "program": patctl, **API_LOGIN, **DCS_LOGIN}) == "done done\n"


def test_the_example_of_changes_runs(cluster: Any, patctl: str, monkeypatch: Any, capsys: Any) -> None:
    [replica] = cluster.replicas()
    alias = cluster.registrations[replica.name].container
    program = example("monitor.switchover(").replace("registrator+etcd://10.0.0.1:2379/postgres-8008", cluster.source)
    monkeypatch.setenv("PATCTL", patctl)
    monkeypatch.setattr("getpass.getpass", lambda: "s3cret")
    exec(program.replace('"pg2"', repr(replica.name)), {})  # noqa: S102
    assert capsys.readouterr().out == f"{replica.name} {alias}\n8MB\n"
    assert replica.is_primary()


def test_a_rejected_dcs_password_is_logged_once(simulator: Any, patctl: str, caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.INFO, "libpatroni")
    simulator.run("login app first /service/")
    with Monitor(simulator.source, "demo", program=patctl, dcs_user="app", dcs_password="first") as monitor:
        monitor.select()
        simulator.run("login app second /service/", "cut")
        wait_for(lambda: "password is wrong" in caplog.text, 30)
        simulator.run("login app first /service/")
        wait_for(lambda: "the DCS can be read again" in caplog.text, 60)
    assert [one.levelno for one in caplog.records if "password is wrong" in one.message] == [logging.WARNING]
