"""The threads of this package sleep on a pipe while they are idle, never on a lock or a queue.

Python lists each thread that waits for a lock, by an entry on its stack. The child of a fork in C, as under uWSGI, keeps that list. Its own
threads then overwrite the entry, and it crashes.
"""

from __future__ import annotations

import contextlib
import os
import selectors

from .errors import PatroniError
from .greenlets import halt_if_inherited, refuse_eventlet


class WakePipe:
    """Ends the sleep of one thread. Its owner must prevent `wake` during and after `close`.

    Raises PatroniError without free descriptors, and ConfigurationError under eventlet.
    """

    def __init__(self) -> None:
        refuse_eventlet()
        self._process = os.getpid()
        try:
            self.reader, self._writer = os.pipe()
        except OSError as error:
            raise PatroniError(f"the Monitor cannot create a pipe: {error.strerror}. Close files, or raise the limit with ulimit -n", "limit") from error
        for file in (self.reader, self._writer):
            os.set_blocking(file, False)

    def wake(self) -> None:
        """Ends the current or the next sleep."""
        with contextlib.suppress(BlockingIOError):
            os.write(self._writer, b"!")

    def sleep(self, seconds: float | None = None) -> None:
        """Never returns in a child process."""
        with selectors.PollSelector() as selector:
            selector.register(self.reader, selectors.EVENT_READ)
            is_woken = selector.select(seconds)
        halt_if_inherited(self._process)
        if is_woken:
            self.clear()

    def clear(self) -> None:
        """Called when `reader` is readable."""
        os.read(self.reader, 4096)

    def close(self) -> None:
        """Closes both ends."""
        os.close(self.reader)
        os.close(self._writer)
