"""`run_transaction` with every adapter and a real PostgreSQL. A fake cluster plays the failovers."""

from __future__ import annotations

import asyncio
import contextlib
import pickle
import threading
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from adapters import ASYNC, KINDS, SYNC, Adapter, sqlalchemy
from conftest import REPOSITORY, wait_for
from faulty_relay import FaultyRelay
from test_identity import primary, psycopg  # noqa: F401  A fixture.

from libpatroni import (
    ConfigurationError,
    PatroniTimeout,
    RollbackError,
    UnknownCommitError,
    is_retryable,
    run_async_transaction,
    run_transaction,
)
from libpatroni.testing import FakeCluster
from libpatroni.write_permission import Moment

ROWS = [row.split()[:3] for row in (REPOSITORY / "conformance" / "sqlstates.txt").read_text().splitlines()[1:]]
INSERT = "INSERT INTO written VALUES (7) RETURNING n"
CONFLICT = "DO $$BEGIN RAISE serialization_failure; END$$"
TERMINATE = "SELECT pg_terminate_backend(pg_backend_pid())"
DJANGO = [kind for kind in KINDS if kind.startswith("django")]


class Written(sqlalchemy.orm.declarative_base()):
    __tablename__ = "written"
    n = sqlalchemy.Column(sqlalchemy.Integer, primary_key=True)
    note = sqlalchemy.Column(sqlalchemy.Text)


class Stage:
    """A cluster whose members are all the same server, behind a FaultyRelay."""

    def __init__(self, port: int, stack: contextlib.ExitStack) -> None:
        self._stack = stack
        self.direct = stack.enter_context(psycopg.connect(f"postgresql://postgres:super-pass@127.0.0.1:{port}/postgres", autocommit=True))
        self.direct.execute("CREATE TABLE IF NOT EXISTS written (n int, note text); DELETE FROM written")
        self.relay = stack.enter_context(contextlib.closing(FaultyRelay(port)))
        self.cluster = stack.enter_context(FakeCluster(address=("127.0.0.1", self.relay.port)))

    def open(self, kind: str, **select: Any) -> Adapter:
        return self._stack.enter_context(contextlib.closing(Adapter(kind, self.cluster.source, **select)))

    def take_rows(self) -> int:
        return self.direct.execute("DELETE FROM written").rowcount


@pytest.fixture
def stage(primary: Any) -> Iterator[Stage]:  # noqa: F811
    with contextlib.ExitStack() as stack:
        yield Stage(primary.postgres_port, stack)


@pytest.fixture(params=KINDS)
def adapter(request: Any, stage: Stage) -> Adapter:
    made = stage.open(request.param)
    made.run(lambda execute: execute("SELECT 1"))
    return made


def only(*kinds: str) -> Any:
    return pytest.mark.parametrize("adapter", kinds, indirect=True)


def insert(execute: Any) -> Any:
    return execute(INSERT)


def outcome(adapter: Adapter, work: Any = insert) -> str:
    try:
        assert adapter.run(work) == 7
    except UnknownCommitError as error:
        assert error.delivery == "may_have_been_sent" and error.__cause__
        assert not is_retryable(error, before_commit=True) and is_retryable(error, idempotent=True)
        return f"unknown after {adapter.calls}"
    except RollbackError as error:
        assert not is_retryable(error, idempotent=True)
        return f"rolled back after {adapter.calls}"
    except AssertionError:
        raise
    except Exception:  # noqa: BLE001  Each driver has its own.
        return f"failed after {adapter.calls}"
    return f"committed after {adapter.calls}"


def test_every_error_of_a_commit(stage: Stage, adapter: Adapter) -> None:
    outcomes = {"failed": "failed after 1", "conflict": "committed after 2", "rolled_back": "committed after 2", "unknown": "unknown after 1",
                "no_login": "unknown after 1", "read_only": "failed after 1"}  # The server is still the primary.
    # psycopg2 reports only the end of the connection, without the SQLSTATE of a FATAL error.
    if adapter.variant == "psycopg2":
        outcomes["rolled_back"] = outcomes["unknown"]
    found, expected = {}, {}
    for sqlstate, severity, meaning in ROWS:
        stage.relay.commit_error = (sqlstate, severity)
        found[sqlstate, severity] = (outcome(adapter), stage.take_rows())
        expected[sqlstate, severity] = (outcomes[meaning], int(outcomes[meaning].startswith("committed")))
    assert found == expected


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("sqlstate", [row[0] for row in ROWS if row[2] == "no_login"])
def test_a_refused_login_is_repeated(stage: Stage, kind: str, sqlstate: str) -> None:
    stage.relay.login_error = (sqlstate, "FATAL")
    assert (outcome(stage.open(kind)), stage.relay.login_error) == ("committed after 1", None)


