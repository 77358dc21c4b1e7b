"""Real clusters come and go, and new members get the ports of stopped ones, as containers do."""

import os
import re
import subprocess

from lab import cluster, http_client, parts, processes, psql, registrator
from lab.etcd import Etcd
from lab.pool_tour import LOGIN, PoolTour
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.waiting import wait_until
from lab.workspace import Workspace

WRITE = "INSERT INTO orders DEFAULT VALUES RETURNING owner"


def take_ports(member, stopped):
    member.rest_port, member.rest_address = stopped.rest_port, stopped.rest_address
    member.postgres_port, member.postgres_address = stopped.postgres_port, stopped.postgres_address


def add_orders(servers, owner):
    servers.primary().sql(f"CREATE ROLE app LOGIN PASSWORD 'app-pass'; CREATE TABLE orders (owner text DEFAULT '{owner}');"
                          "GRANT ALL ON orders TO app")


class WithContainers(LabTestCase):
    make_cluster = staticmethod(cluster.modern_cluster)

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))

    def new_cluster(self, scope, size, make_cluster=None):
        workspace = Workspace(scope)
        self.addCleanup(workspace.remove)
        servers = (make_cluster or self.make_cluster)(workspace, self.etcd, scope, size)
        self.addCleanup(servers.stop)
        return servers

    def run_container(self, member):
        self.containers[member] = registrator.Registration(len(self.containers), member)
        self.containers[member].write(self.etcd)
        member.start()

    def remove_container(self, member):
        member.kill()
        self.containers[member].delete(self.etcd)


