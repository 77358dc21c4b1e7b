"""The invariant "true outages". It compares the console's record of outages with the gaps between all commits."""

import itertools
import math
from typing import NamedTuple

from claims import (
    awaits_resent_confirmation,
    looks_idle,
    seconds_waiting_for_unnamed_standby,
)
from documents import time_of
from faults import Cut, PowerLoss
from hosts.observer import BLOCKED, DOWN, INTERVAL, STALE, STREAMING, moments
from invariants import (
    DETECTION,
    failures_of,
    faults_at,
    invariant,
    is_hang_of_postgres,
    leader_changes,
    primaries,
    spans,
    synchronous_standbys,
    whole_run,
)
from limits import (
    ABSENCE,
    AFTER_EXPIRY,
    BUSY_POLL,
    LATE_STAMP,
    NEXT_CONFIRMATION,
    NO_RESPONSE,
    POLL_TIMEOUT,
    PRECISION,
    SAME_POLL,
    SEARCH,
    SPREAD,
)
from paging import is_console_cut_off
from witnesses import NOBODY


class Gap(NamedTuple):
    """A time in which no client and no observer committed a row."""
    begin: float
    end: float
    old: str
    new: str
    writing: float = 0  # seconds with writes between the gaps that this one joins
    longest_part: float = 0  # seconds of the longest of these gaps
    seconds = property(lambda self: self.end - self.begin - self.writing)


class Entry(NamedTuple):
    begin: float
    at_least: float
    at_most: float | None
    leader: str  # after the outage
    text: str

    @property
    def end(self):
        return self.begin + (self.at_least if self.at_most is None else self.at_most)


def may_write(record, host, at):
    """The test itself also commits on a primary without the lock. The writers must not, so they have an outage then."""
    holder = record.dcs.holder(at)
    is_failsafe = record.has_failsafe and record.patroni_responds(host, at)  # That mode needs a running Patroni.
    return holder in (host, None) or (holder == NOBODY and is_failsafe)


def true_gaps(record):
    """A leader change is always a gap, however short."""
    rows = [(at, row.host) for writer in record.clients_of("writer") for at, row in writer.rows.between(*whole_run(record))]
    commits = sorted(rows + [(at, host) for at, host in record.postgres.commits(*whole_run(record)) if may_write(record, host, at)])
    gaps = [Gap(begin, end, old, new) for (begin, old), (end, new) in itertools.pairwise(commits)]
    return [gap for gap in gaps if gap.seconds > PRECISION or gap.old != gap.new]


def recorded_entries(record):
    entries = []
    for one in reversed(record.outages):
        begin = time_of(one["began"])
        at_least, at_most = one["at_least_seconds"], one["at_most_seconds"]
        length = f"at least {at_least:.1f} s" if at_most is None else f"{at_least:.1f} to {at_most:.1f} s"
        facts = f"{one['old_leader']} to {one['new_leader']}, planned: {one['planned']}, cause: {one['cause']}"
        entries.append(Entry(begin, at_least, at_most, one["new_leader"], f"{length} from {begin - record.begin:.1f} s on ({facts})"))
    return entries


def end_of_cut(record, begin):
    """Returns until when the console was cut off, if that began with its last poll or soon after it."""
    times = moments(begin + BUSY_POLL + PRECISION, whole_run(record)[1])
    return max(itertools.takewhile(lambda at: is_console_cut_off(record, at), times), default=begin)


def gap_of(record, entry, entries, gaps):
    """Returns the gap that overlaps most with an entry, or the nearest one, or None.

    An entry without an upper limit gets the longest one nearby. It begins with the last write that the console has seen.
    """
    def overlap(gap):
        return min(gap.end, entry.end) - max(gap.begin, entry.begin)
    if entry.at_most is None:
        next_entry = min((one.begin for one in entries if one.begin > entry.begin), default=math.inf)
        latest = min(max(entry.end + SEARCH, end_of_cut(record, entry.begin)), next_entry)
        nearby = [gap for gap in gaps if entry.begin - SEARCH <= gap.end and gap.begin <= latest]
        return max(nearby, key=lambda gap: gap.seconds, default=None)
    # A move has no entry, so one that only lies next to it is about something else.
    return max((gap for gap in gaps if overlap(gap) >= (0 if is_move(record, gap) else -SPREAD)), key=overlap, default=None)


