"""Relays in front of a DCS that lose the first write, or the response to it."""

import socket
import threading
import time

from . import raw_http
from .relay import Relay, copy, pieces

SET_DATA = (5).to_bytes(4, "big")  # the request type in ZooKeeper's protocol


class LosingRelay(Relay):
    """For DCS with HTTP. `lose`: "answer" or "request". `hold`: delays the first write by this many seconds, without losing it. `tls`: the
    contexts for the client and for the server."""

    def __init__(self, port, lose=None, hold=0.0, tls=None):
        self.lose, self.hold, self.tls, self.lost = lose, hold, tls, 0
        super().__init__(port)

    def carry(self, client, server):
        if self.tls:
            before, behind = self.tls
            client, server = before.wrap_socket(client, server_side=True), behind.wrap_socket(server, server_hostname="127.0.0.1")
        with client, server:
            while request := raw_http.read_message(client):
                mine = not self.lost and _is_write(request)
                self.lost += mine
                if mine and self.lose == "request":
                    return
                time.sleep(self.hold if mine else 0)
                server.sendall(request)
                answer = raw_http.read_message(server)
                if mine and self.lose == "answer":
                    return
                client.sendall(answer)


class ZookeeperRelay(LosingRelay):
    """The same for a ZooKeeper session. Writes are its setData requests."""

    def carry(self, client, server):
        mute = threading.Event()
        copy(client, self._requests(client, mute), server, (data for data in pieces(server) if not mute.is_set()))

    def _requests(self, client, mute):
        while length := client.recv(4, socket.MSG_WAITALL):
            frame = length + client.recv(int.from_bytes(length, "big"), socket.MSG_WAITALL)
            is_write = len(frame) > 12 and frame[8:12] == SET_DATA
            if is_write and not self.lost:
                self.lost += 1
                if self.lose == "answer":
                    mute.set()
                    yield frame
                    time.sleep(0.2)  # The server executes it.
                return
            yield frame


def _is_write(request):
    return request.startswith((b"PUT", b"DELETE", b"PATCH", b"POST /api/")) or any(
        request.startswith(b"POST /v3/kv/" + name) for name in (b"txn", b"put", b"deleterange"))
