"""The scenarios. Each class plays one round."""

import contextlib
import itertools
import time

from hosts import faults
from hosts.layout import REST_PORT
from hosts.machines import DB_HOSTS
from lab.waiting import TimedOut, wait_until

from .servers import LOOP_WAIT, PATIENCE, TTL

LONG = 1.5 * TTL  # seconds of a fault that outlasts the leader lock
# A writer is held if it confirms no row while the primary accepts writes for so many seconds.
HELD = TTL / 5
# docs/operations/load.md: an idle client with member URLs queries all three members every 21 s.
ALL_MEMBERS = 21 + LOOP_WAIT
# Fractions of the HA loop between a renewal of the lock and the fault. The lock expires soonest after the first one.
PHASES = (0.9, 0.05, 0.5, 0.7, 0.25)


def phases(times):
    return itertools.islice(itertools.cycle(PHASES), times)


class Scenario:
    """`play` calls `prepare`, then `strike` at the given phase of the HA loop, then `observe`, `repair` and `recover`."""

    title = ""
    needs_pause = False

    def __init__(self, servers, writers):
        self.servers, self.lab, self.writers = servers, servers.lab, writers
        self.primary = servers.leader()
        self.replicas = [host for host in DB_HOSTS if host != self.primary]
        self.fault = self.struck_at = self.repaired_at = None
        self.problems = []

    def play(self, phase):
        self.prepare()
        self.servers.wait_for_phase(self.primary, phase)
        self.struck_at = time.time()
        self.fault = self.strike()
        self.observe()
        self.repaired_at = time.time()
        self.repair()
        self.recover()

    def recover(self):
        self.servers.wait_healthy()
        self.expect_rows(time.time(), self.servers.leader(), "after the repair")

    def prepare(self):
        pass

    def strike(self):
        """Returns the Fault."""
        raise NotImplementedError

    def observe(self):
        raise NotImplementedError

    def repair(self):
        self.fault.repair()

    def expect_rows(self, since, host, when):
        for writer in self.writers.wait_for_rows(since, 3 * TTL, host):
            self.problems.append(f"{writer.name} does not write on {host} {when}")

    def expired_at(self):
        """Returns when the primary lost its lock during the fault, or None."""
        return self.servers.lock.lost_at(self.primary, self.struck_at, self.repaired_at or time.time())


# ---- with a failover


class Failover(Scenario):
    """The old primary can accept writes until the repair, which begins when all writers have left it."""

    def observe(self):
        successor = self.servers.wait_for_successor(self.primary)
        self.expect_rows(self.struck_at, successor, "after the failover")
        time.sleep(LOOP_WAIT)  # A writer must not return to the old primary.


class Kill(Failover):
    title = "SIGKILL"

    def strike(self):
        return faults.kill(self.lab, self.primary, "patroni")

    def repair(self):
        super().repair()
        self.servers.wait_for_patroni(self.primary)


class Hang(Failover):
    title = "SIGSTOP"

    def strike(self):
        return faults.hang(self.lab, self.primary, "patroni")


class Crash(Kill):
    """It can lose rows with any client, so only `compare` plays it."""

    title = "failover"

    def strike(self):
        return faults.kill_member(self.lab, self.primary)


class Switchover(Failover):
    title = "switchover"

    def strike(self):
        status, text = self.lab.request(self.primary, "POST", "/switchover", {"leader": self.primary}, PATIENCE)
        if status != 200:
            raise RuntimeError(f"POST /switchover: {status} {text}")
        return faults.Fault()


# ---- without a failover


class NoFailover(Scenario):
    """The primary remains, and no writer may be held."""

    def observe(self):
        time.sleep(LONG)
        self.expect_no_hold(self.struck_at)

    def longest_hold(self, writer, begin, end):
        """Returns the seconds in which the primary accepted writes between two rows. A machine that stands still adds none."""
        times = [begin, *(at for at, _ in writer.rows.between(begin, end)), end]
        return max(self.servers.writable_seconds(since, until) for since, until in itertools.pairwise(times))

    def judged_until(self, _writer):
        return time.time()

    def expect_no_hold(self, begin):
        if self.servers.writable_seconds(begin, time.time()) < 2 * HELD:
            raise RuntimeError(f"{self.primary} has hardly accepted writes")
        for writer in self.writers.active:
            if (seconds := self.longest_hold(writer, begin, self.judged_until(writer))) > HELD:
                self.problems.append(f"{writer.name} was held for {seconds:.1f} s")


