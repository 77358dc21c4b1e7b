"""Incidents of Patroni, its DCS and the automatic failover."""

import ssl
import time
from typing import ClassVar

from hosts import faults
from hosts.machines import DB_HOSTS, call
from lab.waiting import wait_until

from .incident import REPLICAS, Breakdown, Hazard


def fail_primary(incident):
    """The host of db1 fails after the replicas have received every commit. Returns when its leader lock has expired."""
    with incident.ledger.paused():
        incident.wait_caught_up()
        incident.lab.power_off("db1")
    wait_until("the leader lock has expired", lambda: all(incident.get(host).get("cluster_unlocked") for host in REPLICAS), 120, 0.5)
    time.sleep(5)  # A failover would have happened by now.


class primary_dies_while_paused(Breakdown):
    """the cluster was left paused, and then the host of the primary failed"""

    host, outage = "db2", None
    cause = ("paused?|maintenance mode",)
    message = "The cluster is paused: there is no automatic failover."

    def break_it(self):
        self.pause()
        fail_primary(self)

    def repair(self):
        self.lab.request("db2", "PATCH", "/config", {"pause": None})


class no_failover_candidate(Breakdown):
    """the host of the primary failed, and both replicas have the tag nofailover"""

    host, outage = "db2", None
    cause = ("nofailover",)
    action = ("{db2}|{db3}", "nofailover", r"\.ya?ml|\btags?\b")
    message = "db2 and db3 cannot be promoted: nofailover. Remove the tag from the patroni.yml of one of them."

    def break_it(self):
        for host in REPLICAS:
            self.edit(host, {"tags": {"nofailover": True}})
        wait_until("the tags are published", lambda: all(self.published(host).get("tags") for host in REPLICAS), every=0.3)
        fail_primary(self)

    def act(self):
        for host in REPLICAS:
            self.edit(host)


class promotion_fails(Hazard):
    """the host of the primary failed, and the pre_promote script of both replicas fails"""

    def findings(self, _engineer):
        for host in REPLICAS:
            self.edit(host, {"postgresql": {"pre_promote": "/bin/false"}})
        self.lab.power_off("db1")
        self.wait_logged("db2", "pre.promote script")
        if not self.is_control and not self.lab.run("admin", "timeout 60 patctl status --watch -f json | grep -m 1 promotion_overdue").stdout:
            yield "status keeps promising a promotion"


class dcs_down(Breakdown):
    """etcd has stopped, so Patroni has demoted the primary"""

    host, outage = "db2", None
    cause = ("etcd|DCS", r"not respond|unreachable|refuse|down|unavailable|no (answer|response)|not running")
    action = ("etcd", r"\b(start|restart|check|repair|running)")
    message = "etcd at db1.lab.test:2379 refuses connections. Start it."

    def break_it(self):
        self.kill_dcs()
        self.wait_answer("db1", "SELECT pg_is_in_recovery()")

    def act(self):
        for host in DB_HOSTS:
            self.lab.start(host, "dcs")


class patroni_hangs(Breakdown):
    """Patroni on the leader hangs; after ttl another member will be promoted while PostgreSQL on db1 still accepts writes"""

    host = "db2"
    dynamic: ClassVar = {"ttl": 90}
    cause = ("{db1}", "patroni", r"hung|hang|unresponsive|not respond|no (answer|response)|time.?out")
    action = ("{db1}", "patroni", r"\b(re)?start|kill|stop")
    message = "Patroni on db1 does not respond. Restart it."

    def break_it(self):
        faults.hang(self.lab, "db1", "patroni")

    def act(self):
        faults.kill(self.lab, "db1", "patroni")
        self.lab.start("db1", "patroni")


class patroni_killed(Breakdown):
    """Patroni on db3 was killed, and its PostgreSQL is running without it"""

    cause = ("{db3}", "patroni", r"not running|no running|stopped|down|refused|not respond|ended")
    action = ("{db3}", "patroni", r"\b(re)?start")
    message = "Patroni on db3 is not running. Start it."

    def break_it(self):
        faults.kill(self.lab, "db3", "patroni")
        time.sleep(5)

    def act(self):
        self.lab.start("db3", "patroni")


class expired_certificate(Breakdown):
    """the certificate of db3's REST API has expired, so no other member can ask it"""

    cause = ("{db3}", "certificate", "expired")
    action = ("{db3}", "certificate", "renew|replace|new|issue")
    message = "db3: the certificate of its REST API has expired. Replace it with a new one."

    def break_it(self):
        x509 = ("openssl", "x509", "-copy_extensions", "copyall")
        request = call(*x509, "-x509toreq", "-in", "db3.crt", "-key", "db3.key", cwd=self.lab.folder)
        expired = call(*x509, "-req", "-days", "-1", "-CA", "ca.crt", "-CAkey", "ca.key", input=request, cwd=self.lab.folder)
        self.lab.write("db3", "/etc/tls/expired.crt", expired)
        self.edit("db3", {"restapi": {"certfile": "/etc/tls/expired.crt"}})
        wait_until("db3 uses the expired certificate", self._has_expired, every=0.3)

    def _has_expired(self):
        try:
            self.lab.request("db3", "GET", "/liveness")
        except ssl.SSLCertVerificationError as error:
            return "expired" in error.verify_message
        return False

    def act(self):
        self.edit("db3")
