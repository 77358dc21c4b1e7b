"""`hung_read_limit`: closes read connections to a hung server within a fixed time.

`patctl follow` does not see the sockets, so it may find a hung replica only when its member key expires.
"""

from __future__ import annotations

import errno
import logging
import socket
import threading
import time
import weakref
from collections.abc import Callable
from functools import partial
from typing import Any

from .closing import Closing, Sleep
from .log import log
from .model import Selection
from .watched import Watched
from .write_permission import READ_TIME

#: Seconds that a probe waits for its response, even if the connection has taken all its time.
MIN_RESPONSE_TIME = 0.05


class HungReads:
    """Has one thread for each server with read connections. A server is probed after half of `limit` without data, and has the other half to respond."""

    def __init__(self, limit: float, closing: Closing, report: Callable[[Selection], None]) -> None:
        self._limit = limit
        self._closing = closing
        self._report = report
        self._lock = threading.RLock()
        self._servers: dict[Any, weakref.WeakSet[Watched]] = {}

    def watch(self, watched: Watched) -> None:
        """Adds a connection."""
        with self._lock:
            if watched.server not in self._servers:
                self._closing.start_thread("libpatroni probe", partial(self._check, watched.server))
                self._servers[watched.server] = weakref.WeakSet()
            self._servers[watched.server].add(watched)

    def _check(self, server: Any, sleep: Sleep) -> None:
        half = delay = self._limit / 2
        while not sleep(delay):
            with self._lock:
                silence = self._silence(server)
                if silence is None:
                    del self._servers[server]
                    return
            start = time.monotonic()
            delay = half - silence if silence < half else half
            if silence < half or responds(server, half):
                continue
            waited = time.monotonic() - start
            was_process_busy = waited > self._limit + READ_TIME  # The probe has then missed its response.
            if not was_process_busy and (self._silence(server) or 0) >= waited:
                self._cut(server)

    def _connections(self, server: Any) -> list[Watched]:
        with self._lock:
            return list(self._servers[server])

    def _silence(self, server: Any) -> float | None:
        """Returns the seconds since the server has sent data on any connection, or None without an open connection."""
        return min((seconds for seconds in (one.silence for one in self._connections(server)) if seconds is not None), default=None)

    def _cut(self, server: Any) -> None:
        connections = [one for one in self._connections(server) if one.silence is not None]
        if connections:
            selection = connections[0].selection
            reason = f"{selection.member.name} is not responding"
            self._report(selection)  # first, so that the next `select` avoids this member
            log(logging.WARNING, "closed %d read connections to %s:%d, because %s",
                sum(one.cut(reason) for one in connections), selection.host, selection.port, reason)


def responds(server: Any, limit: float) -> bool:
    """Whether the server closes a connection that ends without a request. PostgreSQL 12 and newer log nothing for that.

    The connection alone proves nothing, because the kernel accepts it for a hung process.
    """
    deadline = time.monotonic() + limit
    try:
        with socket.create_connection(server[:2], limit) as probe:
            probe.shutdown(socket.SHUT_WR)
            probe.settimeout(max(MIN_RESPONSE_TIME, deadline - time.monotonic()))
            probe.recv(1)
    except OSError as error:  # A refusal is a response, and a lack of descriptors is not the fault of the server.
        return not isinstance(error, TimeoutError) and error.errno not in (errno.ETIMEDOUT, errno.EHOSTUNREACH, errno.ENETUNREACH)
    return True
