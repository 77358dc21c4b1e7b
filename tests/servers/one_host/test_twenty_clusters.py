"""The first use case in C++, Python and Go, with 20 clusters under one registrator key.

Two clusters are real, with Patroni 0.90 and 4.1. The others are simulated, and count their requests.
"""

import os
import subprocess
import sys
import tempfile
import time
import types

from lab import cluster, parts, processes, registrator
from lab.etcd import Etcd
from lab.simulated_etcd import SimulatedEtcd
from lab.testcase import LabTestCase
from lab.waiting import wait_until

TOURS = parts.REPOSITORY / "tests/servers/programs/directory_tour"
SIMULATED_CLUSTERS = 18
SIMULATED_MEMBERS = 2 * SIMULATED_CLUSTERS


class TwentyClusters(LabTestCase):

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.source = "registrator+" + registrator.url(cls.etcd)
        cls.rows = []  # scope, container, role
        cls.add_real(cluster.old_cluster(cls.workspace, cls.etcd, "old", 2))
        cls.add_real(cluster.modern_cluster(cls.workspace, cls.etcd, "modern", 2))
        cls.simulator = cls.started(SimulatedEtcd())
        for number in range(SIMULATED_CLUSTERS):
            cls.add_simulated(f"t{number}", "0.90" if number % 2 else "4.1")
        cls.simulator.control("run 1")

    @classmethod
    def register(cls, scope, member, role):
        registration = registrator.Registration(len(cls.rows), member)
        registration.write(cls.etcd)
        cls.rows.append((scope, registration.container, role))

    @classmethod
    def add_real(cls, servers):
        cls.started_cluster(servers)
        for member in servers.members:
            cls.register(member.scope, member, "replica" if member.sql("SELECT pg_is_in_recovery()") == "t" else "primary")

    @classmethod
    def add_simulated(cls, scope, version):
        cls.simulator.control(f"cluster {scope} {version} etcd2 {scope}a {scope}b")
        for name, role in ((f"{scope}a", "primary"), (f"{scope}b", "replica")):
            rest_port, postgres_port = cls.simulator.ask(f"ports {name}").split()
            cls.register(scope, types.SimpleNamespace(rest_port=rest_port, postgres_port=postgres_port), role)

    def start(self, command):
        """Starts a tour without a cache. Returns a function that runs one of its commands."""
        variables = {"PATCTL": str(parts.patctl()), "PYTHONPATH": str(parts.REPOSITORY / "bindings/python"),
                     "XDG_CACHE_HOME": tempfile.mkdtemp(dir=self.workspace.path)}
        tour = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, env=os.environ | variables)
        processes.adopt(tour)

        def ask(line):
            print(line, file=tour.stdin, flush=True)
            lines = []
            while (reply := tour.stdout.readline()) != "end\n":
                self.assertTrue(reply, f"the tour has ended during {line}")
                lines.append(tuple(reply.split()))
            return lines

        return tour, ask

    def requests(self):
        return int(self.simulator.ask("requests"))

    def healthy_rows(self, scope=None):
        return [(*row, "healthy") for row in self.rows if scope in (None, row[0])]

    def await_status(self, ask, scope=None):
        """On a busy machine, a member can miss the default timeout of the packages."""
        wait_until("a status with healthy members", lambda: sorted(ask("status")) == sorted(self.healthy_rows(scope)), cluster.LIMIT, 1)

    def check_cost(self, ask, line, expected, per_member, polls):
        """A Monitor also polls each member, less than once a second."""
        before, begun = self.requests(), time.monotonic()
        self.assertCountEqual(ask(line), expected)
        sent, seconds = self.requests() - before, time.monotonic() - begun
        print(f"        {line}: {sent} requests to {SIMULATED_MEMBERS} simulated members in {seconds:.1f} s")
        self.assertLessEqual(sent, SIMULATED_MEMBERS * (per_member + (1 + seconds if polls else 0)))

    def check_all_clusters(self, command, polls, has_get):
        tour, ask = self.start([*command, self.source])
        with tour:
            self.await_status(ask)
            self.check_cost(ask, "list", [(container,) for _, container, _ in self.rows], 0, polls)
            self.check_cost(ask, "status", self.healthy_rows(), 2, polls)
            if has_get:
                self.check_cost(ask, "get", [(container, scope) for scope, container, _ in self.rows], 1, polls)

    def check_one_cluster(self, command, scope, has_get):
        tour, ask = self.start([*command, self.source, scope])
        with tour:
            self.await_status(ask, scope)
            before = self.requests()
            for _ in range(5):
                self.assertCountEqual(ask("status"), self.healthy_rows(scope))
                if has_get:
                    self.assertCountEqual(ask("get"), [(container, scope) for own, container, _ in self.rows if own == scope])
            sent = self.requests() - before
            print(f"        five times for {scope}: {sent} requests to the other clusters")
            self.assertLessEqual(sent, SIMULATED_MEMBERS)  # A Monitor may not have finished its first poll.

    def check(self, command, polls=True, has_get=False):
        self.check_all_clusters(command, polls, has_get)
        for scope in ("old", "modern"):
            self.check_one_cluster(command, scope, has_get)

    def test_a_client(self):
        self.check([parts.built("directory_tour"), "client"], polls=False)

    def test_a_monitor(self):
        self.check([parts.built("directory_tour"), "monitor"])

    def test_python(self):
        self.check([sys.executable, "-B", TOURS / "tour.py"], has_get=True)

    def test_go(self):
        program = self.workspace.path / "go-tour"
        try:
            go = parts.program("go")
        except parts.Missing as reason:
            self.skipTest(str(reason))
        subprocess.run([go, "build", "-o", program, TOURS / "tour.go"], cwd=parts.REPOSITORY / "bindings/go", check=True)
        self.check([program], has_get=True)