@pytest.mark.parametrize("kind", KINDS)
def test_a_read_only_error_is_repeated_behind_a_pooler(stage: Stage, kind: str) -> None:
    """PgBouncer still reports the parameters of a primary after a demotion."""
    adapter = stage.open(kind, backend_port=stage.relay.port)
    adapter.run(lambda execute: execute("SELECT 1"))
    stage.relay.commit_error = ("25006", "ERROR")
    assert (outcome(adapter), stage.take_rows()) == ("committed after 2", 1)


@pytest.mark.parametrize(("command", "expected"), [(b"BEGIN", "committed"), (b"COMMIT", "unknown")])
def test_a_shutdown_right_after_a_command(stage: Stage, adapter: Adapter, command: bytes, expected: str) -> None:
    stage.relay.ends_after = command
    assert (outcome(adapter).split()[0], stage.take_rows(), stage.relay.ends_after) == (expected, 1, None)


def test_a_lost_response_is_not_repeated(stage: Stage, adapter: Adapter) -> None:
    """No new connection is possible either. That error must not hide the first one."""
    stage.relay.on_commit = stage.relay.close
    assert (outcome(adapter), stage.take_rows()) == ("unknown after 1", 1)


def test_a_commit_that_has_stopped_waiting_for_its_standby_is_unknown(stage: Stage, adapter: Adapter) -> None:
    def configure(change: str) -> None:
        stage.direct.execute(f"ALTER SYSTEM {change}")
        stage.direct.execute("SELECT pg_reload_conf()")

    def cancel() -> None:
        while not is_over.wait(0.01):
            stage.direct.execute("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'")

    is_over, canceller = threading.Event(), threading.Thread(target=cancel)
    configure("SET synchronous_standby_names = absent")
    canceller.start()
    try:
        wait_for(lambda: outcome(adapter) == "unknown after 1", 60)  # The setting takes effect a moment later.
    finally:
        is_over.set()
        canceller.join()
        configure("RESET synchronous_standby_names")
    assert outcome(adapter) == "committed after 1"


@pytest.mark.parametrize("statement", [CONFLICT, TERMINATE])
@pytest.mark.parametrize("has_savepoint", [False, True])
def test_a_certain_failure_is_repeated(stage: Stage, adapter: Adapter, statement: str, has_savepoint: bool) -> None:
    def work(execute: Any) -> Any:
        result = insert(execute)
        if adapter.calls < 3:
            with adapter.savepoint() if has_savepoint else contextlib.nullcontext():
                execute(statement)
        return result

    assert (outcome(adapter, work), stage.take_rows()) == ("committed after 3", 1)
    with pytest.raises(Exception) as caught:
        adapter.run(work, max_attempts=2)
    assert (adapter.calls, stage.take_rows(), is_retryable(caught.value)) == (2, 0, True)


@pytest.mark.parametrize("is_last_step", [False, True])
def test_a_failover_before_the_commit_is_repeated(stage: Stage, adapter: Adapter, is_last_step: bool) -> None:
    def work(execute: Any) -> Any:
        result = insert(execute)
        if adapter.calls == 1:
            stage.cluster.fail_over()
        return result if is_last_step else execute("SELECT 7")

    assert (outcome(adapter, work), stage.take_rows()) == ("committed after 2", 1)


@pytest.fixture
def end_permission(adapter: Adapter, monkeypatch: Any) -> Callable[[], None]:
    """Returns a function after which the Monitor is as after a freeze: the permission has ended, and its threads have not noticed that.
    The next selection renews it."""
    follower = adapter.monitor._follower
    monkeypatch.setattr(follower, "_check_permission", lambda _sleep: None)
    monkeypatch.setattr(follower._permission, "on_alive", lambda *_: None)
    return lambda: follower._permission._ends.update({("demo", None): Moment.now()})


