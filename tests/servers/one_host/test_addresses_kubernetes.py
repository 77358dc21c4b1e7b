"""An application in another namespace: the names of the pods do not resolve, and a NetworkPolicy may block their ports.

The servers run as the lab's user and resolve the names. The clients run as root, and the policy applies only to them.
"""

import concurrent.futures
import contextlib
import ctypes
import json
import os
import signal
import subprocess

from lab import certificates, cluster, parts, processes
from lab.kubernetes import Kubernetes
from lab.network import Network
from lab.pool_tour import LOGIN, PoolTour
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.waiting import wait_until

CLONE_NEWNS = 0x00020000
SOURCE = "kubernetes:///default"
# With and without the right to use pods/proxy.
USERS = ("reader", "remote")


def name_of(member):
    return f"{member.name}.demo-pods"


def ip_of(member):
    return member.postgres_address.partition(":")[0]


def use_hosts_file(path):
    """Applies to the current thread and its children."""
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNS) != 0:
        raise parts.Missing("no mount namespace: " + os.strerror(ctypes.get_errno()))
    subprocess.run(["mount", "--make-rprivate", "/"], check=True)
    subprocess.run(["mount", "--bind", path, "/etc/hosts"], check=True)


class AddressesKubernetes(LabTestCase):
    @classmethod
    def prepare(cls):
        parts.program("nft")
        addresses = [f"192.0.2.{number}" for number in (1, 2)]
        cls.network = cls.started(Network(addresses))
        with cls.network:
            cls.kubernetes = cls.started(Kubernetes(cls.workspace))
            cls.cluster = cluster.modern_cluster(cls.workspace, cls.kubernetes, size=2)
            for member, address in zip(cls.cluster.members, addresses):
                cls.kubernetes.make_pod(member.name)
                member.rest_address = f"{address}:{member.rest_port}"
                member.postgres_address = f"{address}:{member.postgres_port}"
                member.variables = {"PATRONI_RESTAPI_CONNECT_ADDRESS": f"{name_of(member)}:{member.rest_port}",
                                    "PATRONI_POSTGRESQL_CONNECT_ADDRESS": f"{name_of(member)}:{member.postgres_port}"}
            hosts = cls.workspace.write("hosts", "127.0.0.1 localhost\n" + "".join(f"{ip_of(one)} {name_of(one)}\n" for one in cls.cluster.members))
            with concurrent.futures.ThreadPoolExecutor(1) as in_namespace:
                in_namespace.submit(use_hosts_file, hosts).result()
                in_namespace.submit(cls.started_cluster, cls.cluster).result()
        cls.authority = certificates.Authority(cls.workspace)
        for member in cls.cluster.members:
            certificate, key = cls.authority.issue(member.name, host=name_of(member))
            for setting in (f"ssl_cert_file = '{certificate}'", f"ssl_key_file = '{key}'", "ssl = on"):
                member.sql(f"ALTER SYSTEM SET {setting}")
            member.sql("SELECT pg_reload_conf()")
        cls.primary().sql("CREATE ROLE app LOGIN PASSWORD 'app-pass' IN ROLE pg_monitor")
        for user in USERS:
            cls.workspace.write(f"{user}.kubeconfig", cls.kubernetes.kubeconfig_text(current=user))

    def setUp(self):
        self.enterContext(self.network)

    @classmethod
    def primary(cls):
        return wait_until("a primary", lambda: next((one for one in cls.cluster.members if one.sql("SELECT pg_is_in_recovery()") == "f"), None), 60)

    def replica(self):
        return next(one for one in self.cluster.members if one is not self.primary())

    def environment(self, user="reader"):
        return {"KUBECONFIG": str(self.workspace.path / f"{user}.kubeconfig"), "PGSSLMODE": "verify-full",
                "PGSSLROOTCERT": str(self.authority.certificate), "PGUSER": "app", "PGPASSWORD": "app-pass", "PGDATABASE": "postgres"}

    def run_patctl(self, command, *arguments, user="reader"):
        return self.patctl(command, SOURCE, "demo", *arguments, environment=self.environment(user))

    def port_behind(self, connection):
        """Returns the port of the server, or the error."""
        done = subprocess.run(["psql", "-XAtc", "SHOW port", connection], env=os.environ | self.environment(), capture_output=True, text=True,
                              timeout=60, check=False)
        return int(done.stdout) if done.returncode == 0 else done.stderr

    def policy(self, action, blocks_postgres=False):
        ports = [one.rest_port for one in self.cluster.members] + [one.postgres_port for one in self.cluster.members if blocks_postgres]
        return self.blocked(ports, action)

    @contextlib.contextmanager
    def blocked(self, ports, action):
        rule = f"meta skuid 0 tcp dport {{ {', '.join(map(str, ports))} }} {action}"
        subprocess.run(["nft", "-f", "-"], input=f"table ip np {{\nchain out {{\ntype filter hook output priority 0\n{rule}\n}}\n}}\n", text=True, check=True)
        try:
            yield
        finally:
            subprocess.run(["nft", "delete", "table", "ip", "np"], check=True)

    @contextlib.contextmanager
    def program(self, arguments, user):
        with subprocess.Popen(arguments, env=os.environ | self.environment(user), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as running:
            try:
                yield running
            finally:
                running.kill()

    @contextlib.contextmanager
    def follow(self, user="reader"):
        """Yields a function that sends a request and returns its answer."""
        with self.program([parts.patctl(), "follow", SOURCE, "demo"], user) as running:
            def ask(**request):
                print(json.dumps({"id": 1, **request}), file=running.stdin, flush=True)
                line = next(line for line in map(json.loads, running.stdout) if line["event"] == "answer")
                self.assertIsNone(line["error"], request)
                return line["answer"]
            yield ask

    @contextlib.contextmanager
    def router(self, user="reader"):
        """Yields its port for the primary."""
        port = free_port()
        config = self.workspace.write("router.yml", json.dumps({"control": str(self.workspace.path / f"control-{port}"), "clusters": {"demo": {
            "kubernetes": {"namespace": "default", "context": user, "labels": {"application": "patroni"}},
            "ports": {"primary": {"listen": f"127.0.0.1:{port}", "role": "primary"}}}}}))
        with self.program([parts.built("patroni-router"), "-c", config], user):
            yield port

    def wait_for_route(self, port):
        primary = self.primary()
        wait_until(f"the router routes to {primary.name}",
                   lambda: self.port_behind(f"host={name_of(primary)} hostaddr=127.0.0.1 port={port}") == primary.postgres_port, 60)

    # ---- names

    def test_1_the_names_do_not_resolve_and_the_certificates_have_only_them(self):
        primary = self.primary()
        self.assertIn("could not translate host name", self.port_behind(f"host={name_of(primary)} port={primary.postgres_port}"))
        self.assertIn("does not match host name", self.port_behind(f"host={ip_of(primary)} port={primary.postgres_port}"))

    def test_1_dsn(self):
        for options in ([], ["--uri"]):
            self.assertEqual(self.port_behind(self.run_patctl("dsn", *options).out.strip()), self.primary().postgres_port)

    def test_1_a_mapped_address_takes_precedence(self):
        result = self.run_patctl("dsn", "--address", f"{self.primary().name}=127.0.0.1:6543")
        self.assertEqual(result.out, "host=127.0.0.1 port=6543\n", result)

    def test_1_pool(self):
        for driver in ("libpq", "libpqxx"):
            with self.subTest(driver), contextlib.closing(PoolTour(driver, SOURCE, LOGIN, self.environment())) as tour:
                settings = tour("settings")
                self.assertEqual((settings.get("host"), settings.get("sslmode")), (name_of(self.primary()), "verify-full"), settings)
                self.assertEqual(tour("transaction", "SELECT 1")["result"], "ok")

    def test_1_router(self):
        with self.router() as port:
            self.wait_for_route(port)

    def test_1_a_new_address_is_a_new_server(self):
        replica = self.replica()

        def move(address):
            self.kubernetes.patch("pods", f"{replica.name}/status", {"status": {"podIP": address, "podIPs": [{"ip": address}]}})

        forward = f"ip daddr 192.0.2.9 dnat to {ip_of(replica)}"
        subprocess.run(["ip", "address", "add", "192.0.2.9/32", "dev", "lo"], check=True)
        subprocess.run(["nft", "-f", "-"], input=f"table ip moved {{\nchain out {{\ntype nat hook output priority -100\n{forward}\n}}\n}}\n", text=True, check=True)
        self.addCleanup(move, ip_of(replica))
        with self.follow() as ask:
            generation = 0
            for address in (ip_of(replica), "192.0.2.9", ip_of(replica)):
                move(address)
                selections = []

                def has_moved(address=address, selections=selections):
                    selections.append(ask(ask="select", target="replica", or_primary=False))
                    return selections[-1]["postgres"]["ip"] == address

                wait_until(f"the replica is at {address}", has_moved, 30)
                for selection in selections:
                    self.assertGreater(selection["generation"], generation, "a program may know a server only by host and port")
                    generation = selection["generation"]
            ask(ask="check_identity", target="replica", postgres={"host": name_of(replica), "port": replica.postgres_port})

    # ---- a start while the API server is down

    @contextlib.contextmanager
    def follow_from_cache(self, cache, resolves=False):
        """Yields a function that selects the primary and returns the selection, and the lines that came before."""
        def start():
            if resolves:
                use_hosts_file(self.workspace.path / "hosts")
            return subprocess.Popen([parts.patctl(), "follow", SOURCE, "demo"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
                                    env=os.environ | self.environment() | {"XDG_CACHE_HOME": str(cache)})

        def select():
            print(json.dumps({"id": 1, "ask": "select", "wait": 20}), file=running.stdin, flush=True)
            for line in map(json.loads, running.stdout):
                if line["event"] == "answer":
                    self.assertIsNone(line["error"])
                    return line["answer"]
                lines.append(line)
            return self.fail("follow has ended")

        lines = []
        with concurrent.futures.ThreadPoolExecutor(1) as in_namespace, in_namespace.submit(start).result() as running:
            try:
                yield select, lines
            finally:
                running.kill()

    def filled_cache(self, name):
        cache = self.workspace.path / name
        self.assert_exit(self.patctl("dsn", SOURCE, "demo", environment=self.environment() | {"XDG_CACHE_HOME": str(cache)}), 0)
        return cache

    def test_1_the_cache_has_the_ip_addresses(self):
        cache = self.filled_cache("cache-with-ip")
        with self.blocked([self.kubernetes.port], "reject with tcp reset"), self.follow_from_cache(cache) as (select, _):
            self.assertEqual(select()["postgres"].get("ip"), ip_of(self.primary()))

    def test_1_learning_the_ip_address_closes_no_session(self):
        cache = self.filled_cache("cache-without-ip")
        for file in cache.rglob("*.json"):
            known = json.loads(file.read_text())
            known["members"] = [{key: value for key, value in row.items() if not key.endswith("_ip")} for row in known["members"]]
            file.write_text(json.dumps(known))
        with contextlib.ExitStack() as stack:
            with self.blocked([self.kubernetes.port], "reject with tcp reset"):
                select, lines = stack.enter_context(self.follow_from_cache(cache, resolves=True))
                self.assertNotIn("ip", select()["postgres"])
            wait_until("the IP address is known", lambda: "ip" in select()["postgres"], 60)
            select()
            self.assertEqual([line for line in lines if line["event"] in ("cut", "clear")], [])

    # ---- a NetworkPolicy

    def test_2_only_postgres_is_allowed(self):
        for action in ("drop", "reject with tcp reset"):
            for user in USERS:
                with self.subTest(action=action, user=user), self.policy(action), self.follow(user) as ask, self.router(user) as port:
                    self.assertEqual(ask(ask="select")["member"]["name"], self.primary().name)
                    self.assertEqual(ask(ask="select", target="replica", or_primary=False)["member"]["name"], self.replica().name)
                    self.wait_for_route(port)

    def test_2_sql_check_and_doctor_log_in(self):
        with self.policy("drop"):
            result = self.run_patctl("status", "--sql", "-f", "json", user="remote")
            self.assertEqual(result.cluster()["write_evidence"], "login", result)
            result = self.run_patctl("doctor", user="remote")
            self.assertEqual(result.out.count("which only a superuser may read"), 2, f"it has logged in to both members\n{result}")

    def test_2_sql_check_needs_no_rest_api(self):
        for action in ("drop", "reject with tcp reset"):
            with self.subTest(action), self.policy(action):
                result = self.run_patctl("status", "--sql", "-f", "json")
                self.assertEqual(result.cluster()["write_evidence"], "login", result)
                self.assertNotIn("Not checked: whether PostgreSQL accepts", result.out)

    def test_2_a_hung_primary_is_noticed(self):
        postmaster = processes.postmaster(self.primary().data)
        with self.policy("drop"):
            os.kill(postmaster, signal.SIGSTOP)
            try:
                result = self.run_patctl("status", "-f", "pretty", user="remote")
            finally:
                os.kill(postmaster, signal.SIGCONT)
        self.assertIn("new connections hang", result.out, result)

    def test_2_a_laptop_concludes_nothing_from_the_ports(self):
        for action in ("drop", "reject with tcp reset"):
            for user in USERS:
                with self.subTest(action=action, user=user), self.policy(action, blocks_postgres=True):
                    result = self.run_patctl("status", "-f", "json", user=user)
                    self.assert_exit(result, 0)
                    self.assertEqual([row["postgres_listens"] for row in result.members().values()], [None, None])

    def test_3_a_switchover_is_noticed_without_the_rest_api(self):
        old, new = self.primary(), self.replica()
        with self.policy("drop"), self.follow() as ask, self.router() as port:
            self.assertEqual(ask(ask="select")["member"]["name"], old.name)
            self.kubernetes.annotate("configmaps", "demo-failover", {"application": "patroni", "cluster-name": "demo"},
                                     {"leader": old.name, "member": new.name})
            self.assertEqual(ask(ask="select", names=[new.name], wait=60)["member"]["name"], new.name)
            self.wait_for_route(port)
