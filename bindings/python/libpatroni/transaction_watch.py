"""Finds out whether the function of `run_transaction` has ended its transaction, from its statements and the state of the driver."""

from __future__ import annotations

from typing import Any

from .driver_state import is_asyncpg, is_closed, is_in_transaction
from .own_commit import has_commit


class TransactionWatch:
    """The adapter reports its calls of the driver. One look at the end is not enough, because the next statement can begin a new transaction.

    `can_bypass_adapter`: the function can reach a `commit` method of the driver that the adapter does not see.
    """

    def __init__(self, connection: Any, *, can_bypass_adapter: bool) -> None:
        #: The function has ended the transaction, or may have tried to.
        self.may_have_committed = False
        self._connection = connection
        self._can_bypass_adapter = can_bypass_adapter
        #: SQLAlchemy and Django begin with the first statement.
        self._has_begun = False
        #: The last call of the adapter has failed, which explains a closed connection.
        self._has_failed = False
        self._is_stopped = False

    def observe(self) -> None:
        """Called before each statement, and when the function has ended."""
        if self._is_stopped:
            return
        if is_in_transaction(self._connection):
            self._has_begun = True
        elif not is_closed(self._connection):
            self.may_have_committed |= self._has_begun
        elif not is_asyncpg(self._connection):  # The other drivers notice the end of a connection only within a call.
            self.on_lost_connection()

    def on_text(self, statements: object) -> None:
        """The state does not show a COMMIT whose response is lost, or one that begins the next transaction."""
        text = statements.decode(errors="replace") if isinstance(statements, bytes) else statements
        if isinstance(text, str) and not self._is_stopped:
            self.may_have_committed |= has_commit(text)

    def on_executed(self) -> None:
        """A statement has succeeded, so the transaction had begun."""
        self._has_begun, self._has_failed = True, False
        self.observe()

    def on_error(self) -> None:
        """A call of the adapter has failed."""
        self._has_failed = True
        self.observe()

    def on_lost_connection(self) -> None:
        """If no call of the adapter has failed, another call has. That may have been a commit."""
        if self._can_bypass_adapter and not self._has_failed and not self._is_stopped:
            self.may_have_committed = True

    def stop(self) -> None:
        """The framework itself is about to end the transaction."""
        self.observe()
        self._is_stopped = True
