"""The sources of a client besides the DCS, and a lab that has all of them."""

import urllib.parse

from hosts.cluster import Lab
from hosts.layout import POSTGRES_PORT, REST_PORT
from hosts.machines import ADDRESS, DB_HOSTS, DOMAIN
from hosts.single_etcd import ETCD, ETCD_PORT, SingleEtcd
from hosts.without_tls import PlainLab
from lab import http_client

SERVICE = "postgres"  # of registrator
REGISTRATOR = f"registrator+etcd://{ETCD}/{SERVICE}-{REST_PORT}"


def member_urls(scheme, hosts=DB_HOSTS):
    return ",".join(f"{scheme}://{host}.{DOMAIN}:{REST_PORT}" for host in hosts)


def register_members(hosts=DB_HOSTS):
    """Writes the keys that registrator writes for the two ports of each container."""
    for number, host in enumerate(hosts, 1):
        for port in (REST_PORT, POSTGRES_PORT):
            url = f"http://{ADDRESS['admin']}:{ETCD_PORT}/v2/keys/{SERVICE}-{port}/{host}.{DOMAIN}:container-{number}:{port}"
            value = urllib.parse.urlencode({"value": f"{ADDRESS[host]}:{port}"})
            status, text = http_client.request("PUT", url, value, content_type="application/x-www-form-urlencoded", timeout=20)
            if status != 201:
                raise RuntimeError(f"PUT {url}: {status} {text}")


class RegistratorLab(Lab):
    """Registrator's entries have no scheme, so the REST API has no TLS. They are in an etcd of their own on admin."""

    request = PlainLab.request

    def start_dcs(self):
        super().start_dcs()
        self.start("admin", "registry", SingleEtcd.command)
        SingleEtcd().initialize()
        register_members(self.setup.member_hosts)
