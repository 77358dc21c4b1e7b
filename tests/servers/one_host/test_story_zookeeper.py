"""Patroni 4.1 on ZooKeeper: discover and status with Patroni's configuration file, before, during and after kill -9 of the primary."""

from lab.story import Story
from lab.testcase import LabTestCase
from lab.watcher import Watcher
from lab.zookeeper import Zookeeper

LOGIN = "patroni:zk-pass"


class StoryZookeeper(Story, LabTestCase):
    """An ensemble of three servers. Patroni uses `auth_data`."""

    source = "zookeeper"

    @classmethod
    def make_store(cls):
        store = Zookeeper(cls.workspace, 3)
        store.login = LOGIN
        return store

    def test_3_no_secret_in_a_trace(self):
        result = self.patctl("status", *self.file, "-vv")
        self.assert_exit(result, 0)
        self.assertIn("multiRead", result.err)
        self.assertNotIn("zk-pass", result.out + result.err)

    def test_4_a_switchover_restarts_a_session_and_loses_no_member(self):
        leader = self.cluster.primary()
        candidate = self.cluster.replicas()[0]
        watcher = Watcher(self.patctl, *self.file)
        self.addCleanup(watcher.stop)
        watcher.wait_current()
        status, text = leader.request("POST", "/switchover", f'{{"leader": "{leader.name}", "candidate": "{candidate.name}"}}')
        self.assertEqual(status, 200, text)
        watcher.wait("the new leader", lambda one: one.of("cluster")[-1]["cluster"]["leader"] == candidate.name, 60)
        self.cluster.wait_until_healthy()
        counts = {len(event["cluster"]["members"]) for event in watcher.of("cluster") if event["cluster"]}
        self.assertEqual(counts, {3}, "the old leader's key goes and comes back within two seconds")
        self.assertEqual(watcher.of("gap"), [])
