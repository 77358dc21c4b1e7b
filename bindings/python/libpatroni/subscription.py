"""A queue of events for one reader."""

from __future__ import annotations

import threading
from collections import deque
from concurrent.futures import Future

from .fork import notice_fork
from .model import Event

#: If the queue is full, the oldest event is dropped. Each event has the complete state of its cluster.
MAX_EVENTS = 10_000


class Subscription:
    """Only one reader can wait for `next` at a time."""

    def __init__(self) -> None:
        self._lock = threading.RLock()
        self._events: deque[Event | None] = deque(maxlen=MAX_EVENTS)
        self._waiting: Future[Event | None] | None = None
        self._is_over = False

    def put(self, event: Event | None) -> None:
        """Adds an event. Does not wait."""
        with self._lock:
            waiting, self._waiting = self._waiting, None
            if waiting and waiting.set_running_or_notify_cancel():
                waiting.set_result(event)
            else:
                self._events.append(event)

    def end(self) -> None:
        """The reader gets the remaining events, then None."""
        with self._lock:
            self._is_over = True
            self.put(None)

    def forget_parent(self) -> None:
        """Called after a fork. A thread of the parent may have held the lock."""
        self._lock = threading.RLock()
        self._waiting = None
        self._events.clear()  # They would be outdated, without the events that follow them.
        self.end()

    def next(self) -> Future[Event | None]:
        """Returns the next event, or None at the end."""
        notice_fork()
        future: Future[Event | None] = Future()
        with self._lock:
            if self._events or self._is_over:
                future.set_result(self._events.popleft() if self._events else None)
            else:
                self._waiting = future
        return future
