"""patroni-router with a real cluster of Patroni 4.1."""

import json
import re
import signal
import subprocess
import time

from lab import cluster, http_client, parts, processes, psql
from lab.etcd import Etcd
from lab.ports import free_port
from lab.terminal import Terminal
from lab.testcase import LabTestCase
from lab.waiting import wait_until


class Router(LabTestCase):

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd))
        cls.cluster.primary().sql("CREATE TABLE written (n bigint)")
        cls.primary_port, cls.replica_port = free_port(), free_port()
        cls.status_port = free_port()
        cls.control = cls.workspace.path / "control"
        cls.config = cls.workspace.write("patroni-router.yml", cls.configuration())
        cls.router = processes.start([parts.built("patroni-router"), "-c", cls.config], cls.workspace.path / "router.log")
        wait_until("the router routes to the primary", lambda: cls.ask("SELECT 1").returncode == 0, 30)

    @classmethod
    def configuration(cls, more=""):
        return f"""
clusters:
  demo:
    etcd3: {{hosts: ["{cls.etcd.address}"]}}
    ports:
      primary: {{listen: "127.0.0.1:{cls.primary_port}", role: primary}}
      replica: {{listen: ["127.0.0.1:{cls.replica_port}", "unix:{cls.workspace.path}"], role: replica}}{more}
status_listen: "127.0.0.1:{cls.status_port}"
control: {cls.control}
"""

    @classmethod
    def run_command(cls, *words):
        """Sends a command to the running router. Returns the exit status and the output."""
        done = subprocess.run([parts.built("patroni-router"), *words, "--control", cls.control], capture_output=True, text=True, check=False,
                              timeout=30)
        return done.returncode, done.stdout + done.stderr

    @classmethod
    def page(cls, path, method="GET"):
        return http_client.request(method, f"http://127.0.0.1:{cls.status_port}{path}", timeout=10)

    @classmethod
    def ask(cls, text, port=None, **more):
        return psql.ask(port or cls.primary_port, text, **more)

    def log(self):
        return (self.workspace.path / "router.log").read_text()

    def server_of(self, port):
        done = self.ask("SELECT current_setting('port')", port)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout.strip()

    def test_1_each_port_routes_to_its_member(self):
        self.assertEqual(self.server_of(self.primary_port), str(self.cluster.primary().postgres_port))
        self.assertIn(self.server_of(self.replica_port), [str(one.postgres_port) for one in self.cluster.replicas()])

    def test_2_the_server_reports_a_wrong_password(self):
        self.assertIn("password authentication failed", self.ask("SELECT 1", password="wrong").stderr)

    def test_3_large_data_in_both_directions(self):
        rows = "".join(f"{number}\t{'x' * 1000}\n" for number in range(20000))
        self.assertEqual(self.ask("CREATE TABLE much (n int, text text)").returncode, 0)
        self.assertEqual(self.ask("COPY much FROM STDIN", input=rows).returncode, 0)
        copied = self.ask("COPY much TO STDOUT")
        self.assertEqual(len(copied.stdout), len(rows))

    def test_4_a_query_is_cancelled(self):
        session = psql.session(self.primary_port, "-c", "SELECT pg_sleep(30)")
        time.sleep(1)
        session.send_signal(signal.SIGINT)
        self.assertIn("canceling statement due to user request", session.communicate(timeout=10)[1])

    def test_5_a_switchover_interrupts_one_statement(self):
        candidate = self.cluster.replicas()[0]
        self.assert_exit(self.patctl("switchover", f"etcd3://{self.etcd.address}", "demo", "--candidate", candidate.name, "--yes", "--no-wait",
                                     "--api-user", "admin", "--api-password-file", "-", input="s3cret\n", limit=90), 0)
        # New clients wait, and never reach a member that accepts no writes.
        for _ in range(20):
            done = self.ask("INSERT INTO written VALUES (1)")
            self.assertTrue(done.returncode == 0 or "terminating connection" in done.stderr or "closed the connection" in done.stderr, done.stderr)
        self.cluster.wait_until_healthy()
        self.assertEqual(self.server_of(self.primary_port), str(candidate.postgres_port))
        self.assertIn(f"demo/primary now routes to {candidate.name}", self.log())

    def test_6_a_frozen_patroni_loses_no_row(self):
        """The session on the old primary ends although its PostgreSQL continues."""
        frozen = self.cluster.primary()
        session = psql.session(self.primary_port)
        session.stdin.write("SELECT 1;\n")
        session.stdin.flush()
        frozen.signal(signal.SIGSTOP)
        try:
            others = [member for member in self.cluster.members if member is not frozen]
            leader = wait_until("another primary", lambda: next((one for one in others if one.is_primary()), None), 90)
            self.assertEqual(self.server_of(self.primary_port), str(leader.postgres_port))
            self.assertIn("terminated 1 session on " + frozen.name, self.log())
            self.assertIn("server closed the connection", session.communicate("SELECT 2;\n", timeout=10)[1])
        finally:
            frozen.signal(signal.SIGCONT)
        self.cluster.wait_until_healthy()

    def test_7_a_file_is_checked(self):
        more = '\n      near: {listen: "127.0.0.1:1", role: replica, max_lag: 1kB, tags: {zone: a}, fallback: wait, wait: 1.5s}'
        status, text = self.run_command("check", "-c", self.workspace.write("more.yml", self.configuration(more)))
        self.assertEqual(status, 0, text)
        self.assertIn("demo/replica on ", text)
        self.assertIn(" routes to role replica, or to the primary if no replica matches; clients wait up to 30 s\n", text)
        self.assertIn("127.0.0.1:1 routes to role replica with zone=a, at most 1024 bytes behind; clients wait up to 1.5 s\n", text)

    def test_7_the_status_shows_each_route(self):
        primary = self.cluster.primary().name
        status, text = self.run_command("status")
        self.assertEqual(status, 0, text)
        self.assertRegex(text, rf"demo/primary +127.0.0.1:{self.primary_port} +\d+ +0 +{primary} ")
        self.assertIn(f"{primary}  matches", self.run_command("why", "primary")[1])
        self.assertEqual(self.run_command("why", "elsewhere")[0], 1)
        self.assertEqual(self.page("/ready/demo/primary")[0], 200)
        routes = json.loads(self.page("/routes")[1])["ports"]
        self.assertEqual([one["members"][0]["name"] for one in routes if one["port"] == "demo/primary"], [primary])
        self.assertIn('patroni_router_open{port="demo/primary"} 1', self.page("/metrics")[1])
        self.assertEqual(self.page("/hold/primary", "POST")[0], 403)

    def test_8_clients_wait_while_a_port_is_on_hold(self):
        self.assertEqual(self.run_command("hold", "primary")[0], 0)
        self.assertEqual(self.page("/ready/primary")[0], 503)
        waiting = psql.session(self.primary_port)
        wait_until("the client waits", lambda: re.search(r"demo/primary +\S+ +0 +1 ", self.run_command("status")[1]))
        self.assertEqual(self.run_command("release", "primary")[0], 0)
        self.assertEqual(waiting.communicate("SELECT 42;", timeout=10)[0].strip(), "42")

    def test_8_sessions_are_terminated_on_request(self):
        member = self.cluster.primary().name
        session = psql.session(self.primary_port)
        wait_until("the session exists", lambda: member in self.run_command("sessions", member)[1])
        self.assertEqual(self.run_command("cut", member), (0, "terminated 1 session\n"))
        self.assertIn("server closed the connection", session.communicate("SELECT 1;", timeout=10)[1])
        for command in "cut", "sessions":
            self.assertEqual(self.run_command(command, "nosuch")[0], 1)

    def test_8_a_reload_ends_no_session(self):
        session = psql.session(self.replica_port)
        wait_until("the session exists", lambda: "demo/replica" in self.run_command("sessions")[1])
        added = free_port()
        self.config.write_text(self.configuration(f'\n      any: {{listen: "127.0.0.1:{added}", role: any, max_lag: 16MB}}'))
        self.router.send_signal(signal.SIGHUP)
        wait_until("the new port", lambda: "demo/any" in self.run_command("status")[1])
        self.assertEqual(self.ask("SELECT 1", added).returncode, 0)
        self.assertEqual(session.communicate("SELECT 42;", timeout=10)[0].strip(), "42")
        self.config.write_text(self.configuration("\n      any: {listne: 1}"))
        status, text = self.run_command("reload")
        self.assertEqual(status, 1)
        self.assertIn(f"{self.config}:8", text)
        self.assertIn("did you mean listen?", text)
        self.assertEqual(self.ask("SELECT 1", added).returncode, 0)
        session = psql.session(added)
        wait_until("the session exists", lambda: "demo/any" in self.run_command("sessions")[1])
        self.config.write_text(self.configuration())
        self.assertEqual(self.run_command("reload")[0], 0)
        self.assertIn("demo/any accepts no new clients; remaining sessions: 1\n", self.run_command("status")[1])
        self.assertEqual(session.communicate("SELECT 42;", timeout=10)[0].strip(), "42")

    def test_8_a_unix_socket(self):
        done = self.ask("SELECT 42", self.replica_port, host=str(self.workspace.path))
        self.assertEqual((done.stdout.strip(), done.stderr), ("42", ""))

    def test_9_the_router_stops_after_its_last_session(self):
        session = psql.session(self.primary_port)
        wait_until("the session exists", lambda: "demo/primary" in self.run_command("sessions")[1])
        self.router.terminate()
        wait_until("it accepts no new clients", lambda: self.page("/ready/primary")[0] == 503)
        self.assertIn("stops when the last session ends", self.run_command("status")[1])
        self.config.write_text(self.configuration())
        log = self.workspace.path / "next.log"
        processes.start([parts.built("patroni-router"), "-c", self.config], log)
        wait_until("the next router routes to the primary", lambda: self.ask("SELECT 1").returncode == 0, 30)
        self.assertRegex(log.read_text(), "the status page cannot listen .*; the router tries again every second")
        self.assertEqual(session.communicate("SELECT 42;", timeout=5)[0].strip(), "42")
        self.assertEqual(self.router.wait(5), 0)  # Half of the grace period for sessions.
        wait_until("the next router has its status page", lambda: self.page("/ready/primary")[0] == 200)
        wait_until("it accepts commands", lambda: self.run_command("status")[0] == 0)


class OnATerminal(LabTestCase):
    """A router that was started by hand."""

    def start(self, before=""):
        config = self.workspace.write("terminal.yml", f"""
clusters: {{demo: {{api: ["127.0.0.1:{free_port()}"], ports: {{primary: {{listen: "127.0.0.1:{free_port()}", role: primary}}}}}}}}
status_listen: "off"
control: {self.workspace.path / "control"}
""")
        return Terminal(["/bin/sh", "-c", f"{before} exec {parts.built('patroni-router')} -c {config}"], {"PATH": "/usr/bin:/bin"})

    def test_it_stops_when_the_terminal_closes(self):
        with self.start() as router:
            router.expect("the source cannot be read").signal(signal.SIGHUP).expect("the configuration was reloaded")
            self.assertEqual(router.hang_up(), 0)

    def test_it_keeps_running_with_nohup(self):
        with self.start("trap '' HUP;") as router:  # nohup also redirects the output.
            router.expect("the source cannot be read")
            self.assertIsNone(router.hang_up(2))
