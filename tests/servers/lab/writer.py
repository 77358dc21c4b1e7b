"""Writes continuously while servers are killed."""

import threading
import time


class Writer:
    """A context manager. Calls `put` with "1", "2", ... and records the acknowledged numbers. `failures` are the exceptions."""

    def __init__(self, put, failures=OSError):
        self.put, self.failures = put, failures
        self.written = []
        self._end = threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)

    def __enter__(self):
        self._thread.start()
        return self

    def __exit__(self, *_):
        self._end.set()
        self._thread.join(60)

    def _run(self):
        count = 0
        while not self._end.is_set():
            count += 1
            try:
                self.put(str(count))
                self.written.append(count)
            except self.failures:
                time.sleep(0.1)  # It is unknown whether the number was written, so a watch may report it.
            time.sleep(0.01)
