"""A network namespace, like that of Kubernetes pods: its addresses are unreachable from outside. Requires root."""

import collections
import ctypes
import os
import subprocess
import threading

from . import parts
from .relay import Relay

_libc = ctypes.CDLL(None, use_errno=True)
_NETWORK = 0x40000000  # CLONE_NEWNET


class Network:
    """Sockets and processes that are created in `with network:` belong to the namespace. Applies to the current thread."""

    def __init__(self, addresses):
        self.addresses = addresses
        self._depths = collections.Counter()  # by thread

    def start(self):
        if os.geteuid() != 0:
            raise parts.Missing("only root can make a network")
        parts.loopback_only()
        self._outside = os.open("/proc/thread-self/ns/net", os.O_RDONLY)
        _check(_libc.unshare(_NETWORK))
        self._inside = os.open("/proc/thread-self/ns/net", os.O_RDONLY)
        try:
            subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
            for address in self.addresses:
                subprocess.run(["ip", "address", "add", f"{address}/32", "dev", "lo"], check=True)
        finally:
            _check(_libc.setns(self._outside, _NETWORK))
        return self

    def __enter__(self):
        self._depths[threading.get_ident()] += 1
        _check(_libc.setns(self._inside, _NETWORK))
        return self

    def __exit__(self, *_):
        self._depths[threading.get_ident()] -= 1
        if not self._depths[threading.get_ident()]:
            _check(_libc.setns(self._outside, _NETWORK))

    def stop(self):
        """The namespace ends with its last process."""
        os.close(self._inside)
        os.close(self._outside)


class PortForward(Relay):
    """A port outside the namespace that forwards to one inside."""

    def __init__(self, network, port):
        self.network = network
        super().__init__(port)

    def connect(self):
        with self.network:
            return super().connect()


def _check(result):
    if result != 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
