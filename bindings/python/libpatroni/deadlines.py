"""Time limits for the first query of a connection, without a thread for each one."""

from __future__ import annotations

import contextlib
import math
import threading
import time
from collections.abc import Iterator

from .watched import Watched

CLOSED = "the Monitor was closed"


class Deadlines:
    """Cuts the socket when the time is over, which wakes every driver. A cancel request would wait for the same server. Thread-safe."""

    def __init__(self) -> None:
        self._lock = threading.RLock()
        #: The time, and the reason for the cut.
        self._pending: dict[Watched, tuple[float, str]] = {}
        self._is_closed = False

    @contextlib.contextmanager
    def limiting(self, watched: Watched, seconds: float, reason: str) -> Iterator[None]:
        """The connection is not cut for this reason after the context has ended."""
        try:
            with self._lock:
                self._pending[watched] = (time.monotonic() + seconds, reason)
                if self._is_closed:
                    watched.cut(CLOSED)
            yield
        finally:
            with self._lock:
                self._pending.pop(watched, None)

    def cut_overdue(self) -> float:
        """Returns the next deadline, on the monotonic clock."""
        with self._lock:
            now = time.monotonic()
            for watched, (deadline, reason) in list(self._pending.items()):
                if deadline <= now:
                    watched.cut(reason)
            return min((deadline for deadline, _ in self._pending.values() if deadline > now), default=math.inf)

    def close(self) -> None:
        """Called instead of further calls of `cut_overdue`."""
        with self._lock:
            self._is_closed = True
            for watched in list(self._pending):
                watched.cut(CLOSED)
