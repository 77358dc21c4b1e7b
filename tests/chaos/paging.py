"""The invariants "no missing page", "no false page" and "no doubled page"."""

import itertools

from faults import ClientKilled, Cut
from hosts.observer import moments
from invariants import (
    ALERT,
    QUIET,
    faults_at,
    invariant,
    is_silenced,
    primaries,
    spans,
    whole_run,
)
from pager import DELIVERY, SPLIT_BRAIN

ALERT_AFTER_START = 37  # A console polls at its start. Then: the longest delay of a critical problem, and two polls that confirm it.
AFTERMATH = QUIET + DELIVERY  # seconds after its cause in which a page can still arrive


def round_at(world, moment):
    return [played for played in world.rounds if played.begin <= moment][-1]


# ---- no missing page


def page_due_at(world, begin, end):
    """A restart of the console begins the alert delay again. It excuses nothing once the page was due."""
    due = begin + ALERT + DELIVERY
    for started, _ in world.clients.console.starts.between(begin, end):
        if started < due:
            due = max(due, started + ALERT_AFTER_START + DELIVERY)
    return due


@invariant("no missing page")
def outages_page(world):
    """A page of an earlier outage is enough while it is firing."""
    for begin, end in spans(*whole_run(world), lambda at: len(world.postgres.writable(at)) != 1):
        due = page_due_at(world, begin, end)
        for at in moments(begin, end - 1):
            if at >= due and not world.pager.firing.last(at)[1] and not is_silenced(world, at - DELIVERY, at):
                yield at, f"{len(world.postgres.writable(at))} servers have accepted writes for {at - begin:.0f} s, but no page is firing"
                break


@invariant("no missing page")
def critical_alerts_page(world):
    """Most outages are too short for `outages_page`."""
    scrapes = world.clients.console.alerts.between(*whole_run(world))
    for is_critical, group in itertools.groupby(scrapes, lambda scrape: any(severity == "critical" for severity, _ in scrape[1])):
        times = [at for at, _ in group]
        was_restarted = world.clients.console.starts.between(times[0], times[-1])
        if is_critical and not was_restarted and times[-1] - times[0] > DELIVERY and not world.pager.firing.last(times[-1] + DELIVERY)[1]:
            yield times[-1], f"the console had a critical alert for {times[-1] - times[0]:.0f} s, but no page is firing"


# ---- no false page


def is_console_cut_off(world, moment):
    return any(isinstance(fault, Cut) and fault.affects_admin for fault in faults_at(world, moment))


def needs_no_page(world, at):
    """Whether one primary commits and has the lock, and the console can see that. The state of a replica is no reason for a page."""
    writable = world.postgres.writable(at)
    if writable != [world.dcs.holder(at)] or primaries(world, at) != writable or is_console_cut_off(world, at):
        return False
    old_primaries = primaries(world, round_at(world, at).begin)  # They may not be fenced.
    return all(world.liveness.responses[host].last(at)[0] > at - 6 for host in writable + old_primaries)


def troubles(world):
    """Returns (begin, end) of each time in which a page can be true."""
    found = []
    for begin, end in spans(*whole_run(world), lambda at: not needs_no_page(world, at)):
        if found and begin <= found[-1][1]:
            begin = found.pop()[0]
        found.append((begin, end + AFTERMATH))
    return found


@invariant("no false page")
def pages_have_a_cause(world):
    times, pages = troubles(world), world.pager.pages.between(*whole_run(world))
    world.results.append(f"pages: {len(pages)}")
    for at, page in pages:
        if not any(begin <= at <= end for begin, end in times):
            yield at, f"{page} began, although writes, the DCS and the console's view had been healthy for {AFTERMATH} s"


# ---- no doubled page


def count_causes(world, begin, end):
    """Counts the faults, shutdowns and completed commands that can have stopped writes in this time."""
    faults = [fault for played in world.rounds for at, fault in played.faults if at <= end and begin <= played.healed]
    changes = [change for _, change in world.operator.changes.between(begin, whole_run(world)[1])
               if change.begin <= end and change.code == 0 and change.words.startswith(("switchover", "failover", "drain", "restart"))]
    shutdowns = world.operator.reboots.between(round_at(world, begin).begin, end)
    return sum(not isinstance(fault, ClientKilled) for fault in faults) + len(changes) + len(shutdowns)


@invariant("no doubled page")
def one_cause_pages_once(world):
    """Split brain may have a page of its own."""
    for begin, end in troubles(world):
        for (first_at, first), (at, second) in itertools.combinations(world.pager.pages.between(begin, end), 2):
            if (first.problem in SPLIT_BRAIN) == (second.problem in SPLIT_BRAIN) and count_causes(world, begin, at) <= 1:
                restart = ", after a restart of the console" * bool(world.clients.console.starts.between(first_at - DELIVERY, at))
                yield at, f"one cause paged as {first}, and {at - first_at:.0f} s later as {second}{restart}"
