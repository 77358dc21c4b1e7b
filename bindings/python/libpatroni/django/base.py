"""Django loads `DatabaseWrapper` from this module."""

# Django has no type annotations, and the linters may run where it is not installed.
# mypy: disable-error-code="import-not-found,import-untyped,misc,untyped-decorator,unused-ignore"

from __future__ import annotations

import contextlib
import inspect
from collections.abc import Callable, Iterator, Sequence
from types import TracebackType
from typing import TYPE_CHECKING, Any

from django.core.exceptions import ImproperlyConfigured
from django.db import transaction
from django.db.backends.base.base import NO_DB_ALIAS
from django.db.backends.postgresql import base, client, creation
from django.db.utils import DatabaseErrorWrapper
from django.utils.functional import cached_property
from django.views.decorators.debug import sensitive_variables

from ..attempt import Attempt
from ..base import may_use_pooler
from ..cancellation import cancel_running_statement
from ..driver_state import is_in_transaction
from ..errors import ConfigurationError, RollbackError
from ..guard import CONNECT_TIMEOUT, WAIT, Guard, check_arguments, connect_to_member
from ..model import Selection
from ..monitor import Monitor
from ..pool_selector import PoolSelector
from ..statement_errors import cut_error, handle_error
from .pools import close_pools, shared_pool

if TYPE_CHECKING:
    from ..psycopg_pool import ConnectionPool

#: By their arguments. Django has one DatabaseWrapper for each thread and database.
_monitors: dict[str, Monitor] = {}
#: By Monitor, alias and arguments. All threads are one pool, so a new thread must not use the successor of a forgotten cluster.
_pool_selectors: dict[tuple[Monitor, str, str], PoolSelector] = {}


def _shared_monitor(arguments: dict[str, Any]) -> Monitor:
    key = repr(sorted(arguments.items()))
    if key not in _monitors:  # Without a lock, which another thread could hold during a fork.
        made = Monitor(**arguments)
        if _monitors.setdefault(key, made) is not made:
            made.close()
    return _monitors[key]


class ReportingErrorWrapper(DatabaseErrorWrapper):
    """Django runs each statement, fetch and commit within this context."""

    def __enter__(self) -> None:
        if self.wrapper.guard and self.wrapper.connection is not None:
            self.wrapper.guard._before_statement()

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        guard, connection = self.wrapper.guard, self.wrapper.connection
        if guard and error is not None:
            guard._after_error()
        is_reported = hasattr(connection, "guard")  # A connection of the pool does that itself.
        if guard and connection is not None and not is_reported and error is not None:
            if not isinstance(error, self.wrapper.Database.Error):
                cancel_running_statement(connection)
            elif guard.is_cut:
                explained = cut_error(guard, self.wrapper.Database.OperationalError)
                explained.__cause__ = error
                kind, error = type(explained), explained
            else:
                handle_error(guard, error, connection)
        super().__exit__(kind, error, trace)


class DatabaseClient(client.DatabaseClient):
    """`manage.py dbshell`."""

    @classmethod
    def settings_to_cmd_args_env(cls, settings_dict: dict[str, Any], parameters: Sequence[str]) -> tuple[list[str], dict[str, str]]:
        arguments, variables = super().settings_to_cmd_args_env(settings_dict, parameters)
        return arguments, {**(variables or {}), "PGHOSTADDR": settings_dict.get("HOSTADDR", "")}  # It takes precedence over the host.

    def runshell(self, parameters: Sequence[str]) -> None:
        selection = self.connection.select_member()
        self.connection.settings_dict.update(HOST=selection.host, PORT=selection.port, HOSTADDR=selection.ip or "")
        super().runshell(parameters)


class DatabaseCreation(creation.DatabaseCreation):
    """The database of the test runner."""

    def _destroy_test_db(self, test_database_name: str, verbosity: int) -> None:
        close_pools(lambda key: key.database == test_database_name)  # Django does not close the pool of a mirror.
        super()._destroy_test_db(test_database_name, verbosity)


