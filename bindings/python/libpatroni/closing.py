"""The end of a Monitor, and the threads that run until then."""

from __future__ import annotations

import os
import threading
from collections.abc import Callable

from .greenlets import halt_if_inherited
from .wake_pipe import WakePipe

#: Sleeps for these seconds, or until the Monitor is closed. Returns whether it is closed.
Sleep = Callable[[float], bool]


class Closing(threading.Event):
    """Is set when the Monitor is closed. In a child process, a wait or a sleep of the parent never returns."""

    def __init__(self) -> None:
        super().__init__()
        self._process = os.getpid()
        # RLock: the garbage collector may close the Monitor while this thread holds it.
        self._lock = threading.RLock()
        self._pipes: set[WakePipe] = set()

    def set(self) -> None:
        with self._lock:
            super().set()
            while self._pipes:
                self._pipes.pop().wake()

    def wait(self, timeout: float | None = None) -> bool:
        """Only for a moment, because it waits for a lock. See wake_pipe.py."""
        is_set = super().wait(timeout)
        halt_if_inherited(self._process)
        return is_set

    def start_thread(self, name: str, work: Callable[[Sleep], None]) -> threading.Thread:
        """Join the thread, or keep no reference. After a fork in C, a child can crash when it frees a thread that has ended without a `join`."""
        pipe = WakePipe()

        def sleep(seconds: float) -> bool:
            if not self.is_set():
                pipe.sleep(seconds)
            return self.is_set()

        def run() -> None:
            try:
                work(sleep)
            finally:
                self._close(pipe)

        with self._lock:
            self._pipes.add(pipe)
        thread = threading.Thread(target=run, name=name, daemon=True)
        try:
            thread.start()
        except RuntimeError:  # The process can have no further thread.
            self._close(pipe)
            raise
        return thread

    def _close(self, pipe: WakePipe) -> None:
        with self._lock:
            self._pipes.discard(pipe)
        pipe.close()
