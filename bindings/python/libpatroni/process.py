"""One run of `patctl follow` as a child process."""

from __future__ import annotations

import contextlib
import logging
import os
import signal
import subprocess
from collections.abc import Mapping, Sequence

from .channel import Stream
from .credentials import Credentials
from .errors import EXIT_USAGE, ConfigurationError, PatroniError
from .log import log
from .program import loader_error, start_error

#: Seconds to wait for the end of the process after a signal. It first stops its changes, and withdraws their announcements.
STOP_LIMIT = 9.0
WARNING = b"patctl: warning: "


class Process(Stream):
    """Raises PatroniError if the program cannot be started. `variables` are added to its environment."""

    def __init__(self, command: Sequence[str], variables: Mapping[str, str], credentials: Credentials) -> None:
        self._program = command[0]
        try:
            with contextlib.ExitStack() as on_error:
                super().__init__()
                on_error.callback(super()._close)
                # It has its own session, so that Ctrl-C does not end it before the program that uses it.
                self._process = subprocess.Popen(
                    command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, bufsize=0, start_new_session=True,
                    env={**os.environ, **variables})
                on_error.pop_all()
        except OSError as error:
            raise start_error(self._program, error.errno) from error
        assert self._process.stdin and self._process.stdout and self._process.stderr
        self._stdin, self._stdout, self._stderr = self._process.stdin, self._process.stdout, self._process.stderr
        self._input, self._output, self._error_output = self._stdin.fileno(), self._stdout.fileno(), self._stderr.fileno()
        os.set_blocking(self._input, False)
        self._errors = b""
        self._unfinished_line = b""  # of standard error
        if credentials:
            self.send(credentials.line())

    def end(self, *, is_hung: bool) -> PatroniError:
        if is_hung:  # It ignores other signals.
            self._process.kill()
        # The process may be exiting already. Then its exit code has the reason.
        limit = 0.0 if self._is_stopped else 0.3
        for end in (None, self._process.terminate, self._process.kill):
            if end:
                end()
            with contextlib.suppress(subprocess.TimeoutExpired):
                self._process.wait(limit)
                break
            limit = STOP_LIMIT
        os.set_blocking(self._stderr.fileno(), False)
        with contextlib.suppress(OSError):
            while self._read_errors():
                pass
        self._close()
        code, output = self._process.returncode or 0, (self._errors + self._unfinished_line).decode(errors="replace").strip()
        how = f"{self._program} " + (f"was killed by {signal.Signals(-code).name}" if code < 0 else f"exited with code {code}")
        if code == EXIT_USAGE:
            return ConfigurationError(output or how, "config")
        return loader_error(self._program, output) or PatroniError(": ".join(filter(None, (how, output))), "reset", "may_have_been_sent")

    def abandon(self) -> None:
        self._process.returncode = 0  # Otherwise Popen would wait for a child of the parent.
        super().abandon()

    def _read_errors(self) -> bool:
        """Logs warnings and keeps the other lines, which explain the exit code. Returns False at the end of standard error."""
        text = os.read(self._stderr.fileno(), 4096)
        *lines, rest = (self._unfinished_line + text).split(b"\n")
        self._unfinished_line = rest[-2000:]
        for line in lines:
            if line.startswith(WARNING):
                log(logging.WARNING, "%s", line.decode(errors="replace"))
            else:
                self._errors = (self._errors + line + b"\n")[-2000:]
        return bool(text)

    def _close(self) -> None:
        super()._close()
        for file in (self._stdin, self._stdout, self._stderr):
            file.close()