def joined(record, gaps, entries):
    """Joins the gaps that one entry covers, if the writes between them fit between two polls, or if the console was cut off then."""
    found = []
    for gap in gaps:
        last = found[-1] if found else None
        is_close = last and (gap.begin - last.end < BUSY_POLL or is_console_cut_off(record, last.end))
        near = [entry for entry in entries if is_close and entry.begin < gap.end and last.begin < entry.end]
        if len(near) == 1 and near[0].begin < last.end and gap.begin < near[0].end:
            longest_part = max(last.longest_part or last.seconds, gap.seconds)
            found[-1] = Gap(last.begin, gap.end, last.old, gap.new, last.writing + gap.begin - last.end, longest_part)
        else:
            found.append(gap)
    return found


def is_move(record, gap):
    """The old site can also be promoted again."""
    return any(are_standbys for _, are_standbys in record.are_all_standbys.between(gap.begin - DETECTION, gap.end))


def split_at_failed_promotion(record, gap, entries):
    """Returns two gaps if a new primary has got a fault or was demoted as soon as it had responded to the console, and before any commit."""
    for entry in entries:
        is_promotion = entry.at_most is not None and entry.leader != gap.old and record.dcs.holder(entry.end) == entry.leader
        if not is_promotion or not gap.begin < entry.end < gap.end:
            continue
        has_successor = any(entry.begin < other.begin < gap.end for other in entries)
        has_failed = has_successor and failures_of(record, entry.leader, entry.end - PRECISION, entry.end + PRECISION)
        was_demoted = record.are_all_standbys.last(entry.end + PRECISION)[1]
        if has_failed or was_demoted:
            return [Gap(gap.begin, entry.end, gap.old, entry.leader), Gap(entry.end, gap.end, entry.leader, gap.new)]
    return [gap]


def was_console_restarted(record, gap):
    return bool(record.console.starts.between(gap.begin - SPREAD, gap.end + SPREAD))


def was_console_cut_off(record, gap):
    return any(is_console_cut_off(record, at) for at in moments(gap.begin, gap.end))


def is_a_member_unreachable(record, at):
    """GET /liveness need not wait for a host without power or with a hung PostgreSQL, so those faults count too."""
    is_silent = any(isinstance(fault, PowerLoss) or is_hang_of_postgres(fault) for fault in faults_at(record, at))
    return is_silent or any(waits.between(at - NO_RESPONSE, at + NO_RESPONSE) for waits in record.liveness_waits.values())


def was_console_killed_unaware(record, gap):
    """Whether it was killed before it could know of the outage. Only the lost standby could tell its next run the last commit."""
    restarts = record.console.starts.between(gap.begin - SPREAD, gap.begin + BUSY_POLL)
    return any(signal == "KILL" for _, signal in restarts) and has_lost_synchronous_standby(record, gap)


def has_console_missed(record, gap):
    """The console was running at each scrape of its alerts."""
    scrapes = [at for at, _ in record.alerts.between(gap.begin - SEARCH, gap.end + SEARCH)]
    pauses = [until - since for since, until in itertools.pairwise(scrapes) if since < gap.end + SPREAD and until > gap.begin - SPREAD]
    starts = [at for at, _ in record.console.starts.between(gap.begin - SPREAD, gap.end + SPREAD)]
    has_started_without_dcs = any(not record.dcs.serving(at) for start in starts for at in moments(start, start + ABSENCE))
    if was_console_cut_off(record, gap) or has_started_without_dcs or was_console_killed_unaware(record, gap):
        return True
    first_poll = POLL_TIMEOUT if any(is_a_member_unreachable(record, start) for start in starts) else 0
    return bool(starts) and max(pauses, default=math.inf) + first_poll > ABSENCE


def was_dcs_down(record, gap):
    return any(not record.dcs.serving(at) for at in moments(gap.begin, gap.end))


