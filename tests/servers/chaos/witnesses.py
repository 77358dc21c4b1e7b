"""What the DCS, Patroni and the primary report, independently of the programs under test. No cut link affects these observers."""

import base64
import http.client
import json
import re
import threading
import time
from typing import NamedTuple

from hosts.layout import CONSUL_TOKEN, DCS_PORT, PASSWORD
from hosts.machines import ADDRESS, DB_HOSTS
from hosts.observer import History, Session, Threads
from lab import http_client, zookeeper

NOBODY = ""
# The part of Patroni's file that `requests_to` needs.
REQUEST_LOG = {"log": {"loggers": {"patroni.api": "DEBUG"}, "format": "%(created).3f %(levelname)s: %(message)s"}}


class EtcdNode:
    def __init__(self, lab, host):
        self.link = http.client.HTTPSConnection(ADDRESS[host], DCS_PORT["etcd"], timeout=3, context=lab.tls)
        self.metrics = http.client.HTTPSConnection(ADDRESS[host], DCS_PORT["etcd"], timeout=10, context=lab.tls)
        self.token = None
        self.own_logins = History()
        self._checked = 0

    @staticmethod
    def _request(link, method, path, body=None, headers=None):
        try:
            link.request(method, path, body and json.dumps(body), headers or {})
            response = link.getresponse()
            return response.status, response.read().decode()
        except (OSError, http.client.HTTPException):
            link.close()
            return None, ""

    def read(self, key):
        """Returns the value, NOBODY without the key, or None if the node has no quorum or does not respond."""
        if not self.token and self._request(self.link, "GET", "/health")[0] == 200:
            self.own_logins.add(1)
            status, text = self._request(self.link, "POST", "/v3/auth/authenticate", {"name": "patroni", "password": PASSWORD["patroni"]})
            self.token = status == 200 and json.loads(text)["token"]
        if not self.token:
            return None
        status, text = self._request(self.link, "POST", "/v3/kv/range", {"key": base64.b64encode(key.encode()).decode()}, {"Authorization": self.token})
        if status == 401:
            self.token = None
        if status != 200:
            return None
        return "".join(base64.b64decode(one["value"]).decode() for one in json.loads(text).get("kvs", []))

    def new_logins(self):
        """Returns the number of logins that the node has received since the last call."""
        found = re.search(r'(?m)^grpc_server_started_total\{grpc_method="Authenticate".* (\d+)$', self._request(self.metrics, "GET", "/metrics")[1])
        if not found:
            return 0
        before, self._checked = self._checked, int(found[1])
        return self._checked - before if self._checked >= before else self._checked  # A restart resets the counter.


class ZooKeeperNode:
    def __init__(self, _lab, host):
        self.kazoo = zookeeper.client_library()
        self.client = self.kazoo.client.KazooClient(f"{ADDRESS[host]}:{DCS_PORT['zookeeper']}", connection_retry={"max_tries": -1, "max_delay": 1})
        self.client.start(60)
        self.own_logins = History()

    def read(self, key):
        if not self.client.connected:
            return None
        try:
            self.client.sync_async(key).get(timeout=3)
            return self.client.get_async(key).get(timeout=3)[0].decode()
        except self.kazoo.exceptions.NoNodeError:
            return NOBODY
        except (self.kazoo.exceptions.KazooException, self.client.handler.timeout_exception):
            return None

    def new_logins(self):
        return 0


class ConsulNode:
    def __init__(self, _lab, host):
        self.url = f"http://{ADDRESS[host]}:{DCS_PORT['consul']}/v1/kv"
        self.own_logins = History()

    def read(self, key):
        try:
            status, text = http_client.request("GET", f"{self.url}{key}?raw&consistent", headers={"X-Consul-Token": CONSUL_TOKEN["root"]}, timeout=3)
        except (OSError, http.client.HTTPException):
            return None
        return {200: text, 404: NOBODY}.get(status)

    def new_logins(self):
        return 0


NODES = {"etcd": EtcdNode, "zookeeper": ZooKeeperNode, "consul": ConsulNode}