def test_a_commit_without_permission_is_refused(stage: Stage, adapter: Adapter, end_permission: Any) -> None:
    def work(execute: Any) -> Any:
        result = insert(execute)
        if adapter.calls == 1:
            end_permission()
        return result

    with pytest.raises(Exception, match="libpatroni closed the connection") as caught:
        adapter.run(work, max_attempts=1)
    assert (is_retryable(caught.value), stage.take_rows()) == (True, 0)
    assert (outcome(adapter, work), stage.take_rows()) == ("committed after 2", 1)


def test_the_transaction_of_a_driver_needs_permission(stage: Stage, adapter: Adapter, end_permission: Any) -> None:
    with pytest.raises(Exception, match="libpatroni closed the connection"):
        adapter.run_without_helper(lambda execute: (insert(execute), end_permission()))
    assert stage.take_rows() == 0


@only("django")
def test_a_failover_during_the_login(stage: Stage, adapter: Adapter, monkeypatch: Any) -> None:
    """Without a pool, Django uses a new connection without a further check."""
    selector, servers = adapter.database._pool_selector, []
    admit = selector.admit

    def fail_over_first(guard: Any, *arguments: Any) -> None:
        servers.append(guard.selection.member.name)
        if len(servers) == 1:
            stage.cluster.fail_over()
        admit(guard, *arguments)

    adapter.database.close()
    monkeypatch.setattr(selector, "admit", fail_over_first)
    adapter.execute(INSERT)
    assert (servers, stage.take_rows()) == (["pg1", "pg2"], 1)


def test_a_statement_needs_permission(stage: Stage, adapter: Adapter, end_permission: Any) -> None:
    with pytest.raises(Exception, match=r"closed the connection|connection is closed"):
        adapter.run_without_helper(lambda execute: (insert(execute), end_permission(), execute("COMMIT")))
    assert stage.take_rows() == 0


def test_an_error_of_the_function_is_passed_on(stage: Stage, adapter: Adapter) -> None:
    """The rollback fails too."""
    def work(execute: Any) -> None:
        insert(execute)
        stage.cluster.fail_over()
        raise KeyError("connection is closed")

    with pytest.raises(KeyError):
        adapter.run(work)
    assert (adapter.calls, stage.take_rows()) == (1, 0)


def test_a_caught_error_is_no_success(stage: Stage, adapter: Adapter) -> None:
    def work(execute: Any, protection: Any = contextlib.nullcontext) -> Any:
        result = insert(execute)
        with contextlib.suppress(Exception), protection():
            execute("SELECT 1 / 0")
        return result

    assert (outcome(adapter, work), stage.take_rows()) == ("rolled back after 1", 0)
    assert (outcome(adapter, lambda execute: work(execute, adapter.savepoint)), stage.take_rows()) == ("committed after 1", 1)


@pytest.mark.parametrize("statement", [CONFLICT, TERMINATE])
def test_an_error_of_another_database_is_not_repeated(stage: Stage, adapter: Adapter, statement: str) -> None:
    other = stage.open("psycopg").database
    for connect in (other.connection, lambda: contextlib.nullcontext(stage.direct)):
        def work(execute: Any, connect: Any = connect) -> None:
            insert(execute)
            with connect() as connection:
                connection.execute(statement)

        assert outcome(adapter, work) == "failed after 1"


def test_an_inner_commit_is_not_repeated(stage: Stage) -> None:
    adapter = stage.open("psycopg")

    def work(execute: Any) -> None:
        run_transaction(adapter.database, lambda connection: connection.execute(INSERT))
        execute(CONFLICT)

    assert (outcome(adapter, work), stage.take_rows()) == ("failed after 1", 1)


@only("engine+psycopg")
def test_the_wait_for_a_primary_is_not_repeated(stage: Stage, adapter: Adapter, monkeypatch: Any) -> None:
    selections = []

    def select(**_: Any) -> None:
        selections.append(1)
        raise PatroniTimeout("no primary", "timeout")

    stage.cluster.fail_over()
    monkeypatch.setattr(adapter.monitor, "select", select)
    assert (outcome(adapter), selections) == ("failed after 0", [1])