def had_no_standby(record, gap):
    """A standby that is cut off still reports that it is streaming. One without Patroni cannot report its last commit."""
    def is_witness(host):
        is_current = record.postgres.state(host, gap.begin) == STREAMING and record.shape.purposes.get(host) != "delayed"
        return is_current and record.patroni_responds(host, gap.begin + NO_RESPONSE)
    is_cut_off = any(isinstance(fault, Cut) and fault.separates_standbys for fault in faults_at(record, gap.begin + PRECISION))
    return is_cut_off or not any(map(is_witness, record.shape.site_of(gap.old)))


def seconds_as_unreachable_leader(record, gap):
    """Returns for how long the old primary kept the leader lock after its host had stopped responding."""
    def is_unreachable(at):
        return record.postgres.state(gap.old, at + STALE) == DOWN and not record.patroni_responds(gap.old, at + NO_RESPONSE)
    has_lost_power = any(isinstance(fault, PowerLoss) for fault in faults_at(record, gap.begin + PRECISION))
    if not has_lost_power:
        return 0
    # During an election of the DCS, the holder is unknown. Only a later read proves that the lock was kept.
    kept_until = max((at for at in moments(gap.begin, gap.end) if record.dcs.holder(at) == gap.old), default=gap.begin)
    responses = [one.end for one in record.requests[gap.old] if one.address == record.console.address and one.begin > gap.begin + PRECISION]
    if responses and min(responses) < kept_until:  # The host has returned before its lock has expired.
        return min(responses) - gap.begin
    seconds = INTERVAL * sum(map(is_unreachable, moments(gap.begin, kept_until)))
    return seconds + AFTER_EXPIRY if seconds else 0


def has_lost_synchronous_standby(record, gap):
    if record.mode == "asynchronous":
        return False
    if gap.seconds > STALE + INTERVAL:
        return record.postgres.state(gap.old, gap.begin + STALE + INTERVAL) == BLOCKED
    # A short wait does not show in the state of the primary.
    standbys = synchronous_standbys(record, gap.old, gap.begin - PRECISION)
    is_lost = any(record.postgres.state(host, gap.begin + PRECISION) != STREAMING for host in standbys)
    return is_lost and record.postgres.state(gap.old, gap.begin + PRECISION) != DOWN


def has_lost_only_witness(record, gap):
    streaming = [host for host in record.shape.site_of(gap.old) if record.postgres.state(host, gap.begin + STALE + INTERVAL) == STREAMING]
    has_witness = any(record.shape.purposes.get(host) != "delayed" for host in streaming)
    return gap.old == gap.new and has_lost_synchronous_standby(record, gap) and not has_witness


def seconds_until_a_standby_streams(record, gap):
    """Counts from the end of the outage."""
    times, site = moments(gap.end, whole_run(record)[1]), record.shape.site_of(gap.new)
    return next((at for at in times if any(record.postgres.state(host, at) == STREAMING for host in site)), times[-1]) - gap.end


def replayed_commits(record, gap):
    """Returns the times of those that were made during an outage, and that a standby has replayed."""
    replayed = {commit for history in record.replayed_commits.values() for _, commit in history.between(gap.begin, gap.end) if commit}
    return [commit for commit in replayed if gap.begin < commit < gap.end]


def commits_without_the_lock(record, gap):
    return [at for at, host in record.postgres.commits(gap.begin, gap.end) if host == gap.old and not may_write(record, host, at)]


def seconds_of_replay_without_the_lock(record, gap):
    """Counts from the begin of the outage until the last commit without the lock that a standby has replayed."""
    times = commits_without_the_lock(record, gap)
    replayed = [commit for commit in replayed_commits(record, gap) if any(abs(commit - at) <= INTERVAL for at in times)]
    return max(replayed, default=gap.begin) - gap.begin


def seconds_of_commits_without_the_lock(record, gap):
    return max(INTERVAL * len(commits_without_the_lock(record, gap)), seconds_of_replay_without_the_lock(record, gap))


def seconds_without_a_quorum(record, gap):
    if record.mode != "quorum" or gap.old == gap.new:
        return 0
    return INTERVAL * sum(record.postgres.state(gap.new, at) == BLOCKED for at in moments(gap.begin, gap.end))


