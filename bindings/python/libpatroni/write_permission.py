"""How long write connections stay valid without news from `patctl follow`: docs/contributors/follow-protocol.md, "When `patctl follow` is silent"."""

from __future__ import annotations

import math
import time
from collections.abc import Hashable
from datetime import datetime
from typing import NamedTuple

from .model import Selection

#: Seconds to read waiting lines before a connection is closed. This process may have been suspended itself.
READ_TIME = 0.25
#: While lines are waiting, their reader gets these turns, in seconds. They are half a second in all.
READ_TURNS = tuple(0.0005 * 2**number for number in range(10))


class Moment(NamedTuple):
    """A time on both clocks. The monotonic one stands still while the system is suspended, and the date can be set back."""

    monotonic: float
    date: float

    @classmethod
    def now(cls) -> Moment:
        return cls(time.monotonic(), time.time())

    def seconds_until(self, later: Moment) -> float:
        """By the clock that gets there first."""
        return min(later.monotonic - self.monotonic, later.date - self.date)


NEVER = Moment(math.inf, math.inf)


class WritePermission:
    """Only the thread that reads the lines changes this object. A cluster is its scope and its group."""

    def __init__(self) -> None:
        self._last_end = NEVER
        #: For each cluster that was selected for writes.
        self._ends: dict[Hashable, Moment] = {}
        #: Those of them whose primary the present process has found.
        self._followed: set[Hashable] = set()

    def on_alive(self, at: datetime | None, seconds: float | None) -> None:
        """The permission counts from `at`, because the line may have waited. A FakeCluster sets no limit."""
        if at is None or seconds is None:
            self._last_end = NEVER
        else:
            now = Moment.now()
            left = seconds - max(0.0, now.date - at.timestamp())
            self._last_end = Moment(now.monotonic + left, now.date + left)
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

    def seconds_left(self, selection: Selection, at: Moment) -> float:
        """Zero or less if the permission has ended."""
        return at.seconds_until(self._end(selection))

    def has_ended(self, selection: Selection) -> bool:
        """It runs before each statement, so it creates no Moment."""
        end = self._end(selection)
        return time.monotonic() >= end.monotonic or time.time() >= end.date

    def _end(self, selection: Selection) -> Moment:
        return self._ends.get((selection.scope, selection.group), NEVER) if selection.is_for_writes else NEVER
