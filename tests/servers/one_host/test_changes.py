"""Commands of patctl that change a cluster, on real clusters of 4.1 and 0.90. With the DCS and with only a URL; done, rejected and unknown."""

import itertools
import json
import os
import pathlib
import signal
import subprocess
import sys
import time
from unittest import mock

from lab import cluster, parts, psql
from lab.etcd import Etcd
from lab.rows import lost_numbers
from lab.terminal import Terminal
from lab.testcase import LabTestCase
from lab.waiting import wait_until
from lab.writer import Writer

ROOT = pathlib.Path(__file__).parents[3]
sys.path.append(str(ROOT / "tests" / "docs"))
sys.path.append(str(ROOT / "bindings" / "python"))
import libpatroni
from json_schema import errors

SETTING_SCHEMA = json.loads((ROOT / "docs" / "schema" / "setting-1.json").read_text(encoding="utf-8"))
SCHEMA = json.loads((ROOT / "docs" / "schema" / "operation-1.json").read_text(encoding="utf-8"))


class Changes(LabTestCase):
    """Helpers for all classes: run a command, check its document, and the members' credentials."""

    def change(self, *arguments, code=0, limit=60):
        result = self.patctl(*arguments, *self.login, "-f", "json", limit=limit)
        self.show(arguments[0], result)
        self.assert_exit(result, code)
        document = result.json
        self.assertEqual(errors(document, SCHEMA), [], f"\n{result}")
        return document

    def assert_outcome(self, document, kind, reason="none"):
        self.assertEqual([document["outcome"]["kind"], document["outcome"]["reason"]], [kind, reason], f"\n{document}")


