"""patctl doctor: frequent errors of new users, with a real etcd that requires credentials."""

import contextlib
import json
import pathlib
import threading

from lab import cluster
from lab.bad_servers import BadServer
from lab.etcd import Etcd
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.waiting import wait_until

USER, PASSWORD = "patroni", "etcd-pass"
# Each step gets only a part of the timeout, and a login to etcd is slow on a busy machine.
TIMEOUT = ("--timeout", "20")


class Doctor(LabTestCase):

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.etcd.require_login_v3("root-pass", USER, PASSWORD, "/service/")
        login = f"  username: {USER}\n  password: {PASSWORD}\n"
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd, size=1, store_extra=login))
        cls.member = cls.cluster.members[0]

    def configuration(self, name, hosts=None, scope="demo", password=PASSWORD):
        return self.workspace.write(name, f"scope: {scope}\netcd3:\n  hosts: {hosts or self.etcd.address}\n"
                                          f"  username: {USER}\n  password: {password}\n")

    def doctor(self, file, exit, *more, **kwargs):
        result = self.patctl("doctor", "-c", file, "-f", "json", *TIMEOUT, *more, limit=90, **kwargs)
        self.assert_exit(result, exit)
        self.assertEqual(result.json["format"], "patroni.doctor/1")
        for secret in (PASSWORD, "wrong-pass"):
            self.assertNotIn(secret, result.out + result.err)
        return result.json

    def test_no_problems_with_an_unchanged_patroni_yml(self):
        report = self.doctor(self.member.config, 0)
        self.assertTrue(report["healthy"])
        endpoint, = report["endpoints"]
        self.assertEqual(set(endpoint["steps"].values()), {"ok", "skipped"})
        self.assertEqual((endpoint["product"], endpoint["version"][:2]), ("etcd", "3."))
        self.assertTrue(endpoint["store_id"])
        self.assertEqual([(row["name"], row["ok"]) for row in report["members"]], [(self.member.name, True)])
        places = {row["key"]: row["place"] for row in report["configuration"]}
        self.assertTrue(places["scope"].startswith(f"{self.member.config}:"), places)
        pretty = self.patctl("doctor", "-c", self.member.config, "-f", "pretty", *TIMEOUT, limit=90)
        self.assertIn("OK  no problems found", pretty.out, f"\n{pretty}")

    def test_a_logical_slot_without_a_consumer_is_reported(self):
        slot = {"type": "logical", "database": "postgres", "plugin": "test_decoding"}
        self.member.request("PATCH", "/config", json.dumps({"postgresql": {"parameters": {"wal_level": "logical"}}, "slots": {"feed": slot}}))
        wait_until("a pending restart", lambda: self.member.status().get("pending_restart"), 20)
        self.member.request("POST", "/restart", "{}")
        wait_until("the slot exists", lambda: self.member.sql("SELECT count(*) FROM pg_replication_slots") == "1", 30)
        report = self.doctor(self.member.config, 0, environment={"PGUSER": "postgres", "PGPASSWORD": "super-pass"})
        self.member.request("PATCH", "/config", json.dumps({"slots": None}))
        self.assertEqual([(row["kind"], row["severity"]) for row in report["findings"]],
                         [(kind, "note") for kind in ("slot_keeps_wal", "no_watchdog", "no_failsafe_mode", "few_dcs_nodes")])
        self.assertIn("logical replication slot feed, which is inactive", report["findings"][0]["cause"])

    def test_what_pages_in_status_is_a_failure(self):
        self.member.sql("CREATE DATABASE shop")
        self.addCleanup(self.member.sql, "DROP DATABASE shop WITH (FORCE)")
        login = {"PGUSER": "postgres", "PGPASSWORD": "super-pass", "PGDATABASE": "shop"}
        self.assertEqual(self.doctor(self.member.config, 0, "--test-write", environment=login)["not_examined"], [])
        self.member.sql("ALTER DATABASE shop SET default_transaction_read_only = on")
        first = self.doctor(self.member.config, 3, environment=login)["findings"][0]
        self.assertEqual((first["kind"], first["severity"]), ("read_only", "critical"))

    def test_a_refused_login_is_a_gap_although_the_socket_works(self):
        report = self.doctor(self.member.config, 0, "--sql", environment={"PGPASSWORD": "wrong-pass", "PGDATABASE": "missing"})
        self.assertIn("was not checked with SQL", report["not_examined"][-1]["reason"])

    def test_commits_are_blocked_while_no_client_waits(self):
        def require(standby):
            self.member.request("PATCH", "/config", json.dumps({"postgresql": {"parameters": {"synchronous_standby_names": standby}}}))
            wait_until("the setting is in effect", lambda: self.member.sql("SHOW synchronous_standby_names") == (standby or ""), 30)

        self.addCleanup(require, None)
        require("absent")
        report = self.doctor(self.member.config, 3, "--test-write", environment={"PGUSER": "postgres", "PGPASSWORD": "super-pass"})
        self.assertEqual(report["findings"][0]["kind"], "writes_wait")

    def test_a_pause_and_a_local_override_are_risks(self):
        def configure(pause, fsync):
            self.member.request("PATCH", "/config", json.dumps({"pause": pause, "postgresql": {"parameters": {"fsync": fsync}}}))
            wait_until("Patroni has read the change", lambda: self.member.status().get("pause") == pause, 30)

        self.addCleanup(configure, None, None)
        configure(True, "on")
        self.assertEqual(self.member.sql("SHOW fsync"), "off")
        report = self.doctor(self.member.config, 0)
        self.assertEqual({row["kind"] for row in report["findings"] if row["risk"]}, {"paused", "overridden_setting"})

    def test_a_copy_of_the_file_is_noted(self):
        copy = self.workspace.write("copy.yml", self.member.configuration().replace(str(self.member.data), "/nonexistent"))
        self.assertIn(("copied_file", "note"), [(row["kind"], row["severity"]) for row in self.doctor(copy, 0)["findings"]])

    def test_ttl_at_the_top_of_the_file_is_a_risk(self):
        self.addCleanup(self.member.config.write_text, self.member.configuration())
        self.member.config.write_text("ttl: 60\n" + self.member.configuration())
        risks = [row["remedy"] for row in self.doctor(self.member.config, 0)["findings"] if row["kind"] == "ignored_setting"]
        self.assertEqual(risks, ["Use ttl in the dynamic configuration"])

    def test_wrong_port(self):
        file = self.configuration("port.yml", hosts=f"127.0.0.1:{free_port()}")
        report = self.doctor(file, 5)
        endpoint, = report["endpoints"]
        self.assertEqual((endpoint["steps"]["name"], endpoint["steps"]["tcp"], endpoint["steps"]["auth"]), ("ok", "failed", "skipped"))
        self.assertEqual(endpoint["error"], "connect_refused")
        self.assertIn("2379", endpoint["advice"])
        self.assertIn(f"{file}:2", endpoint["advice"])

    def test_port_of_the_rest_api(self):
        report = self.doctor(self.configuration("rest.yml", hosts=self.member.rest_address), 5)
        endpoint, = report["endpoints"]
        self.assertEqual(endpoint["steps"]["answer"], "failed")
        self.assertIn("8008", endpoint["advice"])

    def test_wrong_scope(self):
        report = self.doctor(self.configuration("scope.yml", scope="demmo"), 5)
        self.assertTrue(report["endpoints"][0]["ok"])
        self.assertEqual((report["scope"]["found"], report["scope"]["clusters"]), (False, ["demo"]))

    def test_wrong_password(self):
        report = self.doctor(self.configuration("password.yml", password="wrong-pass"), 5)
        endpoint, = report["endpoints"]
        self.assertEqual((endpoint["steps"]["answer"], endpoint["steps"]["auth"]), ("ok", "failed"))
        self.assertEqual(endpoint["error"], "unauthorized")

    def test_wrong_password_of_the_rest_api(self):
        text = pathlib.Path(self.member.config).read_text()
        wrong = self.workspace.write("rest_password.yml", text + "ctl:\n  authentication:\n    username: admin\n    password: wrong-pass\n")
        report = self.doctor(wrong, 5)
        member, = report["members"]
        self.assertEqual((member["ok"], member["error"]), (False, "unauthorized"))
        self.assertIn("restapi.authentication", member["advice"])

    def test_a_password_in_the_environment_overrides_the_file(self):
        file = self.configuration("over.yml", password="wrong-pass")
        report = self.doctor(file, 0, environment={"PATRONI_ETCD3_PASSWORD": PASSWORD})
        places = {row["key"]: row["place"] for row in report["configuration"]}
        self.assertEqual(places["etcd3.password"], "PATRONI_ETCD3_PASSWORD")

    def test_unresponsive_and_healthy_endpoint(self):
        with BadServer() as silent:
            report = self.doctor(self.configuration("silent.yml", hosts=f"{silent.address},{self.etcd.address}"), 3)
        bad, good = report["endpoints"]
        self.assertTrue(good["ok"])
        self.assertEqual((bad["steps"]["tcp"], bad["steps"]["answer"], bad["error"]), ("ok", "failed", "timeout"))

    def test_invalid_file(self):
        file = self.workspace.write("bad.yml", "scope: demo\netcd3:\n  host: h\n  port: http\n")
        result = self.patctl("doctor", "-c", file)
        self.assert_exit(result, 2)
        self.assertIn(f"{pathlib.Path(file).name}:4: etcd3.port", result.err)


