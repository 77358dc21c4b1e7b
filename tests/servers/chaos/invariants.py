"""The invariants. Each yields (time, text) for its violations, judged by what the servers reported."""

import collections
import functools
import itertools
import math

from hosts.machines import ADDRESS
from hosts.observer import BLOCKED, WRITABLE, moments
from lab.rows import is_lost

from . import budget, limits
from .faults import ClientKilled, Cut, Pause, PowerLoss, ServiceFault, hosts_of
from .limits import PRECISION, RECOVERY, SLOW_REQUEST, TTL
from .witnesses import NOBODY, LivenessObserver

CONSOLE_ADVICE = "useful advice of the console"
DETECTION = limits.OUTDATED + PRECISION

SAFETY = {}  # {name: checks} whose findings fail a run
ACCURACY = {}  # {name: checks} whose findings are only counted
HARM = ("no harm", "no harmful advice", "no silent loss")  # A second run cannot excuse these.


def registered_in(checks, name):
    def register(function):
        checks.setdefault(name, []).append(function)
        return function
    return register


invariant = functools.partial(registered_in, SAFETY)
accuracy = functools.partial(registered_in, ACCURACY)


def findings(record, checks):
    """Returns each (time, name, text), in order. A missing field raises an exception, which fails the run."""
    return sorted((at, name, text) for name, group in checks.items() for check in group for at, text in check(record))


def whole_run(record):
    return record.rounds[0].begin, record.rounds[-1].end


def faults_between(record, begin, end):
    """Returns the faults that began in this time."""
    return [fault for played in record.rounds for at, fault in played.faults if begin <= at <= end]


def round_at(record, moment):
    return [played for played in record.rounds if played.begin <= moment][-1]


def failures_of(record, host, begin, end):
    """Returns the faults that began in this time, and stopped this host, its Patroni or its PostgreSQL."""
    found = []
    for played in record.rounds:
        for at, fault in played.faults:
            stops_member = isinstance(fault, PowerLoss) or (isinstance(fault, ServiceFault) and fault.service != "DCS")
            if begin <= at <= end and stops_member and host in hosts_of(fault.group, played.roles):
                found.append(fault)
    return found


def faults_at(record, moment):
    """A fault counts until the clients must have recovered from it."""
    return [fault for played in record.rounds for at, fault in played.faults if at <= moment <= played.repaired + RECOVERY]


def is_paused(record, moment):
    return any(isinstance(fault, Pause) and at <= moment <= played.repaired for played in record.rounds for at, fault in played.faults)


def is_hang_of_postgres(fault):
    return isinstance(fault, ServiceFault) and (fault.service, fault.how) == ("PostgreSQL", "frozen")


def spans(begin, end, holds):
    """Yields (begin, end) of each time in which `holds(moment)` is true."""
    for is_true, group in itertools.groupby(moments(begin, end), holds):
        if is_true:
            times = list(group)
            yield times[0], times[-1]


def leader_changes(record, begin, end):
    return len(list(itertools.groupby(holder for _, holder in record.dcs.reads(begin, end) if holder != NOBODY))) - 1


def primaries(record, at):
    return [host for host in record.shape.hosts if record.postgres.state(host, at) in (WRITABLE, BLOCKED)]


def synchronous_standbys(record, primary, at):
    return record.synchronous_standbys[primary].last(at)[1] or []


def primary_changes(record, begin, end):
    """Counts the promotions, and the restarts of a primary."""
    return sum(bool(hosts) for hosts, _ in itertools.groupby(primaries(record, at) for at in moments(begin, end))) - 1


def first_of_each_round(record, found):
    """One cause violates an invariant many times in a row."""
    first = {}
    for at, text in sorted(found):
        first.setdefault(sum(played.begin <= at for played in record.rounds), (at, text))
    return first.values()


@invariant("complete record")
def observers_have_not_failed(record):
    return record.errors


@invariant("complete record")
def requests_and_logins_were_counted(record):
    """Both are read from texts of the servers. If those change, each client would keep its budget."""
    addresses = {request.address for requests in record.requests.values() for request in requests}
    if record.console.address not in addresses:
        yield record.begin, "Patroni's logs have no request of the console"
    if record.dcs_kind == "etcd" and record.dcs.logins(*whole_run(record)) <= 0:
        yield record.begin, "the metrics of etcd have no login of a client"


