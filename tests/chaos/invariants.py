"""The invariants. Each yields (time, text) for its violations, judged by what the servers reported."""

import collections
import itertools
import re

import budget
from faults import Cut
from hosts.machines import ADDRESS, DB_HOSTS
from hosts.observer import BLOCKED, WRITABLE, moments
from witnesses import NOBODY, requests_to

TTL, LOOP_WAIT = 20, 4  # of the lab
DETECTION = LOOP_WAIT + 1  # seconds for which a statement may be outdated
RECOVERY = 10  # seconds until every client must work again
QUIET = 15  # seconds until every alarm must have ended
ALERT = 52  # docs/operations/load.md and status.md: 30 s until the next poll, an alert delay of 15 s, and two polls that confirm it
CONFIRMATION = 7  # the two polls in ALERT
FRAGILE = 120  # seconds without a DCS node until the warning store_fragile
LOCK_GRACE = 2  # docs/library/topology.md: one second, and the delay of the observers
UNNOTICED_DCS_NODE = 15  # docs/library/topology.md: so long a client can watch a node that has failed

ALL = {}


def invariant(name):
    def register(function):
        ALL.setdefault(name, []).append(function)
        return function
    return register


def violations(world):
    """Returns each (time, invariant, text), in order."""
    return sorted((at, name, text) for name, checks in ALL.items() for check in checks for at, text in check(world))


def whole_run(world):
    return world.rounds[0].begin, world.rounds[-1].end


def faults_between(world, begin, end):
    """Returns the faults that began in this time."""
    return [fault for played in world.rounds for at, fault in played.faults if begin <= at <= end]


def faults_at(world, moment):
    return [fault for played in world.rounds for at, fault in played.faults if at <= moment <= played.repaired + RECOVERY]


def spans(begin, end, holds):
    """Yields (begin, end) of each time in which `holds(moment)` is true."""
    for is_true, group in itertools.groupby(moments(begin, end), holds):
        if is_true:
            times = list(group)
            yield times[0], times[-1]


def first_of_each_round(world, found):
    """One cause violates an invariant many times in a row."""
    first = {}
    for at, text in sorted(found):
        first.setdefault(sum(played.begin <= at for played in world.rounds), (at, text))
    return first.values()


# ---- no harm


@invariant("no harm")
def requests_within_budget(world):
    return first_of_each_round(world, budget.excesses(world.lab, world.clients.by_name.values(), world.dcs))


@invariant("no harm")
def logins_within_budget(world):
    """A Monitor, a command or a Patroni may log in once, and every second one twice."""
    for played in world.rounds:
        programs = len(world.clients.by_name) + len(DB_HOSTS) + len(world.clients.commands.between(played.begin, played.end))
        if (count := world.dcs.logins(played.begin, played.end)) > 1.5 * programs:
            yield played.begin, f"etcd received {count} logins from {programs} programs in this round"


@invariant("no harm")
def liveness_does_not_wait(world):
    """Patroni's REST API has five threads. Other members can block them too."""
    ours = {ADDRESS["admin"]: "commands"} | {client.address: client.name for client in world.clients.by_name.values()}
    found = []
    for host in DB_HOSTS:
        blocking = [one for one in requests_to(world.lab, host) if one.address in ours and one.end - one.begin > 2]
        for at, _ in world.liveness.waits[host].between(*whole_run(world)):
            holding = [f"{one.path} of {ours[one.address]}" for one in blocking if one.begin <= at + 1 <= one.end]
            if len(holding) >= 3:
                found.append((at, f"GET /liveness of {host} waited for more than {world.liveness.LIMIT} s, behind {', '.join(holding)}"))
    return first_of_each_round(world, found)


# ---- no silent loss


def lost_rows(world):
    """Returns {(round, host): [(time, row)]}."""
    primary, lost = world.lab.primary(), collections.defaultdict(list)
    written = sorted(row for writer in world.clients.writers for row in writer.rows.between(*whole_run(world)))
    kept = {table: set(world.lab.sql(primary, f"SELECT n FROM {table}", "app").split()) for table in {row.table for _, row in written}}
    for at, row in written:
        if str(row.number) not in kept[row.table]:
            lost[sum(played.begin <= at for played in world.rounds), row.host].append((at, row))
    return lost


def lock_lost_at(world, host, moment):
    """Returns since when the host no longer had the right to accept writes, or None. In failsafe mode it needs no lock."""
    since = None
    for at, holder in world.dcs.reads(whole_run(world)[0], moment):
        if holder == host:
            since = None
        elif holder != NOBODY or not world.plan.has_failsafe:
            since = since or at
    return since


def next_promotion(world, host, moment):
    others = [other for other in DB_HOSTS if other != host]
    promoted = spans(moment, whole_run(world)[1], lambda at: any(world.postgres.state(other, at) in (WRITABLE, BLOCKED) for other in others))
    return next(promoted, (0, 0))[0]


