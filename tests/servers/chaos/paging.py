"""Finds missing, false and doubled pages."""

import itertools

from hosts.observer import DOWN, moments

from .claims import is_silenced
from .faults import ClientKilled, Cut, Pause, hosts_of
from .invariants import (
    accuracy,
    faults_at,
    invariant,
    primaries,
    round_at,
    spans,
    synchronous_standbys,
    whole_run,
)
from .limits import ALERT, ALERT_AFTER_START, EARLY_END, QUIET
from .pager import DELIVERY, SPLIT_BRAIN

AFTERMATH = QUIET + DELIVERY  # seconds after its cause in which a page can still arrive


# ---- no missing page


def page_due_at(record, begin, end):
    """A restart of the console begins the alert delay again. It excuses nothing once the page was due."""
    due = begin + ALERT + DELIVERY
    for started, _ in record.console.starts.between(begin, end):
        if started < due:
            due = max(due, started + ALERT_AFTER_START + DELIVERY)
    return due


@invariant("no missing page")
def outages_page(record):
    """A page of an earlier outage is enough while it is firing."""
    for begin, end in spans(*whole_run(record), lambda at: len(record.postgres.writable(at)) != 1):
        due = page_due_at(record, begin, end)
        for at in moments(begin, end - EARLY_END):
            if at >= due and not record.firing.last(at)[1] and not is_silenced(record, at - DELIVERY, at):
                yield at, f"{len(record.postgres.writable(at))} servers have accepted writes for {at - begin:.0f} s, but no page is firing"
                break


@accuracy("a late or missing alert")
def critical_alerts_page(record):
    """Most outages are too short for `outages_page`."""
    scrapes = record.alerts.between(*whole_run(record))
    for is_critical, group in itertools.groupby(scrapes, lambda scrape: any(severity == "critical" for severity, _ in scrape[1])):
        times = [at for at, _ in group]
        was_restarted = record.console.starts.between(times[0], times[-1])
        if is_critical and not was_restarted and times[-1] - times[0] > DELIVERY and not record.firing.last(times[-1] + DELIVERY)[1]:
            yield times[-1], f"the console had a critical alert for {times[-1] - times[0]:.0f} s, but no page is firing"


# ---- no false page


def is_console_cut_off(record, moment):
    """Whether it misses a node of the DCS, a primary, or the Patroni of a synchronous standby. It needs no other replica."""
    cuts = [fault for fault in faults_at(record, moment) if isinstance(fault, Cut) and fault.affects_admin]
    if not cuts:
        return False
    played = round_at(record, moment)
    leaders = {holder for _, holder in record.dcs.reads(played.begin, moment)} & set(record.shape.hosts)
    standbys = {standby for leader in leaders for standby in synchronous_standbys(record, leader, moment)}
    for cut in cuts:
        hidden = set(hosts_of(cut.target, played.roles))
        if cut.hides_dcs or hidden & leaders or (cut.what == "REST API" and hidden & standbys):
            return True
    return False


def is_other_site_led(record, at):
    """Whether the standby cluster has a running leader, and the console can see that."""
    leader = record.other_leaders.last(at)[1]
    if not leader or record.postgres.state(leader, at) == DOWN or not record.patroni_responds(leader, at):
        return False
    cuts = [fault for fault in faults_at(record, at) if isinstance(fault, Cut) and fault.affects_admin]
    return all(leader not in hosts_of(cut.target, round_at(record, at).roles) for cut in cuts)


def needs_no_page(record, at):
    """Whether one primary commits and has the lock, and the console can see that. The state of a replica is no reason for a page."""
    writable = record.postgres.writable(at)
    if writable != [record.dcs.holder(at)] or primaries(record, at) != writable or is_console_cut_off(record, at):
        return False
    if record.shape.has_two_sites and not is_other_site_led(record, at):
        return False
    old_primaries = primaries(record, round_at(record, at).begin)  # They may not be fenced.
    return all(record.patroni_responds(host, at) for host in writable + old_primaries)


def troubles(record):
    """Returns (begin, end) of each time in which a page can be true."""
    found = []
    for begin, end in spans(*whole_run(record), lambda at: not needs_no_page(record, at)):
        if found and begin <= found[-1][1]:
            begin = found.pop()[0]
        found.append((begin, end + AFTERMATH))
    return found


@accuracy("a false or doubled alert")
def pages_have_a_cause(record):
    times, pages = troubles(record), record.pages.between(*whole_run(record))
    record.results.append(f"pages: {len(pages)}")
    for at, page in pages:
        if not any(begin <= at <= end for begin, end in times):
            yield at, f"{page} began, although writes, the DCS and the console's view had been healthy for {AFTERMATH} s"


# ---- no doubled page


def count_causes(record, begin, end):
    """Counts the faults, shutdowns and completed commands that can have stopped writes in this time."""
    faults = [fault for played in record.rounds for at, fault in played.faults if at <= end and begin <= played.healed]
    changes = [change for _, change in record.changes.between(begin, whole_run(record)[1])
               if change.begin <= end and change.code == 0 and change.words.startswith(("switchover", "failover", "drain", "restart", "demote-cluster"))]
    shutdowns = record.reboots.between(round_at(record, begin).begin, end)
    return sum(not isinstance(fault, ClientKilled | Pause) for fault in faults) + len(changes) + len(shutdowns)


def are_of_two_clusters(first, second):
    is_of_partners = first.problem == second.problem and first.problem in ("writable_partner", "no_writable_site")
    return first.scope and second.scope and first.scope != second.scope and not is_of_partners


@accuracy("a false or doubled alert")
def one_cause_pages_once(record):
    """Split brain may have a page of its own, and so may a second cluster that the same fault has hit."""
    for begin, end in troubles(record):
        for (first_at, first), (at, second) in itertools.combinations(record.pages.between(begin, end), 2):
            if are_of_two_clusters(first, second):
                continue
            if (first.problem in SPLIT_BRAIN) == (second.problem in SPLIT_BRAIN) and count_causes(record, begin, at) <= 1:
                restart = ", after a restart of the console" * bool(record.console.starts.between(first_at - DELIVERY, at))
                yield at, f"one cause paged as {first}, and {at - first_at:.0f} s later as {second}{restart}"