# ---- no harm


@invariant("no harm")
def requests_within_budget(record):
    commands = [change for _, change in record.changes.between(*whole_run(record))]
    found = budget.excesses(record.requests, record.clients.values(), record.dcs, commands, functools.partial(primary_changes, record), record.shape)
    return first_of_each_round(record, found)


@invariant("no harm")
def logins_within_budget(record):
    """Each Monitor, command and Patroni is a program."""
    for played in record.rounds:
        programs = len(record.clients) + len(record.shape.hosts) + len(record.commands.between(played.begin, played.end))
        if (count := record.dcs.logins(played.begin, played.end)) > limits.LOGINS * programs:
            yield played.begin, f"etcd received {count} logins from {programs} programs in this round"


def is_read_of_a_failed_primary(record, request):
    """Whether a client without a DCS reads the cluster after the primary has failed, and cannot know yet that the DCS is lost."""
    sources = {client.address: client.source for client in record.clients.values()}
    if request.path != "/cluster" or sources.get(request.address, "dcs") == "dcs" or record.postgres.writable(request.begin):
        return False
    since = request.begin - limits.UNNOTICED_DCS_LOSS
    if not record.dcs.reads(since, request.begin):
        return False
    has_dcs_stopped = any(not record.dcs.serving(at) for at in moments(since, request.end))
    # No cut link affects the observer of the DCS.
    return has_dcs_stopped or any(map(can_cost_a_member_its_dcs, faults_between(record, since, request.begin)))


def can_cost_a_member_its_dcs(fault):
    return fault.hides_dcs or (isinstance(fault, Cut) and fault.what == "DCS")


def was_on_its_way_to_a_hang(record, host, request):
    """Whether PostgreSQL began to hang between the check of a client and its request."""
    faults = failures_of(record, host, request.begin - limits.HANG_CHECK, request.begin + PRECISION)
    return request.path == "/patroni" and any(map(is_hang_of_postgres, faults))


def blocks_a_thread(record, host, request):
    """A frozen Patroni also delays the requests that would have ended in time."""
    faults = failures_of(record, host, request.begin, request.begin + SLOW_REQUEST)
    is_frozen = any(isinstance(fault, ServiceFault) and (fault.service, fault.how) == ("Patroni", "frozen") for fault in faults)
    return request.end - request.begin > SLOW_REQUEST and not is_frozen


@invariant("no harm")
def liveness_does_not_wait(record):
    """Patroni's REST API has five threads. Other members can block them too."""
    ours = {ADDRESS["admin"]: "commands"} | {client.address: client.name for client in record.clients.values()}
    found = []
    for host in record.shape.hosts:
        blocking = [one for one in record.requests[host] if one.address in ours and blocks_a_thread(record, host, one)]
        blocking = [one for one in blocking if not is_read_of_a_failed_primary(record, one) and not was_on_its_way_to_a_hang(record, host, one)]
        for at, _ in record.liveness_waits[host].between(*whole_run(record)):
            holding = [f"{one.path} of {ours[one.address]}" for one in blocking if one.begin <= at + 1 <= one.end]
            if len(holding) >= 3:
                found.append((at, f"GET /liveness of {host} waited for more than {LivenessObserver.LIMIT} s, behind {', '.join(holding)}"))
    return first_of_each_round(record, found)


# ---- no silent loss


def lost_rows(record):
    """Returns {(round, host): [(time, writer's name)]}, in order."""
    lost = collections.defaultdict(list)
    for writer in record.clients_of("writer"):
        for at, row in writer.rows.between(*whole_run(record)):
            if is_lost(row, record.kept_rows):
                lost[sum(played.begin <= at for played in record.rounds), row.host].append((at, writer.name))
    return {key: sorted(rows) for key, rows in lost.items()}


def lock_lost_at(record, host, moment):
    """Returns since when the host no longer had the right to accept writes, or None. In failsafe mode or a pause, it needs no lock."""
    since = None
    for at, holder in record.dcs.reads(whole_run(record)[0], moment):
        if holder == host:
            since = None
        elif holder != NOBODY or not (record.has_failsafe or is_paused(record, at)):
            since = since or at
    return since


