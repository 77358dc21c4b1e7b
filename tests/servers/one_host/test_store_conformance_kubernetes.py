"""The conformance suite on Kubernetes, with ConfigMaps and with Endpoints. Needs scripts/lab-install --kubernetes and --full."""

import json
import os
import unittest

import test_store_conformance
from lab.relay import Relay, copy, pieces
from lab.status_checks import member_names
from lab.testcase import LabTestCase
from test_store_conformance import MEMBER


class StallingRelay(Relay):
    """After `stall`, the connections that were open deliver no more responses. New ones work."""

    stalls = 0

    def stall(self):
        self.stalls += 1

    def carry(self, client, server):
        before = self.stalls
        copy(client, pieces(client), server, (data for data in pieces(server) if self.stalls == before))


class InObjects(test_store_conformance.Conformance):
    """Kubernetes has only Patroni's own keys, and their values come from annotations."""

    some = "members/k"

    @classmethod
    def prepare(cls):
        super().prepare()
        cls.patctl.variables["KUBECONFIG"] = str(cls.served.server.kubeconfig)

    def setUp(self):
        super().setUp()
        self.addCleanup(self.served.remove_prefix, self.path)  # Pod names are unique, so the pods of this cluster are removed.

    def test_a_dump_has_every_key_with_its_revision(self):
        self.fill()
        values = {
            "config": {"ttl": 30, "note": "\u00e4 \u2028&=+"},
            "status": {"optime": 67393608, "slots": {"pg2": 67393608}, "retain_slots": ["pg2"]},
            "failover": {"leader": "pg1", "member": "pg2"},
            "sync": {"leader": "pg1", "sync_standby": "pg2", "quorum": 0},
            "history": [[1, 67393608, "no recovery target specified"]],
            "failsafe": {"pg1": "http://127.0.0.1:1/patroni"},
        }
        for name, value in values.items():
            self.put(name, json.dumps(value))
        result, keys = self.dump()
        self.assert_exit(result, 0)
        self.assertEqual(sorted(keys), sorted([*values, "initialize", "leader", "members/pg1", "members/pg2"]))
        self.assertEqual({name: json.loads(keys[name]["value"]) for name in values}, values)
        self.assertEqual([keys[name]["value"] for name in ("initialize", "leader", "members/pg1")], ["7", "pg1", MEMBER])
        self.assertTrue(all(key["revision"] > 0 for key in keys.values()), keys)

    def test_the_next_endpoint_is_used_if_one_is_down(self):
        self.skipTest("a kubeconfig has only one server")

    def test_a_frozen_endpoint_is_detected(self):
        """There is no other endpoint, so the watch waits for it."""
        self.slow()
        self.fill()
        watcher = self.watcher().wait_current()
        with self.served.frozen():
            watcher.wait("the timeout is reported", lambda one: one.of("lost"), 60)
        self.put("config", '{"ttl":31}')
        watcher.wait("the watch continues", lambda one: one.state().get(self.path + "config") == '{"ttl":31}', 60)
        self.assertEqual(watcher.of("gap"), [])

    def test_silent_watches_are_opened_again(self):
        self.slow()
        self.fill()
        with StallingRelay(self.served.server.port) as relay:
            watcher = self.watcher(address=relay.address).wait_current()
            self.put("config", '{"ttl":31}')
            watcher.wait("the watch is open", lambda one: one.state().get(self.path + "config") == '{"ttl":31}')
            relay.stall()
            self.put("config", '{"ttl":32}')
            self.served.server.delete("pods", "pg2")
            watcher.wait("the missed change", lambda one: one.state().get(self.path + "config") == '{"ttl":32}', 60)
            watcher.wait("the missed deletion", lambda one: member_names(one.of("cluster")[-1]) == ["pg1"], 60)
        self.assertNotEqual(watcher.of("lost"), [])
        self.assertEqual(watcher.of("gap"), [])

    def test_a_deleted_pod_removes_its_member(self):
        self.fill()
        watcher = self.watcher().wait_current()
        self.served.server.delete("pods", "pg2")
        watcher.wait("the member is removed", lambda one: member_names(one.of("cluster")[-1]) == ["pg1"])
        self.assertEqual(watcher.of("gap"), [])


@unittest.skipUnless(os.environ.get("LAB_EXTENT") == "full", "only with --full")
class ConformanceKubernetes(InObjects, LabTestCase):
    store = "kubernetes"


@unittest.skipUnless(os.environ.get("LAB_EXTENT") == "full", "only with --full")
class ConformanceKubernetesEndpoints(InObjects, LabTestCase):
    store = "kubernetes endpoints"
