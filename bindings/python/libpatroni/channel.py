"""One conversation with `patctl follow`. Only the thread that reads its output waits."""

from __future__ import annotations

import abc
import contextlib
import fcntl
import os
import select
import selectors
import socket
import sys
import termios
import threading
import time
from collections.abc import Iterator

from .errors import ConfigurationError, PatroniError
from .greenlets import are_threads_greenlets, halt_if_inherited
from .wake_pipe import WakePipe

#: Seconds without output after which patctl counts as hung. It prints a line at least every five seconds.
SILENCE_LIMIT = 15.0
FORMAT = "patroni.follow/1"
#: The oldest one that has all fields and questions which this package uses.
REVISION = 1
LONGEST_LINE = 256 * 1024 * 1024
#: The start of a source that is the socket of a shared `patctl follow`.
UNIX = "unix:"
#: In bytes, on Linux.
LONGEST_SOCKET_PATH = 107


class Unresponsive(Exception):
    """patctl is running, but prints nothing."""


class Channel(abc.ABC):
    """`send`, `stop`, `arrived_bytes` and `has_unhandled_output` are thread-safe. Only the thread that reads can call the other functions."""

    #: How much of the output the thread that reads has finished with.
    handled_bytes = 0

    @abc.abstractmethod
    def send(self, line: bytes) -> None:
        """Sends the line as soon as patctl reads it. Does not wait."""

    @abc.abstractmethod
    def stop(self) -> None:
        """Ends `lines`."""

    @abc.abstractmethod
    def lines(self) -> Iterator[bytes]:
        """Yields the output until it ends or `stop` is called. Raises Unresponsive."""

    def arrived_bytes(self) -> int:
        """How much output has arrived since the start."""
        return 0

    def has_unhandled_output(self) -> bool:
        """Whether output has arrived that the thread that reads has not finished with."""
        return self.arrived_bytes() > self.handled_bytes

    @abc.abstractmethod
    def end(self, *, is_hung: bool) -> PatroniError:
        """Ends the conversation. Returns the error to report if patctl has ended it."""

    @abc.abstractmethod
    def abandon(self) -> None:
        """Called after a fork: the conversation belongs to the parent, and only the parent may read the output."""


