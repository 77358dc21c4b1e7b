"""Compares what `status` and the console claim with what the servers did."""


from hosts.machines import DB_HOSTS
from hosts.observer import BLOCKED, moments

from . import limits
from .invariants import (
    DETECTION,
    accuracy,
    first_of_each_round,
    invariant,
    leader_changes,
    primaries,
    primary_changes,
    spans,
    whole_run,
)
from .limits import ALERT, CONFIRMATION, EARLY_END, FIRST_COMMIT, PRECISION, QUIET, TTL
from .witnesses import NOBODY

# ---- true status


def claims_of_writes(record):
    return [(end, status) for end, status in record.statuses.between(*whole_run(record)) if status.writable]


def patroni_shows_refusal(record, host, at):
    """Patroni's API has these two facts. The test takes them from PostgreSQL, because its own requests could block that API."""
    has_no_standby = record.mode != "asynchronous" and record.synchronous_standbys[host].last(at)[1] == []
    return host not in primaries(record, at) or (has_no_standby and record.postgres.state(host, at) == BLOCKED)


@invariant("true status")
def claims_of_writes_agree_with_patroni(record):
    found = [(end, f"{status.writable} has refused writes for more than {TTL} s, but status reported: {status}")
             for end, status in claims_of_writes(record)
             if all(patroni_shows_refusal(record, status.writable, at) for at in moments(status.begin - TTL, end + FIRST_COMMIT))]
    return first_of_each_round(record, found)


@invariant("no missed second primary")
def second_primaries_are_reported(record):
    found = []
    for end, status in claims_of_writes(record):
        writable = [record.postgres.writable(at) for at in moments(status.begin - DETECTION, end + PRECISION)]
        if all(len(hosts) > 1 for hosts in writable) and not {"unfenced_leader", "former_leader_unseen", "writable_partner"} & set(status.problems):
            found.append((end, f"{' and '.join(writable[-1])} accept writes, but status reported: {status}"))
    return first_of_each_round(record, found)


@accuracy("a wrong claim that writes are accepted")
def claims_of_writes_are_true(record):
    found = [(end, f"{status.writable} {record.postgres.state(status.writable, end)}, but status reported: {status}")
             for end, status in claims_of_writes(record)
             if all(status.writable not in record.postgres.writable(at) for at in moments(status.begin - DETECTION, end + FIRST_COMMIT))]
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


@accuracy("a false or doubled alert")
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


@accuracy("a late or missing alert")
def outages_cause_alerts(record):
    for begin, end in spans(*whole_run(record), lambda at: len(record.postgres.writable(at)) != 1):
        begin = max(begin, record.console.starts.last(end)[0])
        for at, alerts in record.alerts.between(begin + ALERT, end - EARLY_END):
            if not any(severity == "critical" for severity, _ in alerts) and not is_silenced(record, at, at):
                yield at, f"{len(record.postgres.writable(at))} servers have accepted writes for {at - begin:.0f} s, but the console has no critical alert"
                break


# ---- true forecasts


@accuracy("a wrong forecast")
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