def next_promotion(record, host, moment):
    others = [other for other in record.shape.hosts if other != host]
    promoted = spans(moment, whole_run(record)[1], lambda at: any(record.postgres.state(other, at) in (WRITABLE, BLOCKED) for other in others))
    return next(promoted, (0, 0))[0]


def describe_loss(host, rows):
    return f"{len(rows)} rows that {host} committed in {rows[-1][0] - rows[0][0]:.1f} s are lost"


def replaces_primary(change):
    return change.words.startswith("promote-cluster") or any(operation.is_leader_change for operation in change.operations)


def changes_that_replaced(record, host, moment):
    """Returns the commands that have caused the next promotion."""
    promoted = next_promotion(record, host, moment)
    return [change for _, change in record.changes.between(*whole_run(record))
            if change.begin <= promoted <= change.end + PRECISION and replaces_primary(change)]


def has_reported_loss(changes):
    """An unknown result is no report."""
    return any(operation.data_lost is True for change in changes for operation in change.operations)


@invariant("no silent loss")
def synchronous_commits_are_kept(record):
    for (_, host), rows in lost_rows(record).items():
        first = rows[0][0]
        record.notes.append(f"{describe_loss(host, rows)}, from {first - record.begin:.1f} s on")
        if record.mode != "asynchronous" and not has_reported_loss(changes_that_replaced(record, host, first)):
            yield first, f"{describe_loss(host, rows)} in {record.mode} mode"


@invariant("no silent loss")
def commands_report_their_loss(record):
    for (_, host), rows in lost_rows(record).items():
        changes = changes_that_replaced(record, host, rows[0][0])
        if not has_reported_loss(changes) and any(change.code == 0 for change in changes):
            yield rows[0][0], f"{describe_loss(host, rows)}, but patctl {changes[0].words} reported no loss"


@invariant("no silent loss")
def writes_stop_with_the_lock(record):
    for (_, host), rows in lost_rows(record).items():
        for name, last in {name: at for at, name in rows}.items():
            if not (since := lock_lost_at(record, host, last)):
                continue
            writer = record.clients[name]
            limit = time_to_notice(record, writer, host, since)
            if last - since > limit + limits.LATE_STAMP:
                yield last, (f"{describe_loss(host, rows)}; {name} ({writer.source}) committed one {last - since:.1f} s after the lock had expired, "
                             f"but its limit is {limit} s")


def time_to_notice(record, writer, host, moment):
    """Returns the seconds in which a writer must notice that the lock has expired: "When rows can be lost" in the manual."""
    faults = faults_at(record, moment)
    if writer.source != "dcs":
        return time_to_notice_by_polls(record, host, moment)
    if any(fault.hides_all_of_dcs for fault in faults):
        return max(limits.UNNOTICED_DCS_NODE[record.dcs_kind], time_to_notice_by_polls(record, host, moment))
    if any(fault.hides_dcs for fault in faults):
        return limits.UNNOTICED_DCS_NODE[record.dcs_kind]
    return limits.LOCK_GRACE


def time_to_notice_by_polls(record, host, moment):
    if not sees_failover_candidate(record, host, moment):
        return math.inf
    if any(hides_expiry(fault) for fault in faults_at(record, moment)):
        return limits.NEXT_POLL + limits.NEXT_POLL_PER_MEMBER * max(record.shape.members - 3, 0)
    return limits.LOCK_GRACE


def hides_expiry(fault):
    """Whether the manual lists this fault among those after which only the next poll stops writes."""
    if isinstance(fault, Cut):  # A firewall blocks the REST API, or the HA loop waits for the DCS.
        return fault.affects_admin or fault.hides_dcs or fault.what == "DCS"
    if isinstance(fault, ServiceFault):
        return fault.service == "DCS"
    return isinstance(fault, ClientKilled)  # It has just started.


def sees_failover_candidate(record, host, moment):
    """In synchronous mode, the replica that a client cannot reach can be the only candidate."""
    candidates = {other for other in record.shape.site_of(host) if other != host and record.shape.can_be_promoted(other)}
    unseen = {other for other in candidates if not record.patroni_responds(other, moment)}
    for fault in faults_at(record, moment):
        if isinstance(fault, Cut) and fault.source == "admin" and fault.what not in ("PostgreSQL", "DCS"):
            unseen |= candidates & set(hosts_of(fault.target, round_at(record, moment).roles))
    return not unseen if record.mode == "synchronous" else unseen != candidates