@only(*ASYNC)
@pytest.mark.parametrize("moment", ["work", "commit"])
def test_a_cancelled_call_is_not_repeated(stage: Stage, adapter: Adapter, moment: str) -> None:
    from sqlalchemy.util import greenlet_spawn

    async def work(handle: Any) -> None:
        adapter.handle = handle
        await greenlet_spawn(insert, adapter.execute)
        if moment == "work":
            stage.cluster.fail_over()
            task.cancel()
            await asyncio.sleep(60)

    async def call() -> Any:
        with pytest.raises(asyncio.CancelledError) as caught:
            await run_async_transaction(adapter.database, work)
        return caught.value.__cause__

    def cancel() -> None:
        is_cancelled = threading.Event()
        adapter.loop.call_soon_threadsafe(lambda: (task.cancel(), is_cancelled.set()))
        is_cancelled.wait()

    stage.relay.on_commit = cancel
    task = adapter.loop.create_task(call())
    cause = adapter.loop.run_until_complete(task)
    stage.relay.on_commit = None
    assert (isinstance(cause, UnknownCommitError), stage.take_rows()) == ((True, 1) if moment == "commit" else (False, 0))
    assert outcome(adapter) == "committed after 1"


@only("async_psycopg", "asyncpg")
def test_an_error_that_replaces_a_cancellation_is_not_repeated(adapter: Adapter) -> None:
    calls = []

    async def work(connection: Any) -> None:
        calls.append(1)
        try:
            asyncio.current_task().cancel()
            await asyncio.sleep(60)
        finally:
            await connection.execute(TERMINATE)

    with pytest.raises(Exception) as caught:
        adapter.loop.run_until_complete(run_async_transaction(adapter.database, work))
    assert (calls, is_retryable(caught.value)) == ([1], True)


@only("asyncpg")
def test_a_prepared_statement_of_asyncpg(stage: Stage, adapter: Adapter) -> None:
    def work(execute: Any) -> Any:
        if adapter.calls < 3:
            adapter.awaited(adapter.awaited(adapter.handle.prepare([CONFLICT, TERMINATE][adapter.calls - 1])).fetch())
        return insert(execute)

    assert (outcome(adapter, work), stage.take_rows()) == ("committed after 3", 1)


@only("asyncpg")
def test_a_failed_reset_does_not_hide_the_commit(stage: Stage, adapter: Adapter, monkeypatch: Any) -> None:
    monkeypatch.setattr("libpatroni.asyncpg.Connection.get_reset_query", lambda _: TERMINATE)
    assert (outcome(adapter), stage.take_rows()) == ("committed after 1", 1)


@only("psycopg", "async_psycopg")
def test_the_rollback_of_psycopg_is_no_success(stage: Stage, adapter: Adapter) -> None:
    def work(execute: Any) -> None:
        insert(execute)
        raise psycopg.Rollback

    with pytest.raises(psycopg.Rollback):
        adapter.run(work)
    assert stage.take_rows() == 0


@only("psycopg", "engine+psycopg", "engine+psycopg2", "session+psycopg", "async_session+asyncpg", *DJANGO)
def test_the_function_cannot_commit(stage: Stage, adapter: Adapter) -> None:
    assert outcome(adapter, lambda execute: (insert(execute), adapter.awaited(adapter.handle.commit()))) == "failed after 1"
    assert (outcome(adapter), stage.take_rows()) == ("committed after 1", 1)


def test_a_statement_has_ended_the_transaction(stage: Stage, adapter: Adapter) -> None:
    for statements, rows in [(["ROLLBACK"], 0), (["COMMIT"], 1), (["COMMIT", CONFLICT], 1), (["COMMIT", TERMINATE], 1), (["COMMIT", "BEGIN", CONFLICT], 1),
                             (["COMMIT AND CHAIN"], 1), (["COMMIT AND CHAIN", CONFLICT], 1)]:
        with pytest.raises(UnknownCommitError, match="COMMIT or ROLLBACK"):
            adapter.run(lambda execute, statements=statements: [execute(one) for one in (INSERT, *statements)])
        assert (adapter.calls, stage.take_rows()) == (1, rows), statements
    assert outcome(adapter) == "committed after 1"


def test_a_commit_statement_without_a_response_is_not_repeated(stage: Stage, adapter: Adapter) -> None:
    stage.relay.ends_after = b"COMMIT"
    assert (outcome(adapter, lambda execute: (insert(execute), execute("COMMIT"))), stage.take_rows()) == ("unknown after 1", 1)


