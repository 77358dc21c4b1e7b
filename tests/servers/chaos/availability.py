"""Compares each writer and reader with the control. The faults and the witnesses decide whether a rule can make a client wait."""

import itertools
from typing import NamedTuple

from .faults import Cut, hosts_of
from .invariants import (
    can_cost_a_member_its_dcs,
    faults_at,
    invariant,
    is_hang_of_postgres,
    is_paused,
    primaries,
    round_at,
    spans,
    whole_run,
)
from .limits import CONTROL_GAP, NO_RESPONSE, PRECISION, RECOVERY, REFUSAL
from .record import ClientRecord, Record
from .witnesses import NOBODY


class Moment(NamedTuple):
    """The control is served, and a client is not."""
    record: Record
    client: ClientRecord
    server: str  # of the control
    at: float

    @property
    def faults(self):
        return faults_at(self.record, self.at)

    @property
    def site(self):
        return self.record.shape.site_of(self.server)

    @property
    def primaries(self):
        return [host for host in primaries(self.record, self.at) if host in self.site]


def is_dcs_down(record, at):
    """It counts until the clients must have returned."""
    return any(spans(at - RECOVERY, at, lambda moment: not record.dcs.serving(moment)))


def hung_members(now):
    roles = round_at(now.record, now.at).roles
    return {host for fault in now.faults if is_hang_of_postgres(fault) for host in hosts_of(fault.group, roles)}


# ---- the rules for a primary: conformance/rules.md


def server_lacks_the_lock(now):
    """R1 and R2."""
    holder = now.record.dcs.holder(now.at)
    if holder == NOBODY:
        return not now.record.has_failsafe and not is_paused(now.record, now.at)
    return holder not in (None, now.server)


def lock_may_have_expired(now):
    """R13. Its costs for a firewall or lost packets are not needed, because these stop the control too."""
    record = now.record
    may_lack_watch = now.client.source != "dcs" or is_dcs_down(record, now.at) or any(fault.hides_dcs for fault in now.faults)
    is_silent = not record.patroni_responds(now.server, now.at) or not record.patroni_responds(now.server, now.at + NO_RESPONSE)
    return may_lack_watch and (is_silent or now.server in hung_members(now)) and not is_paused(record, now.at)


def holder_among_two_primaries_is_unknown(now):
    return len(now.primaries) > 1 and (is_dcs_down(now.record, now.at) or any(map(can_cost_a_member_its_dcs, now.faults)))


PRIMARY_RULES = (server_lacks_the_lock, lock_may_have_expired, holder_among_two_primaries_is_unknown)


# ---- the rules for a replica


def member_is_hung(now):
    return bool(hung_members(now) & set(now.site))


def may_have_diverged(now):
    """Whether the server has not replayed a commit that only the newest primary can have written."""
    commits = now.record.postgres.commits(0, now.at)
    of_other_primaries = [at for at, host in commits if host != commits[-1][1]]
    replayed = now.record.replayed[now.server].last(now.at)[1] or 0
    return bool(of_other_primaries) and replayed <= of_other_primaries[-1] + PRECISION


def is_usable(now, primary):
    is_cut = any(isinstance(fault, Cut) and fault.affects_admin for fault in now.faults)
    return not is_cut and not any(rule(now._replace(server=primary)) for rule in PRIMARY_RULES)


def replica_has_diverged(now):
    """Reads must then fall back to the primary."""
    return may_have_diverged(now) and not any(is_usable(now, primary) for primary in now.primaries)


# ---- the rule for both


def address_was_never_learned(now):
    """Only the DCS has the addresses of PostgreSQL. The other clients keep them in a cache."""
    record, client = now.record, now.client

    def can_read_dcs(at):
        faults = faults_at(record, at)
        is_hidden = any(fault.hides_all_of_dcs for fault in faults) if client.source == "dcs" else any(map(can_cost_a_member_its_dcs, faults))
        return not is_hidden and not is_dcs_down(record, at + NO_RESPONSE)

    return client.name.startswith("cpp") and not any(spans(client.starts.last(now.at)[0], now.at, can_read_dcs))


def rules_for(now):
    if now.client.kind == "writer":
        return (*PRIMARY_RULES, address_was_never_learned)
    if now.server in now.primaries:
        return (*PRIMARY_RULES, member_is_hung, address_was_never_learned)
    return (replica_has_diverged, member_is_hung, address_was_never_learned)


# ---- the comparison


def successes(client, begin, end):
    """Returns each (time, host)."""
    if client.kind == "reader":
        return client.reads.between(begin, end)
    return [(at, row.host) for at, row in client.rows.between(begin, end)]


def long_waits(record, client):
    """Returns (begin, end) of each time in which a running client was not served. A start of its router also begins a new one."""
    begin, end = whole_run(record)
    programs = [client, record.clients["router"]] if client.name.startswith("routed") else [client]
    events = successes(client, begin, end) + [start for program in programs for start in program.starts.between(begin, end)]
    times = sorted([*(at for at, _ in events), end])
    return [(since, until) for since, until in itertools.pairwise(times) if until - since > REFUSAL]


def server_of_control(record, client, at):
    """Returns the host that serves the control of this client, or None."""
    site = record.active_site.last(at)[1] if client.site is None else client.site
    [control] = (one for one in record.controls if (one.kind, one.site) == (client.kind, site))
    return server_at(control, at)


def server_at(control: ClientRecord, at: float) -> str | None:
    """Returns the host that serves a control without a gap at this time."""
    before, after = successes(control, at - CONTROL_GAP, at), successes(control, at, at + CONTROL_GAP)
    return before[-1][1] if before and after and after[0][0] - before[-1][0] <= CONTROL_GAP else None


def needless_waits(record, client, begin, end):
    """Returns (begin, end) of each time in which the control was served, and no rule can apply."""
    applied = set()

    def is_needless(at):
        if not (server := server_of_control(record, client, at)):
            return False
        now = Moment(record, client, server, at)
        rules = [rule.__name__ for rule in rules_for(now) if rule(now)]
        applied.update(rules)
        return not rules

    found = list(spans(begin, end, is_needless))
    if applied:
        record.notes.append(f"{client.name} waited for {end - begin:.0f} s from {begin - record.begin:.1f} s on, at times by: {', '.join(sorted(applied))}")
    return found


@invariant("no needless refusal")
def clients_are_served_like_the_control(record):
    for client in (*record.clients_of("writer"), *record.clients_of("reader")):
        for wait in long_waits(record, client):
            for begin, end in needless_waits(record, client, *wait):
                if end - begin >= REFUSAL:
                    server = server_of_control(record, client, begin)
                    yield begin, f"{client.name} ({client.source}) was not served for {end - begin:.0f} s, while {server} served HAProxy's {client.kind}"


@invariant("complete record")
def control_was_served(record):
    """Otherwise each client would pass. The second site begins as a standby cluster, which has no writes."""
    first = record.rounds[0]
    for control in record.controls:
        if (control.kind == "reader" or control.site == 0) and not successes(control, first.healed, first.end):
            yield first.end, f"{control.name} was not served before the first fault"
        yield from control.crashes.between(*whole_run(record))