class Stream(Channel):
    """A conversation through descriptors."""

    #: Different descriptors for questions, for output and for standard error.
    _input: int
    _output: int
    _error_output: int | None = None

    def __init__(self) -> None:
        self._owner = os.getpid()
        self._is_read_by_greenlet = are_threads_greenlets()
        self._wake_pipe = WakePipe()
        self._lock = threading.RLock()
        self._unsent = bytearray()
        self._is_stopped = False
        self._is_closed = False
        self._read_bytes = 0

    def send(self, line: bytes) -> None:
        with self._lock:
            # A pipe takes so short a line completely or not at all. So a KeyboardInterrupt can neither tear it, nor have it sent twice.
            if len(line) <= select.PIPE_BUF and not self._unsent and not self._is_closed:
                with contextlib.suppress(OSError):  # The thread that reads tries again, and handles the error.
                    line = line[os.write(self._input, line):]
            if line:
                self._unsent += line
                self._wake_up()

    def stop(self) -> None:
        with self._lock:
            self._is_stopped = True
            self._wake_up()

    def lines(self) -> Iterator[bytes]:
        rest = bytearray()
        last_output = time.monotonic()
        with selectors.PollSelector() as selector:
            for file in (self._output, self._error_output, self._wake_pipe.reader):
                if file is not None:
                    selector.register(file, selectors.EVENT_READ)
            while not self._is_stopped:
                self._write(selector)
                ready = {key.fd for key, _ in selector.select(max(0.0, last_output + SILENCE_LIMIT - time.monotonic()))}
                if self._owner != os.getpid():
                    self._close_inherited()
                    halt_if_inherited(self._owner)
                if self._wake_pipe.reader in ready:
                    self._wake_pipe.clear()
                if self._error_output is not None and self._error_output in ready and not self._read_errors():
                    selector.unregister(self._error_output)
                if self._output in ready:
                    text = self._read_output()
                    if not text:
                        return
                    last_output = time.monotonic()
                    rest += text
                    if b"\n" in text:
                        *lines, last = rest.split(b"\n")
                        rest = last
                        yield from map(bytes, lines)
                    elif len(rest) > LONGEST_LINE:
                        raise ValueError("a line of more than 256 MiB")
                    self.handled_bytes = self._read_bytes
                elif time.monotonic() - last_output >= SILENCE_LIMIT and not self.has_unhandled_output():
                    raise Unresponsive

    def arrived_bytes(self) -> int:
        with self._lock:
            if self._is_closed:
                return 0
            return self._read_bytes + int.from_bytes(fcntl.ioctl(self._output, termios.FIONREAD, bytes(4)), sys.byteorder)

    def abandon(self) -> None:
        # gevent aborts the process if a greenlet is waiting for a closed descriptor. So that greenlet closes them when it wakes up.
        if not self._is_read_by_greenlet:
            self._close_inherited()

    def _close_inherited(self) -> None:
        self._lock = threading.RLock()  # A thread of the parent may have held it.
        with contextlib.suppress(OSError):  # A daemon has closed all descriptors already.
            self._close()

    def _read_output(self) -> bytes:
        text = b""
        with self._lock, contextlib.suppress(ConnectionResetError):  # A socket was closed with unread questions.
            text = os.read(self._output, 65536)
            self._read_bytes += len(text)
        return text

    def _read_errors(self) -> bool:
        """Reads from `_error_output`. Returns False at its end."""
        return False

    def _wake_up(self) -> None:
        if not self._is_closed:
            self._wake_pipe.wake()

    def _write(self, selector: selectors.BaseSelector) -> None:
        with self._lock:
            try:
                while self._unsent:
                    del self._unsent[:os.write(self._input, self._unsent[:65536])]
            except BlockingIOError:
                pass
            except ConnectionError:  # patctl is exiting.
                self._unsent.clear()
            has_unsent = bool(self._unsent)
        if has_unsent != (self._input in selector.get_map()):
            if has_unsent:
                selector.register(self._input, selectors.EVENT_WRITE)
            else:
                selector.unregister(self._input)

    def _close(self) -> None:
        with self._lock:
            self._is_closed = True
        self._wake_pipe.close()


class SharedSocket(Stream):
    """A connection to `patctl follow --listen`. Raises PatroniError if it cannot connect."""

    def __init__(self, source: str) -> None:
        self._source = source
        try:
            with contextlib.ExitStack() as on_error:
                self._socket = on_error.enter_context(socket.socket(socket.AF_UNIX))
                self._socket.setblocking(False)
                self._socket.connect(socket_path(source))
                self._duplicate = on_error.enter_context(self._socket.dup())
                super().__init__()
                on_error.pop_all()
        except OSError as error:
            raise PatroniError(f"cannot connect to {source}: {error.strerror}. Check that `patctl follow --listen {source}` is running",
                               "connect_refused") from error
        self._input, self._output = self._duplicate.fileno(), self._socket.fileno()

    def end(self, *, is_hung: bool) -> PatroniError:
        self._close()
        return PatroniError(f"{self._source} has closed the connection", "reset", "may_have_been_sent")

    def _close(self) -> None:
        super()._close()
        self._socket.close()
        self._duplicate.close()


def socket_path(source: str) -> str:
    """Returns the path in `unix:/PATH`. Raises ConfigurationError."""
    path = source.removeprefix(UNIX)
    if not path.startswith("/") or "\0" in path or len(os.fsencode(path)) > LONGEST_SOCKET_PATH:
        raise ConfigurationError(f"{source}: not the path of a socket. Use an absolute path of at most {LONGEST_SOCKET_PATH} bytes", "config")
    return path
