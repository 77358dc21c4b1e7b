"""Containers as Compose starts them: their own addresses are unreachable from this host, which has only their published ports."""

import re
import socket

from lab import cluster, parts, processes, psql
from lab.certificates import Authority
from lab.etcd import Etcd
from lab.network import Network, PortForward
from lab.pool_tour import PoolTour
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.waiting import wait_until


def port_of(address):
    return address.rpartition(":")[2]


class PublishedPort(PortForward):
    """Like `ports:` in a Compose file."""

    def __init__(self, network, address):
        self.host = address.rpartition(":")[0]
        super().__init__(network, int(port_of(address)))

    def connect(self):
        with self.network:
            return socket.create_connection((self.host, self.port))


class Containers(LabTestCase):
    size = 3

    @classmethod
    def prepare(cls):
        hosts = [f"192.0.2.{number + 1}" for number in range(cls.size)]
        cls.network = cls.started(Network(hosts))
        with cls.network:
            etcd = cls.started(Etcd(cls.workspace))
            made = cluster.modern_cluster(cls.workspace, etcd, size=cls.size)
            for member, host in zip(made.members, hosts):
                member.rest_address = f"{host}:{member.rest_port}"
                member.postgres_address = f"{host}:{member.postgres_port}"
                cls.configure(member, host)
            cls.cluster = cls.started_cluster(made)
        cls.etcd = cls.publish(etcd.address)
        cls.apis = {member.name: cls.publish(member.rest_address) for member in made.members}
        cls.servers = {member.name: cls.publish(member.postgres_address) for member in made.members}
        cls.source = [f"etcd3://{cls.etcd}", "demo"]
        cls.addresses = [f"--address={name}={cls.servers[name]}:{port_of(api)}" for name, api in cls.apis.items()]

    @classmethod
    def configure(cls, member, host):
        pass

    @classmethod
    def publish(cls, address):
        port = PublishedPort(cls.network, address)
        cls.addClassCleanup(port.stop)
        return port.address

    def leader(self):
        with self.network:
            return self.cluster.primary().name

    def replica(self):
        return min(set(self.apis) - {self.leader()})

    def assert_all_healthy(self, *source):
        def health():
            members = self.patctl("status", *source, "-f", "json").cluster()["members"]
            return [(row["name"], row["healthy"]) for row in members]
        wait_until("each member is listed once, as healthy", lambda: health() == [(name, True) for name in self.apis], 60)


class PublishedPorts(Containers):

    def assert_writes(self, port):
        done = psql.ask(port, "CREATE TABLE IF NOT EXISTS written (n int); INSERT INTO written VALUES (1); SHOW port")
        self.assertEqual(done.stdout.strip(), str(self.cluster[self.leader()].postgres_port), done.stderr)

    def start_router(self):
        port = free_port()
        config = self.workspace.write("patroni-router.yml", f"""
clusters:
  demo:
    etcd3: {{hosts: ["{self.etcd}"]}}
    addresses: {self.servers}
    ports: {{primary: {{listen: "127.0.0.1:{port}", role: primary}}}}
status_listen: off
control: {self.workspace.path}/control
""")
        self.addCleanup(processes.kill, processes.start([parts.built("patroni-router"), "-c", config], self.workspace.path / "router.log"))
        wait_until("the router routes to the primary", lambda: psql.ask(port, "SELECT 1").returncode == 0, 60)
        return port

    def test_member_urls_are_enough_for_a_status(self):
        self.assert_all_healthy("--api", ",".join(self.apis.values()))

    def test_messages_name_the_option(self):
        for command in (["status"], ["dsn"], ["doctor"], ["pause", "--yes"], ["switchover", "--dry-run"], ["restart", "--rolling", "--yes"]):
            with self.subTest(command[0]):
                result = self.patctl(*command, *self.source, limit=90)
                self.assertIn("--address", result.out + result.err, f"\n{result}")

    def test_timeout_of_a_pool_names_the_option(self):
        pool = PoolTour("libpq", ",".join(f"http://{api}" for api in self.apis.values()))
        self.addCleanup(pool.close)
        self.assertIn("--address", str(pool("lease", "SELECT 1", 5000)))

    def test_commands_of_patronictl_use_the_addresses(self):
        result = self.patctl("query", *self.source, *self.addresses, "--command", "SELECT 6 * 7",
                             environment={"PGUSER": "postgres", "PGPASSWORD": "super-pass"})
        self.assertIn("42", result.out.split(), f"\n{result}")

    def test_sql_check_logs_in(self):
        result = self.patctl("status", *self.source, *self.addresses, "--test-write", "-f", "json", "--timeout", "20",
                             environment={"PGUSER": "postgres", "PGPASSWORD": "super-pass"})
        self.assertEqual(result.problems(), [], f"\n{result}")

    def test_writes_follow_a_switchover(self):
        router = self.start_router()
        for source in (self.source, [f"http://{self.apis['node1']}"]):
            self.assert_all_healthy(*source, *self.addresses)
            self.assert_exit(self.patctl("switchover", *source, *self.addresses, "--candidate", self.replica(), "--yes",
                                         *self.login_of_members(), limit=120), 0)
            dsn = self.patctl("dsn", *source, *self.addresses, "--wait", "20")
            self.assert_writes(re.search(r"port=(\d+)", dsn.out)[1])
            self.assert_writes(router)


class PublishedPortsWithTls(Containers):
    size = 2

    @classmethod
    def prepare(cls):
        cls.authority = Authority(cls.workspace)
        super().prepare()

    @classmethod
    def configure(cls, member, host):
        certificate, key = cls.authority.issue(member.name, address=host)
        member.restapi_extra = f"  certfile: {certificate}\n  keyfile: {key}\n  cafile: {cls.authority.certificate}\n"
        member.scheme = "https"
        member.tls = cls.authority.context()

    def test_certificates_have_only_the_published_host(self):
        source = [*self.source, *self.addresses, "--cacert", self.authority.certificate]
        self.assert_all_healthy(*source)
        self.assert_exit(self.patctl("restart", *source, "--member", self.replica(), "--yes", *self.login_of_members(), limit=120), 0)
