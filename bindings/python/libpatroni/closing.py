"""The end of a Monitor, and the threads that check its connections until then."""

from __future__ import annotations

import os
import selectors
import threading
from collections.abc import Callable

from .greenlets import halt_if_inherited

#: Sleeps for these seconds, or until the Monitor is closed. Returns whether it is closed.
Sleep = Callable[[float], bool]


class Closing(threading.Event):
    """Is set when the Monitor is closed. In a child process, a wait or a sleep of the parent never returns."""

    def __init__(self) -> None:
        super().__init__()
        self._process = os.getpid()
        # RLock: the garbage collector may close the Monitor while this thread holds it.
        self._lock = threading.RLock()
        self._wake_writers: set[int] = set()

    def set(self) -> None:
        with self._lock:
            super().set()
            while self._wake_writers:
                os.write(self._wake_writers.pop(), b"!")

    def wait(self, timeout: float | None = None) -> bool:
        is_set = super().wait(timeout)
        halt_if_inherited(self._process)
        return is_set

    def start_thread(self, name: str, check: Callable[[Sleep], None]) -> None:
        """Runs `check` in a thread that sleeps on a pipe.

        It must not rest in `wait`. Python lists each thread that waits for a lock by an entry on its stack. A child of a fork in C, as under
        uWSGI, keeps that list. Its own threads then overwrite the entry, and it crashes.
        """
        reader, writer = os.pipe()

        def sleep(seconds: float) -> bool:
            if not self.is_set():
                with selectors.PollSelector() as selector:
                    selector.register(reader, selectors.EVENT_READ)
                    selector.select(seconds)
            halt_if_inherited(self._process)
            return self.is_set()

        def close_pipe() -> None:
            with self._lock:
                self._wake_writers.discard(writer)
            os.close(reader)
            os.close(writer)

        def run() -> None:
            try:
                check(sleep)
            finally:
                close_pipe()

        with self._lock:
            self._wake_writers.add(writer)
        try:
            # Keep no reference. After a fork in C, a child can crash when it frees a thread that has ended without a `join`.
            threading.Thread(target=run, name=name, daemon=True).start()
        except RuntimeError:  # The process can have no further thread.
            close_pipe()
            raise