def seconds_with_a_silent_standby(record, gap):
    """Returns for how long no synchronous standby responded, although one was streaming."""
    def is_in_doubt(at):
        standbys = synchronous_standbys(record, gap.old, at)
        streaming = [host for host in standbys if record.postgres.state(host, at) == STREAMING]
        return bool(streaming) and not any(record.patroni_responds(host, at + NO_RESPONSE) for host in streaming)
    return INTERVAL * sum(map(is_in_doubt, moments(gap.begin, gap.end)))


def seconds_of_lost_confirmations(record, gap):
    """Returns the time until the console's first poll at which the cluster no longer looked idle."""
    statuses = record.statuses.between(gap.begin, gap.end)
    idle_at = max((end for end, status in statuses if looks_idle(record, status, gap.old)), default=None)
    if idle_at is None:
        return 0
    visible_at = min((end for end, _ in statuses if end > idle_at), default=gap.end)
    polls = [one.begin for one in record.requests[gap.old] if one.address == record.console.address and one.begin > visible_at]
    return min([*polls, gap.end]) - gap.begin


def seconds_without_a_trace(record, gap):
    """Returns for how long commits have waited at the end for a lost standby that the DCS did not name."""
    if any(gap.old not in primaries(record, at) for at in moments(gap.begin, gap.end)):
        return 0
    if not record.dcs.names_no_standby(gap.end - 2 * PRECISION):  # Patroni removes a named one just before the commits resume.
        return 0
    at_the_end = moments(max(gap.begin, gap.end - 2 * PRECISION), gap.end)
    return min(max(seconds_waiting_for_unnamed_standby(record, gap.old, at) for at in at_the_end), DETECTION)


def seconds_until_a_resent_confirmation(record, gap):
    return INTERVAL * sum(awaits_resent_confirmation(record, gap.new, at) for at in moments(gap.begin, gap.end - INTERVAL))


def seconds_until_an_unchosen_standby_confirms(record, gap):
    """In strict mode, any standby is synchronous while Patroni has chosen none."""
    def is_waiting(at):
        return synchronous_standbys(record, gap.new, at) and record.dcs.names_no_standby(at)
    if not record.shape.is_strict or not is_waiting(gap.end - PRECISION):
        return 0
    return min(INTERVAL * sum(bool(is_waiting(at)) for at in moments(gap.begin, gap.end)), NEXT_CONFIRMATION)


def delay_of_patroni(record, gap, member):
    """Returns the longest time for which the console waited for this member without a break, near the end of the outage."""
    polls = {host: [one for one in requests if one.address == record.console.address] for host, requests in record.requests.items()}
    responses = sorted((one.begin, one.end) for one in polls[member])
    waits = []  # Those of polls that overlap are joined.
    for poll in sorted(itertools.chain(*polls.values())):
        response = next((end for begin, end in responses if begin >= poll.begin - SAME_POLL), poll.begin)
        # A poll that began much earlier has ended without a response, and has then found the port of PostgreSQL closed.
        has_waited = poll.begin + POLL_TIMEOUT >= gap.end - PRECISION or response - poll.begin <= POLL_TIMEOUT
        if not has_waited or not record.patroni_responds(member, poll.begin) or not gap.begin - SPREAD <= poll.begin <= gap.end + SPREAD:
            continue
        if waits and poll.begin < waits[-1][1]:
            waits[-1] = (waits[-1][0], max(response, waits[-1][1]))
        else:
            waits.append((poll.begin, response))
    return max((end - begin for begin, end in waits if end >= gap.end - SPREAD), default=0)


def seconds_beside_the_longest_part(gap, interruptions):
    """The lower limit is the longest time with an unbroken proof."""
    times = [gap.begin, *sorted(interruptions), gap.end]
    return gap.end - gap.begin - max(until - since for since, until in itertools.pairwise(times))


def seconds_lost_to_waiting_commits(record, gap):
    waiting = [commit for commit in replayed_commits(record, gap) if commit < gap.end - PRECISION]
    standbys = record.synchronous_standbys[gap.old]
    return seconds_beside_the_longest_part(gap, [commit for commit in waiting if standbys.last(commit)[1] != []])


