"""A real cluster, with an observer of its PostgreSQL servers and the reports of the programs about it."""

import collections
import contextlib
import re
import time

from hosts import faults
from hosts.cluster import programs_in
from hosts.old_patroni import OldLab, OldSetup
from hosts.single_etcd import SingleEtcdLab, SingleEtcdSetup
from hosts.standby import StandbyLab, StandbySetup
from lab import parts
from lab.waiting import TimedOut, wait_until

from .reports import Reports
from .timeline import IDLE, LEADING, STREAMING, OldTimeline, StandbyTimeline, Timeline

TTL, LOOP_WAIT = 20, 1
# The default interval between connection attempts costs 5 s when a replication slot is late.
DYNAMIC = {"ttl": TTL, "loop_wait": LOOP_WAIT, "retry_timeout": 3,
           "postgresql": {"parameters": {"wal_retrieve_retry_interval": "100ms", "autovacuum": "off"}}}
OLD_DYNAMIC = DYNAMIC | {"ttl": 10}

# Seconds in which a program must detect a change: one HA loop of Patroni, and the intervals of the program and of the observer.
DETECTION = LOOP_WAIT + 4
# A problem may still be reported for so many seconds after its end.
RECOVERY = 15
# The leader lock of a member that crashed or hangs expires after `ttl`. Programs that query no member cannot detect it earlier.
LOCK_EXPIRY = TTL + 2
# Alerts wait until the lock has expired, and then for 15 s without a leader.
ALERT = LOCK_EXPIRY + 17
DETECTION_BY_SOURCE = {"fleet": LOCK_EXPIRY, "dsn": LOCK_EXPIRY, "check": ALERT, "router": LOCK_EXPIRY}
WITHOUT_UPSTREAM_PROBLEMS = ("check", "dsn", "router")


