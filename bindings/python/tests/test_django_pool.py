"""Django's option `pool` with a real PostgreSQL. Each test is a project in its own process, because Django's settings are global."""

from __future__ import annotations

import os
import pathlib
import subprocess
import sys
import textwrap
from collections.abc import Callable
from typing import Any

import pytest
from conftest import PACKAGE
from test_identity import primary  # noqa: F401  A fixture.

pytest.importorskip("django")

PROJECT = """\
import asyncio, io, os, sys, django, pytest
from django.conf import settings
from django.db import OperationalError, connection, connections
from django.http import HttpResponse
from django.urls import path
from libpatroni import is_retryable
from libpatroni.testing import FakeCluster

cluster = FakeCluster(address=("127.0.0.1", {port}))
database = dict(ENGINE="libpatroni.django", NAME="postgres", USER="postgres", PASSWORD="super-pass", PATRONI=dict(source=cluster.source),
                OPTIONS=dict(pool=dict(min_size=1, max_size=1)))
database.update({settings!r})
settings.configure(ROOT_URLCONF=__name__, ALLOWED_HOSTS=["*"], DATABASES=dict(default=database, replica=dict(database, TEST=dict(MIRROR="default"))))
django.setup()

def value(statement="SELECT pg_backend_pid()", alias="default"):
    with connections[alias].cursor() as cursor:
        cursor.execute(statement)
        return cursor.fetchone()[0]

urlpatterns = [path("", lambda request: HttpResponse(f"{{value()}} {{connection.guard.selection.member.name}}"))]

def wsgi():
    from django.core.handlers.wsgi import WSGIHandler
    response = WSGIHandler()({{"REQUEST_METHOD": "GET", "wsgi.input": io.BytesIO(), "SERVER_NAME": "test", "SERVER_PORT": "80"}}, lambda *_: None)
    response.close()
    return response.content.decode().split()

def asgi():
    from asgiref.testing import ApplicationCommunicator
    from django.core.handlers.asgi import ASGIHandler

    async def request():
        client = ApplicationCommunicator(ASGIHandler(), dict(type="http", method="GET", path="/"))
        await client.send_input(dict(type="http.request"))
        await client.receive_output(60)
        body = (await client.receive_output(60))["body"]
        await client.wait(60)
        return body.decode().split()

    return asyncio.run(request())
"""


@pytest.fixture
def run(primary: Any, tmp_path: pathlib.Path) -> Callable[..., None]:  # noqa: F811
    def run_project(program: str, **settings: Any) -> None:
        (tmp_path / "project.py").write_text(PROJECT.format(port=primary.postgres_port, settings=settings) + textwrap.dedent(program))
        done = subprocess.run([sys.executable, "project.py"], cwd=tmp_path, env={**os.environ, "PYTHONPATH": str(PACKAGE)},
                              capture_output=True, text=True, timeout=300, check=False)
        assert done.returncode == 0 and "couldn't stop" not in done.stderr, done.stderr

    return run_project


@pytest.mark.parametrize("server", ["wsgi", "asgi"])
@pytest.mark.parametrize("has_checks", [False, True])
def test_requests_share_a_connection_until_it_is_stale(run: Any, server: str, has_checks: bool) -> None:
    run(f"""
        first = {server}()
        assert first == {server}() and first[1] == "pg1"
        cluster.fail_over("pg2")
        second = {server}()
        assert second == {server}() and second[0] != first[0] and second[1] == "pg2"
        connection.close_pool()
        assert {server}()[0] != second[0]
        """, CONN_HEALTH_CHECKS=has_checks)


def test_an_error_is_reported_once(run: Any) -> None:
    """A second report of 57P01 would mean a shutdown."""
    run("""
        reports = []
        connection.monitor.report_error = lambda selection, sqlstate, **_: reports.append(sqlstate)
        with pytest.raises(OperationalError):
            value("SELECT pg_terminate_backend(pg_backend_pid())")
        connection.close_if_unusable_or_obsolete()
        value()
        cluster.fail_over("pg2")
        with pytest.raises(OperationalError, match="writes to pg1 could be lost") as caught:
            value()
        assert (reports, is_retryable(caught.value), is_retryable(caught.value, idempotent=True)) == (["57P01"], False, True)
        """)


def test_a_timeout_has_the_reason(run: Any) -> None:
    run("""
        with pytest.raises(OperationalError, match="authentication failed") as caught:
            value()
        assert not is_retryable(caught.value)
        """, PASSWORD="wrong", OPTIONS={"pool": True})


def test_persistent_connections_are_refused(run: Any) -> None:
    run("""
        with pytest.raises(django.core.exceptions.ImproperlyConfigured, match="Remove CONN_MAX_AGE"):
            value()
        """, CONN_MAX_AGE=60)


def test_a_connection_has_the_settings_of_django(run: Any) -> None:
    run("""
        assert (value("SHOW TimeZone"), value("SELECT current_user")) == ("Asia/Tokyo", "refused")
        """, TIME_ZONE="Asia/Tokyo", OPTIONS={"pool": {"timeout": 20}, "assume_role": "refused"})


@pytest.mark.parametrize("is_in_use", [False, True])
def test_a_child_has_its_own_pool(run: Any, is_in_use: bool) -> None:
    run(f"""
        own = value()
        if not {is_in_use}:
            connection.close()
        child = os.fork()
        if not child:
            is_separate = int(wsgi()[0]) != own
            connection.close_pool()
            os._exit(0 if is_separate else 1)
        assert os.waitpid(child, 0)[1] == 0 and value() == own
        """)


@pytest.mark.parametrize("processes", [0, 2])
def test_the_test_runner_uses_and_drops_its_database(run: Any, processes: int) -> None:
    run(f"""
        from django.test import TestCase
        from django.test.runner import DiscoverRunner

        class One(TestCase):
            databases = "__all__"

            def test(self):
                for alias in connections:
                    assert value("SELECT current_database()", alias).startswith("test_postgres")

        class Other(One):
            pass

        import multiprocessing
        multiprocessing.set_start_method("fork")
        assert value("SELECT current_database()") == "postgres"
        assert DiscoverRunner(interactive=False, parallel={processes}).run_tests(["__main__"]) == 0
        assert value("SELECT count(*) FROM pg_database WHERE datname LIKE 'test%'") == 0
        """)
