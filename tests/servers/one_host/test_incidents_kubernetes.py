"""Incidents in Kubernetes, seen from a laptop with the roles edit, view, and view with pods/exec. Each needs a true answer and its cause."""

import json
import os
import unittest

from lab import operators
from lab.kubernetes import ROLES
from lab.operators import USERS
from lab.testcase import LabTestCase
from lab.waiting import TimedOut, wait_until

MERGE = "application/merge-patch+json"


class Incidents:
    layout = None

    @classmethod
    def prepare(cls):
        cls.site = cls.started(operators.Site(cls.workspace, cls.layout))
        cls.patctl.variables.update(cls.site.variables)

    def run_as(self, user, command, *arguments, **options):
        shown = [] if command in ("dsn", "psql", "logs") or "-f" in arguments else ["-f", "pretty"]
        return self.patctl(command, "--context", user, *shown, *arguments, limit=120, **options)

    def expect(self, command, *texts, users=USERS, code=None, limit=60):
        """Repeats a command for each user until its output has all texts."""
        for user in users:
            seen = []

            def has_texts(user=user, seen=seen):
                seen[:] = [self.run_as(user, *command.split())]
                return all(text in seen[0].out + seen[0].err for text in texts) and code in (None, seen[0].exit)
            try:
                wait_until(f"{texts} for {user}", has_texts, limit, 0.5)
            except TimedOut as error:
                self.fail(f"{error}\n{seen[0]}")
            self.show(f"{self.id()}: {user}", seen[0])
            for advice in ("--ssh", "systemctl", "journalctl", "--through-api-server", "connect_address"):
                self.assertNotIn(advice, seen[0].out + seen[0].err, seen[0])

    def expect_ok(self):
        self.expect("status demo --check", "OK  demo", "2 of 2 replicas healthy", code=0)

    def expect_fault(self, *texts, remedy):
        self.expect("status demo --check", "DEGRADED", *texts, remedy, code=1)
        self.expect("status --all --check", "DEGRADED", code=1)
        self.expect("doctor demo", *texts, remedy)

    def test_1_healthy(self):
        self.expect_ok()
        self.expect("status demo", " is running; ", users=("edit", "exec"), code=0)
        self.expect("status demo", "not queried", "Not checked", "pods/proxy", users=("view",), code=0)
        self.expect("doctor demo", "demo-2", code=0)
        self.expect("dsn demo", self.site.addresses[self.site.leader()], users=("edit", "exec"), code=0)

    def test_1_pod_names_and_labels(self):
        label = "=".join(next(iter(self.layout["labels"].items())))
        for selection in ("demo-1", "pod/demo-1", f"-l {label}"):
            self.expect(f"status {selection}", "OK  demo", users=("view",))
        self.expect("status -l team=other", "no Patroni cluster", users=("view",))
        self.expect("restart demo-1 --yes", 'is a member of the cluster "demo"', users=("edit",))

    def test_1_psql_and_logs(self):
        query = ["--", "-Atc", "select pg_is_in_recovery()"]
        for arguments, expected in (([], "f"), (["demo", "--role", "replica"], "t"), ([self.site.replica()], "t")):
            self.assertEqual(self.run_as("exec", "psql", *arguments, *query).out, expected + "\n")
        self.assertEqual(self.run_as("edit", "psql", "--", "-At", input="select 6 * 7").out, "42\n")
        self.assertNotEqual(self.run_as("view", "psql", *query).exit, 0)
        self.expect("logs demo --tail 5", "the leader with the lock", code=0)
        self.expect(f"logs {self.site.replica()}", "a secondary", code=0)

    def test_2_changes(self):
        for user in ("edit", "exec"):
            replica = self.site.replica()
            later = "--scheduled 2099-01-01T00:00+00:00"
            for command in ("reload demo", f"restart demo {replica}", "pause demo", "resume demo", f"edit-config demo -p work_mem={len(user)}{user == 'edit':d}MB",
                            f"switchover demo --candidate {replica} {later}", "flush demo switchover", f"restart demo {replica} {later}",
                            f"flush demo {replica} restart", f"reinit demo {replica}", f"switchover demo --candidate {replica}"):
                with self.subTest(command, user=user):
                    self.expect("status demo --check", users=(user,), code=0)
                    changed = self.run_as(user, *command.split(), "--yes")
                    self.show(command, changed)
                    self.assert_exit(changed, 0)
            self.assertEqual(self.site.leader(), replica)
        self.site.wait_until_healthy()
        self.expect("reload demo --yes", "not allowed to create pods/exec", users=("view",))

    def test_3_out_of_memory(self):
        name = self.site.replica()
        self.site.crash(name)
        self.addCleanup(self.site.recover, name)
        self.expect_fault(name, "CrashLoopBackOff", "OOMKilled", remedy="memory limit")

    def test_3_evicted(self):
        name = self.site.replica()
        self.site.crash(name)
        self.addCleanup(self.site.recover, name)
        self.site.set_status(name, {"terminated": {"reason": "ContainerStatusUnknown", "exitCode": 137}}, phase="Failed", reason="Evicted",
                             message="The node was low on resource: ephemeral-storage.")
        self.expect_fault("Evicted", "ephemeral-storage", remedy="request or limit")

    def test_3_full_volume(self):
        """Patroni ends, because it cannot write the configuration of PostgreSQL."""
        name = self.site.replica()
        self.site.crash(name, "Error", 1)
        self.addCleanup(self.site.recover, name)
        with self.site.kubelets[name].log(True).open("a") as log:
            log.write("Traceback (most recent call last):\nOSError: [Errno 28] No space left on device\n")
        self.expect("status demo", "CrashLoopBackOff", "exit code 1", "logs --previous")
        self.expect(f"logs {name} --previous", "No space left")
        self.expect("doctor demo", "No space left on device", "PersistentVolumeClaim")

    def test_3_pending(self):
        pod = self.site.kubernetes.path("pods", "demo-3")
        self.site.make_pod("demo-3", {}, resources={"requests": {"memory": "64Gi"}})
        self.addCleanup(self.site.call, "DELETE", pod, {"gracePeriodSeconds": 0})
        self.expect_fault("Pending", "Insufficient memory", remedy="node that fits")

    def test_3_volume_is_not_mounted(self):
        uid = self.site.make_pod("demo-3", {"nodeName": "node-demo-0"})["metadata"]["uid"]
        self.addCleanup(self.site.call, "DELETE", self.site.kubernetes.path("pods", "demo-3"), {"gracePeriodSeconds": 0})
        self.site.set_status("demo-3", {"waiting": {"reason": "ContainerCreating"}}, phase="Pending")
        self.site.call("POST", self.site.kubernetes.path("events"), {
            "metadata": {"name": "mount"}, "involvedObject": {"kind": "Pod", "name": "demo-3", "namespace": "default", "uid": uid}, "type": "Warning",
            "reason": "FailedAttachVolume", "message": "Multi-Attach error for volume pvc-1"})
        self.expect("status demo", "ContainerCreating", "Multi-Attach error", "describe pvc")

    def test_4_lost_node(self):
        name = self.site.replica()
        self.site.lose_node(name)
        self.addCleanup(self.site.recover, name)
        self.expect_fault(f"node-{name}, which is not ready", remedy="Bring the node back")

    def test_5_crash_of_the_leader(self):
        name = self.site.leader()
        self.site.crash(name)
        self.addCleanup(self.site.recover, name)
        self.expect("status demo", "OOMKilled", "DEGRADED")
        self.assertNotEqual(self.site.leader(), name)
        self.expect("postmortem demo", f"The container of {name} was OOMKilled", self.site.leader(), "previous log of the pod")

    def test_6_service_account_without_rights(self):
        path = f"/apis/{ROLES}/v1/namespaces/default/rolebindings/patroni"
        subjects = self.site.call("GET", path)["subjects"]
        self.site.call("PATCH", path, {"subjects": []}, content_type=MERGE)
        try:
            self.expect("status demo", "NO LEADER", "promotion is overdue", "service account", limit=120)
            self.assertNotIn("will promote", self.run_as("edit", "status", "demo").out)
            self.expect("doctor demo", "Kubernetes refuses its service account", "RoleBinding")
        finally:
            self.site.call("PATCH", path, {"subjects": subjects}, content_type=MERGE)
            self.site.wait_until_healthy()
        self.expect_ok()


