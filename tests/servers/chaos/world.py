"""A cluster with its clients, observers and operator. It plays the rounds of a plan."""

import contextlib
import json
import shutil
import threading
import time
import traceback

from hosts.machines import DB_HOSTS, call
from hosts.observer import (
    IDLE,
    STREAMING,
    History,
    PostgresObserver,
    Session,
    Threads,
    moments,
)
from lab.rows import read_tables
from lab.waiting import TimedOut, wait_until

from . import faults
from .clients import Clients
from .documents import Incident, time_of
from .limits import LOOP_WAIT, NO_RESPONSE, RECOVERY
from .on_duty import Operator
from .pager import Pager
from .record import Played, Record
from .shape import ARCHIVE_TIMEOUT
from .sites import Sites
from .witnesses import DcsObserver, LivenessObserver, SyncObserver, requests_to_members

CALM = 20  # seconds without faults after the servers have recovered
SECOND_QUESTION = RECOVERY - 2  # seconds after the recovery
RECOVERY_LIMIT = 60  # seconds after which the lab repairs replicas that are not streaming


class World(Threads):
    def __init__(self, lab, plan, timeline):
        super().__init__()
        self.lab, self.plan, self.timeline = lab, plan, timeline
        self.shape, self.sites = plan.shape, Sites(lab.setup)
        self.postgres, self.dcs, self.liveness = PostgresObserver(lab, self.shape.hosts), DcsObserver(lab, self.sites), LivenessObserver(lab)
        self.sync = SyncObserver(self.shape.hosts)
        self.clients = Clients(lab, plan, timeline, self.sites)
        self.operator = Operator(self)
        self.pager = Pager(lab, timeline)
        self.rounds = []
        self.errors = []
        self.is_healthy = History()
        self._sessions = {host: Session(host, "monitor") for host in self.shape.hosts}
        self._has_faults = False
        self._repaired_at = time.time()
        self._restarting = set()  # (host, service)
        self._hosts_lock = threading.Lock()

    def note_error(self, failure):
        """A thread that has ended would leave its invariants without anything to judge."""
        if not self.has_ended.is_set():
            self.errors.append((time.time(), "".join(traceback.format_exception(failure.exc_value))))

    def end(self):
        if self.has_ended.is_set():
            return
        with self._hosts_lock:
            for threads in (super(), self.postgres, self.dcs, self.liveness, self.sync, self.clients, self.pager):
                threads.end()

    def start(self):
        self.repeat(0.5, self._look)
        self.repeat(0.5, self._restart_services)
        self._set_stream_to_second_site(False)
        self._wait_healed(RECOVERY_LIMIT)
        begin = time.time()
        self.timeline.add("the clients start")
        self.clients.start()
        self.pager.start()
        with contextlib.suppress(TimedOut):  # The invariants name the client.
            wait_until("all clients are ready", self._are_clients_ready, 60, 0.5)
        if self.errors:
            raise RuntimeError(self.errors[0][1])
        self.pager.wait_ready()
        self._rest(begin, [], begin, self.plan.roles(0, self.lab.primary()))

    def _are_clients_ready(self):
        clients = self.clients
        histories = [clients.statuses, *(one.rows for one in (*clients.writers, clients.control.writers[0])),
                     *(one.reads for one in (*clients.readers, *clients.control.readers)), *(one.answers for one in clients.followers)]
        return clients.console.cluster and all(history.last(time.time())[1] for history in histories)

    # ---- the state of the servers

    def _look(self):
        now = time.time()
        hosts = self.shape.hosts
        states = {host: self.postgres.state(host, now) for host in hosts}
        writable, serving, holder = self.postgres.writable(now), self.dcs.serving(now), self.dcs.holder(now)
        are_all_up = (writable == [holder] and all(self._replicates(host, now) for host in hosts if host != holder) and len(serving) == len(DB_HOSTS)
                      and all(self.liveness.responses[host].last(now)[0] > now - NO_RESPONSE for host in hosts))
        self.is_healthy.add(are_all_up and (self.plan.mode == "asynchronous" or self._has_synchronous_standbys(holder)))
        lock = "unknown" if holder is None else holder or "free"
        self.timeline.add_if_changed("servers", ", ".join(f"{host} {state}" for host, state in states.items()) + f"; lock: {lock}; {len(serving)} DCS nodes")

    def _replicates(self, host, at):
        if host not in self.shape.archive_readers:
            return self.postgres.state(host, at) == STREAMING
        return self.postgres.state(host, at) in (IDLE, STREAMING) and at - (self.sync.replayed[host].last(at)[1] or 0) < 2 * ARCHIVE_TIMEOUT

    def _has_synchronous_standbys(self, primary):
        """Patroni can take 20 s to choose them among standbys that are streaming."""
        row = self._sessions[primary].row("SELECT count(*) FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum')")
        return row is not None and row[0] >= self.shape.synchronous_count

    def seconds_since_repair(self):
        return 0 if self._has_faults else time.time() - self._repaired_at

    def was_healthy(self, begin, end):
        return all(self.is_healthy.last(at)[1] for at in moments(begin, end))

    def _wait_healed(self, seconds):
        wait_until("the servers are healthy", lambda: self.was_healthy(time.time() - 2, time.time()), seconds, 0.25)

    # ---- the dynamic configuration

    def _configure(self, site, change):
        """The site needs no primary."""
        def accepts(host):
            with contextlib.suppress(OSError):
                return self.lab.request(host, "PATCH", "/config", change)[0] == 200
            return False
        wait_until(f"a member accepts {change}", lambda: any(map(accepts, site)), RECOVERY_LIMIT, 1)

    def set_pause(self, site, is_paused):
        self._configure(site, {"pause": is_paused or None})
        if is_paused:
            wait_until("the pause", lambda: all(json.loads(self.lab.request(host, "GET", "/patroni")[1]).get("pause") for host in site), RECOVERY_LIMIT, 0.5)
            time.sleep(1)  # The HA loop that has read the pause would still restart a promoted replica.

    def _resume(self, site):
        """As the manual says, each Patroni must be running first. Otherwise a failover can replace a primary that accepts writes."""
        def is_ready():
            now = time.time()
            return self.dcs.serving(now) and all(self.liveness.responses[host].last(now)[0] > self._repaired_at for host in site)
        try:
            wait_until("the DCS and each Patroni", is_ready, RECOVERY_LIMIT, 0.5)
        except TimedOut:
            self._restart_dcs()
            wait_until("the DCS and each Patroni", is_ready, RECOVERY_LIMIT, 0.5)
        time.sleep(2 * LOOP_WAIT)  # until the primary has its lock again
        self.timeline.add("RESUME")
        self.set_pause(site, False)

    def _set_stream_to_second_site(self, has_stream):
        """A site that reads only the archive needs a stream for its first copy, and for pg_rewind."""
        if self.shape.has_archive_site:
            upstream = self.lab.setup.upstream(self.shape.sites[0]) if has_stream else {"host": None, "port": None}
            self._configure(self.shape.sites[1], {"standby_cluster": upstream})

    # ---- hosts

    def start_when_ended(self, host, service):
        self._restarting.add((host, service))

    def _restart_services(self):
        """Without faults, as systemd does: Patroni ends if it starts before ZooKeeper has a quorum."""
        with self._hosts_lock:
            for host in filter(self.lab.pid, self.shape.db_hosts):
                for service in self.lab.services_of(host):
                    if (not self._has_faults or (host, service) in self._restarting) and not self.lab.is_running(host, service):
                        self._restarting.discard((host, service))
                        self.lab.start(host, service)

    def shut_down(self, host):
        """Switches a host off until the repair. False if the repair is over."""
        with self._hosts_lock:
            if not self._has_faults or not self.lab.pid(host):
                return False
            self.timeline.add(f"operator: shuts {host} down")
            self._restarting.discard((host, "patroni"))
            self.lab.run(host, "pid=$(cat /run/lab/patroni.pid); kill $pid && timeout 10 tail --pid=$pid -s 0.1 -f /dev/null")
            self.lab.power_off(host)
            return True

    # ---- rounds

    def play(self, number):
        planned, primary = self.plan.round(number), self.lab.primary()
        roles = self.plan.roles(number, primary)
        self.timeline.add(f"ROUND {number} ({', '.join(f'{role} is {host}' for role, host in roles.items())}): {planned}")
        begin, begun, has_healed = time.time(), [], threading.Event()
        self._has_faults = True
        operator = threading.Thread(target=self._operate, args=(planned.task, roles, begin, has_healed), daemon=True)
        if not planned.is_paused:  # The advice would end the pause.
            operator.start()
        console = threading.Thread(target=self._act_on_console, args=(planned.console_actions, roles, begin), daemon=True)
        console.start()
        for second, fault in planned.faults:
            time.sleep(max(0, begin + second - time.time()))
            with self._hosts_lock:
                self.timeline.add(f"FAULT {fault}")
                begun.append((time.time(), fault))
                fault.begin(self, roles)
        time.sleep(max(0, begin + planned.seconds - time.time()))
        with self._hosts_lock:
            self._has_faults, self._repaired_at = False, time.time()
            self._restarting.clear()
            self.timeline.add("REPAIR")
            faults.repair(self.lab)
            self.clients.control.use_all()
        if planned.is_paused:
            self._resume(self.shape.site_of(primary))
            operator.start()
        repaired = time.time()
        self._recover()
        has_healed.set()
        operator.join()
        console.join()
        self._recover()
        self._set_stream_to_second_site(False)
        self._rest(begin, begun, repaired, roles)

    def _operate(self, task, roles, begin, has_healed):
        while not has_healed.wait(0.5):
            if task and time.time() >= begin + task[0]:
                self.operator.do(task[1], roles)
                task = None
            elif not task:
                self.operator.follow_advice()

    def _act_on_console(self, actions, roles, begin):
        for second, action in actions:
            if not self.has_ended.wait(begin + second - time.time()):
                action.do(self, roles)

    def _recover(self):
        """A replica can need a reboot: PostgreSQL hangs if a fast shutdown meets its restart after a crash."""
        for verb, remedy in (("reboots", self._reboot), ("reinitializes", self._reinitialize)):
            with contextlib.suppress(TimedOut):
                return self._wait_healed(RECOVERY_LIMIT)
            if not self.dcs.serving(time.time()):
                self._restart_dcs()
                continue
            self._set_stream_to_second_site(True)
            for host in self.lab.replicas():
                if not self._replicates(host, time.time()):
                    self.timeline.add(f"the lab {verb} {host}, which has not recovered")
                    remedy(host)
        return self._wait_healed(2 * RECOVERY_LIMIT)

    def _restart_dcs(self):
        """ZooKeeper can stay hung after all its nodes were frozen."""
        self.timeline.add("the lab restarts the DCS, which has not recovered")
        with self._hosts_lock:
            for host in DB_HOSTS:
                if self.lab.is_running(host, "dcs"):
                    self.lab.signal(host, "dcs", "KILL")

    def _reboot(self, host):
        with self._hosts_lock:
            self.lab.power_off(host)
            self.lab.power_on(host)

    def _reinitialize(self, host):
        self.lab.request(host, "POST", "/reinitialize", {"force": True}, 60)

    def _rest(self, begin, begun, repaired, roles):
        healed = time.time()
        self.timeline.add("HEALED")
        for follower in self.clients.followers:
            follower.ask()
        time.sleep(SECOND_QUESTION)
        for follower in self.clients.followers:  # A worker asks again if its write has failed.
            if follower.answers.last(time.time())[1] not in (None, self.dcs.holder(time.time())):
                follower.ask()
        time.sleep(CALM - SECOND_QUESTION)
        end, clients = time.time(), self.clients
        silent = [one.name for one in clients.followers if end - one.last_line_at > 15]
        silent += ["console"] * (end - clients.console.alerts.last(end)[0] > 15) + ["status"] * (end - clients.statuses.last(end)[0] > 15)
        self.rounds.append(Played(begin, begun, repaired, healed, end, {name: one.usage() for name, one in clients.ours.items()}, silent, roles))

    # ---- the record

    def record(self):
        """Ends the observers, and returns what they have seen."""
        clients, operator = self.clients, self.operator
        outages = [outage for scope in self.sites.hosts for outage in clients.console.get_cluster(scope, "/outages")["outages"]]
        outages.sort(key=lambda outage: time_of(outage["began"]), reverse=True)
        self.end()
        return Record(
            title=f"seed {self.plan.seed}: {self.plan}", begin=self.timeline.begin, mode=self.plan.mode, has_failsafe=self.plan.has_failsafe,
            dcs_kind=self.lab.setup.dcs, shape=self.shape, rounds=self.rounds, errors=self.errors,
            other_leaders=self.sites.other_leaders,
            postgres=self.postgres.record(), dcs=self.dcs.record(), is_healthy=self.is_healthy, liveness_responses=self.liveness.responses,
            liveness_waits=self.liveness.waits, requests=requests_to_members(self.lab), kept_rows=self._kept_rows(),
            synchronous_standbys=self.sync.standbys, replayed=self.sync.replayed, controls=clients.control.record(),
            clients={name: client.record() for name, client in clients.ours.items()}, active_site=clients.active_site, statuses=clients.statuses,
            alerts=clients.console.alerts, outages=outages, pages=self.pager.pages, firing=self.pager.firing,
            incidents=[incident for site in self.shape.sites for incident in self._incidents(site)],
            commands=clients.commands, advice=operator.advice, changes=operator.changes, reboots=operator.reboots,
            silences=clients.console.silences)

    def _kept_rows(self):
        primary = self.lab.primary()
        rows = [row for writer in self.clients.writers for _, row in writer.rows.between(0, time.time())]
        return read_tables(lambda query: self.lab.sql(primary, query, "app"), rows)

    def _saved_logs(self, host):
        """Returns a directory with a copy, because a data directory ends with the lab."""
        folder = self.lab.folder / "recordings" / host
        folder.mkdir(parents=True)
        for directory in ("/var/log/patroni", self.lab.setup.log_dir):
            for file in self.lab.path(host, directory).glob("*"):
                shutil.copyfile(file, folder / file.name)
        return folder

    def _incidents(self, hosts):
        logs = [f"--logs={self._saved_logs(host)}" for host in hosts]
        document = json.loads(call(self.lab.folder / "bin/patctl", "postmortem", *logs, "-f", "json", timeout=60))
        return [Incident.read(incident) for incident in document["incidents"]]
