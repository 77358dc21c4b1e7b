"""How long write connections stay valid without news from `patctl follow`: docs/contributors/follow-protocol.md, "When `patctl follow` is silent"."""

from __future__ import annotations

import math
import time
from collections.abc import Hashable

from .model import Selection

#: Seconds to read waiting lines before a connection is closed. This process may have been suspended itself.
READ_TIME = 0.25
#: While lines are still waiting after that, their reader gets up to MAX_READ_TURNS further turns, of READ_TURN seconds each.
READ_TURN, MAX_READ_TURNS = 0.05, 10


class WritePermission:
    """Only the thread that reads the lines changes this object. A cluster is its scope and its group."""

    def __init__(self) -> None:
        self._last_end = math.inf
        #: For each cluster that was selected for writes.
        self._ends: dict[Hashable, float] = {}
        #: Those of them whose primary the present process has found.
        self._followed: set[Hashable] = set()

    def on_alive(self, seconds: float | None) -> None:
        """An older patctl sets no limit."""
        self._last_end = math.inf if seconds is None else time.monotonic() + seconds
        for cluster in self._followed:
            self._ends[cluster] = self._last_end

    def on_selected(self, cluster: Hashable) -> None:
        self._followed.add(cluster)
        self._ends[cluster] = self._last_end

    def on_writable(self, cluster: Hashable) -> None:
        if cluster in self._ends:
            self.on_selected(cluster)

    def on_forgotten(self, cluster: Hashable) -> None:
        self._followed.discard(cluster)
        self._ends.pop(cluster, None)

    def on_process_ended(self) -> None:
        self._followed.clear()

    def end(self, selection: Selection) -> float:
        """Returns a time of `time.monotonic`."""
        if not selection.is_for_writes:
            return math.inf
        return self._ends.get((selection.scope, selection.group), math.inf)

    def seconds_left(self, selection: Selection) -> float:
        """Zero or less if the permission has ended."""
        return self.end(selection) - time.monotonic()

    def has_ended(self, selection: Selection) -> bool:
        return self.seconds_left(selection) <= 0