class Restart(NoFailover):
    title = "SIGKILL, and a start after 1 s"
    # After a longer time without the REST API, a client cannot rule out that the lock expires.
    QUICK = TTL - 3 * LOOP_WAIT

    def strike(self):
        faults.kill(self.lab, self.primary, "patroni").repair_after(1)
        self.servers.wait_for_patroni(self.primary)
        return faults.Fault()

    def observe(self):
        started_at = time.time()
        time.sleep(TTL + LOOP_WAIT)
        is_quick = started_at - self.struck_at < self.QUICK
        self.expect_no_hold(self.struck_at if is_quick else started_at + LOOP_WAIT)


class Pause(NoFailover):
    title = "SIGTERM in a paused cluster"
    needs_pause = True

    def _set_pause(self, is_paused):
        self.lab.configure({"pause": is_paused})
        self.servers.wait_for_status(DB_HOSTS, f"pause is {is_paused}", lambda status: status.get("pause", False) == is_paused)

    def prepare(self):
        self._set_pause(True)

    def strike(self):
        return faults.stop(self.lab, self.primary, "patroni")

    def repair(self):
        super().repair()
        self.servers.wait_for_patroni(self.primary)
        self.servers.leader()
        self._set_pause(False)


class Drop(NoFailover):
    title = "a firewall drops packets to the REST API"

    def strike(self):
        return faults.cut(self.lab, "admin", self.primary, REST_PORT)


class Reject(NoFailover):
    """It looks like a killed Patroni at first, so writers may be held for some time."""

    title = "a firewall rejects connections to the REST API"

    def strike(self):
        return faults.cut(self.lab, "admin", self.primary, REST_PORT, verdict="reject with tcp reset")

    def _has_no_hold(self):
        now = time.time()
        return all(self.longest_hold(writer, now - TTL, now) <= HELD for writer in self.writers.active)

    def observe(self):
        time.sleep(2 * TTL)
        with contextlib.suppress(TimedOut):
            wait_until("all writers have resumed", self._has_no_hold, PATIENCE, 1)
            return
        self.expect_no_hold(time.time() - TTL)


class Alone(NoFailover):
    """No other member can be promoted. The clients have had the time to notice that."""

    def prepare(self):
        self.disable_replicas()
        time.sleep(ALL_MEMBERS)

    def judged_until(self, writer):
        """A client with the DCS as its source stops writing when the lock expires."""
        expired_at = self.expired_at()
        return expired_at if expired_at and writer is self.writers.control else time.time()

    def strike(self):
        return faults.kill(self.lab, self.primary, "patroni")

    def repair(self):
        super().repair()
        self.servers.wait_for_patroni(self.primary)
        self.servers.leader()
        self.enable_replicas()


class StoppedReplicas(Alone):
    title = "SIGKILL while the replicas are stopped"

    def disable_replicas(self):
        for host in self.replicas:
            self.lab.stop(host, "patroni")

    def enable_replicas(self):
        for host in self.replicas:
            self.lab.start(host, "patroni")
            self.servers.wait_for_patroni(host)


class TaggedReplicas(Alone):
    title = "SIGKILL while the replicas have the nofailover tag"

    def _set_tag(self, value):
        for host in self.replicas:  # Patroni 0.90 cannot reload its file.
            self.lab.write_config(host, {"tags": {"nofailover": value}})
            faults.kill(self.lab, host, "patroni").repair()
        self.servers.wait_for_status(self.replicas, f"nofailover is {value}", lambda status: status.get("tags", {}).get("nofailover", False) == value)

    def disable_replicas(self):
        self._set_tag(True)

    def enable_replicas(self):
        self._set_tag(False)
