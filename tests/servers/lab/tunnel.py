"""A proxy for HTTP CONNECT and SOCKS 5 that forwards to one port, regardless of the requested host."""

import socket

from .relay import Relay


class Tunnel(Relay):
    """`hosts`: the requested ones. `refusal`: the response line to each CONNECT, or None."""

    def __init__(self, port):
        self.refusal, self.hosts = None, []
        super().__init__(port)

    def carry(self, client, server):
        if self._handshake(client):
            super().carry(client, server)

    def _handshake(self, client):
        first = client.recv(1)
        if first == b"\5":
            client.recv(client.recv(1)[0])
            client.sendall(b"\5\0")
            kind = client.recv(4)[3]
            name = client.recv(client.recv(1)[0]).decode() if kind == 3 else socket.inet_ntoa(client.recv(4))
            self.hosts.append(f"{name}:{int.from_bytes(client.recv(2), 'big')}")
            client.sendall(b"\5\0\0\1" + bytes(6))
            return True
        head = first
        while not head.endswith(b"\r\n\r\n"):
            piece = client.recv(1)
            if not piece:
                return False
            head += piece
        self.hosts.append(head.split()[1].decode())
        client.sendall((self.refusal or "HTTP/1.1 200 OK").encode() + b"\r\n\r\n")
        return not self.refusal