@invariant("no silent loss")
def rows_are_kept(world):
    for (_, host), rows in lost_rows(world).items():
        first, (last, last_row) = rows[0][0], rows[-1]
        summary = f"{len(rows)} rows that {host} committed in {last - first:.1f} s are lost"
        world.timeline.add(f"{summary}, from {first - world.timeline.begin:.1f} s on")
        promoted = next_promotion(world, host, first)
        changes = [change for _, change in world.operator.changes.between(*whole_run(world))
                   if change.begin <= promoted <= change.end + 1 and re.search("switch(ed)? ?over|fail(ed)? ?over", change.text)]
        was_reported = any(re.search("of WAL are lost|unknown whether .* received the last commits", change.text) for change in changes)
        if world.plan.mode != "asynchronous" and not was_reported:
            yield first, f"{summary} in {world.plan.mode} mode"
        if not was_reported and any(change.code == 0 for change in changes):
            yield first, f"{summary}, but patctl {changes[0].words} reported no loss"
        if (since := lock_lost_at(world, host, last)) and last - since > time_to_notice(world, since):
            yield first, f"{summary}; the last one, in {last_row.table}, {last - since:.1f} s after its lock had expired"


def time_to_notice(world, moment):
    """Returns the seconds in which a client must notice that the lock has expired."""
    faults = faults_at(world, moment)
    if any(fault.hides_all_of_dcs for fault in faults):
        return float("inf")
    return LOCK_GRACE + UNNOTICED_DCS_NODE * any(fault.hides_dcs for fault in faults)


# ---- true status


def looks_idle(world, status, primary):
    """Whether commits wait only for the lost confirmations of a standby that has all WAL. The REST API shows an idle cluster then."""
    is_one_way = any(isinstance(fault, Cut) and fault.can_lose_confirmations for fault in faults_at(world, status.begin))
    lags = re.findall(r"(?m)^\W+db\d +(?:sync|quorum) standby +\S+ +(?:streaming +\d+ +(\S+))?", status.text)
    has_all_wal = "0" in lags if world.plan.mode == "quorum" else set(lags) == {"0"}  # One standby is a quorum.
    return is_one_way and has_all_wal and world.postgres.state(primary, status.begin) == BLOCKED


@invariant("true status")
def claims_of_writes_are_true(world):
    found = []
    for end, status in world.clients.statuses.between(*whole_run(world)):
        if not (claim := re.search(r"primary (\w+) accepts writes", status.headline)) or looks_idle(world, status, claim[1]):
            continue
        writable = [world.postgres.writable(at) for at in moments(status.begin - DETECTION, end + 1)]
        if all(claim[1] not in hosts for hosts in writable):
            found.append((end, f"{claim[1]} {world.postgres.state(claim[1], end)}, but status printed: {status.headline}"))
        elif all(len(hosts) > 1 for hosts in writable) and not re.search(r"\[(unfenced_leader|former_leader_unseen)\]", status.text):
            found.append((end, f"{' and '.join(writable[-1])} accept writes, but status printed: {status.headline}"))
    return first_of_each_round(world, found)


def leader_changes(world, begin, end):
    return len(list(itertools.groupby(holder for _, holder in world.dcs.reads(begin, end) if holder != NOBODY))) - 1


def primaries(world, at):
    return [host for host in DB_HOSTS if world.postgres.state(host, at) in (WRITABLE, BLOCKED)]


def primary_changes(world, begin, end):
    """Counts the promotions, and the restarts of a primary."""
    return sum(bool(hosts) for hosts, _ in itertools.groupby(primaries(world, at) for at in moments(begin, end))) - 1


def is_true_after_recovery(world, alert, at):
    """Two warnings outlast their cause."""
    begin = whole_run(world)[0]
    if alert == ("warning", "restless"):
        return max(leader_changes(world, begin, at), primary_changes(world, begin, at)) >= 3
    if alert == ("warning", "store_fragile"):
        without_node = spans(begin, at, lambda moment: len(world.dcs.serving(moment)) < len(DB_HOSTS))
        return any(until - since > FRAGILE - DETECTION and at - until < QUIET + DETECTION for since, until in without_node)
    return False


@invariant("true status")
def no_alarm_while_all_is_well(world):
    found = []
    for played in world.rounds:
        for end, status in world.clients.statuses.between(played.healed, played.end):
            if status.begin > played.healed + QUIET and not status.headline.startswith("OK") and world.was_healthy(played.healed, end):
                found.append((end, f"all is well, but status printed: {status.text}"))
        for at, alerts in world.clients.console.alerts.between(played.healed + QUIET, played.end):
            alerts = [alert for alert in alerts if not is_true_after_recovery(world, alert, at)]
            if alerts and world.was_healthy(played.healed, at):
                found.append((at, f"all is well, but the console has the alerts {alerts}"))
    return first_of_each_round(world, found)