class ChangesOf41(Changes):

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        members = cluster.modern_cluster(cls.workspace, cls.etcd)
        members["node1"].variables = {"PATRONI_POSTGRESQL_PROXY_ADDRESS": "127.0.0.1:6432"}
        cls.cluster = cls.started_cluster(members)
        cls.store = f"etcd3://{cls.etcd.address}"
        cls.login = cls.login_of_members()

    def sources(self):
        """Yields the DCS with the cluster name, and the URL of one running member."""
        yield "store", [self.store, "demo"]
        yield "url", [self.cluster.replicas()[0].api_url]

    def test_1_a_dry_run_changes_nothing(self):
        leader = self.cluster.primary()
        for name, source in self.sources():
            for command in ("switchover", "restart", "pause", "reload"):
                with self.subTest(command, source=name):
                    document = self.change(command, *source, "--dry-run")
                    self.assertIsNone(document["outcome"])
                    self.assertEqual(document["scope"], "demo")
                    self.assertTrue(document["requests"])
        self.assertEqual(self.cluster.primary().name, leader.name)

    def test_2_confirmation_needs_a_terminal(self):
        result = self.patctl("switchover", self.store, "demo", *self.login)
        self.assert_exit(result, 2)
        self.assertIn("--yes", result.err)

    def test_3_switchover(self):
        for name, source in self.sources():
            with self.subTest(name):
                old = self.cluster.primary()
                candidate = self.cluster.replicas()[0]
                document = self.change("switchover", *source, "--candidate", candidate.name, "--yes")
                self.assert_outcome(document, "done")
                self.assertTrue(document["verified"])
                self.assertEqual(document["outcome"]["new_leader"], candidate.name)
                self.assertTrue(candidate.is_primary(), "patctl reported success before the new leader accepted writes")
                self.cluster.wait_until_healthy()
                refused = self.change("switchover", *source, "--leader", old.name, "--yes", code=1)
                self.assert_outcome(refused, "rejected", "leader_mismatch")

    def test_4_restart(self):
        for name, source in self.sources():
            with self.subTest(name):
                leader = self.cluster.primary()
                before = leader.status()["postmaster_start_time"]
                named = ["--member", leader.name]
                self.assert_outcome(self.change("restart", *source, *named, "--yes"), "done")
                self.assertNotEqual(leader.status()["postmaster_start_time"], before)
                self.assertEqual(int(leader.sql("SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'")), 2,
                                 "patctl reported success before the replicas were streaming again")

    def test_5_pause_and_resume(self):
        for name, source in self.sources():
            with self.subTest(name):
                self.assert_outcome(self.change("pause", *source, "--yes"), "done")
                self.assert_outcome(self.change("pause", *source, "--yes"), "done", "nothing_to_do")
                self.assert_outcome(self.change("resume", *source, "--yes"), "done")

    def test_6_schedule_and_flush(self):
        for name, source in self.sources():
            with self.subTest(name):
                document = self.change("switchover", *source, "--scheduled", "2099-01-01T03:00+01:00", "--yes")
                self.assert_outcome(document, "scheduled")
                self.assert_outcome(self.change("flush", *source, "switchover", "--yes"), "done")
                self.assert_outcome(self.change("flush", *source, "switchover", "--yes"), "done", "nothing_to_do")

    def test_7_reinit(self):
        replica = self.cluster.replicas()[0]
        document = self.change("reinit", self.store, "demo", replica.name, "--yes")
        self.assert_outcome(document, "done")
        self.cluster.wait_until_healthy()
        refused = self.change("reinit", self.store, "demo", self.cluster.primary().name, "--yes", code=1)
        self.assert_outcome(refused, "rejected", "is_leader")

    def test_7_the_configuration_is_validated_and_applied(self):
        for name, source in self.sources():
            with self.subTest(name):
                refused = self.change("edit-config", *source, "ttl=abc", "-p", "max_connections=foo", "--yes", code=1)
                self.assert_outcome(refused, "rejected", "bad_request")
                self.assertIn("max_connections", refused["outcome"]["message"])
                connections = 55 if name == "store" else 56
                self.assert_outcome(self.change("edit-config", *source, "-p", f"max_connections={connections}", "--yes"), "done")
                self.assert_exit(self.patctl("wait", *source, "--for", "config-applied", "--timeout", "3"), 1)
                pending = self.patctl("status", *source, "-f", "json").members()
                self.assertEqual({member["pending_restart"] for member in pending.values()}, {True}, pending)

    def test_7_postgresql_validates_its_parameters(self):
        login = {"PGUSER": "postgres", "PGPASSWORD": "super-pass"}
        change = ["edit-config", self.store, "demo", *self.login, "--yes", "-f", "pretty"]
        refused = self.patctl(*change, "-p", "work_mem=1kB", "-p", "no_such_parameter=1", environment=login)
        self.assert_exit(refused, 1)
        self.assertIn("1kB is not from 64 to", refused.err)
        self.assertIn("no_such_parameter: PostgreSQL on the leader has no such parameter", refused.err)
        refused = self.patctl(*change, "postgresql.parameters_replica.no_such_parameter=1", environment=login)
        self.assertIn("parameters_replica.no_such_parameter: PostgreSQL on the leader has no such parameter", refused.err)
        replica = self.cluster.replicas()[0]
        replica.sql("ALTER SYSTEM SET work_mem = '7MB'")
        result = self.patctl(*change, "-p", "work_mem=6MB", "-p", "max_connections=57", environment=login)
        replica.sql("ALTER SYSTEM RESET work_mem")
        self.assert_exit(result, 0)
        self.assertIn(f"{replica.name}  restart pending: max_connections", result.out)
        self.assertEqual([line for line in result.out.splitlines() if "  uses " in line],
                         [(f"  {replica.name}  uses work_mem = 7MB ({replica.data}/postgresql.auto.conf): "
                           "its local configuration overrides the value, or it has not read or accepted it")])

    def test_7_a_server_that_would_not_start_is_not_restarted(self):
        login = {"PGUSER": "postgres", "PGPASSWORD": "super-pass"}
        leader = self.cluster.primary()
        source = [self.store, "demo", *self.login, "-f", "pretty"]
        change = ["edit-config", *source, "--yes", "-p"]
        self.assert_exit(self.patctl(*change, "log_timezone=CEST"), 1)
        self.assert_exit(self.patctl("edit-config", *source, "--yes", "postgresql.synchronous_mode=true"), 1)
        try:
            changed = self.patctl(*change, "lc_time=xx_XX", environment=login)  # Only the host shows that it is invalid.
            self.assert_exit(changed, 1)
            self.assertRegex(changed.err, rf"{leader.name}.* would not start again: lc_time in ")
            for command in (["restart"], ["restart", "--rolling"], ["switchover"], *(["drain", name] for name in self.cluster.names)):
                with self.subTest(command):
                    refused = self.patctl(*command, *source, "--dry-run", environment=login)
                    self.assert_exit(refused, 1)
                    self.assertIn("would not start again: lc_time in ", refused.err)
            refused = self.patctl("restart", "-c", leader.config, "--yes")  # With the superuser of that file.
            self.assert_exit(refused, 1)
            self.assertIn("would not start again: lc_time in ", refused.err)
            self.assert_exit(self.patctl("restart", *source, "--dry-run", "--anyway", environment=login), 0)
        finally:
            self.assert_exit(self.patctl(*change, "lc_time=null", environment=login), 0)
        self.assert_exit(self.patctl("restart", *source, "--dry-run", environment=login), 0)

    def test_7_an_unreadable_pg_hba_is_reported_as_unchecked(self):
        leader = self.cluster.primary()
        leader.sql("CREATE ROLE reader LOGIN PASSWORD 'reader-pass' IN ROLE pg_read_all_settings")
        leader.sql("GRANT SELECT ON pg_file_settings TO reader")
        leader.sql("GRANT EXECUTE ON FUNCTION pg_show_all_file_settings() TO reader")
        login = {"PGUSER": "reader", "PGPASSWORD": "reader-pass", "PGDATABASE": "postgres"}
        result = self.patctl("restart", self.store, "demo", *self.login, "-f", "pretty", "--dry-run", environment=login)
        self.assert_exit(result, 0)
        self.assertIn(f"pg_hba.conf of {leader.name} was not checked: ", result.out)

    def test_7_alter_system_is_explained(self):
        """Patroni applies it at a reload. Parameters that Patroni passes on PostgreSQL's command line are not affected."""
        login = {"PGUSER": "postgres", "PGPASSWORD": "super-pass"}
        leader = self.cluster.primary()
        connections = leader.sql("SHOW max_connections")

        def explained(name):
            result = self.patctl("edit-config", self.store, "demo", "--explain", name, "-f", "json", environment=login)
            self.show("explain", result)
            self.assert_exit(result, 0)
            self.assertEqual(errors(result.json, SETTING_SCHEMA), [], f"\n{result}")
            return [(row["state"], row["source"], row["value"]) for row in result.json["sources"] if row["member"] == leader.name]

        for name, value in (("work_mem", "7MB"), ("shared_buffers", "12MB"), ("max_connections", "99")):
            leader.sql(f"ALTER SYSTEM SET {name} = '{value}'")
        try:
            self.assertEqual(explained("work_mem"), [("counts", "default", "4MB"), ("after_reload", "alter_system", "7MB")])
            self.assertEqual(explained("shared_buffers")[:2], [("counts", "member", "8MB"), ("after_restart", "alter_system", "12MB")])
            unneeded = self.change("restart", self.store, "demo", "--pending", "--yes")
            self.assert_outcome(unneeded, "done", "nothing_to_do")
            self.assertIn("only after a reload", unneeded["outcome"]["message"])

            self.assert_outcome(self.change("reload", self.store, "demo", "--yes"), "done")
            wait_until("the leader needs a restart", lambda: leader.status().get("pending_restart"), 20)
            self.patctl("wait", self.store, "demo", "--for", "config-applied", "--timeout", "3")  # Waits until the member has published it.
            restart = self.change("restart", self.store, "demo", "--pending", "--yes")
            self.assert_outcome(restart, "done")
            self.assertIn(f'a restart does not change max_connections of "{leader.name}"', " ".join(restart["warnings"]))
            self.assertEqual(explained("work_mem"), [("counts", "alter_system", "7MB")])
            self.assertEqual(explained("shared_buffers")[0], ("counts", "alter_system", "12MB"))
            self.assertEqual(explained("max_connections")[:2], [("counts", "command_line", connections), ("overruled", "alter_system", "99")])
        finally:
            leader.sql("ALTER SYSTEM RESET ALL")
            self.change("reload", self.store, "demo", "--yes")
            self.change("restart", self.store, "demo", leader.name, "--yes")
        self.cluster.wait_until_healthy()

    def test_7_lower_limits_start_with_the_leader(self):
        """A standby cannot have a lower max_connections than its primary, so the usual order would have no effect."""
        for connections in (61, 47):
            self.assert_outcome(self.change("edit-config", self.store, "demo", "-p", f"max_connections={connections}", "--yes"), "done")
            self.patctl("wait", self.store, "demo", "--for", "config-applied", "--timeout", "3")  # Every member has read it.
            leader = self.cluster.primary().name
            result = self.patctl("restart", self.store, "demo", "--rolling", "--pending", "--yes", "-f", "pretty", *self.login, limit=120)
            self.assert_exit(result, 0)
            self.assertEqual(self.cluster.primary().name == leader, connections == 47, f"\n{result}")
            self.assertEqual({member.sql("SHOW max_connections").strip() for member in self.cluster.members}, {str(connections)})

    def test_7_limits_changed_in_both_directions_keep_a_replica_running(self):
        self.assert_outcome(self.change("edit-config", self.store, "demo", "-p", "max_connections=43", "-p", "max_worker_processes=14", "--yes"), "done")
        self.patctl("wait", self.store, "demo", "--for", "config-applied", "--timeout", "3")
        ports, hosts = ",".join(str(member.postgres_port) for member in self.cluster.members), ",".join(["127.0.0.1"] * len(self.cluster.members))
        answered = []

        def read(_):
            if psql.ask(ports, "select 1", hosts, database="dbname=postgres target_session_attrs=standby").returncode:
                raise OSError("no replica")
            answered.append(time.monotonic())

        restart = ("restart", self.store, "demo", "--rolling", "--pending", "--yes", "-f", "pretty", *self.login)
        with Writer(read):
            result = self.patctl(*restart, limit=120)
            self.assert_exit(result, 1)
            self.assertIn("To lower limits such as max_connections", result.err)
            self.cluster.wait_until_healthy()
        self.assertLess(max(later - earlier for earlier, later in itertools.pairwise(answered)), 2)
        self.assert_exit(self.patctl(*restart, limit=120), 0)
        self.assertEqual({member.sql("SELECT current_setting('max_connections') || current_setting('max_worker_processes')").strip()
                          for member in self.cluster.members}, {"4314"})

    def test_7_a_suspended_leader_prevents_a_drain(self):
        leader, replica = self.cluster.primary(), self.cluster.replicas()[0]
        leader.signal(signal.SIGSTOP)
        try:
            result = self.patctl("drain", replica.name, self.store, "--yes", *self.login, limit=60)
            self.assert_exit(result, 1)
            self.assertIn("no leader responds", result.err)
        finally:
            leader.signal(signal.SIGCONT)
        self.cluster.wait_until_healthy()

    def test_7_the_url_of_a_stopped_member_finds_the_others(self):
        """The other members are known from an earlier run."""
        dead, candidate = self.cluster.replicas()[:2]
        self.assert_exit(self.patctl("status", dead.api_url), 0)
        dead.kill()
        try:
            result = self.patctl("switchover", dead.api_url, "--candidate", candidate.name, "--yes", *self.login, limit=60)
            self.assert_exit(result, 0)
        finally:
            dead.resume()
        self.cluster.wait_until_healthy()
        self.assertEqual(self.cluster.primary().name, candidate.name)

    def test_7_the_pooler_of_a_member(self):
        """A member publishes it in the DCS only."""
        self.assertEqual(self.patctl("dsn", self.store, "demo", "node1", "--pooler").out, "host=127.0.0.1 port=6432\n")
        for source, name in ((self.store, "node2"), (self.cluster["node1"].api_url, "node1")):
            with self.subTest(source):
                result = self.patctl("dsn", source, "demo", name, "--pooler")
                self.assert_exit(result, 1)
                self.assertIn(f'"{name}" has no known pooler', result.err)

    def test_7_a_rolling_restart_interrupts_writes_briefly(self):
        """Clients that connect with the URI can write after every restart. No acknowledged row is lost."""
        uri = self.patctl("dsn", self.store, "demo", "--uri").out.strip()
        self.cluster.primary().sql("CREATE TABLE IF NOT EXISTS rolling (n bigint)")
        login = {**os.environ, "PGUSER": "postgres", "PGPASSWORD": "super-pass", "PGDATABASE": "postgres", "PGCONNECT_TIMEOUT": "2"}

        def run(*command):
            subprocess.run(command, env=login, check=True, timeout=30, capture_output=True)

        def write(number):
            run("psql", "-X", "-q", uri, "-c", f"INSERT INTO rolling VALUES ({number})")

        run("pgbench", "--initialize", "--quiet", uri)
        failures = (subprocess.SubprocessError, OSError)
        with Writer(write, failures) as writer, Writer(lambda _: run("pgbench", "--no-vacuum", "--client=4", "--time=2", uri), failures):
            for _ in range(20 if os.environ.get("LAB_EXTENT") == "full" else 2):
                leader = self.cluster.primary().name
                result = self.patctl("restart", self.store, "demo", "--rolling", "--yes", *self.login, limit=120)
                self.assert_exit(result, 0)
                self.assertNotEqual(self.cluster.primary().name, leader)
        self.cluster.wait_until_healthy()
        self.assertGreater(len(writer.written), 20)
        self.assertEqual(lost_numbers(self.cluster.primary().sql, "rolling", writer.written), [], "lost acknowledged rows")

    def test_7_a_drained_member_has_no_leader(self):
        leader = self.cluster.primary()
        result = self.patctl("drain", leader.name, self.store, "--yes", "-f", "pretty", *self.login, limit=60)
        self.assert_exit(result, 0)
        self.assertIn(f"{leader.name} no longer hosts a leader", result.out)
        self.assertNotEqual(self.cluster.primary().name, leader.name)
        self.cluster.wait_until_healthy()

    def test_8_a_frozen_member_leaves_the_outcome_unknown(self):
        replica = self.cluster.replicas()[0]
        replica.signal(signal.SIGSTOP)
        try:
            document = self.change("restart", self.store, "demo", replica.name, "--yes", "--timeout", "3", code=4)
            self.assertEqual(document["outcome"]["kind"], "unknown")
        finally:
            replica.signal(signal.SIGCONT)
        self.cluster.wait_until_healthy()

    def test_8_confirmation_on_a_terminal(self):
        environment = {"PATH": os.environ["PATH"], "HOME": str(self.patctl.folder), "TERM": "xterm", "NO_COLOR": "1"}
        command = [str(self.patctl.program), "reload", self.store, "demo", *self.login]
        with Terminal(command, environment) as terminal:
            terminal.expect("Continue? [y/N]").type("n\n")
            self.assertEqual(terminal.end(), 1, terminal)
            self.assertIn("nothing was changed", terminal.text)
        with Terminal(command, environment) as terminal:
            terminal.expect("Continue? [y/N]").type("y\n")
            self.assertEqual(terminal.end(), 0, terminal)

    def test_9_remove(self):
        refused = self.change("remove", self.cluster.primary().api_url, "--yes", code=1)
        self.assertEqual(refused["outcome"]["kind"], "rejected")
        self.cluster.stop()
        self.assert_outcome(self.change("remove", self.store, "demo", "--yes", "--anyway"), "done")
        self.assert_outcome(self.change("remove", self.store, "demo", "--yes", code=1), "rejected", "no_cluster")


