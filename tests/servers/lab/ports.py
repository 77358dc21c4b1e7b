"""Free TCP ports on loopback."""

import random
import socket

_given = set()


def free_port():
    """Returns a port without a listener, below the kernel's range for outgoing connections."""
    for _ in range(1000):
        port = random.randrange(15000, 32000)
        if port in _given:
            continue
        with socket.socket() as probe:
            try:
                probe.bind(("127.0.0.1", port))
            except OSError:
                continue
        _given.add(port)
        return port
    raise RuntimeError("no free port on 127.0.0.1 between 15000 and 32000")
