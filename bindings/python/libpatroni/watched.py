"""The socket of a connection that is closed immediately when its writes could be lost."""

from __future__ import annotations

import contextlib
import errno
import select
import socket
import struct
import sys
from typing import Any

from .model import Selection

#: The field tcpi_last_data_recv of Linux's TCP_INFO, in milliseconds.
LAST_DATA_RECEIVED = struct.Struct("52xI")
#: Only Linux has it. Elsewhere, the end of a TLS connection can be hidden behind its last message.
POLLRDHUP = getattr(select, "POLLRDHUP", 0)
#: The limits of the C++ pool. Without them, a statement waits for minutes after a cut link.
USER_TIMEOUT_MS, KEEPALIVE_IDLE, KEEPALIVE_INTERVAL = 10000, 5, 1


class Watched:
    """Keep this object as long as the connection. `file` is the descriptor of its socket."""

    def __init__(self, selection: Selection, file: int) -> None:
        self.selection = selection
        self.why_cut = ""
        self._file = file
        with self._connection() as connection:
            self._name = _name_of(connection)
            with contextlib.suppress(OSError):  # It may be no TCP socket.
                _limit_waits(connection)

    @property
    def server(self) -> Any:
        """The socket address of the server."""
        return self._name[1]

    @property
    def is_cut(self) -> bool:
        """Whether `cut` has closed the connection."""
        return bool(self.why_cut)

    @property
    def silence(self) -> float | None:
        """The seconds since the server has sent data, or None if the connection is closed."""
        try:
            with self._connection() as connection:
                if not self.is_cut and _name_of(connection) == self._name:
                    return float(LAST_DATA_RECEIVED.unpack(connection.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, LAST_DATA_RECEIVED.size))[0] / 1000)
        except OSError as error:
            if error.errno in (errno.EMFILE, errno.ENFILE):  # The connection cannot be examined now.
                return 0.0
        return None

    @property
    def has_ended(self) -> bool:
        """Whether the server has closed the connection, or has sent the FATAL error that comes before. Other unread data does not matter."""
        poll = select.poll()
        poll.register(self._file, select.POLLIN | POLLRDHUP)
        for _, events in poll.poll(0):
            if events != select.POLLIN:
                return True
            # PostgreSQL drops temporary tables before it closes the connection.
            with contextlib.suppress(OSError), self._connection() as connection:
                unread = connection.recv(100, socket.MSG_PEEK | socket.MSG_DONTWAIT)
                return not unread or (unread.startswith(b"E") and b"\0VFATAL\0" in unread)
        return False

    def cut(self, why: str) -> bool:
        """Closes the connection, even in the middle of a statement. Returns False if it was closed already."""
        # The driver may have closed its descriptor, and another connection may have the same number now.
        with contextlib.suppress(OSError), self._connection() as connection:
            if not self.is_cut and _name_of(connection) == self._name:
                self.why_cut = why  # This must be set before another thread can notice the end.
                connection.shutdown(socket.SHUT_RDWR)
                return True
        return False

    def _connection(self) -> socket.socket:
        """Returns a socket with its own descriptor. AF_INET6 also works for IPv4, because its addresses are longer."""
        return socket.fromfd(self._file, socket.AF_INET6, socket.SOCK_STREAM)


def _limit_waits(connection: socket.socket) -> None:
    """Makes the kernel close a connection whose host no longer responds, unless the program has set its own limit."""
    if sys.platform != "linux" or connection.getsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT):
        return
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT, USER_TIMEOUT_MS)
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE, KEEPALIVE_IDLE)
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPINTVL, KEEPALIVE_INTERVAL)
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)


def _name_of(connection: socket.socket) -> tuple[Any, Any]:
    return connection.getsockname(), connection.getpeername()