class SecondPrimary(Changes):

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd, size=2))
        cls.store = f"etcd3://{cls.etcd.address}"
        cls.login = cls.login_of_members()

    def test_a_program_must_consent_to_the_loss_of_its_writes(self):
        second = self.cluster.replicas()[0]
        self.assert_outcome(self.change("pause", self.store, "demo", "--yes"), "done")
        second.sql("SELECT pg_promote()")
        self.assertIsNone(self.change("resume", self.store, "demo", "--dry-run", code=1)["outcome"], "a person gets only a warning")
        login = {"api_user": self.login[1], "api_password_file": self.login[3]}
        with mock.patch.dict(os.environ, XDG_CACHE_HOME=str(self.workspace.path)):
            monitor = libpatroni.Monitor(self.store, "demo", program=str(parts.patctl()))
        with monitor:
            with self.assertRaisesRegex(libpatroni.ChangeError, "accept_data_loss"):
                monitor.resume(**login)
            with self.assertRaisesRegex(libpatroni.ChangeError, "accept_data_loss"):
                monitor.reinit(second.name, **login)
            self.assertEqual(second.sql("SELECT pg_is_in_recovery()"), "f")
            self.assertIsNone(monitor.prepare("reinit", member=second.name, accept_data_loss=True).refusal)
            self.assertEqual(monitor.resume(accept_data_loss=True, **login).kind, "done")


class ChangesOf090(Changes):

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.cluster = cls.started_cluster(cluster.old_cluster(cls.workspace, cls.etcd))
        cls.source = [f"etcd://{cls.etcd.address}", "batman"]
        cls.login = cls.login_of_members()

    def test_1_switchover(self):
        candidate = self.cluster.replicas()[0]
        document = self.change("switchover", *self.source, "--candidate", candidate.name, "--yes")
        self.assert_outcome(document, "done")
        self.assertEqual(document["outcome"]["new_leader"], candidate.name)

    def test_2_unsupported_changes_are_rejected(self):
        document = self.change("pause", *self.source, "--yes", code=1)
        self.assertIn(document["outcome"]["kind"], ("unsupported", "rejected"))
