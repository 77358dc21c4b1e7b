"""A cluster with its clients, observers and operator. It plays the rounds of a plan."""

import contextlib
import itertools
import threading
import time
from typing import NamedTuple

import faults
from clients import Clients
from hosts.machines import DB_HOSTS
from hosts.observer import STREAMING, History, PostgresObserver, Threads, moments
from lab.waiting import TimedOut, wait_until
from on_duty import Operator
from pager import Pager
from witnesses import DcsObserver, LivenessObserver

CALM = 20  # seconds without faults after the servers have recovered
RECOVERY_LIMIT = 60  # seconds after which the lab repairs replicas that are not streaming


class Played(NamedTuple):
    """A round. The one before the first fault has no faults."""
    begin: float
    faults: list  # (time, fault)
    repaired: float
    healed: float  # since then the servers are healthy, and the operator is idle
    end: float
    usage: dict  # of each client at the end
    silent: list  # clients that have stopped responding


class World(Threads):
    def __init__(self, lab, plan, timeline):
        super().__init__()
        self.lab, self.plan, self.timeline = lab, plan, timeline
        self.postgres, self.dcs, self.liveness = PostgresObserver(lab), DcsObserver(lab), LivenessObserver(lab)
        self.clients = Clients(lab, plan, timeline)
        self.operator = Operator(self)
        self.pager = Pager(lab, timeline)
        self.rounds = []
        self.results = []  # what the invariants add to the line of a seed that passes
        self.is_healthy = History()
        self._has_faults = False
        self._restarting = set()  # (host, service)
        self._hosts_lock = threading.Lock()

    def end(self):
        with self._hosts_lock:
            for threads in (super(), self.postgres, self.dcs, self.liveness, self.clients, self.pager):
                threads.end()

    def start(self):
        self.repeat(0.5, self._look)
        self.repeat(0.5, self._restart_services)
        self._wait_healed(RECOVERY_LIMIT)
        begin = time.time()
        self.timeline.add("the clients start")
        self.clients.start()
        self.pager.start()
        with contextlib.suppress(TimedOut):  # The invariants name the client.
            wait_until("all clients are ready", self._are_clients_ready, 60, 0.5)
        self.pager.wait_ready()
        self._rest(begin, [], begin)

    def _are_clients_ready(self):
        histories = [self.clients.statuses, *(one.rows for one in self.clients.writers), *(one.answers for one in self.clients.followers)]
        return all(history.last(time.time())[1] for history in histories)

    # ---- the state of the servers

    def _look(self):
        now = time.time()
        states = {host: self.postgres.state(host, now) for host in DB_HOSTS}
        writable, serving, holder = self.postgres.writable(now), self.dcs.serving(now), self.dcs.holder(now)
        responding = [host for host in DB_HOSTS if self.liveness.responses[host].last(now)[0] > now - 6]
        self.is_healthy.add(writable == [holder] and list(states.values()).count(STREAMING) == 2 and len(serving) == len(responding) == 3)
        lock = "unknown" if holder is None else holder or "free"
        self.timeline.add_if_changed("servers", ", ".join(f"{host} {state}" for host, state in states.items()) + f"; lock: {lock}; {len(serving)} DCS nodes")

    def was_healthy(self, begin, end):
        return all(self.is_healthy.last(at)[1] for at in moments(begin, end))

    def _wait_healed(self, seconds):
        wait_until("the servers are healthy", lambda: self.was_healthy(time.time() - 2, time.time()), seconds, 0.25)

    # ---- hosts

    def start_when_ended(self, host, service):
        self._restarting.add((host, service))

    def _restart_services(self):
        """Without faults, as systemd does: Patroni ends if it starts before ZooKeeper has a quorum."""
        with self._hosts_lock:
            for host, service in itertools.product(filter(self.lab.pid, DB_HOSTS), ("dcs", "patroni")):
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
        roles = dict(zip(faults.MEMBERS, [primary, *(host for host in DB_HOSTS if host != primary)], strict=True), admin="admin")
        self.timeline.add(f"ROUND {number} ({', '.join(f'{role} is {roles[role]}' for role in faults.MEMBERS)}): {planned}")
        begin, begun, has_healed = time.time(), [], threading.Event()
        self._has_faults = True
        operator = threading.Thread(target=self._operate, args=(planned.task, roles, begin, has_healed), daemon=True)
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
            self._has_faults = False
            self._restarting.clear()
            self.timeline.add("REPAIR")
            faults.repair(self.lab)
        repaired = time.time()
        self._recover()
        has_healed.set()
        operator.join()
        console.join()
        self._recover()
        self._rest(begin, begun, repaired)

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
            for host in self.lab.replicas():
                if self.postgres.state(host, time.time()) != STREAMING:
                    self.timeline.add(f"the lab {verb} {host}, which has not recovered")
                    remedy(host)
        return self._wait_healed(2 * RECOVERY_LIMIT)

    def _reboot(self, host):
        with self._hosts_lock:
            self.lab.power_off(host)
            self.lab.power_on(host)

    def _reinitialize(self, host):
        self.lab.request(host, "POST", "/reinitialize", {"force": True}, 60)

    def _rest(self, begin, begun, repaired):
        healed = time.time()
        self.timeline.add("HEALED")
        for follower in self.clients.followers:
            follower.ask()
        time.sleep(CALM)
        end, clients = time.time(), self.clients
        silent = [one.name for one in clients.followers if end - one.last_line_at > 15]
        silent += ["console"] * (end - clients.console.alerts.last(end)[0] > 15) + ["status"] * (end - clients.statuses.last(end)[0] > 15)
        self.rounds.append(Played(begin, begun, repaired, healed, end, {name: one.usage() for name, one in clients.by_name.items()}, silent))
