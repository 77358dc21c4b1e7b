"""Watches a DCS that is rebuilt: an etcd with its old cluster ID, as after a restore, and a ZooKeeper."""

import shutil
import signal

from lab.etcd import Etcd
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.watcher import Watcher
from lab.zookeeper import Zookeeper

LEADER, STATUS = "/service/demo/leader", "/service/demo/status"


class RebuiltEtcd(LabTestCase):
    @classmethod
    def prepare(cls):
        peer = f"http://127.0.0.1:{free_port()}"  # The cluster ID follows from it.
        cls.etcd = cls.started(Etcd(cls.workspace, options=("--initial-advertise-peer-urls", peer, "--initial-cluster", f"lab={peer}")))

    def test_a_watch_notices_another_history_with_a_higher_revision(self):
        self.etcd.control("put", LEADER, "pg1")
        with Watcher(self.patctl, "--etcd3", self.etcd.address, "demo", "--raw") as watcher:
            watcher.wait_current()
            watcher.process.send_signal(signal.SIGSTOP)
            try:
                self.etcd.stop()
                self.etcd.start()
                self.etcd.control("put", LEADER, "pg2")
                self.etcd.control("put", STATUS, "{}")
            finally:
                watcher.process.send_signal(signal.SIGCONT)
            watcher.wait("the new keys", lambda one: one.state() == {LEADER: "pg2", STATUS: "{}"})
            self.assertEqual(len(watcher.of("gap")), 1)


class RebuiltZookeeper(LabTestCase):
    def test_a_watch_returns_although_it_has_seen_a_higher_zxid(self):
        zookeeper = self.started(Zookeeper(self.workspace))
        for _ in range(100):
            zookeeper.put(LEADER, "pg1")
        with Watcher(self.patctl, "--zookeeper", zookeeper.address, "demo", "--raw") as watcher:
            watcher.wait_current()
            zookeeper.stop()
            shutil.rmtree(zookeeper.servers[0].data / "version-2")
            zookeeper.start()
            zookeeper.put(LEADER, "pg2")
            watcher.wait("the new keys", lambda one: one.state() == {LEADER: "pg2"}, 60)
