"""Twenty writers whose requests cost Patroni as much as those of 500, and the faults that their load can make worse."""

import re
import time

from chaos.clients import Writer
from chaos.sources import member_urls
from chaos.witnesses import LivenessObserver
from hosts import faults
from hosts.layout import CA
from hosts.machines import DB_HOSTS
from lab.waiting import TimedOut

from .all_writers import NO_CACHE, POOLS, Writers
from .scenarios import Kill, NoFailover, Scenario
from .servers import DEFAULT_TIMING

LANGUAGES = 2 * ["cpp", "python"] + 16 * ["go"]  # The writer in Go needs the least processor time.
REQUEST_COST = 0.006  # processor seconds of Patroni for GET /patroni with TLS
DEPLOYMENT = 5  # seconds in which all writers start. A member needs 3 s for 500 requests
TTL, LOOP_WAIT = DEFAULT_TIMING["ttl"], DEFAULT_TIMING["loop_wait"]


class Crowd(Writers):
    """All writers have the same source. `source` is None while they are stopped."""

    def __init__(self, servers, imitated_clients):
        super().__init__(servers.lab)
        self._servers, self.source = servers, None
        self._cost = REQUEST_COST * (imitated_clients / len(LANGUAGES) - 1)
        for number, language in enumerate(LANGUAGES, 1):
            self.active.append(self.add(Writer(self, f"{language}_{number}", f"SSL_CERT_FILE={CA} {NO_CACHE} {POOLS[language]}", None)))

    def multiply_load(self):
        """It lasts until `stop`."""
        self._servers.delay(self.active, cost=self._cost)

    def start(self, source):
        self.source = source
        self.placeholders["{source}"] = {"dcs": self.dcs_url, "urls": member_urls("https")}[source]
        for writer in self.active:
            writer.source = source
            writer.start()
            time.sleep(DEPLOYMENT / len(self.active))

    def stop(self):
        self.source = None
        for writer in self.active:
            writer.stop()
        self._servers.delay([])

    def write_with(self, source):
        """Returns when all are writing with this source, and the requests of their start have ended."""
        if source != self.source:
            self.stop()
            self.start(source)
            self.require_rows(time.time())
            time.sleep(LOOP_WAIT)
            self.multiply_load()  # The load of a start has its own scenario.


class PeerObserver(LivenessObserver):
    LIMIT = 2  # One Patroni waits so long for another, in failsafe mode and in an election.


class Crowded(Scenario):
    def recover(self):
        try:
            super().recover()
        except TimedOut as error:
            self.problems.append(f"the cluster recovers only without the writers; {error}")
            self.writers.stop()
            self.servers.wait_healthy()

    def logged(self, host, pattern):
        """Returns Patroni's messages since the fault that begin with this pattern."""
        lines = re.findall(rf"(?m)^([\d.]+) \w+: ({pattern}.*)", self.lab.patroni_log(host))
        return [text for at, text in lines if float(at) >= self.struck_at]

    def expect_responses_to(self, host):
        for replica in self.replicas:
            if failures := self.logged(host, f"Request failed to {replica}:"):
                self.problems.append(f"{replica} has missed {len(failures)} requests of {host}")


class CrowdedKill(Crowded, Kill):
    title = "SIGKILL, with member URLs"

    def prepare(self):
        self.writers.write_with("urls")

    def repair(self):
        self.fault.repair()  # `recover` judges whether it responds.

    def observe(self):
        super().observe()
        for host in self.replicas:
            self.expect_responses_to(host)


class UntrustedKill(Crowded, Kill):
    """The writers cannot verify the new primary, so they need not write before the repair."""

    title = "SIGKILL, after all REST APIs have got an untrusted certificate"

    def prepare(self):
        self.writers.write_with("urls")
        self.certificates = [faults.replace_certificate(self.lab, host) for host in DB_HOSTS]
        time.sleep(TTL + LOOP_WAIT)
        self.expect_rows(time.time(), self.primary, "while only the certificates are wrong")

    def observe(self):
        self.servers.wait_for_successor(self.primary)
        time.sleep(LOOP_WAIT)

    def repair(self):
        for certificate in self.certificates:
            certificate.repair()
        self.fault.repair()


class LostDcs(Crowded, NoFailover):
    """Failsafe mode must keep the primary."""

    seconds = None  # of the fault

    def observe(self):
        # The primary sends few requests, so they alone would miss most of the times in which a replica is late.
        peer = PeerObserver(self.lab)
        time.sleep(self.seconds)
        peer.end()
        for host in self.replicas:
            if waits := peer.waits[host].between(self.struck_at, time.time()):
                self.problems.append(f"{host} needed more than {peer.LIMIT} s for {len(waits)} requests of the test, "
                                     f"first {waits[0][0] - self.struck_at:.0f} s after the fault")
        self.expect_responses_to(self.primary)
        if not self.is_demoted() and not self.logged(self.primary, "continue to run as a leader because failsafe mode"):
            raise RuntimeError(f"{self.primary} has not entered failsafe mode")

    def repair(self):
        super().repair()
        self.servers.wait_for_renewal()

    def is_demoted(self):
        return bool(self.logged(self.primary, "[Dd]emoting self"))

    def recover(self):
        super().recover()
        if self.is_demoted():
            self.problems.append(f"{self.primary} has demoted itself")


class StartWithoutDcs(LostDcs):
    """The writers cannot learn the address of PostgreSQL, so they need not write before the repair."""

    title = "writers with member URLs start just after etcd has stopped"
    seconds = TTL - DEPLOYMENT

    def prepare(self):
        self.writers.stop()
        self.writers.multiply_load()

    def strike(self):
        faults.kill(self.lab, "admin", "dcs")
        self.writers.start("urls")
        return faults.Fault(self.lab.start_dcs)


class HungDcs(LostDcs):
    title = "SIGSTOP for etcd, which is the source of the writers"
    seconds = 1.5 * TTL

    def prepare(self):
        self.writers.write_with("dcs")

    def strike(self):
        return faults.hang(self.lab, "admin", "dcs")

    def observe(self):
        super().observe()
        self.expect_no_hold(self.struck_at)
