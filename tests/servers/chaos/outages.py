"""Compares the console's entries of outages with the gaps between all commits."""

import itertools
from typing import NamedTuple

from .documents import time_of
from .invariants import accuracy, whole_run
from .limits import BUSY_POLL, PRECISION


class Span(NamedTuple):
    begin: float
    end: float

    @property
    def seconds(self):
        return self.end - self.begin

    def overlaps(self, other):
        return self.begin < other.end and other.begin < self.end


def true_gaps(record):
    """Returns the times in which no writer and no observer committed a row."""
    rows = [at for writer in record.clients_of("writer") for at, _ in writer.rows.between(*whole_run(record))]
    commits = sorted(rows + [at for at, _ in record.postgres.commits(*whole_run(record))])
    return [Span(begin, end) for begin, end in itertools.pairwise(commits) if end - begin > PRECISION]


def span_of(entry):
    begin = time_of(entry["began"])
    return Span(begin, begin + (entry["at_most_seconds"] or entry["at_least_seconds"] + BUSY_POLL))


@accuracy("an outage without an entry")
def outages_are_recorded(record):
    for gap in true_gaps(record):
        if gap.seconds > BUSY_POLL and not any(gap.overlaps(span_of(entry)) for entry in record.outages):
            yield gap.begin, f"writes stopped for {gap.seconds:.1f} s"


@accuracy("an outage outside the limits of its entry")
def outages_are_within_their_limits(record):
    gaps = true_gaps(record)
    for entry in record.outages:
        at_least, at_most = entry["at_least_seconds"], entry["at_most_seconds"]
        seconds = sum(gap.seconds for gap in gaps if gap.overlaps(span_of(entry)))
        text = f"writes stopped for {seconds:.1f} s, and the entry has {at_least} to {at_most} s"
        record.results.append(text)
        if seconds < at_least - PRECISION or (at_most is not None and seconds > at_most + PRECISION):
            yield span_of(entry).end, text
