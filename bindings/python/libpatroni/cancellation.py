"""What psycopg leaves undone when a statement is cancelled. asyncpg needs nothing, and a call of psycopg2 cannot be interrupted."""

from __future__ import annotations

import contextlib
import logging
from collections.abc import Iterator
from typing import Any

from .log import log

#: libpq's PQTRANS_ACTIVE.
ACTIVE = 1
#: Seconds for a cancel request, as in psycopg.
CANCEL_TIMEOUT = 5.0


def cancel_running_statement(connection: Any) -> bool:
    """Called when an exception has interrupted a call without asyncio. Returns whether a statement was running. The connection is then unusable.

    psycopg cancels only after KeyboardInterrupt, not after the timeout of gevent or of a signal handler. The server notices a closed socket
    only at the end of the statement, so the sessions behind a lock would fill it.
    """
    if not hasattr(connection, "pgconn") or connection.pgconn.transaction_status != ACTIVE:
        return False
    try:
        connection.cancel_safe(timeout=CANCEL_TIMEOUT)
    except Exception as error:  # noqa: BLE001  It must not hide the interruption.
        log(logging.WARNING, "cannot cancel an interrupted statement, so it may still be running: %s", error)
    return True


class CancelRequest:
    """Whether a cancel request can have reached a commit. If that commit was waiting for a standby, PostgreSQL confirms it anyway."""

    def __init__(self) -> None:
        self._is_pending = False
        self._is_call_running = False

    @contextlib.contextmanager
    def sending(self) -> Iterator[None]:
        """The context of the request."""
        self._is_pending = True
        try:
            yield
        finally:
            if not self._is_call_running:  # An idle session ignores the request.
                self._is_pending = False

    def on_call_started(self) -> None:
        self._is_call_running = True

    def on_call_failed(self) -> None:
        self._is_pending = self._is_call_running = False

    def on_call_succeeded(self, connection: Any) -> bool:
        """Returns whether the call has ended a transaction after a request."""
        is_in_doubt = self._is_pending and not connection.pgconn.transaction_status
        if is_in_doubt:
            self._is_pending = False
        self._is_call_running = False
        return is_in_doubt
