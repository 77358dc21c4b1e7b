"""What happened in a run, in order."""

import textwrap
import threading
import time


class Timeline:
    """The file also has the complete outputs, and the clock times that the logs of the hosts use."""

    def __init__(self, path):
        self.begin = time.time()
        self._path = path
        self._last = {}
        self._lock = threading.Lock()

    def line(self, at, text):
        return f"{at - self.begin:6.1f} s  {text}"

    def add(self, text, details=""):
        with self._lock, open(self._path, "a") as file:
            now = time.time()
            file.write(f"{now:.1f} {self.line(now, text)}\n{textwrap.indent(details, ' ' * 12 + '| ')}")
            print(self.line(now, text), flush=True)

    def add_if_changed(self, subject, text, details=""):
        if self._last.get(subject) != text:
            self._last[subject] = text
            self.add(f"{subject}: {text}", details)
