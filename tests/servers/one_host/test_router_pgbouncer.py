"""patroni-router controls a PgBouncer: announced changes cause no error, and a pause by hand stays in effect."""

import concurrent.futures
import contextlib
import datetime
import json
import pathlib
import re
import shutil
import signal
import subprocess
import time

from lab import cluster, http_client, parts, processes, psql
from lab.etcd import Etcd
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.waiting import wait_until

POOLER = """[databases]
demo = host=127.0.0.1 port={port} dbname=postgres user=postgres password={password} pool_mode=transaction
reads = host=127.0.0.1 port={replica_port} dbname=postgres user=postgres password={password}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = {listen}
unix_socket_dir =
auth_type = trust
auth_file = {users}
admin_users = pgbouncer
server_login_retry = 0.2
server_connect_timeout = 40
{more}
"""
ROUTER = """clusters:
  demo:
    etcd3: {{hosts: ["{store}"]}}
    ports:
      primary: {{listen: "127.0.0.1:{port}", role: primary}}
      replica: {{listen: "127.0.0.1:{replica_port}", role: replica}}
drivers:
  - {{pgbouncer: "host=127.0.0.1 port={listen} user=pgbouncer", database: demo, port: demo/primary}}
  - {{pgbouncer: "host=127.0.0.1 port={listen} user=pgbouncer", database: reads, port: demo/replica}}
status_listen: "off"
control: {control}
"""
# With pg_sleep, each client is nearly always inside a transaction, and needs little CPU time.
WORK = {"demo": "BEGIN;\nINSERT INTO work DEFAULT VALUES;\nSELECT pg_sleep(0.04);\nSELECT 1;\nCOMMIT;\n",
        "reads": "SELECT pg_sleep(0.04);\n"}