@only("psycopg", "engine+psycopg", "engine+psycopg2", *DJANGO)
def test_the_first_statement_has_committed(stage: Stage, adapter: Adapter) -> None:
    assert (outcome(adapter, lambda execute: (execute(f"{INSERT}; COMMIT"), execute(CONFLICT))), stage.take_rows()) == ("unknown after 1", 1)


@only(*(kind for kind in KINDS if "+" in kind or kind == "django"))
@pytest.mark.parametrize("is_response_lost", [False, True])
def test_a_commit_of_the_driver_is_not_repeated(stage: Stage, adapter: Adapter, is_response_lost: bool) -> None:
    """The frameworks hand out the connection of their driver."""
    def work(execute: Any) -> None:
        insert(execute)
        connection = adapter.awaited(adapter.handle.connection()) if "session" in adapter.family else adapter.handle
        stage.relay.commit_error = ("", "") if is_response_lost else None
        getattr(connection, "sync_connection", connection).connection.commit()
        execute(CONFLICT)

    assert (outcome(adapter, work), stage.take_rows()) == ("unknown after 1", 1)


def test_the_own_commit_of_an_inner_function_is_not_repeated(stage: Stage) -> None:
    adapter = stage.open("psycopg")

    def work(execute: Any) -> None:
        with pytest.raises(UnknownCommitError):
            run_transaction(adapter.database, lambda connection: connection.execute(f"{INSERT}; COMMIT"))
        execute(CONFLICT)

    assert (outcome(adapter, work), stage.take_rows()) == ("failed after 1", 1)


@only("session+psycopg", "async_session+asyncpg")
def test_the_rollback_of_a_failed_flush_is_repeated(stage: Stage, adapter: Adapter) -> None:
    def work(execute: Any) -> int:
        execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ")
        written = adapter.awaited(adapter.handle.get(Written, 7))
        if adapter.calls == 1:
            stage.direct.execute("UPDATE written SET note = 'other'")
        written.note = "new"
        adapter.awaited(adapter.handle.flush())
        return 7

    stage.direct.execute(INSERT)
    assert outcome(adapter, work) == "committed after 2"


@only("engine+psycopg", "engine+psycopg2", "async_engine+psycopg", "async_engine+asyncpg")
def test_an_engine_in_autocommit_mode_is_refused(stage: Stage, adapter: Adapter) -> None:
    adapter.database = adapter.engine.execution_options(isolation_level="AUTOCOMMIT")
    with pytest.raises(TypeError, match="AUTOCOMMIT"):
        adapter.run(insert)
    adapter.database = adapter.engine
    assert (outcome(adapter), stage.take_rows()) == ("committed after 1", 1)


@only("session+psycopg", *DJANGO)
def test_a_failed_hook_is_not_repeated(stage: Stage, adapter: Adapter) -> None:
    def hook(*_: Any) -> None:
        if adapter.engine:
            stage.direct.execute(CONFLICT)
        adapter.execute(CONFLICT)

    def work(execute: Any) -> None:
        insert(execute)
        if adapter.engine:
            sqlalchemy.event.listen(adapter.handle, "after_commit", hook)
        else:
            adapter.handle.on_commit(hook)

    with pytest.raises(Exception, match="serialization_failure") as caught:
        adapter.run(work)
    assert (adapter.calls, stage.take_rows(), is_retryable(caught.value, idempotent=True)) == (1, 1, False)


@only("session+psycopg")
def test_the_last_flush_is_before_the_commit(stage: Stage, adapter: Adapter) -> None:
    def work(_: Any) -> int:
        adapter.handle.add(Written(n=7))
        if adapter.calls == 1:
            stage.cluster.fail_over()
        return 7

    assert (outcome(adapter, work), stage.take_rows()) == ("committed after 2", 1)


@only("session+psycopg", "async_session+asyncpg")
def test_a_returned_object_can_be_read(adapter: Adapter) -> None:
    written = adapter.run(lambda _: adapter.awaited(adapter.handle.merge(Written(n=7, note="new"))))
    assert (written.n, written.note) == (7, "new")


@only("session+psycopg", "async_session+asyncpg")
@pytest.mark.parametrize(("way", "expected"), [
    ("add", ("failed after 1", "old")), ("merge", ("committed after 2", "new")), ("add, then change", ("committed after 2", "new"))])