# ---- useful advice


def outage_after(record, begin, end):
    """Returns the seconds without writes that began in this time, unless a new fault can explain them."""
    if faults_between(record, begin - TTL, end) and not record.postgres.writable(begin):
        return 0
    outages = [(since, until) for since, until in spans(begin - 1, whole_run(record)[1], lambda at: not record.postgres.writable(at)) if begin <= since <= end]
    return max((until - since for since, until in outages if not faults_between(record, since - TTL, since)), default=0)


def unexpected_refusals(record, change):
    """A Patroni that was frozen or cut off catches up in its next HA loop."""
    refusals = [reason for operation in change.operations for reason in operation.refusals]
    follows_repair = any(played.faults and 0 <= change.begin - played.repaired <= limits.LOOP_WAIT for played in record.rounds)
    return [reason for reason in refusals if reason != "busy" or not follows_repair]


def refused_advice(record, adviser):
    for _, change in record.changes.between(*whole_run(record)):
        if change.adviser != adviser:
            continue
        if refusals := unexpected_refusals(record, change):
            yield change.end, f"{adviser} advised patctl {change.words}, but Patroni refused it: {refusals[0]}"


@invariant("no harmful advice")
def advice_is_harmless(record):
    for _, change in record.changes.between(*whole_run(record)):
        if change.adviser and (seconds := outage_after(record, change.begin, change.end)) > limits.ADVISED_OUTAGE:
            yield change.end, f"{change.adviser} advised patctl {change.words}, which stopped writes for {seconds:.0f} s"


def advice_that_hides_a_member(record, adviser):
    """No fault removes a member."""
    for at, (given_by, words) in record.advice.between(*whole_run(record)):
        if given_by == adviser and "--forget" in words:
            yield at, f"{adviser} advised patctl {words}, which hides a member that has failed"


@invariant("useful advice")
def advice_is_accepted(record):
    return refused_advice(record, "status")


@invariant("useful advice")
def advice_hides_no_member(record):
    return advice_that_hides_a_member(record, "status")


@invariant(CONSOLE_ADVICE)
def console_advice_is_accepted(record):
    return refused_advice(record, "console")


@invariant(CONSOLE_ADVICE)
def console_advice_hides_no_member(record):
    return advice_that_hides_a_member(record, "console")


@invariant("no harmful advice")
def drained_hosts_can_be_shut_down(record):
    for at, (host, drained_at) in record.reboots.between(*whole_run(record)):
        if faults_between(record, drained_at, at + TTL):
            continue
        if len(record.dcs.serving(drained_at)) >= 2 and not record.dcs.serving(at + 10):
            yield at, f"drain had no warning, but the DCS lost its quorum without {host}"
        elif (seconds := outage_after(record, at - 10, at + TTL)) > limits.ADVISED_OUTAGE:
            yield at, f"drain had no warning, but writes stopped for {seconds:.0f} s without {host}"


# ---- recovery


@invariant("recovery")
def clients_recover(record):
    for played in record.rounds:
        deadline = played.healed + RECOVERY
        if not record.was_healthy(played.healed, deadline + 2):
            continue
        primary = record.dcs.holder(deadline)
        late = [one.name for one in record.clients_of("writer") if not one.rows.between(played.healed, deadline)]
        late += [one.name for one in record.clients_of("follower") if primary not in [host for _, host in one.answers.between(played.healed, deadline)]]
        if late:
            yield deadline, f"{RECOVERY} s after the cluster had healed, these clients could not write: {', '.join(late)}"


@invariant("recovery")
def processes_stay_sound(record):
    for client in record.clients.values():
        yield from client.crashes.between(*whole_run(record))
    for played in record.rounds:
        for name in played.silent:
            yield played.end, f"{name} is hung"
    for name, last in record.rounds[-1].usage.items():
        first = record.rounds[0].usage[name]
        most_megabytes = first.megabytes * (1 + limits.GROWTH_PERCENT / 100) + limits.GROWTH_MEGABYTES
        if last.megabytes > most_megabytes or last.descriptors > first.descriptors + limits.GROWTH_DESCRIPTORS:
            yield record.rounds[-1].end, f"{name} has grown from {first} to {last}"
