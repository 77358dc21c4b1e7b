"""A relay in front of a DCS that cuts connections at random, or delays responses."""

import random
import threading
import time

from .relay import Relay, copy, cut, pieces


class CuttingProxy(Relay):
    """`life`: (shortest, longest) lifetime of a connection in seconds, or None. `most_bytes`: the limit for responses. `delay`: seconds
    before each piece of a response."""

    def __init__(self, port, life=None, most_bytes=None, delay=0.0):
        self.life, self.most_bytes, self.delay = life, most_bytes, delay
        self.cuts = 0
        self._random = random.Random(1)
        super().__init__(port)

    def carry(self, client, server):
        end_of_life = None
        if self.life:
            end_of_life = threading.Timer(self._random.uniform(*self.life), self._cut, [client])
            end_of_life.start()
        copy(client, pieces(client), server, self._responses(client, server))
        if end_of_life:
            end_of_life.cancel()

    def _responses(self, client, server):
        forwarded = 0
        for data in pieces(server):
            time.sleep(self.delay)
            yield data
            forwarded += len(data)
            if self.most_bytes is not None and forwarded >= self.most_bytes:
                self._cut(client)
                return

    def _cut(self, client):
        self.cuts += 1
        cut(client, reset=self._random.random() < 0.5)