def seconds_lost_to_failed_starts(record, gap):
    """Counts only the starts of the old primary during which its Patroni has not responded to the console."""
    responses = [one.end for one in record.requests[gap.old] if one.address == record.console.address and one.end - one.begin < BUSY_POLL]
    runs = spans(gap.begin, gap.end, lambda at: record.postgres.state(gap.old, at) != DOWN)
    failures = [until for since, until in runs if gap.begin < since and until < gap.end - INTERVAL]
    silent = [at for at in failures if not any(abs(end - at) <= INTERVAL for end in responses)]
    return seconds_beside_the_longest_part(gap, silent)


def seconds_lost_to_a_stop(record, gap, to_notice):
    """The lower limit is the wait before the stop of the primary, or the time after its report. A lost lock is a report too."""
    stopped_at = next((at for at in moments(gap.begin, gap.end) if record.postgres.state(gap.old, at) == DOWN), None)
    if stopped_at is None:
        return to_notice
    responses = [one.end for one in record.requests[gap.old] if one.address == record.console.address and one.end > stopped_at]
    without_lock = [at + BUSY_POLL for at in moments(stopped_at, gap.end) if record.dcs.holder(at) not in (gap.old, None)]
    reported_at = min([*responses, *without_lock, gap.end])
    return max(to_notice, min(reported_at - gap.begin, gap.end - stopped_at + to_notice))


def spread_while_observed(record, gap):
    spread = SPREAD + delay_of_patroni(record, gap, gap.new) + seconds_of_commits_without_the_lock(record, gap)
    spread += seconds_lost_to_failed_starts(record, gap)
    if record.mode == "asynchronous":
        return spread + seconds_as_unreachable_leader(record, gap)
    spread += seconds_of_lost_confirmations(record, gap)
    to_notice = 0
    if has_lost_synchronous_standby(record, gap):
        delays = [delay_of_patroni(record, gap, host) for host in record.shape.site_of(gap.old) if host not in (gap.old, gap.new)]
        to_notice = BUSY_POLL + min(max(delays, default=0), POLL_TIMEOUT)
        to_notice = seconds_lost_to_a_stop(record, gap, to_notice + seconds_lost_to_waiting_commits(record, gap))
    if gap.old == gap.new and (in_doubt := seconds_with_a_silent_standby(record, gap)):
        return spread + max(in_doubt + BUSY_POLL, to_notice)
    return spread + to_notice + seconds_without_a_quorum(record, gap) + seconds_until_a_standby_streams(record, gap)


def allowed_spread(record, gap):
    """Returns how far the limits may be apart: the table under "Outages" in the manual."""
    if was_console_restarted(record, gap) or was_console_cut_off(record, gap):
        return math.inf
    if was_dcs_down(record, gap) or had_no_standby(record, gap) or has_lost_only_witness(record, gap):
        return math.inf
    spread = spread_while_observed(record, gap)
    if gap.longest_part:
        spread += gap.end - gap.begin - gap.longest_part
    if record.console.starts.between(gap.end, gap.end + spread):  # It was stopped before it had to see the end.
        return math.inf
    return spread


def describe(record, gap):
    times = moments(gap.begin, gap.end)
    has_stopped = any(gap.old not in primaries(record, at) for at in times)
    blocked = INTERVAL * sum(BLOCKED in (record.postgres.state(gap.old, at), record.postgres.state(gap.new, at)) for at in times)
    kinds = {"primary stopped or demoted": has_stopped,
             f"commits blocked for at least {blocked:.1f} s": blocked > PRECISION,
             "commits delayed": not has_stopped and blocked <= PRECISION,
             "DCS down": was_dcs_down(record, gap),
             "no standby": had_no_standby(record, gap),
             "console restarted": was_console_restarted(record, gap),
             "console cut off": was_console_cut_off(record, gap)}
    facts = ", ".join([f"{gap.old} to {gap.new}", *(kind for kind, holds in kinds.items() if holds)])
    return f"{gap.seconds:.1f} s from {gap.begin - record.begin:.1f} s on ({facts})"


