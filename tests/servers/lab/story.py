"""The tests that are the same for Patroni 4.1 on every DCS: discover and status, before, during and after kill -9 of the primary."""

from . import cluster
from .status_checks import (
    assert_healthy,
    assert_kill_was_watched,
    assert_no_response,
    caught_up,
    member_names,
    status_until,
)
from .waiting import wait_until
from .watcher import Watcher


class Story:
    """Three members with the DCS of `make_store`, whose name is `source`. patctl finds them with a `file` and with an `option`."""

    @classmethod
    def prepare(cls):
        cls.store = cls.started(cls.make_store())
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.store))
        cls.file = ["-c", cls.cluster.members[0].config]
        cls.option = [f"--{cls.source}", cls.store.address, "demo"]

    def sources(self):
        return {"file": self.file, "file, scope": [*self.file, "demo"], "option": self.option}

    def test_1_discover(self):
        expected = sorted((member.name, member.rest_port) for member in self.cluster.members)
        for name, source in self.sources().items():
            with self.subTest(name):
                result = self.patctl("discover", *source, "-f", "json")
                self.assert_exit(result, 0)
                self.assertEqual(sorted((row["name"], row["port"]) for row in result.json["members"]), expected)
                self.assertEqual((result.json["source"], result.json["problems"]), (self.source, []))

    def test_2_status(self):
        leader = self.cluster.primary()
        for name, source in self.sources().items():
            with self.subTest(name):
                result = status_until(self.patctl, source, caught_up, "verdict ok and no lag")
                assert_healthy(self, result, leader.name, self.cluster.names)
                self.assertEqual(result.cluster()["lock_holder"], leader.name)

    def test_3_unknown_scope(self):
        unknown = self.patctl("status", *self.file, "nosuch", "-f", "json")
        self.assert_exit(unknown, 5)
        self.assert_kind(unknown, "not_found")

    def test_5_kill(self):
        self.slow()
        before = status_until(self.patctl, self.file, caught_up, "verdict ok and no lag")
        killed = self.cluster.primary()
        assert_healthy(self, before, killed.name, self.cluster.names)
        watcher = Watcher(self.patctl, *self.file)
        self.addCleanup(watcher.stop)
        watcher.wait_current()
        killed.kill()
        during = self.patctl("status", *self.file, "-f", "json")
        self.assert_exit(during, 3)
        self.assertEqual(during.cluster()["lock_holder"], killed.name)
        assert_no_response(self, during, killed.name)
        # Its session expires, with Consul after twice its 10 s. Then a replica is promoted.
        leader = self.cluster.primary()
        wait_until("its member key has expired", lambda: self.store.get(f"/service/demo/members/{killed.name}") is None, 40)
        living = [member.name for member in self.cluster.members if member is not killed]
        after = status_until(
            self.patctl, self.file,
            lambda one: one.cluster()["primary"] == leader.name and all(one.members()[name]["healthy"] for name in living),
            "the new primary and a healthy replica", 90)
        self.assertEqual(after.cluster()["lock_holder"], leader.name)
        self.assertNotEqual(after.members().get(killed.name, {}).get("healthy"), True, f"\n{after}")
        # With ZooKeeper, a watch does not report a member that returns within two seconds: it may only have a new session.
        watcher.wait("the watch reports the expired member key", lambda one: killed.name not in member_names(one.of("cluster")[-1]), 20)
        killed.resume()
        self.cluster.wait_until_healthy()
        back = status_until(self.patctl, self.file, caught_up, "verdict ok and no lag", 90)
        assert_healthy(self, back, leader.name, self.cluster.names)
        assert_kill_was_watched(self, watcher, killed.name, leader.name, self.cluster.names)