class Testbed(contextlib.ExitStack):
    """A cluster of three members, or a standby cluster of two with its upstream cluster. Members have the names of their hosts.

    The DCS is on admin, so that it survives the loss of two members. Everything ends with the context.
    """

    def __init__(self, folder, version, postgres, is_standby_cluster, downtime):
        super().__init__()
        self.downtime = downtime
        self.is_old = version == parts.OLD
        if self.is_old:
            self.lab, self._timeline = OldLab(folder, OldSetup(dynamic=OLD_DYNAMIC)), OldTimeline
        elif is_standby_cluster:
            # Its situations are about a lost stream. With the archive, the members would get WAL without one.
            self.lab, self._timeline = StandbyLab(folder, StandbySetup(postgres, version, has_restore_command=False, dynamic=DYNAMIC)), StandbyTimeline
        else:
            self.lab, self._timeline = SingleEtcdLab(folder, SingleEtcdSetup(postgres, version, dynamic=DYNAMIC)), Timeline
        self.upstream = self.lab.upstream if is_standby_cluster else None
        self.hung = None  # The programs do not get the URL of this member.
        self.lock_expiry = (0, 0)  # (earliest, latest time) at which a hung leader has no lock and no successor
        # Without its upstream, a standby cluster is degraded. That needs no alert, but it must be reported.
        self.calm = {"ok"} if self.upstream else {"ok", "degraded"}
        self.observer = self.reports = None

    def start(self):
        """Raises parts.Missing if the lab cannot run here."""
        parts.library("psycopg2")
        parts.built("patroni-router")
        self.enter_context(self.lab).up(programs_in())
        self.observer = self._timeline(self.lab)
        self.callback(self.observer.end)
        self.reports = Reports(self.lab, self.usable_members, "standby_leader" if self.upstream else "primary")
        self.callback(self.reports.end)
        self.settle()

    def usable_members(self):
        """Returns the members whose URL the programs may use."""
        return [member for member in self.lab.members if self.lab.is_running(member, "patroni") and member != self.hung]

    @contextlib.contextmanager
    def hung_patroni(self, leader):
        """Within the context its Patroni is stopped, and the programs do not use its URL."""
        ttl = self.lab.setup.dynamic["ttl"]
        self.hung, self.lock_expiry = leader, (time.time() + ttl - LOOP_WAIT - 1, time.time() + ALERT)
        with faults.hang(self.lab, leader, "patroni"):
            yield
        self.hung = None

    def patch(self, **settings):
        """Changes the dynamic configuration, even if there is no primary."""
        if self.is_old:
            return  # Patroni 0.90 has none, so its situations take place without the setting.
        wait_until("PATCH /config", lambda: self.lab.request(self.usable_members()[0], "PATCH", "/config", settings)[0] == 200, 30, 0.5)

    def _is_healthy(self):
        """Needs several seconds, because PostgreSQL before 18 reports a diverged replica as streaming during each attempt."""
        states = [list(self.observer.second(time.time() - back).values()) for back in range(2, 7)]
        return all(sorted(one) == sorted([STREAMING] * (len(self.lab.members) - 1) + [LEADING]) for one in states)

    def wait_healthy(self, seconds=150):
        wait_until("one leader and streaming replicas", self._is_healthy, seconds, 0.5)

    def settle(self):
        """Waits until the cluster is healthy and no program has to report a problem."""
        try:
            self.wait_healthy(60 if self.is_old else 150)
        except TimedOut:
            if not self.is_old:
                raise
            for member in self.lab.members:  # Patroni 0.90 does not rewind an old primary.
                if not self.observer.was_always([LEADING, STREAMING], member, time.time() - 6, time.time() - 2):
                    self.lab.request(member, "POST", "/reinitialize", {})
            self.wait_healthy()
        time.sleep(RECOVERY + 4)

    # ---- comparison of the reports with the observed states

    def changes(self, begin):
        """Returns a line for each change of the observed states, and of the report of each source."""
        seconds = range(int(begin), int(time.time()) - 1)
        entries = [(second, "observed", ", ".join(map(" ".join, self.observer.second(second).items()))) for second in seconds]
        for report in list(self.reports.received):
            claims = [f"[{kind}: {member}]" for kind, member, _ in report.claims]
            entries.append((report.at, report.source, " ".join([report.verdict, *claims, *report.critical]).partition("\n")[0]))
        lines, last = [], {}
        for at, source, text in sorted(entry for entry in entries if entry[0] >= int(begin)):
            without_numbers = re.sub(r"\b[0-9.]+", "", text)
            if last.get(source) != without_numbers:
                lines.append(f"{at - int(begin):5.1f} s  {source:8}  {text}")
            last[source] = without_numbers
        return lines

    def play(self, situation):
        """Returns {(source, kind of error): [seconds, example]}."""
        begin, events = time.time(), len(self.reports.leader_events())
        situation(self)
        self.settle()
        end = time.time()
        errors = collections.defaultdict(lambda: [0, ""])
        for report in list(self.reports.received):
            if begin <= report.at < end - 4:
                for kind, example in self._errors(report):
                    error = errors[report.source, kind]
                    error[0] += 1
                    error[1] = error[1] or f"after {report.at - begin:.0f} s: {example}"
        for source, last in self.reports.without_verdict(end - RECOVERY).items():  # Such a source would pass every other check.
            errors[source, "no verdict"] = [RECOVERY, f"the cluster is healthy, reported: {last and last.critical}"]
        gap = self.observer.longest_gap(begin, end)
        all_events = self.reports.leader_events()
        for _, text in all_events[:len(all_events) - events]:
            if (length := re.search(r"at most ([0-9.]+) s", text)) and not gap - 2 <= float(length[1]) <= gap + 12:
                errors["console", "length"] = [1, f"no leader for {gap} s; reported: {text}"]
        return errors

    def _errors(self, report):
        """Yields (kind of error, example)."""
        if report.verdict == "unknown":
            return
        detection = DETECTION_BY_SOURCE.get(report.source, DETECTION)
        if self.is_old and report.source in ("console", "metrics"):
            detection = LOCK_EXPIRY  # When the leader crashes, its members publish nothing, and the console does not poll them.
        # In Patroni 0.90 the member key contains "master" as soon as a promotion begins. `patctl dsn` waits for a response.
        since, until = report.at - detection, report.at + (5 if self.is_old or report.source == "dsn" else 2)
        long_ago = report.at - RECOVERY
        is_calm = report.verdict in self.calm and not report.critical
        summary = f"{report.verdict} {', '.join(report.critical)}".strip()
        if is_calm and self.upstream and (report.source in WITHOUT_UPSTREAM_PROBLEMS or self._has_other_verdict_nearby(report)):
            pass
        elif is_calm:
            # The DCS alone cannot show a split brain, and the router routes to one of the primaries. Patroni 0.90 does not list other members.
            sees_one = report.source in ("fleet", "router", "dsn") or (self.is_old and report.source == "url")
            for count, leaders in ({0: "no leader"} if sees_one else {0: "no leader", 2: "more than one leader"}).items():
                if self.observer.had_leaders(count, since, until):
                    yield "missed", f"{leaders}, reported: {summary}"
        elif self.lock_expiry[0] <= report.at <= self.lock_expiry[1]:
            pass  # A primary without the leader lock deserves an alarm. Patroni 3.3 needs 4 s to promote another member.
        elif (report.critical or report.verdict != "degraded") and self.observer.had_constant_leader(long_ago, report.at + 3):
            yield "false alarm", f"one leader, reported: {summary}"
        for kind, member, detail in report.claims:
            if self.upstream and kind in ("leader", "routed to"):
                continue  # A standby leader stays the leader without its upstream.
            if self._is_false(kind, member, detail, since, until, long_ago):
                state = self.observer.second(report.at).get(member, "is down")
                yield f'"{kind}"', f"{member} {detail}, but it {state}"

    def _has_other_verdict_nearby(self, report):
        """True if the same source reported a problem shortly before or after this report.

        PostgreSQL before 18 reports a WAL receiver as streaming while it is still trying to connect.
        """
        return any(other.source == report.source and abs(other.at - report.at) < DETECTION and other.verdict not in {*self.calm, "unknown"}
                   for other in list(self.reports.received))

    def _is_false(self, kind, member, detail, since, until, long_ago):
        if kind in ("leader", "routed to"):
            return self.observer.was_never([LEADING], member, since, until)
        if kind == "healthy":
            # Patroni 0.90 does not report which members are streaming.
            healthy = [LEADING, STREAMING, *([IDLE] if self.is_old else [])]
            return self.observer.had_leaders(1, since, until) and self.observer.was_never(healthy, member, since, until)
        if kind == "unhealthy":
            return self.observer.was_always([LEADING, STREAMING], member, long_ago, until + 3)  # A stopping primary accepts writes until its checkpoint is complete.
        if detail == "unfenced_leader":
            return self.observer.was_never([LEADING], member, since, until)
        return self.observer.was_never([LEADING], member, self.observer.begin, time.time())
