"""Watches an etcd of three nodes that are killed, frozen and disconnected. No change may be lost or invented."""

import json
import signal
import time

from lab import http_client
from lab.cutting_proxy import CuttingProxy
from lab.etcd import Etcd, code
from lab.etcd_cluster import EtcdCluster
from lab.testcase import LabTestCase
from lab.waiting import wait_until
from lab.watcher import Watcher
from lab.writer import Writer


def put_v3(url, key, value):
    status, text = http_client.request("POST", url + "/v3/kv/put", json.dumps({"key": code(key), "value": code(value)}), timeout=10)
    if status != 200:
        raise OSError(f"{status} {text}")


class EtcdThreeNodes(LabTestCase):
    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(EtcdCluster(cls.workspace))

    def setUp(self):
        self.slow()
        self.scope = f"t{time.monotonic_ns()}"
        self.key = f"/service/{self.scope}/leader"
        wait_until("all are healthy", lambda: all(node.is_healthy() for node in self.etcd.nodes), 60)

    def kill(self, node):
        """Kills a node until the end of the test or its restart."""
        node.kill()
        self.addCleanup(self.etcd.run_again, node)

    def put(self, node, value):
        """Repeats the write until it is acknowledged, because an election takes a while."""
        wait_until(f"{value} is written", lambda: put_v3(node.url, self.key, value) is None, 60, 0.2)

    def watch(self, first):
        watcher = Watcher(self.patctl, "--etcd3", self.etcd.addresses(first), self.scope, "--raw")
        self.addCleanup(watcher.stop)
        return watcher.wait_current()

    def only(self, *nodes):
        """Returns arguments for a source that does not search for further nodes."""
        return "-c", self.workspace.write(f"{time.monotonic_ns()}.yml", f"etcd3: {{hosts: {[node.address for node in nodes]}, use_proxies: true}}\n")

    def assert_complete(self, watcher, writer):
        reported = [int(value) for key, value in watcher.changes() if key == self.key]
        self.assertEqual(watcher.of("gap"), [])
        self.assertEqual(len(reported), len(set(reported)), "none twice")
        # A write that was not acknowledged can arrive later: a frozen leader executes it when it continues.
        in_order = [value for value in reported if value in set(writer.written)]
        self.assertEqual(in_order, sorted(in_order), "in order")
        self.assertEqual(sorted(set(writer.written) - set(reported)), [], "none lost")

    def write_during(self, first, writes_to, disturbance):
        watcher = self.watch(first)
        with Writer(lambda value: put_v3(self.etcd.nodes[writes_to].url, self.key, value)) as writer:
            wait_until("writes", lambda: len(writer.written) > 20, 20)
            disturbance(watcher)
            written_before = len(writer.written)
            wait_until("writes continue", lambda: len(writer.written) > written_before + 20, 40)
        self.put(self.etcd.nodes[writes_to], "1000000")
        writer.written.append(1000000)
        watcher.wait("the last write", lambda one: one.changes()[-1] == (self.key, "1000000"), 60)
        self.assert_complete(watcher, writer)
        return watcher

    def test_the_only_given_node_is_killed(self):
        """etcd has reported the other nodes, so a running program continues, and so does the next one."""
        first, second, _ = self.etcd.nodes
        member = {"api_url": "http://127.0.0.1:1/patroni", "conn_url": "postgres://127.0.0.1:2/postgres", "role": "replica", "state": "running"}
        put_v3(second.url, f"/service/{self.scope}/members/a", json.dumps(member))
        watcher = Watcher(self.patctl, "--etcd3", first.address, self.scope, "--raw")
        self.addCleanup(watcher.stop)
        watcher.wait_current()
        status = ["status", "--etcd3", first.address, self.scope, "-f", "json"]

        def has_saved_the_nodes():
            """The member refuses connections immediately, and `status` does not wait for the list of nodes. So one call may not be enough."""
            self.patctl(*status)
            return any(second.address in file.read_text() for file in self.patctl.folder.glob(".cache/patctl/*.json"))
        wait_until("patctl has saved the other nodes", has_saved_the_nodes, 10)
        self.kill(first)
        put_v3(second.url, self.key, "a")
        watcher.wait("another node reports the change", lambda one: one.changes()[-1:] == [(self.key, "a")], 20)
        found = json.loads(self.patctl(*status).out)
        self.assertEqual([found["problems"], found["clusters"][0]["lock_holder"]], [[], "a"])

    def test_a_killed_node(self):
        node = self.etcd.nodes[0]

        def kill(watcher):
            self.kill(node)
            watcher.wait("another node serves", lambda one: len(one.of("connected")) == 2, 20)
        self.write_during(0, 1, kill)

    def test_a_frozen_node(self):
        node = self.etcd.nodes[1]

        def freeze(watcher):
            node.signal(signal.SIGSTOP)
            try:
                watcher.wait("another node serves", lambda one: len(one.of("connected")) == 2, 40)
            finally:
                node.signal(signal.SIGCONT)
        self.write_during(1, 2, freeze)

    def test_a_lagging_node_causes_no_step_back(self):
        """The node returns with old data, is the only one that responds, and catches up."""
        late, other = self.etcd.nodes[2], self.etcd.nodes[0]
        watcher = Watcher(self.patctl, *self.only(other, late), self.scope, "--raw")
        self.addCleanup(watcher.stop)
        watcher.wait_current()
        self.kill(late)
        for count in range(300):
            self.put(other, str(count))
        watcher.wait("all of them", lambda one: one.changes()[-1:] == [(self.key, "299")], 60)
        self.etcd.run_again(late)
        self.kill(other)
        watcher.wait("the late one serves", lambda one: one.of("connected")[-1]["endpoint"] == late.url, 60)
        self.put(late, "300")
        watcher.wait("the watch continues", lambda one: one.changes()[-1] == (self.key, "300"), 30)
        reported = [int(value) for _, value in watcher.changes()]
        self.assertEqual(reported, sorted(reported), "no step back")
        self.assertEqual(sorted(set(reported)), list(range(301)))
        self.assertEqual(watcher.of("gap"), [])

    def test_a_lost_quorum_is_reported(self):
        watcher = self.watch(0)
        self.put(self.etcd.nodes[0], "1")
        for node in self.etcd.nodes[1:]:
            self.kill(node)
        watcher.wait("the lost quorum is reported", lambda one: any("no leader" in event["error"]["message"] for event in one.of("lost")), 30)
        reported = len(watcher.of("connected"))
        for node in self.etcd.nodes[1:]:
            self.etcd.run_again(node)
        watcher.wait("a node serves again", lambda one: len(one.of("connected")) > reported, 60)
        self.put(self.etcd.nodes[0], "2")
        watcher.wait("the watch continues", lambda one: one.changes()[-1] == (self.key, "2"), 30)
        self.assertEqual(watcher.of("gap"), [])

    def test_endpoints_of_two_clusters_are_not_mixed(self):
        other = Etcd(self.workspace)
        self.addCleanup(other.stop)
        other.start()
        put_v3(other.url, self.key, "of another etcd")
        node = self.etcd.nodes[0]
        watcher = Watcher(self.patctl, "--etcd3", f"{node.address},{other.address},{self.etcd.nodes[1].address}", self.scope, "--raw")
        self.addCleanup(watcher.stop)
        watcher.wait_current()
        without_third = Watcher(self.patctl, *self.only(node, other), self.scope, "--raw")
        self.addCleanup(without_third.stop)
        without_third.wait_current()
        self.kill(node)
        watcher.wait("the third one serves", lambda one: one.of("connected")[-1]["endpoint"] == self.etcd.nodes[1].url, 30)
        self.assertTrue(any("another DCS" in event["error"]["message"] for event in watcher.of("lost")))
        self.assertEqual(watcher.changes(), [])
        time.sleep(5)  # It must be rejected at every retry.
        self.etcd.run_again(node)
        self.put(self.etcd.nodes[1], "from the right etcd")
        without_third.wait("the watch continues", lambda one: one.changes() == [(self.key, "from the right etcd")], 60)
        self.assertEqual({event["endpoint"] for event in without_third.of("connected")}, {node.url})


class EtcdFarBehind(LabTestCase):
    """While a watch catches up, etcd sends 1,000 revisions per message. The header of the first message has its newest revision."""

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))

    def test_a_disconnect_during_catch_up_loses_nothing(self):
        key = "/service/late/leader"
        put_v3(self.etcd.url, key, "0")
        with CuttingProxy(self.etcd.port) as proxy:
            source = self.workspace.write("patroni.yml", f"etcd3: {{host: {proxy.address}, use_proxies: true}}\n")
            watcher = Watcher(self.patctl, "-c", source, "late", "--raw")
            self.addCleanup(watcher.stop)
            watcher.wait_current()
            proxy.shut()
            for count in range(1, 3501):
                put_v3(self.etcd.url, key, str(count))
            proxy.most_bytes = 200000  # An event has about 150 bytes, so the connection ends in the second message.
            proxy.reopen()
            watcher.wait("the last change", lambda one: one.changes()[-1] == (key, "3500"), 60)
            self.assertGreater(proxy.cuts, 0)
        self.assertEqual([value for _, value in watcher.changes()], [str(count) for count in range(3501)])
        self.assertEqual(watcher.of("gap"), [])
