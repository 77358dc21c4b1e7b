"""Patroni 4.1 on Kubernetes, with ConfigMaps and with Endpoints: leader, a watched switchover, edit-config, users without permission, kill -9."""

import itertools
import json
import os
import signal
import unittest

import test_changes
from lab import cluster
from lab.kubernetes import Kubernetes
from lab.status_checks import (
    assert_healthy,
    assert_no_response,
    caught_up,
    status_until,
)
from lab.watcher import Watcher


@unittest.skipUnless(os.environ.get("LAB_EXTENT") == "full", "only with --full")
class StoryKubernetes(test_changes.Changes):
    """Patroni runs outside of the pods whose objects it updates."""

    uses_endpoints = False

    @classmethod
    def prepare(cls):
        cls.kubernetes = cls.started(Kubernetes(cls.workspace, "postgres", cls.uses_endpoints))
        cls.patctl.variables["KUBECONFIG"] = str(cls.kubernetes.kubeconfig)
        for name in ("node1", "node2", "node3"):
            cls.kubernetes.make_pod(name)
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.kubernetes))
        cls.file = ["-c", cls.cluster.members[0].config]
        cls.reader = [*cls.kubernetes.source("reader"), "demo"]
        cls.login = cls.login_of_members()

    def watcher(self):
        watcher = Watcher(self.patctl, *self.reader)
        self.addCleanup(watcher.stop)
        return watcher.wait_current()

    def assert_watched(self, watcher, old, new):
        """The watch must report the leader change, keep all members, and miss no event."""
        watcher.wait("the new leader", lambda one: one.of("cluster")[-1]["cluster"]["leader"] == new.name, 30)
        reported = [event["cluster"] for event in watcher.of("cluster")]
        leaders = [name for name, _ in itertools.groupby(one["leader"] for one in reported)]
        self.assertIn(leaders, ([old.name, None, new.name], [old.name, new.name]))
        self.assertEqual({len(one["members"]) for one in reported}, {3})
        self.assertEqual((watcher.of("gap"), watcher.of("lost")), ([], []))
        self.assertEqual(watcher.stop(), (0, ""))

    def test_1_status(self):
        leader = self.cluster.primary()
        for name, source in {"file": self.file, "file, scope": [*self.file, "demo"], "reader": self.reader}.items():
            with self.subTest(name):
                result = status_until(self.patctl, source, caught_up, "verdict ok and no lag")
                assert_healthy(self, result, leader.name, self.cluster.names)
                self.assertEqual(result.cluster()["lock_holder"], leader.name)

    def test_2_user_without_permission(self):
        self.kubernetes.tokens["unknown"] = "unknown-s3cret"
        self.kubernetes.add_context("unknown", "unknown")
        for user, message in {"no-pods": "list pods", "no-rights": "list endpoints", "unknown": "Log in again"}.items():
            with self.subTest(user):
                result = self.patctl("status", *self.kubernetes.source(user), "demo", "-f", "json")
                self.assert_exit(result, 5)
                self.assert_kind(result, "unauthorized")
                self.assertIn(message, result.out + result.err)
        self.assert_kind(self.patctl("status", *self.file, "nosuch", "-f", "json"), "not_found")

    def test_2_no_secret_in_a_trace(self):
        result = self.patctl("status", *self.file, "-vv")
        self.assert_exit(result, 0)
        self.assertIn("trace:", result.err)
        self.assertNotIn("s3cret", result.out + result.err)

    def test_3_a_watched_switchover(self):
        watcher = self.watcher()
        leader, candidate = self.cluster.primary(), self.cluster.replicas()[0]
        self.assert_outcome(self.change("switchover", *self.file, "--candidate", candidate.name, "--yes"), "done")
        self.assertTrue(candidate.is_primary())
        self.assert_watched(watcher, leader, candidate)
        self.cluster.wait_until_healthy()

    def test_4_a_drained_node_has_no_leader(self):
        leader = self.cluster.primary().name
        result = self.patctl("drain", f"host-of-{leader}", *self.file, "--yes", "-f", "pretty", *self.login, limit=60)
        self.assert_exit(result, 0)
        self.assertIn(f"host-of-{leader} no longer hosts a leader", result.out)
        self.assertNotEqual(self.cluster.primary().name, leader)
        self.cluster.wait_until_healthy()

    def test_4_edit_config(self):
        self.assert_outcome(self.change("edit-config", *self.file, "ttl=21", "--yes"), "done")
        kept = self.kubernetes.get("endpoints" if self.uses_endpoints else "configmaps", "demo-config")["metadata"]["annotations"]
        self.assertEqual(json.loads(kept["config"])["ttl"], 21)

    def test_5_kill(self):
        killed = self.cluster.primary()
        before = status_until(self.patctl, self.file, caught_up, "verdict ok and no lag")
        assert_healthy(self, before, killed.name, self.cluster.names)
        watcher = self.watcher()
        killed.kill()
        during = self.patctl("status", *self.file, "-f", "json")
        self.show("during", during)
        self.assert_exit(during, 3)
        self.assertEqual(during.cluster()["lock_holder"], killed.name)
        assert_no_response(self, during, killed.name)
        # The leader's name does not expire: after the ttl, a replica replaces it with its own.
        leader = self.cluster.primary()
        living = [name for name in self.cluster.names if name != killed.name]
        after = status_until(
            self.patctl, self.file,
            lambda one: one.cluster()["primary"] == leader.name and all(one.members()[name]["healthy"] for name in living),
            "the new primary and a healthy replica", 90)
        self.show("after", after)
        self.assertEqual(after.cluster()["lock_holder"], leader.name)
        assert_no_response(self, after, killed.name)  # Its pod still exists and reports a running member.
        self.assert_watched(watcher, killed, leader)
        killed.resume()
        self.cluster.wait_until_healthy()
        back = status_until(self.patctl, self.file, caught_up, "verdict ok and no lag", 90)
        assert_healthy(self, back, leader.name, self.cluster.names)

    def test_6_lock_expires_without_a_successor(self):
        """Sessions must end when the lock expires, although no member removes or takes it."""
        leader = self.cluster.primary()
        with Watcher(self.patctl, *self.reader, command=["follow"]) as follower:
            follower.wait("a primary", lambda one: any(event["cluster"] and event["cluster"]["writable"] for event in one.events))
            for member in self.cluster.members:
                member.signal(signal.SIGSTOP)
                self.addCleanup(member.signal, signal.SIGCONT)
            cut = follower.wait("the end of the sessions", lambda one: one.of("cut"), 90)
        self.assertEqual([event["member"] for event in cut], [leader.name])
        self.assertEqual((follower.of("lock_moved"), follower.of("store_lost")), ([], []))


class StoryKubernetesEndpoints(StoryKubernetes):
    uses_endpoints = True