def is_silenced(world, begin, end):
    """Whether a silence can have suppressed a critical alert in this time. That of a member cannot, and none suppresses split brain."""
    silences = world.clients.console.silences
    is_active = any(at < (silences.last(at)[1] or 0) for at in moments(begin - CONFIRMATION, end + 1))
    return is_active and len(world.postgres.writable(end)) < 2


@invariant("true status")
def outages_cause_alerts(world):
    console = world.clients.console
    for begin, end in spans(*whole_run(world), lambda at: len(world.postgres.writable(at)) != 1):
        begin = max(begin, console.starts.last(end)[0])
        for at, alerts in console.alerts.between(begin + ALERT, end - 1):  # The alert ends with the promotion, before the first commit.
            if not any(severity == "critical" for severity, _ in alerts) and not is_silenced(world, at, at):
                yield at, f"{len(world.postgres.writable(at))} servers have accepted writes for {at - begin:.0f} s, but the console has no critical alert"
                break


# ---- true forecasts


@invariant("true forecasts")
def promotions_happen(world):
    """A forecast that the next runs of status no longer print is withdrawn."""
    statuses, found = world.clients.statuses, []
    for end, status in statuses.between(*whole_run(world)):
        if not (forecast := re.search(r"will promote .*?(?:within (\d+) s|in its next HA loop)", status.text)):
            continue
        deadline = end + int(forecast[1] or 0) + 3 * LOOP_WAIT
        is_withdrawn = any(forecast[0][:12] not in later.text for _, later in statuses.between(end, deadline + 10))
        holders = {holder for _, holder in world.dcs.reads(status.begin, deadline)} - {NOBODY, world.dcs.holder(status.begin)}
        if not holders and not is_withdrawn:
            found.append((end, f"no member was promoted within {deadline - end:.0f} s, but status kept printing: {forecast[0]}"))
    return first_of_each_round(world, found)


# ---- useful advice


def outage_after(world, begin, end):
    """Returns the seconds without writes that began in this time, unless a new fault can explain them."""
    if faults_between(world, begin - TTL, end) and not world.postgres.writable(begin):
        return 0
    outages = [(since, until) for since, until in spans(begin - 1, whole_run(world)[1], lambda at: not world.postgres.writable(at)) if begin <= since <= end]
    return max((until - since for since, until in outages if not faults_between(world, since - TTL, since)), default=0)


@invariant("useful advice")
def advice_is_accepted_and_harmless(world):
    for _, change in world.operator.changes.between(*whole_run(world)):
        if change.is_advice and (refusal := re.search(r".*\brejected\b.*", change.text)):
            yield change.end, f"status advised patctl {change.words}, but Patroni refused it: {refusal[0].strip()}"
        if change.is_advice and (seconds := outage_after(world, change.begin, change.end)) > RECOVERY:
            yield change.end, f"status advised patctl {change.words}, which stopped writes for {seconds:.0f} s"


@invariant("useful advice")
def advice_hides_no_member(world):
    """No fault removes a member."""
    for at, words in world.clients.commands.between(*whole_run(world)):
        if "--forget" in words:
            yield at, f"status advised patctl {words}, which hides a member that has failed"


@invariant("useful advice")
def drained_hosts_can_be_shut_down(world):
    for at, (host, drained_at) in world.operator.reboots.between(*whole_run(world)):
        if faults_between(world, drained_at, at + TTL):
            continue
        if len(world.dcs.serving(drained_at)) >= 2 and not world.dcs.serving(at + 10):
            yield at, f"drain had no warning, but the DCS lost its quorum without {host}"
        elif (seconds := outage_after(world, at - 10, at + TTL)) > RECOVERY:
            yield at, f"drain had no warning, but writes stopped for {seconds:.0f} s without {host}"


# ---- recovery


@invariant("recovery")
def clients_recover(world):
    for played in world.rounds:
        deadline = played.healed + RECOVERY
        if not world.was_healthy(played.healed, deadline + 2):
            continue
        primary = world.dcs.holder(deadline)
        late = [one.name for one in world.clients.writers if not one.rows.between(played.healed, deadline)]
        late += [one.name for one in world.clients.followers if primary not in [host for _, host in one.answers.between(played.healed, deadline)]]
        if late:
            yield deadline, f"{RECOVERY} s after the cluster had healed, these clients could not write: {', '.join(late)}"


@invariant("recovery")
def processes_stay_sound(world):
    for client in world.clients.by_name.values():
        yield from client.crashes.between(*whole_run(world))
    for played in world.rounds:
        for name in played.silent:
            yield played.end, f"{name} is hung"
    for name, last in world.rounds[-1].usage.items():
        first = world.rounds[0].usage[name]
        if last.megabytes > 1.5 * first.megabytes + 10 or last.descriptors > first.descriptors + 20:
            yield world.rounds[-1].end, f"{name} has grown from {first} to {last}"