class DoctorBesideErrors(LabTestCase):

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.member = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd, size=1)).members[0]

    def repeat(self, statement):
        has_ended = threading.Event()

        def run():
            while not has_ended.wait(0.05):
                with contextlib.suppress(RuntimeError):
                    self.member.sql(statement)
                attempts.append(statement)

        attempts = []
        thread = threading.Thread(target=run)
        thread.start()
        self.addCleanup(thread.join)
        self.addCleanup(has_ended.set)
        wait_until("enough attempts", lambda: len(attempts) > 25, 120)

    def test_failing_writes_are_a_failure_only_without_other_writes(self):
        self.member.sql("CREATE TABLE account (iban text UNIQUE); INSERT INTO account VALUES ('private')")
        self.repeat("INSERT INTO account VALUES ('private')")
        result = self.patctl("doctor", "-c", self.member.config, "-f", "pretty", *TIMEOUT, limit=90)
        self.assert_exit(result, 3)
        self.assertIn("has repeatedly refused writes", result.out.splitlines()[0])
        self.assertIn('violates unique constraint "account_iban_key"', result.out)
        self.assertNotIn("private", result.out)
        self.repeat("INSERT INTO account VALUES (NULL)")
        result = self.patctl("doctor", "-c", self.member.config, "-f", "pretty", *TIMEOUT, limit=90)
        self.assert_exit(result, 0)
        self.assertEqual(result.out.splitlines()[0], f"OK  no failure found, but {self.member.name} has logged repeated errors")


class DoctorDuringACopy(LabTestCase):

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd, size=2))

    def test_a_copy_that_advances_is_no_failure(self):
        primary, (replica,) = self.cluster.primary(), self.cluster.replicas()
        file = pathlib.Path(replica.config)
        file.write_text(file.read_text().replace("  - no-sync", "  - max-rate: 200k") + "tags: {slow: true}\n")
        replica.request("POST", "/reload", "{}")
        wait_until("the file is reloaded", lambda: replica.status().get("tags"), 30)
        replica.request("POST", "/reinitialize", "{}")
        wait_until("the copy has begun", lambda: primary.sql("SELECT backup_streamed > 0 FROM pg_stat_progress_basebackup") == "t", 60)
        result = self.patctl("doctor", "-c", primary.config, "-f", "json", *TIMEOUT, limit=90)
        self.assert_exit(result, 0)
        self.assertIn("being_copied", [row["kind"] for row in result.json["findings"]])
