"""The SQL check behaves like a new client, with German messages and through PgBouncer."""

import json
import os
import shutil
import signal
import time

from lab import cluster, http_client, parts, processes, psql
from lab.etcd import Etcd
from lab.member import ModernMember
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.waiting import wait_until

LOGIN = {"PGUSER": "monitor", "PGPASSWORD": "monitor-pass", "PGDATABASE": "shop"}


class SqlCheck(LabTestCase):
    @classmethod
    def prepare(cls):
        etcd = cls.started(Etcd(cls.workspace))
        cls.source = f"etcd3://{etcd.address}"
        cls.primary = ModernMember(cls.workspace, "demo", "node1", etcd)
        cls.primary.variables["LANGUAGE"] = "de"
        cls.started_cluster(cluster.Cluster(cls.workspace, [cls.primary]))
        for statement in ("CREATE USER monitor PASSWORD 'monitor-pass' IN ROLE pg_monitor", "CREATE DATABASE shop",
                          "ALTER SYSTEM SET lc_messages = 'C.UTF-8'", "SELECT pg_reload_conf()"):
            cls.primary.sql(statement)

    def status(self, *options, **variables):
        """Returns the exit code and the kinds of the problems."""
        result = self.patctl("status", self.source, "--test-write", "--check", "--timeout=60", "-f", "json", *options, environment=LOGIN | variables, limit=90)
        self.last = result.out
        return result.exit, [problem["kind"] for problem in result.cluster()["problems"]]

    def start_console(self, *options, **variables):
        """Returns a function that reads its status, or another path of its API."""
        address = f"127.0.0.1:{free_port()}"
        home = {"HOME": str(self.workspace.folder(address))}
        command = [parts.patctl(), "serve", self.source, "--test-write", "--listen", address, *options]
        self.console = processes.start(command, self.workspace.path / "console.log", LOGIN | home | variables)
        self.addCleanup(processes.kill, self.console)
        return lambda path="clusters/etcd3/demo": http_client.request("GET", f"http://{address}/api/v1/{path}")[1]

    def change(self, statement, undo):
        self.primary.sql(statement)
        self.addCleanup(self.primary.sql, undo)

    def assert_one_wrong_password(self, log, text, *options):
        console = self.start_console(*options, PGPASSWORD="wrong")
        wait_until("the failed login", lambda: text in console(), 60)
        time.sleep(4)
        self.assertEqual(log.read_text().count(text), 1)

    def test_1_the_console_keeps_no_session(self):
        console = self.start_console()
        wait_until("a test write", lambda: '"test_write"' in console(), 60)
        wait_until("a copy", lambda: psql.ask(self.primary.postgres_port, "CREATE DATABASE copy TEMPLATE shop").returncode == 0, 60)
        self.change("ALTER ROLE monitor NOLOGIN", "ALTER ROLE monitor LOGIN")
        wait_until("the failed login", lambda: "sql_unread" in console(), 60)

    def test_2_a_wrong_password_is_not_repeated(self):
        self.assert_one_wrong_password(self.workspace.path / "node1.log", "FATAL:  Passwort-Authentifizierung")

    def test_3_only_a_limit_for_all_roles_is_an_outage(self):
        self.change("ALTER DATABASE shop CONNECTION LIMIT 0", "ALTER DATABASE shop CONNECTION LIMIT -1")
        self.assertEqual(self.status(), (2, ["connections_used_up"]))
        self.change("ALTER ROLE monitor CONNECTION LIMIT 0", "ALTER ROLE monitor CONNECTION LIMIT -1")
        self.assertEqual(self.status(PGDATABASE="postgres"), (3, ["sql_unread"]))
        diagnosis = self.patctl("doctor", self.source, "--test-write", "--timeout=60", "-f", "pretty", environment=LOGIN | {"PGDATABASE": "postgres"}, limit=90)
        self.assertIn("node1 could not be checked with SQL", diagnosis.out.partition("\n")[0])

    def test_4_only_a_setting_for_all_roles_is_read_only(self):
        self.assertEqual(self.status(PGOPTIONS="-c default_transaction_read_only=on"), (0, []))
        self.change("ALTER DATABASE shop SET default_transaction_read_only = on", "ALTER DATABASE shop RESET ALL")
        self.assertEqual(self.status(), (2, ["read_only"]))

    def test_4_a_restart_of_the_console_ends_no_problem(self):
        history = ("--history", self.workspace.path / "history.db")
        console = self.start_console(*history)
        wait_until("a test write", lambda: '"test_write"' in console(), 60)
        self.change("ALTER DATABASE shop SET default_transaction_read_only = on", "ALTER DATABASE shop RESET ALL")
        wait_until("the event", lambda: '"read_only"' in console("events"), 90)
        processes.stop(self.console, limit=60)

        console = self.start_console(*history)
        wait_until("the first login", lambda: '"login"' in console(), 60)
        events = json.loads(console("events"))["events"]
        self.assertEqual([(event["kind"], event["ended"]) for event in events], [("read_only", None)])

    def test_5_through_pgbouncer(self):
        program = shutil.which("pgbouncer", path="/usr/sbin:/usr/bin")
        if not program:
            self.skipTest("pgbouncer is not installed: scripts/install-dependencies full")
        port, log = free_port(), self.workspace.path / "pgbouncer.log"
        users = self.workspace.write("users", '"monitor" "monitor-pass"\n')
        config = self.workspace.write("pgbouncer.ini", f"""[databases]
shop = host=127.0.0.1 port={self.primary.postgres_port} pool_mode=transaction pool_size=1
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = {port}
unix_socket_dir =
auth_type = md5
auth_file = {users}
log_disconnections = 0
""")
        self.addCleanup(processes.kill, processes.start([program, config], log))
        through = f"--address=node1=127.0.0.1:{port}"
        wait_until("a test write", lambda: self.status(through) == (0, []) and '"test_write"' in self.last, 60)
        self.assertEqual(psql.ask(port, "SHOW lock_timeout", user="monitor", password="monitor-pass", database="shop").stdout.strip(), "0")
        self.assert_one_wrong_password(log, "password authentication failed", through)

    def test_6_a_database_without_synchronous_commit_refutes_nothing(self):
        self.primary.sql("ALTER DATABASE shop SET synchronous_commit = local")
        self.primary.request("PATCH", "/config", json.dumps({"synchronous_mode": True, "synchronous_mode_strict": True}))
        self.addCleanup(self.primary.request, "PATCH", "/config", json.dumps({"synchronous_mode": False}))
        wait_until("blocked commits", lambda: self.primary.sql("SHOW synchronous_standby_names"), 60)
        for database in ("postgres", "shop"):
            self.assertIn("writes_wait", self.status(PGDATABASE=database)[1])
        self.assertEqual(self.primary.sql("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'"), "0")

    def test_7_a_smart_shutdown_refuses_writes(self):
        wait_until("a healthy cluster", lambda: self.status() == (0, []), 60)
        os.kill(processes.postmaster(self.primary.data), signal.SIGTERM)
        wait_until("the outage", lambda: self.status() == (2, ["lock_without_primary"]), 60)
