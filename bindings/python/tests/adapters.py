"""Every adapter with one interface: `run(work)` calls `work(execute)` in `run_transaction`, and `execute` returns the first value of a statement."""

from __future__ import annotations

import asyncio
import contextlib
import uuid
from collections.abc import Callable, Iterator
from typing import Any

import pytest

from libpatroni import AsyncMonitor, Monitor, run_async_transaction, run_transaction

django = pytest.importorskip("django")
sqlalchemy = pytest.importorskip("sqlalchemy")
for module in ("psycopg_pool", "psycopg2", "asyncpg"):
    pytest.importorskip(module)

from django.conf import settings
from django.db import connections
from django.db.utils import ConnectionHandler
from sqlalchemy.ext.asyncio import async_sessionmaker, create_async_engine
from sqlalchemy.orm import sessionmaker
from sqlalchemy.util import await_only, greenlet_spawn

from libpatroni.asyncpg import create_pool
from libpatroni.psycopg_pool import AsyncConnectionPool, ConnectionPool
from libpatroni.sqlalchemy import follow

SYNC = ["psycopg", "engine+psycopg", "engine+psycopg2", "session+psycopg", "django", "django+pool"]
ASYNC = ["async_psycopg", "asyncpg", "async_engine+psycopg", "async_engine+asyncpg", "async_session+asyncpg"]
KINDS = SYNC + ASYNC


class Adapter:
    """Use it in one thread. `database` is the first argument of `run_transaction`, and `handle` is the last argument of its function."""

    def __init__(self, kind: str, source: str, patctl: str | None = None, *, dbname: str = "postgres", **select: Any) -> None:
        self._dbname = dbname
        self._login = f"postgres:super-pass@:1/{dbname}"  # The port is ignored.
        self.family, _, self.variant = kind.partition("+")
        self.is_async = kind in ASYNC
        self.loop = asyncio.new_event_loop()
        self.monitor: Any = (AsyncMonitor if self.is_async else Monitor)(source, program=patctl)
        self.handle: Any = None
        self.engine: Any = None
        self.calls = 0
        self._cleanup = contextlib.ExitStack()
        with contextlib.ExitStack() as on_error:
            on_error.callback(self.close)
            self.database = self.loop.run_until_complete(self._open_async(select)) if self.is_async else self._open(select)
            on_error.pop_all()

    def run(self, work: Callable[[Callable[[str], Any]], Any], **options: Any) -> Any:
        def call(handle: Any) -> Any:
            self.handle = handle
            self.calls += 1
            return work(self.execute)

        self.calls = 0
        if self.is_async:
            return self._complete(run_async_transaction(self.database, lambda handle: greenlet_spawn(call, handle), **options))
        return run_transaction(self.database, call, **options)

    def run_without_helper(self, work: Callable[[Callable[[str], Any]], Any]) -> Any:
        """Like `run`, in the usual transaction block of the driver or framework."""
        def call() -> Any:
            with contextlib.ExitStack() as stack:
                if self.family == "django":
                    stack.enter_context(django.db.transaction.atomic(using=self.database.alias))
                    self.handle = self.database
                elif self.family == "asyncpg":
                    self.handle = stack.enter_context(self._entered(self.database.acquire()))
                    stack.enter_context(self._entered(self.handle.transaction()))
                else:
                    self.handle = stack.enter_context(self._entered(self.database.begin() if self.engine else self.database.connection()))
                return work(self.execute)

        return self._complete(greenlet_spawn(call)) if self.is_async else call()

    def _complete(self, call: Any) -> Any:
        self.task = self.loop.create_task(call)
        return self.loop.run_until_complete(self.task)

    def execute(self, statement: str) -> Any:
        if self.family == "asyncpg":
            return await_only(self.handle.fetchval(statement))
        if self.family == "django":
            with self.handle.cursor() as cursor:
                cursor.execute(statement)
                return cursor.fetchone()[0] if cursor.description else None
        if self.engine:
            result = self.awaited(self.handle.execute(sqlalchemy.text(statement)))
            return result.scalar() if getattr(result, "returns_rows", True) else None
        cursor = self.awaited(self.handle.execute(statement))
        return self.awaited(cursor.fetchone())[0] if cursor.description else None

    def awaited(self, result: Any) -> Any:
        return await_only(result) if self.is_async else result

    def savepoint(self) -> contextlib.AbstractContextManager[Any]:
        if self.family == "django":
            return django.db.transaction.atomic(using=self.handle.alias)
        return self._entered(self.handle.begin_nested() if self.engine else self.handle.transaction())

    @contextlib.contextmanager
    def _entered(self, block: Any) -> Iterator[Any]:
        if not self.is_async:
            with block as value:
                yield value
            return
        value = await_only(block.__aenter__())
        try:
            yield value
        except BaseException as error:
            await_only(block.__aexit__(type(error), error, error.__traceback__))
            raise
        await_only(block.__aexit__(None, None, None))

    def close(self) -> None:
        self._cleanup.close()
        self.monitor._end()
        self.loop.close()

    def _open(self, select: dict[str, Any]) -> Any:
        if self.family == "psycopg":
            pool = ConnectionPool(self.monitor, f"postgresql://{self._login}", select=select, min_size=2, open=True)
            return self._cleanup.enter_context(pool)
        if self.family == "django":
            return self._open_django(select)
        self.engine = sqlalchemy.create_engine(f"postgresql+{self.variant}://{self._login}")
        follow(self.engine, self.monitor, **select)
        self._cleanup.callback(self.engine.dispose)
        return self.engine if self.family == "engine" else sessionmaker(self.engine)

    def _open_django(self, select: dict[str, Any]) -> Any:
        configure_django()
        alias = uuid.uuid4().hex
        database = {"ENGINE": "libpatroni.django", "NAME": self._dbname, "USER": "postgres", "PASSWORD": "super-pass", "PORT": 1,
                    "PATRONI": {"select": select}, "OPTIONS": {"pool": {"min_size": 2}} if self.variant else {}, "CONN_HEALTH_CHECKS": True}
        connections[alias] = connection = ConnectionHandler({"default": {}, alias: database})[alias]
        connection.monitor = self.monitor
        self._cleanup.callback(connection.close_pool)
        self._cleanup.callback(connection.close)
        return connection

    async def _open_async(self, select: dict[str, Any]) -> Any:
        if self.family == "asyncpg":
            database = await create_pool(self.monitor, f"postgresql://postgres:super-pass@/{self._dbname}", port=1, select=select, min_size=2)
        elif self.family == "async_psycopg":
            database = AsyncConnectionPool(self.monitor, f"postgresql://{self._login}", select=select, min_size=2, open=False)
            await database.open()
        else:
            self.engine = create_async_engine(f"postgresql+{self.variant}://{self._login}")
            follow(self.engine, self.monitor, **select)
            database = self.engine if self.family == "async_engine" else async_sessionmaker(self.engine)
        self._cleanup.callback(lambda: self.loop.run_until_complete(self.engine.dispose() if self.engine else database.close()))
        return database


def configure_django() -> None:
    if not settings.configured:
        settings.configure()
        django.setup()
