"""The invariant "true outages". It compares the console's record of outages with the gaps between all commits."""

import datetime
import itertools
import urllib.parse
from typing import NamedTuple

from hosts.observer import BLOCKED, INTERVAL, moments
from invariants import (
    faults_at,
    invariant,
    leader_changes,
    lost_rows,
    primaries,
    whole_run,
)
from paging import is_console_cut_off
from witnesses import NOBODY

TOLERANCE = 2  # seconds by which the record may differ
PRECISION = 3 * INTERVAL  # A gap can exceed the outage: by one commit before it, and by a query and a commit after it.
SEARCH = 10  # seconds between an entry without a length and its outage


class Gap(NamedTuple):
    """A time in which no client and no observer committed a row."""
    begin: float
    end: float
    old: str
    new: str
    seconds = property(lambda self: self.end - self.begin)


class Entry(NamedTuple):
    begin: float
    seconds: float | None
    text: str
    end = property(lambda self: self.begin + (self.seconds or 0))


def is_excepted(world, gap, entry):
    """Whether a known limit of the console excuses this pair. The gap or the entry can be None. Give the reason for each case."""
    if not (gap and entry and entry.seconds) or entry.seconds < gap.seconds:
        return False
    # Without the primary's responses, the console has only an upper limit (docs/operations/console.md).
    if any(is_console_cut_off(world, at) for at in moments(gap.begin, gap.end)):
        return True
    # A commit that has reached no standby is no evidence. It is lost, so the entry may begin with the first lost row.
    lost = [at for (_, host), rows in lost_rows(world).items() for at, _ in rows if host == gap.old and entry.begin - TOLERANCE <= at <= gap.begin]
    return bool(lost) and entry.seconds - (gap.end - min(lost)) <= TOLERANCE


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
        length = "an unknown time" if one["seconds"] is None else f"{one['seconds']:.1f} s"
        facts = f"{one['old_leader']} to {one['new_leader']}, planned: {one['planned']}, cause: {one['cause']}"
        entries.append(Entry(begin, one["seconds"], f"{length} from {begin - world.timeline.begin:.1f} s on ({facts})"))
    return entries


def gap_of(entry, gaps):
    """Returns the gap that overlaps most with an entry, or the nearest one, or None. An entry without a length gets the longest one nearby."""
    def overlap(gap):
        return min(gap.end, entry.end) - max(gap.begin, entry.begin)
    if entry.seconds is None:
        return max((gap for gap in gaps if overlap(gap) >= -SEARCH), key=lambda gap: gap.seconds, default=None)
    return max((gap for gap in gaps if overlap(gap) >= -TOLERANCE), key=overlap, default=None)


def was_console_restarted(world, gap):
    return bool(world.clients.console.starts.between(gap.begin - TOLERANCE, gap.end + TOLERANCE))


def describe(world, gap):
    times = moments(gap.begin, gap.end)
    has_stopped = any(gap.old not in primaries(world, at) for at in times)
    blocked = INTERVAL * sum(BLOCKED in (world.postgres.state(gap.old, at), world.postgres.state(gap.new, at)) for at in times)
    kinds = {"primary stopped or demoted": has_stopped,
             f"commits blocked for at least {blocked:.1f} s": blocked > PRECISION,
             "commits delayed": not has_stopped and blocked <= PRECISION,
             "console restarted": was_console_restarted(world, gap),
             "console cut off": any(is_console_cut_off(world, at) for at in times)}
    facts = ", ".join([f"{gap.old} to {gap.new}", *(kind for kind, holds in kinds.items() if holds)])
    return f"{gap.seconds:.1f} s from {gap.begin - world.timeline.begin:.1f} s on ({facts})"


def pairs_of(world):
    """Returns each (gap, entries). An entry without an outage has the gap None."""
    gaps = true_gaps(world)
    matches = [(gap_of(entry, gaps), entry) for entry in recorded_entries(world)]
    pairs = [(gap, [entry for match, entry in matches if match == gap]) for gap in gaps]
    pairs = [(gap, entries) for gap, entries in pairs if entries or gap.seconds > PRECISION]  # In a split brain, the server alternates.
    return pairs + [(None, [entry]) for gap, entry in matches if not gap]


def error_of(world, gap, entries):
    """Returns what is wrong with the entries of a gap, or None."""
    if not entries:
        return "an outage has no entry" if gap.seconds > TOLERANCE else None
    if len(entries) > 1:
        return "an outage has several entries"
    [entry] = entries
    if not gap and leader_changes(world, entry.begin - SEARCH, entry.end + SEARCH) < 1 and not faults_at(world, entry.end):
        return "an entry has no outage, no leader change and no fault"  # A fault can cause a gap that is too short to be seen.
    if entry.seconds is None:
        return "an entry has no length, although the console was running" if gap and not was_console_restarted(world, gap) else None
    difference = entry.seconds - (gap.seconds if gap else 0)
    if difference < -PRECISION:
        return f"an entry is {-difference:.1f} s too short"
    return f"an entry is {difference:.1f} s too long" if difference > TOLERANCE else None


@invariant("true outages")
def outages_are_recorded(world):
    pairs = pairs_of(world)
    for gap, entries in pairs:
        text = f"measured {describe(world, gap) if gap else 'nothing'}; recorded {' and '.join(entry.text for entry in entries) or 'nothing'}"
        world.timeline.add(f"outage: {text}")
        if (error := error_of(world, gap, entries)) and not is_excepted(world, gap, next(iter(entries), None)):
            yield (gap or entries[0]).begin, f"{error}: {text}"
    differences = [entry.seconds - gap.seconds for gap, entries in pairs for entry in entries if gap and entry.seconds is not None]
    count = sum(bool(entries) or gap.seconds > TOLERANCE for gap, entries in pairs)
    world.results.append(f"outages: {count}" + (f", largest difference: {max(differences, key=abs):+.1f} s" if differences else ""))
