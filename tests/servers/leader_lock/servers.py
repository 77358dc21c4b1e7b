"""The cluster of the test, with its observers."""

import contextlib
import json
import pathlib
import time

from chaos.witnesses import NOBODY, REQUEST_LOG
from hosts.layout import merged
from hosts.machines import DB_HOSTS, PROGRAMS
from hosts.observer import INTERVAL, PostgresObserver
from hosts.old_patroni import OldLab, OldObserver, OldSetup
from hosts.single_etcd import SingleEtcdLab, SingleEtcdSetup
from hosts.without_tls import PlainLab, PlainSetup
from lab import parts
from lab.waiting import TimedOut, wait_until

from .lock_observer import LockObserver

TTL, LOOP_WAIT = 20, 4  # Current versions of Patroni accept no shorter ttl.
PATIENCE = 6 * TTL  # seconds until an event that must happen
# The default interval between connection attempts costs 5 s when a replication slot is late.
DYNAMIC = {"ttl": TTL, "loop_wait": LOOP_WAIT, "postgresql": {"parameters": {"wal_retrieve_retry_interval": "200ms"}}}
LAUNCHER = pathlib.Path(__file__).with_name("logged_old_patroni.py")
DEFAULT_TIMING = {"ttl": 30, "loop_wait": 10, "retry_timeout": 10}
DELAYED_PATRONI = pathlib.Path(__file__).with_name("delayed_patroni.py")
DELAY_FILE = "/run/lab/delay.json"


class LoggedOldLab(OldLab):
    def create(self, programs, path):
        super().create([*programs, LAUNCHER], path)

    def start(self, host, service, command=None, group=None):
        if service == "patroni":
            command = f"python {PROGRAMS}/{LAUNCHER.name} {PROGRAMS}/run.py {self.setup.config_file}"
        super().start(host, service, command, group)


class DelayedLab(SingleEtcdLab):
    def create(self, programs, path):
        super().create([*programs, DELAYED_PATRONI], path)

    def start(self, host, service, command=None, group=None):
        if service == "patroni":
            command = f"python {PROGRAMS}/{DELAYED_PATRONI.name} {DELAY_FILE} {self.setup.config_file}"
        super().start(host, service, command, group)


class DelayedPlainLab(DelayedLab, PlainLab):
    pass


class Servers(contextlib.ExitStack):
    """Three members, and one etcd on admin. Everything ends with the context."""

    def __init__(self, folder, version):
        super().__init__()
        self.is_old = version == parts.OLD
        self.lab = self._make_lab(folder, version)
        self._observer = OldObserver if self.is_old else PostgresObserver
        self.postgres = self.lock = None

    def _make_lab(self, folder, version):
        if self.is_old:
            return LoggedOldLab(folder, OldSetup(dynamic=DYNAMIC))
        return PlainLab(folder, PlainSetup(patroni=version, dynamic=DYNAMIC, local=REQUEST_LOG))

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

    def wait_for_renewal(self, hosts=DB_HOSTS):
        """Returns when one of these hosts has renewed the leader lock."""
        def renewals():
            return sum(self.lab.patroni_log(host).count("the leader with the lock") for host in hosts)
        before = renewals()
        wait_until(f"{' or '.join(hosts)} renews the leader lock", lambda: renewals() > before, PATIENCE, 0.05)

    def wait_for_phase(self, leader, phase):
        """Returns when this fraction of `loop_wait` has passed since the leader renewed its lock."""
        self.wait_for_renewal([leader])
        time.sleep(phase * self.lab.setup.dynamic["loop_wait"])

    def wait_for_status(self, hosts, what, holds):
        """Returns when `holds` is true for the response of each host to GET /patroni."""
        def is_reported():
            return all(holds(json.loads(self.lab.request(host, "GET", "/patroni")[1])) for host in hosts)
        wait_until(f"{', '.join(hosts)}: {what}", is_reported, PATIENCE, 0.2)

    def wait_for_patroni(self, host):
        self.wait_for_status([host], "Patroni responds", bool)

    def writable_seconds(self, begin, end):
        """Returns for how long the test itself could commit rows in this time."""
        return INTERVAL * len(self.postgres.commits(begin, end))

    def sql_on_leader(self, query):
        return self.lab.sql(self.leader(), query, "app")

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


class DefaultServers(Servers):
    """The same with Patroni's default timing, failsafe mode, and a REST API that can delay clients."""

    def __init__(self, folder, version, has_tls=True):
        self._has_tls = has_tls
        super().__init__(folder, version)

    def _make_lab(self, folder, version):
        dynamic = merged(DYNAMIC, {**DEFAULT_TIMING, "failsafe_mode": True, "postgresql": {"parameters": {"max_connections": 200}}})
        lab, setup = (DelayedLab, SingleEtcdSetup) if self._has_tls else (DelayedPlainLab, PlainSetup)
        return lab(folder, setup(patroni=version, dynamic=dynamic, local=REQUEST_LOG))

    def delay(self, clients, latency=0, cost=0):
        """Each request of these clients waits for `latency` seconds, and then occupies an imitated processor for `cost` seconds."""
        text = json.dumps({"addresses": [client.address for client in clients], "latency": latency, "cost": cost})
        for host in DB_HOSTS:
            self.lab.must(host, f"cat > {DELAY_FILE}.new; mv {DELAY_FILE}.new {DELAY_FILE}", input=text)
