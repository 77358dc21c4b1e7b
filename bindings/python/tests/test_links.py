"""A cut link ends a connection, but a server that reads nothing does not."""

import contextlib
import ctypes
import socket
import struct
import sys

import pytest

from libpatroni import Guard, follower

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="only Linux has these limits")
SO_ATTACH_FILTER, BPF_RETURN = 26, 6


def drop_all_packets(receiver):
    program = ctypes.create_string_buffer(struct.pack("HBBI", BPF_RETURN, 0, 0, 0))
    receiver.setsockopt(socket.SOL_SOCKET, SO_ATTACH_FILTER, struct.pack("HP", 1, ctypes.addressof(program)))


def test_only_a_cut_link_ends_a_connection(fake, monkeypatch, caplog):
    monkeypatch.setattr(follower, "LINK_CHECK_INTERVAL", 0.1)
    with socket.create_server(("127.0.0.1", 0)) as server, contextlib.ExitStack() as stack:
        monkeypatch.setenv("FAKE_PORT", str(server.getsockname()[1]))
        monitor = fake("works")

        def send(is_cut, own_limit=0):
            client = stack.enter_context(socket.create_connection(server.getsockname()))
            peer = stack.enter_context(server.accept()[0])
            client.setsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT, own_limit)
            guard = Guard(monitor, monitor.select())
            guard.watch(client.fileno())
            assert client.getsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT) == own_limit
            if is_cut:
                drop_all_packets(peer)
            with contextlib.suppress(BlockingIOError):
                while client.send(bytes(1 << 20), socket.MSG_DONTWAIT):
                    pass
            return client, guard

        kept = [send(is_cut=False), send(is_cut=True, own_limit=600_000)]
        for _ in range(2):  # The others wait twice as long.
            client, _guard = send(is_cut=True)
            client.settimeout(60)
            assert client.recv(1) == b""
        assert all(guard.is_current for _, guard in kept)
        assert "network link is down" in caplog.text