def pairs_of(record):
    """Returns each (gap, entries). An entry without an outage has the gap None."""
    recorded = recorded_entries(record)
    gaps = [part for gap in joined(record, true_gaps(record), recorded) for part in split_at_failed_promotion(record, gap, recorded)]
    matches = [(gap_of(record, entry, recorded, gaps), entry) for entry in recorded]
    pairs = [(gap, [entry for match, entry in matches if match == gap]) for gap in gaps]
    pairs = [(gap, entries) for gap, entries in pairs if entries or gap.seconds > PRECISION]  # In a split brain, the server alternates.
    return pairs + [(None, [entry]) for gap, entry in matches if not gap]


def error_without_outage(record, entry):
    if entry.at_least > PRECISION:
        return "an entry has a lower limit, but no outage"
    # An entry without an upper limit has only the time of the last write that the console has seen.
    has_fault = faults_at(record, entry.end) or (entry.at_most is None and faults_at(record, entry.end + BUSY_POLL + PRECISION))
    if leader_changes(record, entry.begin - SEARCH, entry.end + SEARCH) < 1 and not has_fault:
        return "an entry has no outage, no leader change and no fault"  # A fault can cause a gap that is too short to be seen.
    claimed = Gap(entry.begin, entry.end, entry.leader, entry.leader)
    from_next_poll = claimed._replace(begin=min(entry.begin + BUSY_POLL + PRECISION, entry.end))  # The fault began before that poll.
    if (spread := claimed.seconds - entry.at_least) > allowed_spread(record, claimed) and not had_no_standby(record, from_next_poll):
        return f"an entry has no outage, but its limits are {spread:.1f} s apart"
    return None


def unrecorded_seconds(record, gap):
    """Returns how much of an outage the upper limit may lack."""
    at_the_begin = 0
    if gap.old == gap.new:  # A time without any commit is an outage, also before a replayed one.
        until_replay = gap._replace(end=gap.begin + seconds_of_replay_without_the_lock(record, gap))
        at_the_begin = INTERVAL * len(commits_without_the_lock(record, until_replay))
    return at_the_begin + max(seconds_without_a_trace(record, gap), seconds_until_a_resent_confirmation(record, gap),
                              seconds_until_an_unchosen_standby_confirms(record, gap))


def error_of_limits(record, gap, entry):
    """The writers and the test keep each primary busy."""
    if entry.at_least > gap.seconds + LATE_STAMP:
        return f"the lower limit is {entry.at_least - gap.seconds:.1f} s too high"
    if entry.at_most is None:
        return None if has_console_missed(record, gap) else "an entry has no upper limit, although the console could observe the outage"
    if entry.at_most < gap.seconds - unrecorded_seconds(record, gap) - PRECISION:
        return f"the upper limit is {gap.seconds - entry.at_most:.1f} s too low"
    if round(entry.at_most - entry.at_least, 3) > (allowed := allowed_spread(record, gap)):
        return f"the limits are {entry.at_most - entry.at_least:.1f} s apart, but the manual allows {allowed:.1f} s"
    return None


def error_of(record, gap, entries):
    """Returns what is wrong with the entries of a gap, or None."""
    if not entries and is_move(record, gap):
        return None
    if not entries:
        invisible = max(seconds_of_lost_confirmations(record, gap), seconds_without_a_trace(record, gap))
        invisible = max(invisible, record.postgres.seconds_of_standstill(gap.begin, gap.end))
        return "an outage has no entry" if gap.seconds - invisible > BUSY_POLL else None
    if len(entries) > 1:
        return "an outage has several entries"
    if not gap:
        return error_without_outage(record, entries[0])
    return error_of_limits(record, gap, entries[0])


@invariant("true outages")
def outages_are_recorded(record):
    pairs = pairs_of(record)
    for gap, entries in pairs:
        text = f"measured {describe(record, gap) if gap else 'nothing'}; recorded {' and '.join(entry.text for entry in entries) or 'nothing'}"
        record.notes.append(f"outage: {text}")
        if error := error_of(record, gap, entries):
            yield (gap or entries[0]).begin, f"{error}: {text}"
    spreads = [entry.at_most - entry.at_least for _, entries in pairs for entry in entries if entry.at_most is not None]
    count = sum(bool(entries) or gap.seconds > BUSY_POLL for gap, entries in pairs)
    record.results.append(f"outages: {count}" + (f", widest limits: {max(spreads):.1f} s apart" if spreads else ""))
