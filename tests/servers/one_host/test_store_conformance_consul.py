"""The conformance suite on Consul, and what is specific to Consul: new sessions, restored snapshots, indexes that start over."""

import json
import time

import test_store_conformance
from lab.testcase import LabTestCase
from test_store_conformance import MEMBER


class ConformanceConsul(test_store_conformance.Conformance, LabTestCase):
    store = "consul"

    def test_new_sessions_of_members_do_not_change_the_leader(self):
        """After a change of the ttl, Patroni's members delete their keys and create them again within 4 ms.

        A key that is missing for 50 ms is reported. On a busy machine the test itself can be that slow, so it counts those cases.
        """
        self.fill()
        watcher = self.watcher().wait_current()
        slow = 0
        for count in range(20):
            for name, value in (("leader", "pg1"), ("members/pg1", MEMBER)):
                begin = time.monotonic()
                self.served.remove(self.path + name)
                self.put(name, value)
                slow += time.monotonic() - begin > 0.04
            status = json.dumps({"optime": count + 1})
            self.put("status", status)
            watcher.wait("the status", lambda one, status=status: (self.path + "status", status) in one.changes())
        lost = [event for event in watcher.of("cluster")
                if event["cluster"]["leader"] != "pg1" or len(event["cluster"]["members"]) != 2]
        self.assertLessEqual(len(lost), slow)
        self.assertLess(slow, 20, "this machine is too busy for this test")
        self.assertEqual(watcher.of("gap"), [])

    def test_a_restored_snapshot_is_reported_as_a_gap(self):
        self.fill()
        saved = self.served.server.snapshot()
        watcher = self.watcher(self.scope, "--raw").wait_current()
        self.put("leader", "pg2")
        self.served.remove(self.path + "members/pg2")
        watcher.wait("both changes are reported", lambda one: one.changes()[-1] == (self.path + "members/pg2", None))
        time.sleep(0.3)  # The next query must be blocking. Otherwise Consul reports the restored data only after 10 s.
        self.served.server.restore(saved)
        watcher.wait("the restored member is reported", lambda one: one.state().get(self.path + "members/pg2") == MEMBER, 30)
        self.assertEqual((watcher.state()[self.path + "leader"], len(watcher.of("gap"))), ("pg1", 1))
        self.put("leader", "pg3")
        watcher.wait("the watch continues", lambda one: one.changes()[-1] == (self.path + "leader", "pg3"))

    def test_a_reset_index_is_reported_as_a_gap(self):
        """The agent restarts without data, and its index is low again."""
        self.fill()
        for count in range(100):
            self.put("leader", f"pg{count}")
        watcher = self.watcher().wait_current()
        self.served.server.stop()
        self.served.server.start()
        watcher.wait("the cluster is removed", lambda one: one.of("cluster")[-1]["cluster"] is None, 60)
        self.fill()
        watcher.wait("the cluster exists again", lambda one: (one.of("cluster")[-1]["cluster"] or {}).get("leader") == "pg1")
        self.assertEqual(len(watcher.of("gap")), 1)
