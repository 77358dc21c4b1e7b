"""patroni-router controls a HAProxy, as in docs/operations/router.md, and runs a program of the user during a switchover."""

import shutil
import signal
import subprocess

from lab import cluster, controlled_haproxy, parts, processes, psql
from lab.etcd import Etcd
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.waiting import wait_until

HOOK = '#!/bin/sh\necho "$PATRONI_STATE $PATRONI_MEMBER" >> {log}\n'


class Drivers(LabTestCase):

    @classmethod
    def prepare(cls):
        if not shutil.which("haproxy"):
            raise parts.Missing("haproxy is not installed: scripts/install-dependencies test")
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd))
        cls.port, cls.replica_port, cls.socket = free_port(), free_port(), cls.workspace.path / "admin.sock"
        cls.hook_log = cls.workspace.path / "hook.log"
        hook = cls.workspace.write("hook", HOOK.format(log=cls.hook_log), 0o755)
        config = cls.workspace.write("haproxy.cfg", controlled_haproxy.CONFIGURATION.format(socket=cls.socket, port=cls.port, replica_port=cls.replica_port))
        master = cls.workspace.path / "master.sock"
        cls.haproxy = processes.start(["haproxy", "-W", "-S", master, "-f", config], cls.workspace.path / "haproxy.log")
        config = cls.workspace.write("patroni-router.yml", f"""
clusters:
  demo:
    etcd3: {{hosts: ["{cls.etcd.address}"]}}
    ports: {{primary: {{listen: [], role: primary}}, replica: {{listen: [], role: replica, fallback: wait}}}}
status_listen: off
control: {cls.workspace.path}/control
drivers:
  - {{haproxy: {cls.socket}, server: primary/primary, port: demo/primary, master: {master}}}
  - {{haproxy: {cls.socket}, server: [replicas/r1, replicas/r2, replicas/r3], port: demo/replica}}
  - {{exec: [{hook}], port: demo/primary}}
""")
        processes.start([parts.built("patroni-router"), "-c", config], cls.workspace.path / "router.log")

    def server_of(self, port):
        return psql.ask(port, "SELECT current_setting('port')").stdout.strip()

    def hook_calls(self):
        return self.hook_log.read_text().splitlines() if self.hook_log.exists() else []

    def test_sessions_of_an_old_worker_are_closed(self):
        primary = self.cluster.primary()
        wait_until("HAProxy routes to the primary", lambda: self.server_of(self.port) == str(primary.postgres_port), 20)
        session = psql.session(self.port)
        session.stdin.write("SELECT 42;\n")
        session.stdin.flush()
        self.assertEqual(session.stdout.readline().strip(), "42")
        self.haproxy.send_signal(signal.SIGUSR2)
        wait_until("the new worker also routes to the primary", lambda: self.server_of(self.port) == str(primary.postgres_port), 20)
        subprocess.run([parts.built("patroni-router"), "cut", primary.name, "--control", self.workspace.path / "control"], check=True,
                       stdout=subprocess.DEVNULL)
        wait_until("its connection is gone", lambda: primary.sql(
            "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'psql' AND state = 'idle'").strip() == "0", 20)
        self.assertIn("connection", session.communicate("SELECT 1;\n", timeout=10)[1])

    def test_haproxy_and_a_program_follow_the_primary(self):
        old = self.cluster.primary()
        wait_until("HAProxy routes to the primary", lambda: self.server_of(self.port) == str(old.postgres_port), 20)
        wait_until("both replicas have clients", lambda: {self.server_of(self.replica_port) for _ in range(4)} ==
                   {str(one.postgres_port) for one in self.cluster.replicas()}, 20)
        new = self.cluster.replicas()[0]
        session = psql.session(self.port)
        old.request("POST", "/switchover", f'{{"leader": "{old.name}", "candidate": "{new.name}"}}')
        wait_until("the program has run", lambda: self.hook_calls()[-1:] == [f"open {new.name}"], 60)
        self.assertEqual(self.server_of(self.port), str(new.postgres_port))
        self.assertIn("connection", session.communicate("SELECT 1;\n", timeout=10)[1])
        self.assertIn(f"open {old.name}", self.hook_calls())
        self.assertIn("hold ", self.hook_calls())