class AnnouncedSwitchover(LabTestCase):
    @classmethod
    def prepare(cls):
        if not shutil.which("pgbouncer", path="/usr/sbin:/usr/bin"):
            raise parts.Missing("pgbouncer is not installed: scripts/install-dependencies test")
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd))
        cls.cluster.primary().sql("CREATE TABLE work (at timestamptz DEFAULT now())")
        cls.pooler, port, replica_port = free_port(), free_port(), free_port()
        cls.port = port
        cls.replica_port = replica_port
        cls.pooler_process = cls.start_pooler()
        cls.control = cls.workspace.path / "control"
        cls.config = cls.workspace.write("router.yml", ROUTER.format(store=cls.etcd.address, port=port, replica_port=replica_port,
                                                                       listen=cls.pooler, control=cls.control))
        cls.router_log = cls.workspace.path / "router.log"
        cls.start_router()
        wait_until("the router runs", cls.control.exists, 10)

    @classmethod
    def start_pooler(cls, name="pgbouncer", listen=None, more="pool_mode = transaction"):
        users = cls.workspace.write("users", '"pgbouncer" ""\n"app" ""\n')
        config = cls.workspace.write(f"{name}.ini", POOLER.format(port=cls.port, replica_port=cls.replica_port, listen=listen or cls.pooler,
                                                                  users=users, password="super-pass", more=more))
        return processes.start([shutil.which("pgbouncer", path="/usr/sbin:/usr/bin"), config], cls.workspace.path / f"{name}.log")

    @classmethod
    def start_router(cls):
        cls.router = processes.start([parts.built("patroni-router"), "-c", cls.config], cls.router_log)

    @contextlib.contextmanager
    def clients(self, seconds, databases=tuple(WORK)):
        """Twelve clients write and twelve read all the time. None of them may get an error."""
        rows = int(self.cluster.primary().sql("SELECT count(*) FROM work"))
        work = {}
        for database in databases:
            log = self.workspace.path / f"{database}-{time.monotonic_ns()}.log"
            work[log] = processes.start([parts.system_postgres() / "pgbench", "-n", "-c", "12", "-T", str(seconds), "--max-tries=1",
                                         "-f", self.workspace.write(database + ".sql", WORK[database]),
                                         "-h", "127.0.0.1", "-p", str(self.pooler), "-U", "app", database], log)
        time.sleep(1)
        yield
        done = []
        for log, process in work.items():
            process.wait(seconds + 30)
            output = log.read_text()
            self.assertIn("number of failed transactions: 0", output)
            self.assertNotIn("aborted", output)
            done.append(int(re.search(r"actually processed: ([0-9]+)", output)[1]))
        self.assertGreaterEqual(int(self.cluster.primary().sql("SELECT count(*) FROM work")) - rows, done[0], "no row is lost")

    @contextlib.contextmanager
    def planned_hold(self, time_before):
        config = pathlib.Path(self.config)
        before = config.read_text()
        config.write_text(before.replace("    ports:", f"    planned_hold: {time_before}\n    ports:"))
        self.run_command("reload")
        try:
            yield
        finally:
            config.write_text(before)
            self.run_command("reload")

    @contextlib.contextmanager
    def loop_wait(self, seconds):
        """Patroni saves its settings after it has applied them."""
        def apply(value):
            self.cluster.primary().request("PATCH", "/config", json.dumps({"loop_wait": value}))
            files = [member.data / "patroni.dynamic.json" for member in self.cluster.members]
            wait_until(f"loop_wait is {value}", lambda: all(json.loads(file.read_text())["loop_wait"] == value for file in files), 60)
        apply(seconds)
        try:
            yield
        finally:
            apply(1)

    def console(self, command):
        return psql.ask(self.pooler, command, user="pgbouncer", database="pgbouncer").stdout

    def run_command(self, *words):
        subprocess.run([parts.built("patroni-router"), *words, "--control", self.control], check=True, stdout=subprocess.DEVNULL)

    def wait_for_log(self, text, begin):
        wait_until(f"the router logs: {text}", lambda: text in self.router_log.read_text()[begin:], 10)

    def is_paused(self):
        databases = self.console("SHOW DATABASES").splitlines()
        return next(row for row in databases if row.startswith("demo|")).split("|")[-2] == "1"

    def test_a_switchover_causes_no_error(self):
        before = self.cluster.primary()
        with self.clients(12):
            result = self.patctl("switchover", f"etcd3://{self.etcd.address}", "demo", "--announce", "--yes", "-f", "pretty", *self.login_of_members(), limit=60)
            self.assert_exit(result, 0)
            self.assertIsNot(self.cluster.primary(), before)
        self.assertIn("is about to stop: a switchover is announced for", self.router_log.read_text())

    def test_a_rolling_restart_causes_no_error(self):
        self.cluster.wait_until_healthy()
        started = {member.name: member.status()["postmaster_start_time"] for member in self.cluster.members}
        with self.clients(60):
            result = self.patctl("restart", f"etcd3://{self.etcd.address}", "demo", "--rolling", "--announce", "--yes", *self.login_of_members(), limit=90)
            self.assert_exit(result, 0)
        for member in self.cluster.members:
            self.assertNotEqual(member.status()["postmaster_start_time"], started[member.name])

    def test_a_restart_of_the_leader_causes_no_error(self):
        """Its member key does not show when the restart is complete, but its REST API does."""
        self.cluster.wait_until_healthy()
        leader = self.cluster.primary()
        started = leader.status()["postmaster_start_time"]
        with self.clients(20):
            result = self.patctl("restart", f"etcd3://{self.etcd.address}", "demo", leader.name, "--announce", "--yes", "-f", "json",
                                 *self.login_of_members(), limit=60)
            self.assert_exit(result, 0)
        self.assertNotEqual(leader.status()["postmaster_start_time"], started)
        self.assertIs(self.cluster.primary(), leader)

    def test_without_a_pooler_transactions_are_completed(self):
        """An idle session ends, so that a pool that tests its connections reconnects."""
        self.cluster.wait_until_healthy()
        idle, busy = psql.session(self.port), psql.session(self.port)
        for session, text in ((idle, "SELECT 1;\n"), (busy, "BEGIN; INSERT INTO work DEFAULT VALUES RETURNING 1;\n")):
            session.stdin.write(text)
            session.stdin.flush()
            self.assertEqual(session.stdout.readline().strip(), "1")
        leader = self.cluster.primary()
        at = datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=6)
        with self.planned_hold("5s"):
            leader.request("POST", "/switchover", json.dumps({"leader": leader.name, "scheduled_at": at.isoformat()}))
            wait_until("clients wait", self.is_paused, 10, 0.05)
            output, error = busy.communicate("COMMIT; SELECT 'committed';\n", timeout=10)
            self.assertIn("committed", output, error)
            wait_until("another primary", lambda: self.cluster.primary() is not leader, 30)
            self.assertIn("patroni-router: a switchover is announced for", idle.communicate("SELECT 2;\n", timeout=10)[1])

    def test_a_hold_is_released_manually(self):
        self.cluster.wait_until_healthy()
        leader = self.cluster.primary()
        at = datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=9)
        leader.request("POST", "/switchover", json.dumps({"leader": leader.name, "scheduled_at": at.isoformat()}))
        command = [parts.built("patroni-router"), "--control", self.control]
        with self.planned_hold("8s"):
            wait_until("clients wait", self.is_paused, 10, 0.05)
            self.assertRegex(subprocess.run([*command, "status"], check=True, capture_output=True, text=True).stdout, "no target for [0-9]+ s: .* is about to stop")
            self.run_command("release", "demo/primary")
            wait_until("clients continue", lambda: not self.is_paused(), 5, 0.05)
            self.assertEqual(psql.ask(self.port, "SELECT 1").stdout.strip(), "1")
            self.assertLess(datetime.datetime.now(datetime.UTC), at, "before the scheduled time")
            wait_until("another primary", lambda: self.cluster.primary() is not leader, 30)

    def test_nothing_is_announced_while_paused(self):
        source = [f"etcd3://{self.etcd.address}", "demo", "--yes", *self.login_of_members()]
        self.assert_exit(self.patctl("pause", *source), 0)
        results = [self.patctl("switchover", *source, "--announce"), self.patctl("restart", *source, "--rolling", "--announce")]
        self.assert_exit(self.patctl("resume", *source), 0)
        for result in results:
            self.assert_exit(result, 1)
            self.assertIn("pause", result.out + result.err)
            self.assertNotIn("restart", result.out)

    def test_a_removed_driver_resumes_pgbouncer(self):
        config = pathlib.Path(self.config)
        before = config.read_text()
        self.run_command("hold", "demo/primary")
        wait_until("clients wait", self.is_paused, 5)
        config.write_text(before.replace("user=pgbouncer", "user=nosuch"))
        self.run_command("reload")
        wait_until("clients continue", lambda: not self.is_paused(), 5)
        wait_until("the failure is logged", lambda: "driver of demo/primary: PgBouncer: " in self.router_log.read_text(), 5)
        config.write_text(before)
        self.run_command("reload")
        self.run_command("release", "demo/primary")

    def test_a_switchover_that_is_cancelled_too_late_causes_no_error(self):
        """Patroni sleeps until it is due, and does not read the key again. Clients wait even if the checkpoint before the stop takes long."""
        self.cluster.wait_until_healthy()
        before = self.cluster.primary()
        with self.loop_wait(10), self.planned_hold("7s"), self.clients(24):
            at = datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=10)
            before.request("POST", "/switchover", json.dumps({"leader": before.name, "scheduled_at": at.isoformat()}))
            wait_until("clients wait", self.is_paused, 10, 0.05)
            result = self.patctl("flush", f"etcd3://{self.etcd.address}", "demo", "switchover", "--yes", *self.login_of_members())
            self.assertLess(datetime.datetime.now(datetime.UTC), at, "a later cancellation looks like a refusal by Patroni")
            self.assert_exit(result, 4)
            self.assertIn("may happen anyway", result.out)
            with before.checkpoints_held_back():
                time.sleep(max(0, (at - datetime.datetime.now(datetime.UTC)).total_seconds() + 7))  # a busy machine may already be later
            wait_until("another primary", lambda: self.cluster.primary() is not before, 30)

    def test_a_drain_fails_if_patroni_rejects_it(self):
        """All failover candidates are hung since the announcement."""
        self.cluster.wait_until_healthy()
        leader, replicas = self.cluster.primary(), self.cluster.replicas()
        with self.clients(20, ["demo"]), concurrent.futures.ThreadPoolExecutor(1) as executor:
            drain = executor.submit(self.patctl, "drain", leader.name, f"etcd3://{self.etcd.address}", "--announce", "6", "--yes",
                                  *self.login_of_members(), limit=60)
            wait_until("the announcement", lambda: "scheduled_switchover" in str(leader.request("GET", "/cluster", None)), 10)
            for member in replicas:
                member.signal(signal.SIGSTOP)
            try:
                result = drain.result()
            finally:
                for member in replicas:
                    member.signal(signal.SIGCONT)
        self.assert_exit(result, 1)
        self.assertIn("Patroni log", result.out)
        self.assertIs(self.cluster.primary(), leader)

    def test_a_restart_of_the_router_causes_no_error(self):
        self.cluster.wait_until_healthy()
        with self.clients(8):
            self.router.send_signal(signal.SIGTERM)
            self.assertEqual(self.router.wait(9), 0, "PgBouncer closes its connections, so the router does not wait for them")
            self.assertTrue(self.is_paused())
            self.start_router()
            wait_until("clients continue", lambda: not self.is_paused(), 5)

    def test_pgbouncer_is_resumed_if_no_restart_is_expected(self):
        self.cluster.wait_until_healthy()
        config = pathlib.Path(self.config)
        before = config.read_text()
        for number, text in (signal.SIGINT, before), (signal.SIGTERM, before.replace("database:", "pause_on_stop: false, database:")):
            try:
                config.write_text(text)
                self.run_command("reload")
                self.run_command("hold", "demo/primary")
                wait_until("clients wait", self.is_paused, 5)
                self.router.send_signal(number)
                self.router.wait(20)
                self.assertFalse(self.is_paused(), number)
            finally:
                config.write_text(before)
                processes.kill(self.router)
                begin = len(self.router_log.read_text())
                self.start_router()
                self.wait_for_log("demo/primary now routes to", begin)

    def test_the_next_router_resumes_pgbouncer(self):
        self.cluster.wait_until_healthy()
        control = ["--control", self.control]
        with self.clients(8, ["demo"]):  # A restart of the router ends the sessions of readers.
            subprocess.run([parts.built("patroni-router"), "hold", "demo/primary", *control], check=True, stdout=subprocess.DEVNULL)
            wait_until("clients wait", self.is_paused, 5)
            # A pause is in effect before the open transactions end. Killing the router would abort them.
            wait_until("PgBouncer closes its server connections", lambda: "|demo|" not in self.console("SHOW SERVERS"), 5)
            processes.kill(self.router)
            self.start_router()
            wait_until("clients continue", lambda: not self.is_paused(), 5)

    def test_a_pause_by_an_administrator_stays_in_effect(self):
        """After a hold, and after a restart of the router."""
        self.cluster.wait_until_healthy()
        self.console("PAUSE demo")
        try:
            for command in "hold", "release":
                self.run_command(command, "demo/primary")
                time.sleep(1.5)
            self.assertTrue(self.is_paused())
            begin = len(self.router_log.read_text())
            processes.kill(self.router)
            self.start_router()
            self.wait_for_log("demo is paused in PgBouncer, but not by this router", begin)
            self.assertTrue(self.is_paused())
        finally:
            self.console("RESUME demo")

    def test_a_pause_after_a_restart_of_pgbouncer_stays_in_effect(self):
        """The restart has ended the router's own pause."""
        self.cluster.wait_until_healthy()
        self.run_command("hold", "demo/primary")
        wait_until("clients wait", self.is_paused, 5)
        begin = len(self.router_log.read_text())
        processes.stop(self.pooler_process)
        type(self).pooler_process = self.start_pooler()
        self.wait_for_log("demo was paused for", begin)
        self.console("PAUSE demo")
        self.run_command("release", "demo/primary")
        self.wait_for_log("demo is paused in PgBouncer, but not by this router", begin)
        self.assertTrue(self.is_paused())
        self.console("RESUME demo")

    def test_each_database_has_its_pool_mode(self):
        """The router asks for new connections once, and warns of session pooling where it is in effect."""
        self.cluster.wait_until_healthy()
        with self.second_router("pool_mode = session") as (log, pooler_log):
            wait_until("PgBouncer is checked", lambda: "pool_mode" in log.read_text(), 10)
            time.sleep(3)
        self.assertEqual(log.read_text().count("driver of demo/replica: PgBouncer: pool_mode is session for reads"), 1)
        self.assertNotIn("driver of demo/primary", log.read_text().partition("shutting down")[0])
        self.assertEqual([pooler_log.read_text().count(f"RECONNECT '{name}'") for name in ("demo", "reads")], [1, 1])

    def test_systemd_passes_the_password(self):
        """In clear text, because the user has named the server."""
        self.workspace.write("pgbouncer", "s3cret\n")
        users = self.workspace.write("plain-users", '"pgbouncer" "s3cret"\n')
        with self.second_router(f"pool_mode = transaction\nauth_type = plain\nauth_file = {users}",
                                {"CREDENTIALS_DIRECTORY": str(self.workspace.path)}) as (log, pooler_log):
            wait_until("PgBouncer is controlled", lambda: "RECONNECT 'demo'" in pooler_log.read_text(), 10)
        running, _, stopping = log.read_text().partition("shutting down")
        self.assertNotIn("driver of", running)
        self.assertIn("demo stays paused until the router starts again", stopping)

    @contextlib.contextmanager
    def second_router(self, more, environment=None):
        """Starts a router and its PgBouncer. Yields their logs."""
        listen, port, replica_port = free_port(), free_port(), free_port()
        config = self.workspace.write("second.yml", ROUTER.format(store=self.etcd.address, port=port, replica_port=replica_port, listen=listen,
                                                                  control=self.workspace.path / "second.control"))
        logs = [self.workspace.path / f"second-{listen}.log", self.workspace.path / f"pgbouncer-{listen}.log"]
        pooler = self.start_pooler(logs[1].stem, listen, more)
        with contextlib.ExitStack() as running:
            running.callback(processes.stop, pooler)
            wait_until("PgBouncer listens", lambda: "process up" in logs[1].read_text())
            router = processes.start([parts.built("patroni-router"), "-c", config], logs[0], environment)
            running.callback(processes.stop, router)
            yield logs