def test_the_change_of_a_detached_object_is_not_lost(stage: Stage, adapter: Adapter, way: str, expected: tuple[str, str]) -> None:
    """A rollback discards the changes of the objects in its session. A repetition would then commit nothing."""
    stage.direct.execute("INSERT INTO written VALUES (7, 'old')")
    written = Written(n=7, note="old")
    sqlalchemy.orm.make_transient_to_detached(written)
    if way != "add, then change":
        written.note = "new"

    def work(execute: Any) -> Any:
        if way == "merge":
            adapter.awaited(adapter.handle.merge(written))
        else:
            adapter.handle.add(written)
        if way == "add, then change":
            written.note = "new"
        adapter.awaited(adapter.handle.flush())
        return execute(CONFLICT if adapter.calls == 1 else "SELECT 7")

    assert (outcome(adapter, work), *stage.direct.execute("SELECT note FROM written").fetchone()) == expected


@only("session+psycopg")
def test_a_session_with_a_second_engine_is_refused(stage: Stage, adapter: Adapter) -> None:
    other = stage.open("engine+psycopg").engine
    with pytest.raises(TypeError, match="two engines"):
        adapter.run(lambda _: adapter.handle.execute(sqlalchemy.text(INSERT), bind_arguments={"bind": other}))
    assert stage.take_rows() == 0


@only("session+psycopg", *DJANGO)
def test_nothing_is_repeated_in_an_outer_transaction(stage: Stage, adapter: Adapter) -> None:
    from django.db import transaction

    with adapter.engine.begin() if adapter.engine else transaction.atomic(using=adapter.database.alias) as outer:
        if adapter.engine:
            adapter.database.configure(bind=outer, join_transaction_mode="create_savepoint")
        assert outcome(adapter) == "committed after 1"
        assert outcome(adapter, lambda execute: (insert(execute), execute(CONFLICT))) == "failed after 1"
        assert stage.take_rows() == 0
    assert stage.take_rows() == 1


@only(*DJANGO)
def test_the_outermost_call_of_django_repeats(stage: Stage, adapter: Adapter) -> None:
    def work(execute: Any) -> Any:
        run_transaction(adapter.database, lambda _: insert(execute))
        return run_transaction(adapter.database, lambda _: execute(CONFLICT if adapter.calls == 1 else "SELECT 7"))

    assert (outcome(adapter, work), stage.take_rows()) == ("committed after 2", 1)
    assert outcome(adapter, lambda execute: (insert(execute), adapter.handle.set_rollback(True))) == "rolled back after 1"


@only(*DJANGO)
def test_the_error_of_atomic_shows_an_unknown_commit(stage: Stage, adapter: Adapter) -> None:
    from django.db import OperationalError, transaction

    stage.relay.on_commit = stage.relay.close
    with pytest.raises(OperationalError) as caught, transaction.atomic(using=adapter.database.alias):
        insert(adapter.execute)
    assert (is_retryable(caught.value), stage.take_rows()) == (False, 1)


@only(*SYNC[:2])
def test_an_error_can_be_pickled(adapter: Adapter) -> None:
    with pytest.raises(Exception) as caught:
        adapter.run(lambda execute: execute(CONFLICT), max_attempts=1)
    assert is_retryable(pickle.loads(pickle.dumps(caught.value)))


def test_wrong_arguments(stage: Stage) -> None:
    async def work(_: Any) -> None:
        pass

    pool, engine = stage.open("psycopg").database, stage.open("engine+psycopg").engine
    with pytest.raises(ConfigurationError, match="max_attempts"):
        run_transaction(pool, print, max_attempts=0)
    with pytest.raises(TypeError, match="run_async_transaction"):
        run_transaction(pool, work)
    with pytest.raises(TypeError, match="needs an async pool"):
        asyncio.run(run_async_transaction(engine, work))
    with engine.connect() as connection, pytest.raises(TypeError, match="needs a ConnectionPool"):
        run_transaction(connection, print)
    plain = sqlalchemy.create_engine(engine.url.set(host="127.0.0.1", port=stage.relay.port), poolclass=sqlalchemy.NullPool)
    with pytest.raises(TypeError, match="does not follow"):
        run_transaction(plain, print)
