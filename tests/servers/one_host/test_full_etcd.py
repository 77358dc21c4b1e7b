"""An etcd over its quota serves reads and renews leases, but allows no failover. All programs must agree on that."""

import json
import os
import unittest

from lab import cluster, http_client, processes
from lab.etcd import Etcd, code
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.waiting import wait_until

KIND = "store_unwritable"
QUOTA = ("--quota-backend-bytes", str(4 << 20))


def fill(etcd):
    def is_rejected():
        return "space exceeded" in http_client.request("POST", etcd.url + "/v3/kv/put", json.dumps({"key": code("/other"), "value": code("x" * 500_000)}))[1]
    wait_until("etcd is full", is_rejected, 60, 0.02)


def repair(etcd):
    """Follows the advice of the problem."""
    etcd.delete("/other")
    etcd.control("compact", str(json.loads(etcd.control("get", "/other", "-w", "json"))["header"]["revision"]))
    etcd.control("defrag", "--cluster")
    etcd.control("alarm", "disarm")


class FullEtcd(LabTestCase):

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace, options=QUOTA))
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd, size=2))
        cls.source, cls.port = ["--etcd3", cls.etcd.address], free_port()
        cls.console = processes.start([cls.patctl.program, "serve", *cls.source, "--listen", f"127.0.0.1:{cls.port}",
                                       "--history", cls.workspace.path / "history.db"], cls.workspace.path / "serve.log")
        cls.addClassCleanup(processes.stop, cls.console)

    def run_patctl(self, command, *arguments):
        result = self.patctl(command, *self.source, *arguments, "--timeout", "20", limit=60)
        self.show(command, result)
        return result

    def page(self, path):
        return http_client.request("GET", f"http://127.0.0.1:{self.port}{path}", timeout=10)[1]

    def alerts(self):
        return [line for line in self.page("/metrics").splitlines() if line.startswith("patctl_alert{") and KIND in line]

    def assert_healthy(self):
        wait_until("the status is OK", lambda: self.patctl("status", *self.source, "demo", "--check").exit == 0, 60, 1)
        self.assertIn("Patroni will promote", self.run_patctl("explain", "demo", "-f", "pretty").out)
        self.assertNotIn("NOSPACE", self.run_patctl("doctor", "demo", "-f", "pretty").out)
        self.assert_exit(self.run_patctl("switchover", "demo", "--dry-run", *self.login_of_members()), 0)
        wait_until("the console shows a candidate", lambda: "can take over" in self.page("/c/etcd3/demo"), 40)
        wait_until("the console has no alert", lambda: not self.alerts() and "NOSPACE" not in self.page("/api/v1/fleet"), 40)

    def test_all_programs_agree_and_recover(self):
        self.assert_healthy()
        self.etcd.control("put", "/retired/old/initialize", "1")
        fill(self.etcd)

        status = self.run_patctl("status", "demo", "--check", "-f", "json")
        self.assert_exit(status, 1)
        self.assert_problem(status, KIND, "NOSPACE")
        fleet = self.run_patctl("status", "--all", "--check", "-f", "json")
        self.assert_exit(fleet, 1)
        self.assertIn("NOSPACE", fleet.out)
        explanation = self.run_patctl("explain", "demo", "-f", "pretty").out
        self.assertIn("NOSPACE", explanation)
        self.assertNotIn("will promote", explanation)
        replica = self.cluster.replicas()[0].name
        for command in (["doctor", "demo"],
                        ["drain", "127.0.0.1", "--dry-run"],
                        ["pause", "demo", "--dry-run"],
                        ["edit-config", "demo", "-p", "work_mem=8MB", "--dry-run"],
                        ["edit-config", "demo", "-p", "work_mem=8MB", "--yes", *self.login_of_members()],
                        ["switchover", "demo", "--dry-run"],
                        ["failover", "demo", "--candidate", replica, "--dry-run"]):
            with self.subTest(command[0]):
                result = self.run_patctl(*command, "-f", "pretty")
                self.assertNotEqual(result.exit, 0)
                self.assertIn("etcd is full (alarm NOSPACE)", result.out + result.err)
        with self.subTest("doctor examines the members"):
            self.assertIn(replica, self.run_patctl("doctor", "demo", "-f", "pretty").out)
        self.assert_exit(self.run_patctl("reload", "demo", "--dry-run"), 0)
        self.assert_exit(self.run_patctl("remove", "old", "--namespace", "retired", "--yes"), 0)
        wait_until("the page of the cluster shows it", lambda: "NOSPACE" in self.page("/c/etcd3/demo"), 40)
        self.assertNotIn("can take over", self.page("/c/etcd3/demo"))
        self.assertIn("NOSPACE", self.page("/"))
        self.assertEqual(len(wait_until("the console has an alert", self.alerts, 40)), 1)

        repair(self.etcd)
        self.assert_healthy()


@unittest.skipUnless(os.environ.get("LAB_EXTENT") == "full", "only with --full")
class FullEtcdWithLogin(LabTestCase):
    """Since etcd 3.6, the alarms need a token."""

    def test_a_user_without_the_root_role_sees_the_alarm(self):
        etcd = self.started(Etcd(self.workspace, version="3.6.16", options=QUOTA))
        etcd.control("put", "/service/demo/leader", "pg1")
        etcd.control("put", "/service/demo/members/pg1", json.dumps({"api_url": f"http://127.0.0.1:{free_port()}/patroni"}))
        fill(etcd)
        etcd.require_login_v3("root-pass", "patroni", "etcd-pass", "/service/")
        result = self.patctl("status", "--etcd3", etcd.address, "demo", "--user", "patroni", "--password-file", "-", "-f", "json", input="etcd-pass\n")
        self.assert_problem(result, KIND, "NOSPACE")
