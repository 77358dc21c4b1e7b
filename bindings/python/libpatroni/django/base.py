"""Django loads `DatabaseWrapper` from this module."""

# Django has no type annotations, and the linters may run where it is not installed.
# mypy: disable-error-code="import-not-found,import-untyped,misc,untyped-decorator,unused-ignore"

from __future__ import annotations

import inspect
from collections.abc import Sequence
from types import TracebackType
from typing import Any

from django.core.exceptions import ImproperlyConfigured
from django.db.backends.postgresql import base, client
from django.db.utils import DatabaseErrorWrapper
from django.utils.functional import cached_property
from django.views.decorators.debug import sensitive_variables

from ..errors import ConfigurationError
from ..guard import CONNECT_TIMEOUT, WAIT, Guard, check_arguments, connect_to_member
from ..model import Selection
from ..monitor import Monitor
from ..pool_selector import PoolSelector
from ..statement_errors import handle_error, is_in_transaction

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

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        guard, connection = self.wrapper.guard, self.wrapper.connection
        if guard and connection is not None and error is not None and isinstance(error, self.wrapper.Database.Error):
            if guard.is_cut:
                explained = self.wrapper.Database.OperationalError(guard.why_cut)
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


class DatabaseWrapper(base.DatabaseWrapper):
    """Connects to the selected member, and replaces a stale connection between requests."""

    client_class = DatabaseClient
    guard: Guard | None = None

    # Django's error reports show local variables. Those of functools.cached_property would include all settings.
    @cached_property
    @sensitive_variables()
    def monitor(self) -> Monitor:
        """The Monitor of this database."""
        arguments = dict(self.settings_dict.get("PATRONI") or {})
        select = arguments.pop("select", {})
        where = f'DATABASES["{self.alias}"]'
        if self.settings_dict["OPTIONS"].get("pool"):
            raise ImproperlyConfigured(f"{where}: the option pool would bypass the Monitor. Use CONN_MAX_AGE instead")
        try:
            inspect.signature(Monitor).bind(**arguments)
            monitor = _shared_monitor(arguments)
            check_arguments(monitor, select, is_async=False)
        except (TypeError, ConfigurationError) as error:
            raise ImproperlyConfigured(f'{where}["PATRONI"]: {error}') from error
        return monitor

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
        guard, connection = connect_to_member(
            self.monitor, self.select_member, self._selector.get("wait", WAIT),
            lambda selection: connect({"connect_timeout": CONNECT_TIMEOUT, **conn_params, **selection.parameters}),
            self._pool_selector.admit, self.Database.OperationalError)
        self.guard = guard
        return connection

    def is_usable(self) -> bool:
        return not self._is_stale() and bool(super().is_usable())

    def close_if_unusable_or_obsolete(self) -> None:
        """Django calls this before and after each request."""
        if self._is_stale() or self._has_forgotten_transaction():
            self.close()
        else:
            super().close_if_unusable_or_obsolete()

    @cached_property
    def _pool_selector(self) -> PoolSelector:
        key = (self.monitor, self.alias, repr(sorted(self._selector.items())))
        return _pool_selectors.setdefault(key, PoolSelector(self.monitor, self._selector))

    @property
    def _selector(self) -> dict[str, Any]:
        return dict(self.settings_dict["PATRONI"].get("select", {}))

    def _is_stale(self) -> bool:
        return self.connection is not None and self.guard is not None and (bool(self.connection.closed) or not self.guard.is_current)

    def _has_forgotten_transaction(self) -> bool:
        """Django does not notice a BEGIN that was sent as a statement. The next request would write in that transaction."""
        return self.connection is not None and self.autocommit and not self.in_atomic_block and is_in_transaction(self.connection)

    def _close(self) -> None:
        if not (self.guard and self.guard.is_inherited):  # After a fork, the session belongs to the parent.
            super()._close()
