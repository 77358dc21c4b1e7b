"""A program on a pseudo-terminal: its output, typed input, and exit code."""

import os
import pty
import select
import signal
import termios
import time


class Terminal:
    """Starts the program with this terminal. `with` ends the program."""

    def __init__(self, command, environment):
        self.command = " ".join(map(str, command))
        self.shown = b""
        self.exit = None
        self._pid, self._file = pty.fork()
        if self._pid == 0:
            try:
                os.execve(command[0], [str(argument) for argument in command], environment)
            finally:
                os._exit(127)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        if self.exit is None:
            os.kill(self._pid, signal.SIGKILL)
            os.waitpid(self._pid, 0)
        os.close(self._file)

    @property
    def text(self):
        """Returns the output with its original line ends."""
        return self.shown.decode("utf-8", "replace").replace("\r\n", "\n")

    def _read(self, until):
        """Reads the available output. Returns False at its end."""
        if not select.select([self._file], [], [], max(0, until - time.monotonic()))[0]:
            return True
        try:
            data = os.read(self._file, 65536)
        except OSError:  # the program has closed the other end
            return False
        self.shown += data
        return bool(data)

    def expect(self, text, limit=20, times=1):
        """Waits until the text was printed this many times."""
        until = time.monotonic() + limit
        while self.text.count(text) < times:
            if not self._read(until) or time.monotonic() > until:
                raise AssertionError(f"{text!r} was not shown\n{self}")
        return self

    def type(self, text):
        os.write(self._file, text.encode())
        return self

    def echoes(self):
        """True if typed text is shown. Also works after the end."""
        return bool(termios.tcgetattr(self._file)[3] & termios.ECHO)

    def end(self, limit=20):
        """Reads to the end. Returns the exit code, which is negative for a signal."""
        until = time.monotonic() + limit
        while self._read(until):
            if time.monotonic() > until:
                raise AssertionError(f"the program did not end\n{self}")
        _, status = os.waitpid(self._pid, 0)
        self.exit = os.waitstatus_to_exitcode(status)
        return self.exit

    def signal(self, number):
        os.kill(self._pid, number)
        return self

    def hang_up(self, limit=10):
        """Closes the terminal, and returns the exit code, or None if the program is still running after `limit` seconds."""
        os.close(self._file)
        self._file = os.open(os.devnull, os.O_RDONLY)
        until = time.monotonic() + limit
        while self.exit is None and time.monotonic() < until:
            pid, status = os.waitpid(self._pid, os.WNOHANG)
            self.exit = os.waitstatus_to_exitcode(status) if pid else None
            time.sleep(0.05)
        return self.exit

    def __str__(self):
        return f"$ {self.command}\nexit {self.exit}\n{self.text!r}"
