"""A call that has ended leaves no statement running, with every adapter and a real PostgreSQL."""

from __future__ import annotations

import asyncio
import contextlib
import signal
import threading
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from adapters import ASYNC, KINDS, Adapter
from conftest import wait_for
from test_identity import primary, psycopg  # noqa: F401  A fixture.

from libpatroni import UnknownCommitError, is_retryable
from libpatroni.testing import FakeCluster

INSERT = "INSERT INTO written VALUES (7)"
#: A call of psycopg2 cannot be interrupted.
INTERRUPTIBLE = [kind for kind in KINDS if not kind.endswith("psycopg2")]
LIMIT = 20


class Timeout(Exception):
    """As from a handler of SIGALRM."""


class Server:
    def __init__(self, port: int, stack: contextlib.ExitStack) -> None:
        self._stack = stack
        self.direct, self.locker = (
            stack.enter_context(psycopg.connect(f"postgresql://postgres:super-pass@127.0.0.1:{port}/postgres", autocommit=True)) for _ in range(2))
        self.direct.execute("SET synchronous_commit = local; CREATE TABLE IF NOT EXISTS written (n int); DELETE FROM written")
        self._cluster = stack.enter_context(FakeCluster(address=("127.0.0.1", port)))

    def open(self, kind: str) -> Adapter:
        return self._stack.enter_context(contextlib.closing(Adapter(kind, self._cluster.source)))

    def waiting(self, event: str) -> int:
        return self.direct.execute("SELECT count(*) FROM pg_stat_activity WHERE wait_event = %s", [event]).fetchone()[0]

    @contextlib.contextmanager
    def when_waiting(self, event: str, action: Callable[[], object]) -> Iterator[None]:
        thread = threading.Thread(target=lambda: (wait_for(lambda: self.waiting(event), LIMIT), action()))
        thread.start()
        try:
            yield
        finally:
            thread.join()

    @contextlib.contextmanager
    def without_standby(self) -> Iterator[None]:
        """Each commit waits."""
        self.direct.execute("ALTER SYSTEM SET synchronous_standby_names = 'missing'")
        self.direct.execute("SELECT pg_reload_conf()")
        try:
            wait_for(self._do_commits_wait, LIMIT)
            yield
        finally:
            self.direct.execute("ALTER SYSTEM RESET synchronous_standby_names")
            self.direct.execute("SELECT pg_reload_conf()")

    def _do_commits_wait(self) -> bool:
        notices: list[Any] = []
        self.locker.add_notice_handler(notices.append)
        timer = threading.Timer(0.2, self.locker.cancel)
        timer.start()
        with contextlib.suppress(psycopg.errors.QueryCanceled):
            self.locker.execute(INSERT)
        timer.join()
        return bool(notices)


@pytest.fixture
def server(primary: Any) -> Iterator[Server]:  # noqa: F811
    def on_signal(*_: Any) -> None:
        raise Timeout

    with contextlib.ExitStack() as stack:
        stack.callback(signal.signal, signal.SIGUSR1, signal.signal(signal.SIGUSR1, on_signal))
        yield Server(primary.postgres_port, stack)


def interrupt(adapter: Adapter) -> None:
    if adapter.is_async:
        adapter.loop.call_soon_threadsafe(adapter.task.cancel)
    else:
        signal.pthread_kill(threading.main_thread().ident, signal.SIGUSR1)


@pytest.mark.parametrize("kind", INTERRUPTIBLE)
@pytest.mark.parametrize("way", ["run", "run_without_helper"])
def test_an_interrupted_statement_is_cancelled(server: Server, kind: str, way: str) -> None:
    """Otherwise each call would leave a session behind the lock, until the server is full."""
    adapter = server.open(kind)
    with server.locker.transaction():
        server.locker.execute("LOCK written")
        for _ in range(3):
            with server.when_waiting("relation", lambda: interrupt(adapter)), pytest.raises((Timeout, asyncio.CancelledError)):
                getattr(adapter, way)(lambda execute: execute(INSERT))
            adapter.loop.run_until_complete(asyncio.to_thread(wait_for, lambda: not server.waiting("relation"), LIMIT))
    assert adapter.run(lambda execute: execute("SELECT count(*) FROM written")) == 0


@pytest.mark.parametrize("kind", INTERRUPTIBLE)
def test_an_interrupted_commit_is_unknown(server: Server, kind: str) -> None:
    """PostgreSQL confirms a cancelled commit that waits for its standby."""
    adapter = server.open(kind)
    with server.without_standby():
        with server.when_waiting("SyncRep", lambda: interrupt(adapter)), pytest.raises((UnknownCommitError, asyncio.CancelledError)) as caught:
            adapter.run(lambda execute: execute(INSERT))
        adapter.loop.run_until_complete(asyncio.to_thread(wait_for, lambda: not server.waiting("SyncRep"), LIMIT))
    assert adapter.calls == 1 and (kind not in ASYNC or isinstance(caught.value.__cause__, UnknownCommitError))


@pytest.mark.parametrize("kind", ["psycopg", "async_psycopg"])
@pytest.mark.parametrize("method", ["cancel", "cancel_safe"])
def test_a_commit_is_unknown_after_a_cancel_request(server: Server, kind: str, method: str) -> None:
    adapter = server.open(kind)

    def cancel() -> None:
        result = getattr(adapter.handle, method)()
        if asyncio.iscoroutine(result):
            asyncio.run_coroutine_threadsafe(result, adapter.loop)

    def insert_in_autocommit_mode(execute: Any) -> None:
        adapter.awaited(adapter.handle.set_autocommit(True))
        execute(INSERT)

    with server.without_standby():
        with server.when_waiting("SyncRep", cancel), pytest.raises(UnknownCommitError):
            adapter.run(lambda execute: execute(INSERT))
        adapter.loop.run_until_complete(asyncio.sleep(0.1))
        with server.when_waiting("SyncRep", cancel), pytest.raises(psycopg.errors.TransactionResolutionUnknown) as caught:
            adapter.run_without_helper(insert_in_autocommit_mode)
        adapter.loop.run_until_complete(asyncio.sleep(0.1))
    assert not is_retryable(caught.value)
    assert adapter.run(lambda execute: execute("SELECT 1")) == 1
