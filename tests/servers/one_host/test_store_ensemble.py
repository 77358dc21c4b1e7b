"""Three servers of ZooKeeper 3.8. Runs the conformance suite on one of them (with --full), and a watch while servers are killed, lag behind or lose
their quorum.
"""

import os
import time
import unittest

import test_store_conformance
from lab.testcase import LabTestCase
from lab.waiting import wait_until
from lab.watcher import Watcher
from lab.writer import Writer
from lab.zookeeper import Zookeeper, client_library

LEADER = "/service/demo/leader"


@unittest.skipUnless(os.environ.get("LAB_EXTENT") == "full", "only with --full")
class ConformanceEnsemble(test_store_conformance.Conformance, LabTestCase):
    store = "zookeeper ensemble"


class EnsembleUnderAWatch(LabTestCase):
    @classmethod
    def prepare(cls):
        cls.zookeeper = cls.started(Zookeeper(cls.workspace, 3, flags=["-Dreadonlymode.enabled=true"]))
        cls.zookeeper.put("/service/demo/initialize", "7")

    def setUp(self):
        self.slow()
        self.all_serve()
        self.zookeeper.put(LEADER, "0")

    def all_serve(self):
        def modes():
            return sorted(str(server.mode()) for server in self.zookeeper.servers) == ["follower", "follower", "leader"]
        wait_until("three servers serve", modes, 90, 0.2)

    def watch(self, address=None):
        watcher = Watcher(self.patctl, "--zookeeper", address or self.zookeeper.address, "demo", "--raw")
        self.addCleanup(watcher.stop)
        return watcher.wait_current()

    def connected(self, watcher):
        """Returns the server of the watch's connection."""
        endpoint = watcher.of("connected")[-1]["endpoint"]
        return next(server for server in self.zookeeper.servers if endpoint.endswith(server.address))

    def kill_while_it_writes(self, choose):
        watcher, kazoo = self.watch(), client_library()
        failures = (kazoo.exceptions.KazooException, kazoo.handlers.threading.KazooTimeoutError)
        with Writer(lambda value: self.zookeeper.client.set(LEADER, value.encode()), failures) as writer:
            wait_until("writes", lambda: len(writer.written) > 20, 30)
            server = choose(watcher)
            server.kill()
            self.addCleanup(server.start_again)
            written_before = len(writer.written)
            wait_until("writes continue", lambda: len(writer.written) > written_before + 20, 60)
        self.set("1000000")
        watcher.wait("the last write", lambda one: one.state().get(LEADER) == "1000000", 60)
        reported = [int(value) for key, value in watcher.changes() if key == LEADER]
        self.assertEqual(reported, sorted(set(reported)), "in order, none twice")
        return watcher, server

    def test_the_connected_server_is_killed(self):
        watcher, server = self.kill_while_it_writes(self.connected)
        self.assertNotEqual(self.connected(watcher), server)
        self.assertGreaterEqual(len(watcher.of("lost")), 1)

    def test_the_leader_is_killed(self):
        self.kill_while_it_writes(lambda watcher: wait_until("a leader", self.zookeeper.leader, 30))

    def test_an_unconnected_follower_is_killed(self):
        def other(watcher):
            serves = self.connected(watcher)
            return next(one for one in self.zookeeper.servers if one is not serves and one.mode() == "follower")
        watcher, _ = self.kill_while_it_writes(other)
        self.assertEqual(watcher.of("gap"), [])

    def test_a_read_only_server_is_rejected(self):
        left = self.zookeeper.servers[0]
        for server in self.zookeeper.servers[1:]:
            server.kill()
            self.addCleanup(server.start_again)
        wait_until("the server is read-only", lambda: left.mode() == "read-only", 60, 0.2)
        result = self.patctl("dcs", "dump", "--zookeeper", left.address, "demo", "--timeout", "3")
        self.assert_exit(result, 5)
        self.assertNotIn(LEADER, result.out)

    def test_a_lagging_server_is_rejected(self):
        """A server of another ensemble has a lower zxid, like a server that lags behind, and other keys."""
        self.long()
        other = Zookeeper(self.workspace, name="other")
        self.addCleanup(other.stop)
        other.start()
        other.put(LEADER, "of another ensemble")
        first = self.zookeeper.servers[0]
        watcher = self.watch(f"{first.address},{other.address}")
        with first.frozen():
            watcher.wait("the loss is reported", lambda one: one.of("lost"), 60)
            time.sleep(8)  # The session has expired as well. The other server must not get a new one.
        self.set("back")
        watcher.wait("the watch continues", lambda one: one.state().get(LEADER) == "back", 60)
        self.assertNotIn((LEADER, "of another ensemble"), watcher.changes())
        self.assertEqual({event["endpoint"] for event in watcher.of("connected")}, {watcher.of("connected")[0]["endpoint"]})

    # ---- reads

    def dump(self, seconds):
        return self.patctl("dcs", "dump", "--zookeeper", self.zookeeper.address, "demo", "--timeout", seconds)

    def set(self, value):
        self.zookeeper.client.retry(self.zookeeper.client.set, LEADER, value.encode())

    def seen(self, watcher, value):
        watcher.wait(f"leader = {value} is reported", lambda one: one.state().get(LEADER) == value, 60)

    def test_each_server_is_killed_in_turn(self):
        self.long()
        watcher = self.watch()
        for number, server in enumerate(self.zookeeper.servers):
            server.kill()
            self.addCleanup(server.start_again)
            self.set(f"killed {number}")
            self.seen(watcher, f"killed {number}")
            result = self.dump(5)
            self.assert_exit(result, 0)
            self.assertIn(f"killed {number}", result.out)
            server.start_again()
            self.all_serve()
        self.assertGreaterEqual(len(watcher.of("lost")), 1)

    def test_a_frozen_leader_is_replaced(self):
        leader, watcher = self.zookeeper.leader(), self.watch()
        with leader.frozen():
            self.set("while one is frozen")
            self.seen(watcher, "while one is frozen")
            result = self.dump(6)
            self.assert_exit(result, 0)
            self.assertIn("while one is frozen", result.out)
        self.set("afterwards")
        self.seen(watcher, "afterwards")

    def test_a_read_without_a_quorum_fails(self):
        for server in self.zookeeper.servers[1:]:
            server.kill()
            self.addCleanup(server.start_again)
        result = self.dump(4)
        self.assert_exit(result, 5)
        for server in self.zookeeper.servers[1:]:
            server.start_again()
        self.all_serve()
        self.assert_exit(self.dump(4), 0)
