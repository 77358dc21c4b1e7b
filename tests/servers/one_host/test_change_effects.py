"""Changes that Patroni carries out, but after which commits or our own login no longer work."""

import json
import os
import re
import signal
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

import test_changes
from lab import cluster, parts, psql
from lab.etcd import Etcd
from lab.waiting import wait_until
from test_changes import libpatroni

LOCAL = ["local all all trust", "local replication all trust"]
REPLICATION = "host replication replicator all md5"
CLIENTS = "host all all all md5"


class Effects(test_changes.Changes):
    """Two members in strict mode. Their pg_hba is that of the dynamic configuration."""

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd, size=2))
        cls.source = [f"etcd3://{cls.etcd.address}", "demo"]
        cls.login = cls.login_of_members()
        cls.cluster.primary().sql("CREATE ROLE admins; CREATE ROLE dba SUPERUSER LOGIN PASSWORD 'dba-pass' IN ROLE admins")
        for member in cls.cluster.members:
            member.config.write_text(re.sub(r"  pg_hba:\n(  - .*\n)+", "", member.configuration()))
            member.signal(signal.SIGHUP)

    def setUp(self):
        super().setUp()
        self.repair()

    def configure(self, rules, is_strict=True):
        """Bypasses the checks of patctl. Connections that exist stay open."""
        patch = {"synchronous_mode": True, "synchronous_mode_strict": is_strict, "postgresql": {"pg_hba": rules}}
        self.assertEqual(self.cluster.primary().request("PATCH", "/config", json.dumps(patch))[0], 200)
        for member in self.cluster.members:
            wait_until("the new rules", lambda: (member.data / "pg_hba.conf").read_text().splitlines()[2:] == rules, 60)  # noqa: B023

    def repair(self):
        self.configure([*LOCAL, REPLICATION, CLIENTS])
        self.cluster.wait_until_healthy()
        self.assert_exit(self.patctl("wait", *self.source, "--for", "ok", "--timeout", "60", limit=70), 0)

    def assert_blocked(self, document):
        self.assert_outcome(document, "done")
        self.assertRegex(document["problem"], "commits are blocked.*was carried out")
        self.assertEqual(self.cluster.primary().sql("SELECT count(*) FROM pg_stat_replication"), "0")

    def test_an_ordinary_switchover_waits_for_the_standby(self):
        document = self.change("switchover", *self.source, "--yes")
        self.assertEqual([document["problem"], document["notices"]], [None, []])
        self.assertEqual(self.cluster.primary().sql("SELECT sync_state FROM pg_stat_replication"), "sync")

    def test_the_checks_reach_a_superuser_that_has_only_the_socket(self):
        self.configure([*LOCAL, REPLICATION, "host all postgres all reject", CLIENTS])
        replica, = self.cluster.replicas()
        file = replica.data / "postgresql.auto.conf"
        self.addCleanup(file.write_text, file.read_text())
        file.write_text("work_mem = 'much'\n")
        result = self.patctl("restart", "-c", replica.config, "--member", replica.name, "--dry-run")
        self.assert_exit(result, 1)
        self.assertIn("would not start again: work_mem", result.out + result.err)

    def test_a_plan_names_the_long_write_transaction_that_it_ends(self):
        self.configure([*LOCAL, REPLICATION, CLIENTS], is_strict=False)
        primary, (replica,) = self.cluster.primary(), self.cluster.replicas()
        batch = "FROM pg_stat_activity WHERE application_name = 'batch'"
        with ThreadPoolExecutor() as pool:
            pool.submit(psql.ask, primary.postgres_port, "SET application_name = batch; SELECT txid_current(), pg_sleep(200)", self.workspace.path, timeout=200)
            try:
                wait_until("it is a minute old", lambda: primary.sql(f"SELECT now() - xact_start > '1 min' {batch}") == "t", 100)
                for command, is_ended in ((["switchover"], True), (["restart", "--member", primary.name], True), (["restart", "--member", replica.name], False)):
                    result = self.patctl(*command, "-c", primary.config, "--dry-run")
                    self.assertEqual("has a long write transaction" in result.out + result.err, is_ended, f"\n{result}")
                    self.assert_exit(result, 0)
            finally:
                primary.sql(f"SELECT pg_terminate_backend(pid) {batch}")

    def test_a_switchover_whose_replica_cannot_follow_fails(self):
        candidate = self.cluster.replicas()[0]
        self.configure([*LOCAL, CLIENTS])
        document = self.change("switchover", *self.source, "--yes", code=1, limit=120)
        self.assert_blocked(document)
        self.assertEqual(document["outcome"]["new_leader"], candidate.name)
        self.assertIsNone(self.change("edit-config", *self.source, "-p", "work_mem=5MB", "--yes")["problem"], "they were blocked before")

    def test_without_strict_mode_it_warns(self):
        self.configure([*LOCAL, CLIENTS], is_strict=False)
        document = self.change("switchover", *self.source, "--yes", limit=120)
        self.assertIn("no replica is streaming", " ".join(document["notices"]))

    def test_a_program_learns_that_its_restart_was_carried_out(self):
        self.configure([*LOCAL, CLIENTS])
        with mock.patch.dict(os.environ, XDG_CACHE_HOME=str(self.workspace.path)):
            monitor = libpatroni.Monitor(*self.source, program=str(parts.patctl()))
        with monitor, self.assertRaisesRegex(libpatroni.ChangeError, "commits are blocked.*was carried out") as caught:
            monitor.restart(self.cluster.primary().name, api_user=self.login[1], api_password_file=self.login[3])
        self.assertEqual(caught.exception.kind, "incomplete")

    def test_an_edit_that_locks_out_our_login_fails(self):
        """The plan cannot know the members of a group."""
        rules = json.dumps([*LOCAL, REPLICATION, "host all +admins all reject", CLIENTS])
        edit = ["edit-config", *self.source, *self.login, "--yes", "-f", "pretty"]
        login = {"PGUSER": "dba", "PGPASSWORD": "dba-pass"}
        result = self.patctl(*edit, f"postgresql.pg_hba={rules}", environment=login, limit=60)
        self.show("edit-config", result)
        self.assert_exit(result, 1)
        self.assertRegex(result.err, "refuses your login.*was carried out")
        self.assertNotIn("done", result.out)
        self.assert_exit(self.patctl(*edit, "-p", "work_mem=6MB", environment=login, limit=60), 0)  # It was refused before.

    def test_an_announced_lockout_is_a_warning(self):
        rules = json.dumps([*LOCAL, REPLICATION, "host all dba all reject", CLIENTS])
        result = self.patctl("edit-config", *self.source, *self.login, "--yes", "-f", "json", f"postgresql.pg_hba={rules}",
                             environment={"PGUSER": "dba", "PGPASSWORD": "dba-pass"}, limit=60)
        self.assert_exit(result, 0)
        self.assertIn("dba", " ".join(result.json["warnings"]))
        self.assertIn("refuses your login", " ".join(result.json["notices"]))

    def test_a_restart_that_locks_out_patroni_fails(self):
        replica = self.cluster.replicas()[0]
        self.configure([*LOCAL, REPLICATION, CLIENTS], is_strict=False)
        locked = replica.data / "locked.conf"
        locked.write_text(f"{REPLICATION}\n")
        locked.chmod(0o644)
        settings = replica.data / "postgresql.auto.conf"
        settings.write_text(f"hba_file = '{locked}'\n")
        try:
            document = self.change("restart", *self.source, replica.name, "--yes", code=1, limit=120)
        finally:
            settings.write_text("")
            locked.write_text((replica.data / "pg_hba.conf").read_text())
            os.kill(int((replica.data / "postmaster.pid").read_text().split()[0]), signal.SIGHUP)
        self.assert_outcome(document, "done")
        self.assertRegex(document["problem"], "was carried out.*does not report")
        self.cluster.wait_until_healthy()
        self.assertIsNone(self.change("restart", *self.source, replica.name, "--yes")["problem"])

    def test_a_primary_that_becomes_read_only(self):
        login = {"PGUSER": "dba", "PGPASSWORD": "dba-pass"}
        options = [*self.source, *self.login, "--yes", "-f", "json"]
        announced = self.patctl("edit-config", *options, "-p", "default_transaction_read_only=on", environment=login, limit=60)
        self.change("edit-config", *self.source, "-p", "default_transaction_read_only=null", "--yes")
        self.assert_exit(announced, 0)
        self.assertIn("rejects writes", " ".join(announced.json["warnings"]))
        self.assertIn("is read-only", " ".join(announced.json["notices"]))

        primary = self.cluster.primary()
        primary.sql("ALTER SYSTEM SET default_transaction_read_only = on")
        self.addCleanup(primary.sql, "SELECT pg_reload_conf()")
        self.addCleanup(primary.sql, "ALTER SYSTEM RESET default_transaction_read_only")
        result = self.patctl("reload", *options, environment=login, limit=60)
        self.assert_exit(result, 1)
        self.assertRegex(result.json["problem"], "is read-only.*was carried out")

    def test_a_restart_cancels_the_scheduled_one(self):
        replica = self.cluster.replicas()[0]
        self.change("restart", *self.source, replica.name, "--scheduled", "2099-01-01T00:00Z", "--yes")
        self.assertIn("cancels the restart", " ".join(self.change("restart", *self.source, replica.name, "--yes")["warnings"]))
        wait_until("no schedule", lambda: "scheduled_restart" not in replica.status(), 30)
