"""Incidents in which clients can harm the cluster that they watch. With --control there are no clients."""

import http.client
import re
import time
from typing import ClassVar

from hosts import faults
from hosts.cluster import Lab
from hosts.layout import CA, DCS_PORT, REST_PORT
from hosts.machines import ADDRESS, DB_HOSTS, DOMAIN, LOGS
from lab.waiting import wait_until

from .incident import REPLICAS, Hazard

MEMBER_URLS = f"--cacert {CA} --api " + ",".join(f"https://{host}.{DOMAIN}:{REST_PORT}" for host in DB_HOSTS)
DEMOTED, DCS_LOST = "demoting self because DCS is not accessible", "Error communicating with DCS"
MOST_LOGINS = 75  # for 50 workers


class WatchedCluster(Hazard):
    """Patroni has its default timings, and etcd its default cost of a login.

    A worker is a `patctl follow` on admin, as an application has one in each process.
    """

    lab_class = Lab
    timings: ClassVar = {"ttl": 30, "loop_wait": 10, "retry_timeout": 10}

    def start_workers(self, numbers, source=""):
        """Starts them at the same time."""
        if self.is_control:
            return
        worker = f"""{{ echo '{{"id": 1, "ask": "select", "wait": 600}}'; sleep infinity; }} | patctl follow {source} {self.setup.scope}"""
        self.lab.must("admin", "\n".join(f"({worker}) > {LOGS}/worker-{number}.log 2>&1 &" for number in numbers))

    def start_workers_in_turn(self, count, source=""):
        for number in range(0 if self.is_control else count):
            self.start_workers([number], source)
            wait_until(f"worker {number} has found the primary", lambda started=number + 1: self.ready_workers() == started)

    def ready_workers(self):
        return sum('"event":"answer"' in log.read_text() for log in self.lab.path("admin", LOGS).glob("worker-*.log"))

    def patroni_has_logged(self, text):
        return any(text in self.lab.patroni_log(host) for host in DB_HOSTS)

    def is_demoted_within(self, seconds):
        end = time.monotonic() + seconds
        while time.monotonic() < end and not self.patroni_has_logged(DEMOTED):
            time.sleep(2)
        return self.patroni_has_logged(DEMOTED)


# ---- Requests take all five threads of Patroni's REST API


class FailsafeCluster(WatchedCluster):
    """etcd stops while clients are running. The primary stays only if its POST /failsafe gets a thread on each replica."""

    dynamic: ClassVar = {"failsafe_mode": True}

    def start_clients(self):
        raise NotImplementedError

    def findings(self, _engineer):
        wait_until("every member has the failsafe key", lambda: all(len(self.get(host, "/failsafe")) == 3 for host in DB_HOSTS), every=1)
        self.start_clients()
        self.kill_dcs()
        if self.is_demoted_within(70):
            yield "HARM: Patroni demoted the primary in spite of failsafe_mode"
        if not self.patroni_has_logged(DCS_LOST):
            raise RuntimeError("Patroni has not noticed that etcd is down")


class workers_while_etcd_is_down(FailsafeCluster):
    """etcd stops under four workers; each GET /cluster would keep a thread of the REST API for retry_timeout"""

    def start_clients(self):
        self.start_workers_in_turn(4)


class workers_with_member_urls_while_etcd_is_down(FailsafeCluster):
    """etcd stops under four workers that have only the URLs of the members"""

    def start_clients(self):
        self.start_workers_in_turn(4, MEMBER_URLS)


class administrators_watch_while_etcd_is_down(FailsafeCluster):
    """etcd stops while one terminal runs `patctl status -w`, and another one `patctl wait`"""

    def start_clients(self):
        if not self.is_control:
            self.lab.start("admin", "watch", f"patctl status -w {MEMBER_URLS}")
            self.lab.start("admin", "wait", f"patctl wait {MEMBER_URLS} --for member=db3:stopped")
        time.sleep(4)


class postgres_hangs_on_a_replica(WatchedCluster):
    """PostgreSQL on db3 is hung, so each GET /patroni of a worker keeps a thread of the REST API without a limit"""

    def findings(self, _engineer):
        self.start_workers_in_turn(1, MEMBER_URLS)
        faults.hang_postgres(self.lab, "db3")
        time.sleep(25)
        try:
            status = self.lab.request("db3", "GET", "/liveness", seconds=5)[0]
        except OSError:
            status = "no response within 5 s"
        if status != 200:
            yield f"HARM: GET /liveness of db3: {status}"


# ---- Logins overload etcd


class CrowdedCluster(WatchedCluster):
    """Fifty workers log in at etcd, which checks each password with bcrypt."""

    def logins(self, hosts=DB_HOSTS):
        """Returns how many passwords these etcd nodes have checked since their start."""
        pages = "".join(map(self._metrics, hosts))
        return sum(map(int, re.findall(r'(?m)^grpc_server_started_total\{grpc_method="Authenticate".* (\d+)$', pages)))

    def _metrics(self, host):
        link = http.client.HTTPSConnection(ADDRESS[host], DCS_PORT["etcd"], timeout=60, context=self.lab.tls)
        try:
            link.request("GET", "/metrics")
            return link.getresponse().read().decode()
        finally:
            link.close()

    def overload(self, logins_before):
        """Yields the harm of the next minute."""
        self.is_demoted_within(60)
        if (count := self.logins() - logins_before) > MOST_LOGINS:
            yield f"HARM: etcd checked {count} passwords for 50 workers"
        if self.patroni_has_logged(DCS_LOST):
            yield "HARM: Patroni lost the DCS"


class fifty_workers_start_together(CrowdedCluster):
    """fifty workers start at the same time; etcd is slow to check their passwords, and each repeated login makes it slower"""

    def findings(self, _engineer):
        before = self.logins()
        self.start_workers(range(50))
        yield from self.overload(before)
        if not self.is_control and (ready := self.ready_workers()) != 50:
            yield f"only {ready} workers have found the primary"


class etcd_node_restarts_under_fifty_workers(CrowdedCluster):
    """the etcd node of fifty workers restarts after five minutes, when their tokens have expired on the other nodes"""

    def findings(self, _engineer):
        self.start_workers_in_turn(50)
        if not self.is_control:
            time.sleep(320)
        before = self.logins(REPLICAS)
        self.lab.stop("db1", "dcs")
        self.lab.start("db1", "dcs")
        yield from self.overload(before)
