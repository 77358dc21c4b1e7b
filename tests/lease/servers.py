"""The cluster of the test, with its observers."""

import contextlib
import json
import pathlib
import time

from hosts.machines import DB_HOSTS, PROGRAMS
from hosts.observer import INTERVAL, PostgresObserver
from hosts.old_patroni import OldLab, OldObserver, OldSetup
from hosts.without_tls import PlainLab, PlainSetup
from lab import parts
from lab.waiting import TimedOut, wait_until
from leader_lock import LockObserver
from witnesses import NOBODY, REQUEST_LOG

TTL, LOOP_WAIT = 20, 4  # Current versions of Patroni accept no shorter ttl.
PATIENCE = 6 * TTL  # seconds until an event that must happen
# The default interval between connection attempts costs 5 s when a replication slot is late.
DYNAMIC = {"ttl": TTL, "loop_wait": LOOP_WAIT, "postgresql": {"parameters": {"wal_retrieve_retry_interval": "200ms"}}}
LAUNCHER = pathlib.Path(__file__).with_name("logged_old_patroni.py")


class LoggedOldLab(OldLab):
    def create(self, programs, path):
        super().create([*programs, LAUNCHER], path)

    def start(self, host, service, command=None, group=None):
        if service == "patroni":
            command = f"python {PROGRAMS}/{LAUNCHER.name} {PROGRAMS}/run.py {self.setup.config_file}"
        super().start(host, service, command, group)


class Servers(contextlib.ExitStack):
    """Three members, and one etcd on admin. Everything ends with the context."""

    def __init__(self, folder, version):
        super().__init__()
        self.is_old = version == parts.OLD
        if self.is_old:
            self.lab, self._observer = LoggedOldLab(folder, OldSetup(dynamic=DYNAMIC)), OldObserver
        else:
            self.lab, self._observer = PlainLab(folder, PlainSetup(patroni=version, dynamic=DYNAMIC, local=REQUEST_LOG)), PostgresObserver
        self.postgres = self.lock = None

    def start(self, programs):
        self.enter_context(self.lab).up(programs)
        self.postgres, self.lock = self._observer(self.lab), LockObserver(self.lab)
        self.callback(self.postgres.end)
        self.callback(self.lock.end)

    def leader(self):
        return wait_until("a member has the leader lock", self.lock.holder, PATIENCE)

    def wait_for_successor(self, host):
        """Returns the next leader, when it accepts writes."""
        def successor():
            holder = self.lock.holder()
            return holder not in (host, NOBODY) and holder in self.postgres.writable(time.time()) and holder
        return wait_until(f"the failover from {host}", successor, PATIENCE)

    def wait_for_phase(self, leader, phase):
        """Returns when this fraction of `loop_wait` has passed since the leader renewed its lock."""
        def renewals():
            return self.lab.patroni_log(leader).count("the leader with the lock")
        before = renewals()
        wait_until(f"the next HA loop of {leader}", lambda: renewals() > before, PATIENCE, 0.05)
        time.sleep(phase * LOOP_WAIT)

    def wait_for_status(self, hosts, what, holds):
        """Returns when `holds` is true for the response of each host to GET /patroni."""
        def is_reported():
            return all(holds(json.loads(self.lab.request(host, "GET", "/patroni")[1])) for host in hosts)
        wait_until(f"{', '.join(hosts)}: {what}", is_reported, PATIENCE, 0.2)

    def start_patroni(self, host):
        self.lab.start(host, "patroni")
        self.wait_for_status([host], "Patroni responds", bool)

    def writable_seconds(self, begin, end):
        """Returns for how long the test itself could commit rows in this time."""
        return INTERVAL * len(self.postgres.commits(begin, end))

    def rows_on(self, host, table):
        return {int(number) for number in self.lab.sql(host, f"SELECT n FROM {table}", "app").split()}

    def wait_healthy(self):
        """Returns when both replicas follow the leader. Rebuilds a replica that has diverged, because Patroni 0.90 rewinds none."""
        leader = self.leader()
        wait_until(f"{leader} is the only primary", lambda: self.lab.primaries() == [leader], PATIENCE, 0.5)
        for host in DB_HOSTS:
            if host != leader and not self._follows(host, leader, LOOP_WAIT if self.is_old else 2 * TTL):
                self._rebuild(host, leader)
        self.wait_for_status(DB_HOSTS, "PostgreSQL is running", lambda status: status["state"] == "running")

    def _follows(self, host, leader, seconds):
        """Whether a new row of the leader arrives in this time."""
        mark = time.time_ns()
        self.lab.sql(leader, f"INSERT INTO ledger VALUES ({mark})", "app")
        with contextlib.suppress(TimedOut):
            return wait_until("the row", lambda: self.lab.answer(host, f"SELECT 1 FROM ledger WHERE id = {mark}", "app"), seconds, 0.5)
        return False

    def _rebuild(self, host, leader):
        wait_until(f"{host} is reinitialized", lambda: self.lab.request(host, "POST", "/reinitialize", {"force": True})[0] == 200, PATIENCE, 1)
        if not self._follows(host, leader, PATIENCE):
            raise TimedOut(f"{host} does not follow {leader}")
