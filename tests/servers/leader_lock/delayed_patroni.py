"""Runs Patroni with a delay for the requests of clients:  delayed_patroni.py DELAY.json CONFIG.yml

The first file can change at any time. `DefaultServers.delay` in servers.py writes it.
"""

import json
import pathlib
import sys
import threading
import time

from patroni.__main__ import main
from patroni.api import RestApiServer


class Processor:
    """Serves one request at a time. Its cost stands for the requests of other clients, so it delays only later requests."""

    def __init__(self):
        self._lock, self._busy_until = threading.Lock(), 0

    def wait_for_turn(self, cost):
        with self._lock:
            now = time.monotonic()
            turn = max(now, self._busy_until)
            self._busy_until = turn + cost
        time.sleep(turn - now)


def delayed(process_request, file):
    processor = Processor()

    def process_later(server, request, peer):
        delay = json.loads(file.read_text()) if file.exists() else None
        if delay and peer[0] in delay["addresses"]:
            time.sleep(delay["latency"])
            processor.wait_for_turn(delay["cost"])
        process_request(server, request, peer)
    return process_later


if __name__ == "__main__":
    # That function runs in a thread of the REST API, and begins with the TLS handshake.
    RestApiServer.process_request_thread = delayed(RestApiServer.process_request_thread, pathlib.Path(sys.argv.pop(1)))
    main()