@unittest.skipUnless(os.environ.get("LAB_EXTENT") == "full", "only with --full")
class PgoKubernetes(Incidents, LabTestCase):
    layout = operators.PGO


@unittest.skipUnless(os.environ.get("LAB_EXTENT") == "full", "only with --full")
class ZalandoKubernetes(Incidents, LabTestCase):
    """The cluster has moved to ConfigMaps. Its Endpoints are left over."""

    layout = operators.ZALANDO

    @classmethod
    def prepare(cls):
        super().prepare()
        old = "2020-01-01T00:00:00+00:00"
        for name, notes in (("demo", {"leader": "demo-9", "optime": "1", "ttl": "30", "acquireTime": old, "renewTime": old}),
                            ("demo-config", {"config": json.dumps({"pause": True}), "initialize": "7"})):
            cls.site.call("POST", cls.site.kubernetes.path("endpoints"), {"metadata": {"name": name, "labels": cls.site.labels, "annotations": notes}})

    def test_1_service(self):
        """Since version 4, Patroni labels the leader as primary."""
        path = self.site.kubernetes.path("services", "demo")
        self.site.call("POST", self.site.kubernetes.path("services"), {
            "metadata": {"name": "demo", "labels": self.site.labels}, "spec": {"selector": {**self.site.labels, "spilo-role": "master"}, "ports": [{"port": 5432}]}})
        self.expect_fault("routes to no address", "spilo-role=master", remedy="Correct the selector")
        self.site.call("PATCH", path, {"spec": {"selector": {"spilo-role": "replica"}}}, content_type=MERGE)
        self.expect("status demo --check", self.site.addresses[self.site.replica()], "spilo-role=replica", code=1)
        self.site.call("PATCH", path, {"spec": {"selector": {"spilo-role": "primary"}}}, content_type=MERGE)
        self.expect_ok()
