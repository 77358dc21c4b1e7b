"""The invariants "true status" and "true forecasts". They compare what `status` and the console claim with what the servers did."""

import math

import limits
from faults import Cut
from hosts.machines import DB_HOSTS
from hosts.observer import BLOCKED, DOWN, moments
from invariants import (
    DETECTION,
    faults_at,
    first_of_each_round,
    invariant,
    leader_changes,
    primaries,
    primary_changes,
    round_at,
    spans,
    synchronous_standbys,
    whole_run,
)
from limits import ALERT, CONFIRMATION, EARLY_END, PRECISION, QUIET
from witnesses import NOBODY, SyncObserver

# ---- true status


def looks_idle(record, status, primary):
    """Whether commits wait only for the lost confirmations of a standby that has all WAL. The REST API shows an idle cluster then."""
    roles = round_at(record, status.begin).roles
    cuts = [fault for fault in faults_at(record, status.begin) if isinstance(fault, Cut)]
    standbys = synchronous_standbys(record, primary, status.begin)
    is_one_way = any(cut.loses_only_confirmations(primary, standby, roles) for cut in cuts for standby in standbys)
    lags = set(status.standby_lags)
    has_all_wal = status.standby_lags.count(0) >= record.shape.synchronous_count if record.mode == "quorum" else lags == {0}
    return is_one_way and has_all_wal and record.postgres.state(primary, status.begin) == BLOCKED


def seconds_waiting_for_unnamed_standby(record, primary, at):
    """Returns for how long a primary has neither listed a synchronous standby nor committed, if the DCS names none."""
    standbys = record.synchronous_standbys[primary]
    if record.mode == "asynchronous" or standbys.last(at)[1] != [] or not record.dcs.names_no_standby(at):
        return 0
    listed = [moment for moment, names in standbys.between(0, at) if names != []]
    committed = [moment for moment, host in record.postgres.commits(at - 2 * DETECTION, at) if host == primary]
    return at - max(listed + committed, default=0)


def has_lost_unnamed_standby(record, status, primary):
    """Whether commits wait for a standby that has just disconnected, and that the DCS does not name. The REST API has no trace of it."""
    return 0 < seconds_waiting_for_unnamed_standby(record, primary, status.begin + SyncObserver.INTERVAL) <= DETECTION


def resends_confirmation(record, primary, standby, at):
    """Whether this standby has replayed WAL since the repair of its link, and the primary has not committed yet."""
    played = round_at(record, at)
    cuts = [since for since, fault in played.faults if isinstance(fault, Cut) and fault.cuts_replication(primary, standby, played.roles)]
    if not cuts or record.postgres.commits(played.repaired, at):
        return False
    # TCP doubles its wait after each attempt, so the next attempt is at most the length of the cut away.
    if not 0 <= at - played.repaired <= played.repaired - min(cuts) + PRECISION:
        return False
    replayed = record.replayed_commits[standby]
    return (replayed.last(at)[1] or 0) > (replayed.last(played.repaired)[1] or math.inf)


def awaits_resent_confirmation(record, primary, at):
    return any(resends_confirmation(record, primary, standby, at) for standby in synchronous_standbys(record, primary, at))


def awaits_unchosen_standby(record, primary, at):
    """In strict mode, any standby is synchronous while Patroni has chosen none. It confirms earlier commits only with its next message."""
    if not record.shape.is_strict or not synchronous_standbys(record, primary, at) or not record.dcs.names_no_standby(at):
        return False
    return not synchronous_standbys(record, primary, at - limits.NEXT_CONFIRMATION)


def is_hidden_from_status(record, status, end):
    """Whether the manual lists the cause for which the commits of its primary wait."""
    primary = status.writable
    return (looks_idle(record, status, primary) or has_lost_unnamed_standby(record, status, primary)
            or awaits_resent_confirmation(record, primary, end + PRECISION) or awaits_unchosen_standby(record, primary, end))


def has_just_started(record, host, at):
    """Whether the observer may still be logging in to this primary. A promotion keeps its connection."""
    was_down = any(record.postgres.state(host, moment) == DOWN for moment in moments(at - limits.FIRST_COMMIT, at))
    return was_down and host in primaries(record, at + PRECISION)


