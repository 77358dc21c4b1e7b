"""A TCP relay to a loopback port. Subclasses change what it carries."""

import contextlib
import socket
import struct
import threading

from .listening import Listening


class Relay(Listening):
    """A context manager. Each connection has a thread, and is closed on both sides when `carry` returns."""

    def __init__(self, port):
        self.port = port
        self.attempts = 0  # connections, including refused ones
        self._is_shut = False
        self._clients = set()
        self._lock = threading.Lock()
        super().__init__()

    def connect(self):
        return socket.create_connection(("127.0.0.1", self.port))

    def carry(self, client, server):
        copy(client, pieces(client), server, pieces(server))

    def cut_all(self):
        """Resets all connections."""
        with self._lock:
            for client in self._clients:
                cut(client, reset=True)

    def shut(self):
        """Resets all connections and refuses new ones."""
        self._is_shut = True
        self.cut_all()

    def reopen(self):
        self._is_shut = False

    def stop(self):
        super().stop()
        self.shut()

    def accepted(self, client):
        self.attempts += 1
        threading.Thread(target=self._relay, args=(client,), daemon=True).start()

    def _relay(self, client):
        with self._lock:
            self._clients.add(client)
        try:
            if self._is_shut:
                cut(client, reset=True)
                return
            with contextlib.suppress(OSError), self.connect() as server:
                self.carry(client, server)
        finally:
            with self._lock:
                self._clients.remove(client)
            client.close()


def pieces(source):
    """Yields what a socket receives."""
    while data := source.recv(65536):
        yield data


def copy(client, requests, server, responses):
    """Sends the pieces of `requests` to the server and those of `responses` to the client, until either of them ends."""
    def send(what, sink):
        with contextlib.suppress(OSError):
            for data in what:
                sink.sendall(data)
        cut(client)
        cut(server)

    back = threading.Thread(target=send, args=(responses, client), daemon=True)
    back.start()
    send(requests, server)
    back.join()


def cut(connection, reset=False):
    """Ends a connection, and wakes the threads that use it."""
    with contextlib.suppress(OSError):
        if reset:
            connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        connection.shutdown(socket.SHUT_RDWR)