class LifeCycle:
    def ask(self, command):
        print(command, file=self.broker.stdin, flush=True)
        return self.broker.stdout.readline().strip()

    def descriptors(self):
        return len(os.listdir(f"/proc/{self.broker.pid}/fd"))

    def create(self, servers, owner):
        first, second = servers.members
        self.run_container(first)
        servers.primary()
        self.run_container(second)
        self.assertEqual(self.ask(f"wait {first.scope}"), "2")
        self.assertTrue(second.is_replica())
        add_orders(servers, owner)

    def test_a_cluster_is_created_changed_deleted_and_created_again(self):
        self.slow()
        self.containers = {}
        source = f"http://{self.etcd.address}/v2/keys/{registrator.SERVICE}-8008"
        self.broker = subprocess.Popen([parts.built("broker_tour"), source, LOGIN], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.addCleanup(self.broker.communicate)
        self.addCleanup(self.broker.kill)
        self.create(self.new_cluster("billing", 2), "billing")
        self.assertEqual(self.ask("write billing beside"), "billing")

        first = self.new_cluster("shop", 2)
        self.create(first, "first")
        self.assertEqual(self.ask("write shop old"), "first")
        leader, replica = first.members
        wait_until("the replica has the table", lambda: replica.sql("SELECT to_regclass('orders')"), 60)

        self.remove_container(leader)
        self.assertEqual(self.ask("write shop old"), "first")
        replacement = self.new_cluster("shop", 1).members[0]
        self.run_container(replacement)
        self.assertEqual(self.ask("wait shop"), "2")
        self.assertTrue(replacement.is_replica())
        self.assertEqual(self.ask("write billing beside"), "billing")

        with_shop = self.descriptors()
        self.remove_container(replacement)
        self.remove_container(replica)
        self.assertIn("the cluster is running", self.ask("remove billing"))
        self.assertEqual(self.ask("remove shop"), "done")
        wait_until("the broker has closed its sockets", lambda: self.descriptors() <= with_shop - 2, 60)
        second = self.new_cluster("shop", 2)
        take_ports(second.members[0], replica)
        self.create(second, "second")
        self.assertEqual(self.ask("write shop new"), "second")
        self.assertRegex(self.ask("write shop old"), "^not_found")
        self.assertEqual(self.ask("write billing beside"), "billing")
        self.assertEqual(self.ask("closed billing beside"), "0")


class Example:
    """It needs an etcd of its own, because the life cycle leaves the keys of a cluster "shop"."""

    def test_the_example_of_a_broker(self):
        self.slow()
        self.containers = {}
        shop, old = self.new_cluster("shop", 2, self.make_shop), self.new_cluster("old", 1)
        first, second = shop.members
        self.run_container(first)
        self.run_container(old.members[0])
        shop.primary()
        old.primary()
        self.run_container(second)
        self.remove_container(old.members[0])
        source = f"http://{self.etcd.address}/v2/keys/{registrator.SERVICE}-8008"
        login = {"PATRONI_CTL_USERNAME": "admin", "PATRONI_CTL_PASSWORD": "s3cret"}
        result = subprocess.run([parts.built("15_broker"), source], env=os.environ | login, capture_output=True, text=True, timeout=300, check=False)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        *found, _, _, switchover, setting, removal = result.stdout.splitlines()
        self.assertIn("shop", [re.fullmatch(r"found (\w+): \w+", line)[1] for line in found])
        self.assertRegex(switchover, "^shop: switch over .*: done")
        self.assertIs(shop.primary(), second)
        self.assertRegex(setting, self.result_of_setting)
        self.assertRegex(removal, "^old: .*done")


class LifeCycle41(LifeCycle, WithContainers):
    """Patroni's keys are in etcd's v3 API."""


class LifeCycle090(LifeCycle, WithContainers):
    make_cluster = staticmethod(cluster.old_cluster)


class Example41(Example, WithContainers):
    result_of_setting = "work_mem.*: done"

    @staticmethod
    def make_shop(workspace, etcd, scope, size):
        return cluster.Cluster(workspace, [cluster.ModernMember(workspace, scope, f"pg{n}", etcd) for n in range(1, size + 1)])


class Example090(Example, WithContainers):
    make_cluster = staticmethod(cluster.old_cluster)
    make_shop = make_cluster
    result_of_setting = "^shop: .*(rejected|unsupported).*dynamic configuration"


class ReusedPorts(WithContainers):
    def start_router(self):
        port, status = free_port(), free_port()
        config = self.workspace.write("router.yml", f"""
clusters:
  demo:
    etcd3: {{hosts: ["{self.etcd.address}"]}}
    ports:
      primary: {{listen: "127.0.0.1:{port}", role: primary, wait: 3s}}
status_listen: "127.0.0.1:{status}"
control: {self.workspace.path / "control"}
""")
        self.addCleanup(processes.kill, processes.start([parts.built("patroni-router"), "-c", config], self.workspace.path / "router.log"))
        wait_until("the router routes to the primary", lambda: psql.ask(port, WRITE).returncode == 0, 60)
        return port, f"http://127.0.0.1:{status}/ready/primary"

    def test_neither_an_idle_pool_nor_the_router_writes_to_another_cluster(self):
        demo, billing = self.new_cluster("demo", 1).start(), self.new_cluster("billing", 1).start()
        add_orders(demo, "demo")
        add_orders(billing, "billing")
        own, other = demo.primary(), billing.primary()
        pools = [PoolTour(driver, f"etcd3://{self.etcd.address}") for driver in ("libpq", "libpqxx")]
        for pool in pools:
            self.addCleanup(pool.close)
            self.assertIn("position", pool("write", WRITE))
        port, ready = self.start_router()
        session = psql.session(port, "-c", "SELECT pg_sleep(600)")
        wait_until("the session runs", lambda: own.sql("SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'"), 60)

        keys = self.etcd.tree("/service/demo/")
        own.kill()
        for key, value in keys.items():  # Without their lease, they outlast the start of the other server on any machine.
            self.etcd.control("put", "/service/demo/" + key, value)
        session.communicate()
        other.kill()
        take_ports(other, own)
        billing.workspace.write(other.config.name, other.configuration())
        other.resume()
        billing.wait_until_healthy()

        for pool in pools:
            self.assertEqual(pool("transaction", WRITE, 3000)["result"], "timeout")
        self.assertIn("patroni-router", psql.ask(port, WRITE).stderr)
        wait_until("the router is not ready", lambda: http_client.request("GET", ready)[0] == 503, 60)
        self.assertEqual(other.sql("SELECT count(*) FROM orders"), "0")