class DcsRecord:
    """What the DCS has reported. Each argument has a History for each node."""

    def __init__(self, reads, logins, own_logins):
        self._reads, self._logins, self._own_logins = reads, logins, own_logins

    def serving(self, at):
        """Returns the nodes that have a quorum."""
        return [host for host, reads in self._reads.items() if at - reads.last(at)[0] < 3]

    def holder(self, at):
        """Returns the member with the leader lock, NOBODY, or None if the DCS does not work."""
        return max(self._reads[host].last(at) for host in DB_HOSTS)[1] if self.serving(at) else None

    def reads(self, begin, end):
        """Returns each (time, holder)."""
        return sorted(read for reads in self._reads.values() for read in reads.between(begin, end))

    def logins(self, begin, end):
        """Returns their number, without those of the observer."""
        counted = sum(count for logins in self._logins.values() for _, count in logins.between(begin, end))
        return counted - sum(len(logins.between(begin, end)) for logins in self._own_logins.values())


class DcsObserver(Threads, DcsRecord):
    """Reads the leader lock of the active site from each node twice a second, and counts the logins."""

    def __init__(self, lab, sites):
        super().__init__()
        self.namespace, self.sites = lab.setup.namespace, sites
        self.nodes = {host: NODES[lab.setup.dcs](lab, host) for host in DB_HOSTS}
        self._sites_lock = threading.Lock()
        reads, logins = ({host: History() for host in DB_HOSTS} for _ in range(2))
        DcsRecord.__init__(self, reads, logins, {host: node.own_logins for host, node in self.nodes.items()})
        for host, node in self.nodes.items():
            node.new_logins()
            self.repeat(0.5, self._read, host)
            self.repeat(5, lambda host=host, node=node: self._logins[host].add(node.new_logins()))

    def record(self):
        return DcsRecord(self._reads, self._logins, self._own_logins)

    def _read(self, host):
        def read_key(scope, name):
            return self.nodes[host].read(f"{self.namespace}{scope}/{name}")

        scope = self.sites.active
        if (holder := read_key(scope, "leader")) is None:
            return
        if scope == self.sites.active:
            self._reads[host].add(holder)
        if self.sites.other and self._sites_lock.acquire(blocking=False):
            self.sites.read(read_key)
            self._sites_lock.release()


class SyncObserver(Threads):
    """`standbys` has for each host the standbys that its PostgreSQL lists as synchronous, or None if it does not respond.

    `replayed` has the time of the last commit that each host has replayed, even if that commit still waits on the primary.
    """

    INTERVAL = 0.5
    QUERY = ("SELECT coalesce(array_agg(application_name), '{}'), extract(epoch FROM pg_last_xact_replay_timestamp())::float8 "
             "FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum')")

    def __init__(self, hosts):
        super().__init__()
        self.standbys = {host: History() for host in hosts}
        self.replayed = {host: History() for host in hosts}
        for host in hosts:
            self.repeat(self.INTERVAL, self._ask, host, Session(host, "monitor"))

    def _ask(self, host, session):
        row = session.row(self.QUERY)
        self.standbys[host].add(row and row[0])
        self.replayed[host].add(row and row[1])


class Request(NamedTuple):
    begin: float
    end: float
    address: str
    path: str


def requests_to(lab, host):
    """Returns the requests that Patroni has logged. Patroni 0.90 logs a date, but no latency."""
    lines = re.findall(r'(?m)^([\d.]+) DEBUG: API thread: (\S+) - - (?:\[.*\] )?"\w+ (\S+) (?:.* latency: ([\d.]+) ms)?', lab.patroni_log(host))
    return [Request(float(at) - float(latency or 0) / 1000, float(at), address, path) for at, address, path, latency in lines]


def requests_to_members(lab):
    return {host: requests_to(lab, host) for host in lab.setup.patroni_hosts}


class LivenessObserver(Threads):
    """Sends GET /liveness to each member, as Kubernetes does. `waits` has the requests without a response, at their start."""

    LIMIT = 5

    def __init__(self, lab):
        super().__init__()
        self.lab = lab
        hosts = lab.setup.patroni_hosts
        self.waits = {host: History() for host in hosts}
        self.responses = {host: History() for host in hosts}
        for host in hosts:
            self.repeat(2, self._ask, host)

    def _ask(self, host):
        begin = time.time()
        try:
            self.responses[host].add(self.lab.request(host, "GET", "/liveness", seconds=self.LIMIT)[0])
        except TimeoutError:
            self.waits[host].add(True, begin)
        except OSError:
            pass
