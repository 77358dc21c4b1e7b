"""The socket of a connection that is closed immediately when its writes could be lost."""

from __future__ import annotations

import contextlib
import errno
import logging
import os
import select
import socket
import struct
import sys
from typing import Any

from .log import log
from .model import Selection

#: The field tcpi_last_data_recv of Linux's TCP_INFO, in milliseconds.
LAST_DATA_RECEIVED = struct.Struct("52xI")
#: Only Linux has it. Elsewhere, the end of a TLS connection can be hidden behind its last message.
POLLRDHUP = getattr(select, "POLLRDHUP", 0)
#: The limits of the C++ pool. Without them, a statement waits for minutes after a cut link.
KEEPALIVE_IDLE, KEEPALIVE_INTERVAL, KEEPALIVE_COUNT = 5, 1, 5
LINK_CHECK_INTERVAL, MAX_STALLED_CHECKS = 1.0, 10
#: The fields tcpi_retransmits, tcpi_probes, tcpi_last_data_sent and tcpi_last_ack_recv of TCP_INFO.
LINK_STATE = struct.Struct("2xBB40xI8xI")


class Watched:
    """Keep this object as long as the connection. `file` is the descriptor of its socket."""

    def __init__(self, selection: Selection, file: int) -> None:
        self.selection = selection
        self.why_cut = ""
        self._file = file
        self._inode = os.fstat(file).st_ino
        self._stalled_checks = 0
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

    def check_link(self) -> None:
        """Ends the connection if its host no longer acknowledges data. TCP_USER_TIMEOUT would also end a batch that waits for a lock."""
        with contextlib.suppress(OSError), self._connection() as connection:
            if _name_of(connection) != self._name or not _needs_limits(connection) or not _misses_acknowledgement(connection):
                self._stalled_checks = 0
                return
            self._stalled_checks += 1
            if self._stalled_checks == MAX_STALLED_CHECKS:
                log(logging.WARNING, "closed a connection to %s:%d, because its network link is down", self.selection.host, self.selection.port)
                # Unsent data is discarded. Otherwise a COMMIT could arrive when the link is repaired.
                connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
                connection.shutdown(socket.SHUT_RDWR)

    def _connection(self) -> socket.socket:
        """Returns a socket with its own descriptor. AF_INET6 also works for IPv4, because its addresses are longer."""
        # The number may now be that of a file. Closing a duplicate of it would release the program's locks on that file.
        if os.fstat(self._file).st_ino != self._inode:
            raise OSError(errno.EBADF, "the driver has closed the connection")
        duplicate = os.dup(self._file)
        try:
            return socket.socket(socket.AF_INET6, socket.SOCK_STREAM, fileno=duplicate)
        except OSError:  # Another thread has just reused the number. `socket.fromfd` would leak the duplicate.
            os.close(duplicate)
            raise


def _needs_limits(connection: socket.socket) -> bool:
    """False if the program has set its own limit."""
    return sys.platform == "linux" and not connection.getsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT)


def _misses_acknowledgement(connection: socket.socket) -> bool:
    """If the server's buffer is full, the kernel also retransmits, but gets acknowledgements."""
    retransmits, probes, since_sent, since_acknowledged = LINK_STATE.unpack(connection.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, LINK_STATE.size))
    return bool(probes or (retransmits and since_sent < since_acknowledged))


def _limit_waits(connection: socket.socket) -> None:
    """Makes the kernel close a quiet connection whose host no longer responds."""
    if not _needs_limits(connection):
        return
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPCNT, KEEPALIVE_COUNT)
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE, KEEPALIVE_IDLE)
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPINTVL, KEEPALIVE_INTERVAL)
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)


def _name_of(connection: socket.socket) -> tuple[Any, Any]:
    return connection.getsockname(), connection.getpeername()
