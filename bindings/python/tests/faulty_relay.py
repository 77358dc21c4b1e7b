"""A relay in front of a real PostgreSQL, which can respond to a COMMIT or a login with any error."""

from __future__ import annotations

import contextlib
import select
import socket
import threading
from collections.abc import Callable

from postgres import ENCRYPTION, message


def error_message(sqlstate: str, severity: str) -> bytes:
    return message(b"E", f"S{severity}\0V{severity}\0C{sqlstate}\0Mthe fault of the test\0\0".encode())


class FaultyRelay:
    """Each fault occurs once."""

    def __init__(self, port: int) -> None:
        #: The SQLSTATE and the severity for the next COMMIT, which is rolled back. With no severity, it commits, and the response is lost.
        self.commit_error: tuple[str, str] | None = None
        #: Called when the server has committed, before the client gets the response.
        self.on_commit: Callable[[], object] | None = None
        self.login_error: tuple[str, str] | None = None
        #: The server ends the session between the result of this command and its ReadyForQuery.
        self.ends_after: bytes | None = None
        self._server_port = port
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.port = self._listener.getsockname()[1]
        threading.Thread(target=self._accept, daemon=True).start()

    def close(self) -> None:
        """Refuses new connections."""
        with contextlib.suppress(OSError), self._listener:
            self._listener.shutdown(socket.SHUT_RDWR)

    def _accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(target=self._relay, args=(self._listener.accept()[0],), daemon=True).start()

    def _relay(self, client: socket.socket) -> None:
        with contextlib.suppress(OSError), client, socket.create_connection(("127.0.0.1", self._server_port)) as server:
            for end in (client, server):
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while (login := client.recv(10000))[4:8] in ENCRYPTION:
                client.sendall(b"N")
            error, self.login_error = self.login_error, None
            if error:
                client.sendall(error_message(*error))
                return
            server.sendall(login)
            while True:
                source = select.select([client, server], [], [])[0][0]
                data = source.recv(65536)
                if not data:
                    return
                if source is server and self.ends_after and (result := message(b"C", self.ends_after + b"\0")) in data:
                    self.ends_after = None
                    client.sendall(result + error_message("57P01", "FATAL"))
                    return
                if source is client and b"COMMIT" in data.replace(b"COMMITTED", b"") and (self.commit_error or self.on_commit):
                    if not self._commit(client, server, data):
                        return
                else:
                    (server if source is client else client).sendall(data)

    def _commit(self, client: socket.socket, server: socket.socket, request: bytes) -> bool:
        """Returns whether the session continues."""
        (sqlstate, severity), self.commit_error = self.commit_error or ("", ""), None
        on_commit, self.on_commit = self.on_commit, None
        server.sendall(request.replace(b"COMMIT", b"ABORT ") if severity else request)
        server.recv(65536)
        if on_commit:
            on_commit()
        if severity:
            client.sendall(error_message(sqlstate, severity) + (message(b"Z", b"I") if severity == "ERROR" else b""))
        return severity == "ERROR"