class PoolerBehindTheRouter(LabTestCase):
    def test_the_port_is_not_ready_while_the_pooler_is_down(self):
        program = shutil.which("pgbouncer", path="/usr/sbin:/usr/bin")
        if not program:
            self.skipTest("pgbouncer is not installed: scripts/install-dependencies test")
        etcd = self.started(Etcd(self.workspace))
        server = self.started_cluster(cluster.modern_cluster(self.workspace, etcd, size=1)).primary().postgres_port
        port, pooler, status = free_port(), free_port(), free_port()
        users = self.workspace.write("users", '"app" ""\n')
        ini = self.workspace.write("pgbouncer.ini", POOLER.format(port=server, replica_port=server, listen=pooler, users=users,
                                                                  password="super-pass", more=""))
        demo = {"etcd3": {"hosts": [etcd.address]}, "backend_port": pooler, "ports": {"primary": {"listen": f"127.0.0.1:{port}", "role": "primary"}}}
        config = {"clusters": {"demo": demo}, "status_listen": f"127.0.0.1:{status}", "control": str(self.workspace.path / "control")}
        log = self.workspace.path / "router.log"
        self.addCleanup(processes.kill, processes.start([parts.built("patroni-router"), "-c", self.workspace.write("router.yml", json.dumps(config))], log))

        def readiness():
            return http_client.request("GET", f"http://127.0.0.1:{status}/ready/primary")[0]

        wait_until("the router names the pooler", lambda: "clients wait: the pooler of node1" in log.read_text(), 60)
        self.assertEqual(readiness(), 503)
        running = processes.start([program, ini], self.workspace.path / "pgbouncer.log")
        self.addCleanup(processes.kill, running)
        wait_until("the port is ready", lambda: readiness() == 200, 60)
        running.terminate()
        wait_until("the port is not ready", lambda: readiness() == 503, 60)
