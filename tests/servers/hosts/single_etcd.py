"""A lab whose DCS is one node of etcd on admin, without TLS or a user.

The DCS survives the loss of any number of database hosts. A client needs no login, which costs etcd 0.09 s of CPU.
"""

from lab import http_client, parts
from lab.waiting import wait_until

from .cluster import Lab
from .layout import DCS_PORT, Setup
from .machines import ADDRESS, DB_HOSTS, DOMAIN, Machines

ETCD_PORT = DCS_PORT["etcd"]
ETCD = f"admin.{DOMAIN}:{ETCD_PORT}"


class SingleEtcd:
    """Serves both APIs."""

    command = (f"etcd --data-dir /var/lib/postgresql/etcd --enable-v2=true --logger zap --log-level warn --heartbeat-interval 50 "
               f"--election-timeout 250 --listen-client-urls http://{ADDRESS['admin']}:{ETCD_PORT} --advertise-client-urls http://{ETCD}")

    def install(self, _host):
        parts.program("etcd")

    def initialize(self):
        health = f"http://{ADDRESS['admin']}:{ETCD_PORT}/health"
        wait_until("etcd is healthy", lambda: '"true"' in http_client.request("GET", health)[1])


class SingleEtcdSetup(Setup):
    dcs_url = f"etcd3://{ETCD}"
    rest_scheme = "https"

    def dcs_section(self):
        return {"etcd3": {"hosts": [ETCD]}}


class SingleEtcdLab(Lab):
    """admin runs the service `dcs`."""

    members = DB_HOSTS

    def __init__(self, folder, setup):
        super().__init__(folder, setup)
        self.dcs = SingleEtcd()

    def start_dcs(self):
        self.start("admin", "dcs")
        self.dcs.initialize()

    def power_on(self, host):
        Machines.power_on(self, host)
        if host in self.members:
            self.start(host, "patroni")
