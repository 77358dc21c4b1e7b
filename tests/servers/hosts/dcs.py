"""The DCS of the lab: a node of etcd, ZooKeeper or Consul on db1 to db3. Its service has the name `dcs`."""

import json
import socket

from lab import parts
from lab.waiting import wait_until
from lab.zookeeper import JARS

from .layout import CA, CONSUL_TOKEN, DCS_PORT, PASSWORD, as_yaml
from .machines import ADDRESS, DB_HOSTS, DOMAIN


class Etcd:
    """With TLS, and a user that has only the keys of Patroni."""

    command = "etcd --config-file /etc/dcs/etcd.yml"

    def __init__(self, lab):
        self.lab = lab

    def install(self, host):
        parts.program("etcdctl")
        tls = {"cert-file": "/etc/tls/server.crt", "key-file": "/etc/tls/server.key"}
        self.lab.write(host, "/etc/dcs/etcd.yml", as_yaml({
            "name": host, "data-dir": "/var/lib/postgresql/etcd", "heartbeat-interval": 500, "election-timeout": 3000,
            "enable-grpc-gateway": True, "initial-cluster-state": "new",
            "listen-client-urls": f"https://{ADDRESS[host]}:2379,https://127.0.0.1:2379",
            "advertise-client-urls": f"https://{host}.{DOMAIN}:2379",
            "listen-peer-urls": f"https://{ADDRESS[host]}:2380", "initial-advertise-peer-urls": f"https://{ADDRESS[host]}:2380",
            "initial-cluster": ",".join(f"{one}=https://{ADDRESS[one]}:2380" for one in DB_HOSTS),
            "client-transport-security": tls, "peer-transport-security": tls | {"trusted-ca-file": CA}}))

    def _etcdctl(self, host="db1"):
        return f"ETCDCTL_API=3 etcdctl --cacert {CA} --dial-timeout 20s --command-timeout 20s --endpoints https://{host}.{DOMAIN}:2379"

    def initialize(self):
        wait_until("etcd has a quorum", lambda: self.lab.run("admin", f"{self._etcdctl()} endpoint health").returncode == 0, 120, 0.5)
        for words in (f"user add root:{PASSWORD['root']}", "user grant-role root root", f"user add patroni:{PASSWORD['patroni']}",
                      "role add patroni", f"role grant-permission patroni --prefix readwrite {self.lab.setup.namespace}",
                      "user grant-role patroni patroni", "auth enable"):
            self.lab.must("admin", f"{self._etcdctl()} {words}")

    def etcdctl(self, words, host="db1"):
        """Runs a command as root, at the node of this host."""
        return self.lab.must("admin", f"{self._etcdctl(host)} --user root:{PASSWORD['root']} {words}")


class ZooKeeper:
    """Debian's ZooKeeper with its default timings, without TLS."""

    command = (f"java -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Djava.net.preferIPv4Stack=true "
               f"-Dorg.slf4j.simpleLogger.showDateTime=true -cp {JARS}/zookeeper.jar:{JARS}/slf4j-simple.jar "
               "org.apache.zookeeper.server.quorum.QuorumPeerMain /etc/dcs/zoo.cfg")

    def __init__(self, lab):
        self.lab = lab

    def install(self, host):
        if not (JARS / "zookeeper.jar").exists():
            raise parts.Missing("no ZooKeeper (scripts/lab-install installs Debian's package zookeeper)")
        peers = [f"server.{number}={ADDRESS[one]}:2888:3888" for number, one in enumerate(DB_HOSTS, 1)]
        lines = ["tickTime=2000", "initLimit=10", "syncLimit=5", "dataDir=/var/lib/postgresql/zookeeper",
                 f"clientPort={DCS_PORT['zookeeper']}", "admin.enableServer=false", *peers]
        self.lab.write(host, "/etc/dcs/zoo.cfg", "\n".join(lines) + "\n")
        self.lab.must(host, f"mkdir ~/zookeeper; echo {DB_HOSTS.index(host) + 1} > ~/zookeeper/myid")

    def initialize(self):
        wait_until("ZooKeeper has a quorum", lambda: all(map(self._serves, DB_HOSTS)), 120, 0.5)

    @staticmethod
    def _serves(host):
        with socket.create_connection((ADDRESS[host], DCS_PORT["zookeeper"]), 2) as link:
            link.sendall(b"srvr")
            return b"Mode: " in link.makefile("rb").read()


class Consul:
    """Servers on db1 to db3, and a client agent on each other host. ACLs deny everything without a token.

    The agent on admin has Patroni's token as its default, for the clients whose source is a URL.
    """

    RPC_PORT = 8300
    command = property(lambda self: f"{parts.consul()} agent -config-file /etc/dcs/consul.json")

    def __init__(self, lab):
        self.lab = lab

    def install(self, host):
        tokens = {"agent": CONSUL_TOKEN["root"]}
        config = {"node_name": host, "data_dir": "/var/lib/postgresql/consul", "bind_addr": ADDRESS[host], "client_addr": ADDRESS[host],
                  "retry_join": [ADDRESS[one] for one in DB_HOSTS], "retry_interval": "1s", "disable_update_check": True,
                  "leave_on_terminate": False, "ports": {"dns": -1, "grpc_tls": -1, "serf_wan": -1}, "connect": {"enabled": False},
                  "performance": {"raft_multiplier": 3}, "acl": {"enabled": True, "default_policy": "deny", "tokens": tokens}}
        if host in DB_HOSTS:
            config |= {"server": True, "bootstrap_expect": len(DB_HOSTS)}
            tokens["initial_management"] = CONSUL_TOKEN["root"]
        if host == "admin":
            tokens["default"] = CONSUL_TOKEN["patroni"]
        self.lab.write(host, "/etc/dcs/consul.json", json.dumps(config))

    def _curl(self, host, path, user="root"):
        return f"curl -sSf -m 10 -H 'X-Consul-Token: {CONSUL_TOKEN[user]}' http://{ADDRESS[host]}:{DCS_PORT['consul']}/v1/{path}"

    def initialize(self):
        wait_until("Consul has its first token", lambda: self.lab.run("admin", self._curl("db1", "acl/token/self")).returncode == 0, 120, 0.5)
        rules = f'key_prefix "{self.lab.setup.namespace[1:]}" {{ policy = "write" }} session_prefix "" {{ policy = "write" }}'
        for path, body in (("acl/policy", {"Name": "patroni", "Rules": rules}),
                           ("acl/token", {"SecretID": CONSUL_TOKEN["patroni"], "Policies": [{"Name": "patroni"}]})):
            self.lab.must("admin", f"{self._curl('db1', path)} -X PUT -d @-", input=json.dumps(body))
        self.install("admin")
        self.lab.start("admin", "dcs")
        wait_until("the agent on admin has a server", lambda: self.lab.run("admin", self._curl("admin", "status/leader")).returncode == 0, 120, 0.5)


KINDS = {"etcd": Etcd, "zookeeper": ZooKeeper, "consul": Consul}
