"""The one lab with hosts that a process can have at a time, and its directory."""

import contextlib
import pathlib
import shutil
import tempfile

from lab.workspace import ends_of_logs

LOG_LINES = 20  # The directory has the rest.


class CurrentLab:
    def __init__(self, keeps_logs):
        self.folder = None
        self.has_failed = False  # Its directory is kept then, and the next test gets a new lab.
        self._keeps_logs = keeps_logs
        self._running = contextlib.ExitStack()
        self._started_with = self._value = None

    def use(self, start, *arguments):
        """Returns the value of the context manager `start(directory, *arguments)`. Successive tests with equal arguments share it."""
        if self.has_failed or self._started_with != (start, arguments):
            self.end()
            self.folder = pathlib.Path(tempfile.mkdtemp(prefix="lab-hosts-"))
            self._value = self._running.enter_context(start(self.folder, *arguments))
            self._started_with = (start, arguments)
        return self._value

    def logs(self):
        if not self.folder:
            return ""
        files = sorted(self.folder.glob("**/var/log/*/patroni.log"))
        return f"{ends_of_logs(files, LOG_LINES)}\nAll logs are kept in {self.folder}"

    def end(self):
        self._started_with = None
        try:
            self._running.close()
        finally:
            self.release_folder()

    def release_folder(self):
        if self.folder and (self.has_failed or self._keeps_logs):
            print(f"kept: {self.folder}")
        elif self.folder:
            shutil.rmtree(self.folder, ignore_errors=True)
        self.folder, self.has_failed = None, False