class DatabaseWrapper(base.DatabaseWrapper):
    """Connects to the selected member, and replaces a stale connection between requests."""

    client_class = DatabaseClient
    creation_class = DatabaseCreation
    guard: Guard | None = None

    def __init__(self, settings_dict: dict[str, Any], *args: Any, **kwargs: Any) -> None:
        super().__init__(settings_dict, *args, **kwargs)
        # Django prepares no statements by default. But the cursor of `iterator` outlives its transaction, and with that its session.
        if may_use_pooler(self._selector):
            settings_dict.setdefault("DISABLE_SERVER_SIDE_CURSORS", True)

    # Django's error reports show local variables. Those of functools.cached_property would include all settings.
    @cached_property
    @sensitive_variables()
    def monitor(self) -> Monitor:
        """The Monitor of this database."""
        arguments = dict(self.settings_dict.get("PATRONI") or {})
        select = arguments.pop("select", {})
        where = f'DATABASES["{self.alias}"]'
        try:
            inspect.signature(Monitor).bind(**arguments)
            monitor = _shared_monitor(arguments)
            check_arguments(monitor, select, is_async=False)
        except (TypeError, ConfigurationError) as error:
            raise ImproperlyConfigured(f'{where}["PATRONI"]: {error}') from error
        return monitor

    @property
    def pool(self) -> ConnectionPool | None:
        """Like in Django, but the pool follows the cluster."""
        if self.alias == NO_DB_ALIAS or not self.settings_dict["OPTIONS"].get("pool"):
            return None
        return shared_pool(self.alias, self.settings_dict["NAME"], self._create_pool)

    def close_pool(self) -> None:
        close_pools(lambda key: key.alias == self.alias)

    @cached_property
    def wrap_database_errors(self) -> ReportingErrorWrapper:
        return ReportingErrorWrapper(self)

    def select_member(self, wait: float = WAIT) -> Selection:
        """Returns the member for a new connection."""
        selector: PoolSelector = self._pool_selector
        return selector.select(wait)

    def get_new_connection(self, conn_params: dict[str, Any]) -> Any:
        connect = super().get_new_connection
        self.guard = None
        if self.pool:
            connection = connect(conn_params)
            self.guard = connection.guard
            return connection
        guard, connection = connect_to_member(
            self.monitor, self.select_member, self._selector.get("wait", WAIT),
            lambda selection: connect({"connect_timeout": CONNECT_TIMEOUT, **conn_params, **selection.parameters}),
            self._pool_selector.admit, self.Database.OperationalError)
        self.guard = guard
        return connection

    def set_autocommit(self, autocommit: bool, *args: Any, **kwargs: Any) -> None:
        """`atomic` calls this after it has closed a lost connection. Django would connect again, and an error of that attempt would hide
        that the outcome of a commit is unknown."""
        if self.connection is None and autocommit and self.settings_dict["AUTOCOMMIT"] and not self.in_atomic_block:
            self.autocommit = True
        else:
            super().set_autocommit(autocommit, *args, **kwargs)

    def is_usable(self) -> bool:
        return not self._is_stale() and bool(super().is_usable())

    def close_if_unusable_or_obsolete(self) -> None:
        """Django calls this before and after each request."""
        if self._is_stale() or self._has_forgotten_transaction():
            self.close()
        else:
            super().close_if_unusable_or_obsolete()

    @sensitive_variables()
    def _create_pool(self) -> ConnectionPool:
        where = f'DATABASES["{self.alias}"]'
        if self.settings_dict["CONN_MAX_AGE"] != 0:
            raise ImproperlyConfigured(f"{where}: the option pool does not support persistent connections. Remove CONN_MAX_AGE")
        parameters = {**self.get_connection_params(), "autocommit": True}
        try:
            from ..psycopg_pool import ConnectionPool
        except ImportError as error:
            raise ImproperlyConfigured(f"{where}: the option pool needs psycopg-pool. Install libpatroni[psycopg]") from error
        given = self.settings_dict["OPTIONS"]["pool"]
        options = {"timeout": self._selector.get("wait", WAIT),
                   "check": ConnectionPool.check_connection if self.settings_dict["CONN_HEALTH_CHECKS"] else None,
                   **({} if given is True else given)}
        pool = ConnectionPool(self.monitor, kwargs=parameters, open=False, configure=self._configure_pooled, **options)
        pool.route.selector = self._pool_selector  # It outlives `close_pool`.
        return pool

    def _configure_pooled(self, connection: Any) -> None:
        """Runs in a thread of the pool. For `assume_role`, Django takes a cursor from the wrapper, which would wait for this same pool."""
        wrapper = type(self)(self.settings_dict, self.alias)
        wrapper.connection = connection
        wrapper._configure_connection(connection)

    @contextlib.contextmanager
    def _transaction_block(self, attempt: Attempt) -> Iterator[DatabaseWrapper]:
        self.validate_thread_sharing()  # `atomic` would use the connection of this thread.
        is_nested = self.in_atomic_block or not (self.settings_dict["AUTOCOMMIT"] if self.connection is None else self.autocommit)
        if not is_nested and self._is_stale():
            self.close()
        with transaction.atomic(using=self.alias):
            assert self.guard
            attempt.on_connected(self.guard, self.connection, is_nested=is_nested, can_bypass_adapter=True)
            if not is_nested:
                self.on_commit(attempt.after_commit)  # It precedes the callbacks of the program, which can fail.
            with self.execute_wrapper(self._report_statement):
                yield self
            if self.needs_rollback:
                raise RollbackError._after_caught_error()
            attempt.before_commit()
        attempt.after_commit()

    def _report_statement(self, execute: Callable[..., Any], sql: Any, parameters: Any, is_many: bool, context: Any) -> Any:
        if self.guard:
            self.guard._note_text(sql)
        result = execute(sql, parameters, is_many, context)
        if self.guard and not is_many:  # Without rows, psycopg2 sends nothing for `executemany`.
            self.guard._after_statement()
        return result

    @cached_property
    def _pool_selector(self) -> PoolSelector:
        key = (self.monitor, self.alias, repr(sorted(self._selector.items())))
        return _pool_selectors.setdefault(key, PoolSelector(self.monitor, self._selector))

    @property
    def _selector(self) -> dict[str, Any]:
        return dict((self.settings_dict.get("PATRONI") or {}).get("select", {}))

    def _is_stale(self) -> bool:
        return self.connection is not None and self.guard is not None and (bool(self.connection.closed) or not self.guard.is_current)

    def _has_forgotten_transaction(self) -> bool:
        """Django does not notice a BEGIN that was sent as a statement. The next request would write in that transaction."""
        return self.connection is not None and self.autocommit and not self.in_atomic_block and is_in_transaction(self.connection)

    def _close(self) -> None:
        if self.guard:
            self.guard._before_rollback()
        if not (self.guard and self.guard.is_inherited):  # After a fork, the session belongs to the parent.
            super()._close()
