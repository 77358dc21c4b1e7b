"""Pods whose addresses are unreachable from this host, as from a laptop: the published state, and access through the API server."""

import os
import signal
import unittest

from lab import cluster
from lab.kubernetes import Kubernetes
from lab.network import Network, PortForward
from lab.status_checks import assert_healthy, caught_up, status_until
from lab.testcase import LabTestCase

THROUGH = "--through-api-server"


@unittest.skipUnless(os.environ.get("LAB_EXTENT") == "full", "only with --full")
class PodsKubernetes(LabTestCase):
    @classmethod
    def prepare(cls):
        addresses = [f"192.0.2.{number}" for number in (1, 2, 3)]
        cls.network = cls.started(Network(addresses))
        with cls.network:
            cls.kubernetes = cls.started(Kubernetes(cls.workspace))
            made = cluster.modern_cluster(cls.workspace, cls.kubernetes)
            for member, address in zip(made.members, addresses):
                cls.kubernetes.make_pod(member.name)
                member.rest_address = f"{address}:{member.rest_port}"
                member.postgres_address = f"{address}:{member.postgres_port}"
                member.wants_password = member.name != "node1"
            cls.cluster = cls.started_cluster(made)
        forward = PortForward(cls.network, cls.kubernetes.port)
        cls.addClassCleanup(forward.stop)
        for user in ("reader", "remote"):
            cls.kubernetes.add_context(user, user, forward.address)
        cls.patctl.variables["KUBECONFIG"] = str(cls.kubernetes.kubeconfig)

    def source(self, user="remote"):
        return self.kubernetes.source(user)

    def leader(self):
        with self.network:
            return self.cluster.primary()

    def replica(self):
        return next(member for member in self.cluster.members if member is not self.leader())

    def test_1_without_access_to_the_pods(self):
        result = self.patctl("status", *self.source("reader"), "-f", "pretty")
        self.show("status", result)
        self.assert_exit(result, 0)
        first, *rows = result.out.splitlines()
        self.assertIn(f"primary {self.leader().name} holds its lock (not queried)", first, result)
        self.assertEqual(sum(row.lstrip("!* ").startswith("node") and " Kubernetes" in row for row in rows), 3, result)
        self.assertIn("Not checked", result.out)

    def test_1_status_through_the_api_server(self):
        result = status_until(self.patctl, [*self.source(), THROUGH], caught_up, "verdict ok and no lag")
        assert_healthy(self, result, self.leader().name, self.cluster.names)

    def test_1_the_api_server_is_used_automatically(self):
        status_until(self.patctl, self.source(), caught_up, "verdict ok and no lag")

    def test_2_user_without_permission(self):
        result = self.patctl("status", *self.source("reader"), THROUGH, "-f", "pretty")
        self.assert_exit(result, 0)
        self.assertIn("not allowed to get pods/proxy", result.out)

    def test_2_doctor(self):
        result = self.patctl("doctor", *self.source(), "demo", THROUGH)
        self.show("doctor", result)
        self.assert_exit(result, 0)

    def test_3_change_without_a_password(self):
        result = self.patctl("reload", *self.source(), "demo", "node1", THROUGH, "--yes")
        self.assert_exit(result, 0)

    def test_3_other_commands_use_the_api_server_automatically(self):
        for command in (["explain", "demo"], ["reload", "demo", "node1", "--yes"], ["switchover", "demo", "--dry-run"]):
            result = self.patctl(*command, *self.source(), "-f", "pretty")
            self.assert_exit(result, 0)
            self.assertNotIn("not responding", result.out + result.err)

    def test_3_a_user_without_write_access_gets_kubectl_exec(self):
        """No container runs here, so a script records the call of kubectl."""
        folder = self.workspace.folder("kubectl")
        (folder / "kubectl").write_text('#!/bin/sh\necho "$@" > "$0.arguments"\necho "Error from server (Forbidden): pods/exec"\nexit 1\n')
        (folder / "kubectl").chmod(0o755)
        environment = {"PATH": f"{folder}:{os.environ['PATH']}"}
        result = self.patctl("failover", *self.source("reader"), "demo", "--candidate", self.replica().name, "--yes", environment=environment)
        self.assertIn("not allowed to create pods/exec", result.out + result.err, result)
        self.assertIn("-- patronictl failover demo", (folder / "kubectl.arguments").read_text())

    def test_3_a_wrong_name_gets_a_hint(self):
        result = self.patctl("restart", *self.source(), "node1", "--dry-run", "-f", "pretty")
        self.assertIn('"node1" is a member of the cluster "demo"', result.out + result.err)

    def test_3_rejected_change_that_needs_a_password(self):
        result = self.patctl("reload", *self.source(), "demo", "node2", THROUGH, "--yes")
        self.assert_exit(result, 1)
        self.assertIn("API server removes", result.out + result.err)
        refused = self.patctl("reload", *self.source(), "demo", "node2", THROUGH, "--yes", "--api-user", "admin")
        self.assert_exit(refused, 2)

    def test_4_a_member_that_is_down(self):
        down = self.replica()
        down.kill()
        result = self.patctl("status", *self.source(), THROUGH, "-f", "json")
        self.assert_exit(result, 3)
        self.assertEqual(result.members()[down.name]["error"]["kind"], "unreachable", result)
        self.assertEqual(result.cluster()["primary"], self.leader().name)
        with self.network:
            down.resume()

    def test_5_a_leader_with_a_hung_patroni(self):
        """Its pod reports the leader role indefinitely, and the API server cannot show whether its PostgreSQL is running."""
        with self.network:
            self.cluster.wait_until_healthy()
        hung = self.leader()
        hung.signal(signal.SIGSTOP)
        try:
            result = status_until(self.patctl, [*self.source(), THROUGH], lambda one: one.cluster()["primary"] not in (None, hung.name), "a new leader")
            self.assert_problem(result, "former_leader_unseen", hung.name)
        finally:
            hung.signal(signal.SIGCONT)