@invariant("true status")
def claims_of_writes_are_true(record):
    found = []
    for end, status in record.statuses.between(*whole_run(record)):
        if not status.writable or is_hidden_from_status(record, status, end):
            continue
        begin, until = status.begin - DETECTION, end + PRECISION
        if record.mode == "asynchronous" and has_just_started(record, status.writable, end):
            until = end + limits.FIRST_COMMIT
        writable = [record.postgres.writable(at) for at in moments(begin, until)]
        # After a start of PostgreSQL, a writer can have its first commit before the observer.
        has_rows = any(row.host == status.writable for writer in record.clients_of("writer") for _, row in writer.rows.between(begin, until))
        if all(status.writable not in hosts for hosts in writable) and not has_rows:
            found.append((end, f"{status.writable} {record.postgres.state(status.writable, end)}, but status reported: {status}"))
        elif all(len(hosts) > 1 for hosts in writable) and not {"unfenced_leader", "former_leader_unseen", "writable_partner"} & set(status.problems):
            found.append((end, f"{' and '.join(writable[-1])} accept writes, but status reported: {status}"))
    return first_of_each_round(record, found)


def is_true_after_recovery(record, alert, at):
    """Two warnings outlast their cause."""
    begin = whole_run(record)[0]
    if alert == ("warning", "restless"):
        return max(leader_changes(record, begin, at), primary_changes(record, begin, at)) >= limits.RESTLESS
    if alert == ("warning", "store_fragile"):
        without_node = spans(begin, at, lambda moment: len(record.dcs.serving(moment)) < len(DB_HOSTS))
        return any(until - since > limits.FRAGILE - DETECTION and at - until < QUIET + DETECTION for since, until in without_node)
    return False


@invariant("true status")
def no_alarm_while_all_is_well(record):
    found = []
    for played in record.rounds:
        for end, status in record.statuses.between(played.healed, played.end):
            if status.begin > played.healed + QUIET and status.verdict != "ok" and record.was_healthy(played.healed, end):
                found.append((end, f"all is well, but status reported: {status}"))
        for at, alerts in record.alerts.between(played.healed + QUIET, played.end):
            alerts = [alert for alert in alerts if not is_true_after_recovery(record, alert, at)]
            if alerts and record.was_healthy(played.healed, at):
                found.append((at, f"all is well, but the console has the alerts {alerts}"))
    return first_of_each_round(record, found)


def is_silenced(record, begin, end):
    """Whether a silence can have suppressed a critical alert in this time. That of a member cannot, and none suppresses split brain."""
    silences = record.silences
    is_active = any(at < (silences.last(at)[1] or 0) for at in moments(begin - CONFIRMATION, end + PRECISION))
    return is_active and len(record.postgres.writable(end)) < 2


@invariant("true status")
def outages_cause_alerts(record):
    for begin, end in spans(*whole_run(record), lambda at: len(record.postgres.writable(at)) != 1):
        begin = max(begin, record.console.starts.last(end)[0])
        for at, alerts in record.alerts.between(begin + ALERT, end - EARLY_END):
            if not any(severity == "critical" for severity, _ in alerts) and not is_silenced(record, at, at):
                yield at, f"{len(record.postgres.writable(at))} servers have accepted writes for {at - begin:.0f} s, but the console has no critical alert"
                break


# ---- true forecasts


@invariant("true forecasts")
def promotions_happen(record):
    """A forecast is withdrawn if status no longer has it, at the latest in its first run after the deadline."""
    statuses, found = record.statuses, []
    for end, status in statuses.between(*whole_run(record)):
        if status.promotion_within is None:
            continue
        deadline = end + status.promotion_within + limits.PROMOTION
        until = next((at for at, later in statuses.between(deadline, whole_run(record)[1]) if later.begin >= deadline), deadline)
        is_withdrawn = any(later.promotion_within is None for _, later in statuses.between(end, until))
        holders = {holder for _, holder in record.dcs.reads(status.begin, deadline)} - {NOBODY, record.dcs.holder(status.begin)}
        if not holders and not is_withdrawn:
            found.append((end, f"no member was promoted within {deadline - end:.0f} s, but status kept reporting: {status}"))
    return first_of_each_round(record, found)
