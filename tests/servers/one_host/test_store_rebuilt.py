"""Watches an etcd that is rebuilt with its old cluster ID, as after a restore."""

import signal

from lab.etcd import Etcd
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.watcher import Watcher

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
