"""The invariant "true outages". It compares the console's record of outages with the gaps between all commits."""

import datetime
import itertools
import urllib.parse
from typing import NamedTuple

from hosts.observer import BLOCKED, INTERVAL, moments
from invariants import faults_at, invariant, leader_changes, primaries, whole_run
from paging import is_console_cut_off
from witnesses import NOBODY

SPREAD = 2  # seconds between the limits of an outage that the console could observe. A shorter outage needs no entry
PRECISION = 3 * INTERVAL  # A gap can exceed the outage: by one commit before it, and by a query and a commit after it.
LATE_STAMP = INTERVAL  # A gap can be shorter than the outage: the test notes a commit only when it has read the confirmation.
SEARCH = 10  # seconds between an entry without an upper limit and its outage


class Gap(NamedTuple):
    """A time in which no client and no observer committed a row."""
    begin: float
    end: float
    old: str
    new: str
    seconds = property(lambda self: self.end - self.begin)


class Entry(NamedTuple):
    begin: float
    at_least: float
    at_most: float | None
    text: str

    @property
    def end(self):
        return self.begin + (self.at_least if self.at_most is None else self.at_most)


def may_write(world, host, at):
    """The test itself also commits on a primary without the lock. The writers must not, so they have an outage then."""
    holder = world.dcs.holder(at)
    is_failsafe = world.plan.has_failsafe and world.liveness.responses[host].last(at)[0] > at - 6  # That mode needs a running Patroni.
    return holder in (host, None) or (holder == NOBODY and is_failsafe)


def true_gaps(world):
    """A leader change is always a gap, however short."""
    rows = [(at, row.host) for writer in world.clients.writers for at, row in writer.rows.between(*whole_run(world))]
    commits = sorted(rows + [(at, host) for at, host in world.postgres.commits(*whole_run(world)) if may_write(world, host, at)])
    gaps = [Gap(begin, end, old, new) for (begin, old), (end, new) in itertools.pairwise(commits)]
    return [gap for gap in gaps if gap.seconds > PRECISION or gap.old != gap.new]


def recorded_entries(world):
    console = world.clients.console
    [store] = console.get("fleet")["stores"]
    entries = []
    for one in reversed(console.get(f"clusters/{urllib.parse.quote(store['name'], safe='')}/{world.lab.setup.scope}/outages")["outages"]):
        begin = datetime.datetime.fromisoformat(one["began"]).timestamp()
        at_least, at_most = one["at_least_seconds"], one["at_most_seconds"]
        length = f"at least {at_least:.1f} s" if at_most is None else f"{at_least:.1f} to {at_most:.1f} s"
        facts = f"{one['old_leader']} to {one['new_leader']}, planned: {one['planned']}, cause: {one['cause']}"
        entries.append(Entry(begin, at_least, at_most, f"{length} from {begin - world.timeline.begin:.1f} s on ({facts})"))
    return entries


def gap_of(entry, gaps):
    """Returns the gap that overlaps most with an entry, or the nearest one, or None. An entry without an upper limit gets the longest one nearby."""
    def overlap(gap):
        return min(gap.end, entry.end) - max(gap.begin, entry.begin)
    if entry.at_most is None:
        return max((gap for gap in gaps if overlap(gap) >= -SEARCH), key=lambda gap: gap.seconds, default=None)
    return max((gap for gap in gaps if overlap(gap) >= -SPREAD), key=overlap, default=None)


def was_console_restarted(world, gap):
    return bool(world.clients.console.starts.between(gap.begin - SPREAD, gap.end + SPREAD))


def was_console_cut_off(world, gap):
    return any(is_console_cut_off(world, at) for at in moments(gap.begin, gap.end))


def describe(world, gap):
    times = moments(gap.begin, gap.end)
    has_stopped = any(gap.old not in primaries(world, at) for at in times)
    blocked = INTERVAL * sum(BLOCKED in (world.postgres.state(gap.old, at), world.postgres.state(gap.new, at)) for at in times)
    kinds = {"primary stopped or demoted": has_stopped,
             f"commits blocked for at least {blocked:.1f} s": blocked > PRECISION,
             "commits delayed": not has_stopped and blocked <= PRECISION,
             "console restarted": was_console_restarted(world, gap),
             "console cut off": was_console_cut_off(world, gap)}
    facts = ", ".join([f"{gap.old} to {gap.new}", *(kind for kind, holds in kinds.items() if holds)])
    return f"{gap.seconds:.1f} s from {gap.begin - world.timeline.begin:.1f} s on ({facts})"


def pairs_of(world):
    """Returns each (gap, entries). An entry without an outage has the gap None."""
    gaps = true_gaps(world)
    matches = [(gap_of(entry, gaps), entry) for entry in recorded_entries(world)]
    pairs = [(gap, [entry for match, entry in matches if match == gap]) for gap in gaps]
    pairs = [(gap, entries) for gap, entries in pairs if entries or gap.seconds > PRECISION]  # In a split brain, the server alternates.
    return pairs + [(None, [entry]) for gap, entry in matches if not gap]


def error_without_outage(world, entry):
    if entry.at_least > PRECISION:
        return "an entry has a lower limit, but no outage"
    if leader_changes(world, entry.begin - SEARCH, entry.end + SEARCH) < 1 and not faults_at(world, entry.end):
        return "an entry has no outage, no leader change and no fault"  # A fault can cause a gap that is too short to be seen.
    return None


def error_of_limits(world, gap, entry):
    """The writers and the test keep each primary busy."""
    if entry.at_least > gap.seconds + LATE_STAMP:
        return f"the lower limit is {entry.at_least - gap.seconds:.1f} s too high"
    if entry.at_most is not None and entry.at_most < gap.seconds - PRECISION:
        return f"the upper limit is {gap.seconds - entry.at_most:.1f} s too low"
    if was_console_restarted(world, gap) or was_console_cut_off(world, gap):
        return None
    if entry.at_most is None:
        return "an entry has no upper limit, although the console could observe the outage"
    if round(entry.at_most - entry.at_least, 3) > SPREAD:
        return f"the limits are {entry.at_most - entry.at_least:.1f} s apart, although the console could observe the outage"
    return None


def error_of(world, gap, entries):
    """Returns what is wrong with the entries of a gap, or None."""
    if not entries:
        return "an outage has no entry" if gap.seconds > SPREAD else None
    if len(entries) > 1:
        return "an outage has several entries"
    if not gap:
        return error_without_outage(world, entries[0])
    return error_of_limits(world, gap, entries[0])


@invariant("true outages")
def outages_are_recorded(world):
    pairs = pairs_of(world)
    for gap, entries in pairs:
        text = f"measured {describe(world, gap) if gap else 'nothing'}; recorded {' and '.join(entry.text for entry in entries) or 'nothing'}"
        world.timeline.add(f"outage: {text}")
        if error := error_of(world, gap, entries):
            yield (gap or entries[0]).begin, f"{error}: {text}"
    spreads = [entry.at_most - entry.at_least for _, entries in pairs for entry in entries if entry.at_most is not None]
    count = sum(bool(entries) or gap.seconds > SPREAD for gap, entries in pairs)
    world.results.append(f"outages: {count}" + (f", widest limits: {max(spreads):.1f} s apart" if spreads else ""))
