"""The procedures of docs/operations/two-sites.md, on a cluster and its standby cluster."""

import json

from lab.cluster import Cluster
from lab.etcd import Etcd
from lab.member import ModernMember
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.waiting import wait_until


class TwoSites(LabTestCase):
    """The tests run in the order of their names. Each site has one member."""

    @classmethod
    def prepare(cls):
        etcd = cls.started(Etcd(cls.workspace))
        cls.dcs = f"etcd3://{etcd.address}"
        cls.east = ModernMember(cls.workspace, "east", "east1", etcd)
        cls.started_cluster(Cluster(cls.workspace, [cls.east]))
        upstream = f"    standby_cluster:\n      host: 127.0.0.1\n      port: {cls.east.postgres_port}"
        cls.west = ModernMember(cls.workspace, "west", "west1", etcd, dcs_extra=upstream)
        cls.addClassCleanup(cls.west.kill)
        cls.west.start()
        cls.wait_for_stream(cls.west)
        cls.east.sql("CREATE TABLE orders (id int)")

    @staticmethod
    def wait_for_stream(site):
        def streams():
            return site.status().get("replication_state") == "streaming" and site.get("/standby-leader")[0] == 200
        wait_until(f"{site.name} streams", streams, 120)

    def follow(self, site, port):
        site.request("PATCH", "/config", json.dumps({"standby_cluster": {"port": port}}))

    def cut_off(self, site):
        self.follow(site, free_port())
        wait_until(f"{site.name} has no stream", lambda: site.sql("SELECT count(*) FROM pg_stat_wal_receiver") == "0", 60)

    def change(self, command, site, *options, source=None):
        result = self.patctl(command, source or self.dcs, site.scope, "--yes", "-f", "json", *self.login_of_members(), *options, limit=120)
        self.show(command, result)
        return result

    def demote(self, site, upstream, *options):
        return self.change("demote-cluster", site, "--host", "127.0.0.1", "--port", str(upstream.postgres_port), *options)

    def assert_refused(self, result, reason):
        self.assert_exit(result, 1)
        self.assertIn(reason, result.out)

    def test_1_nothing_is_promoted_beside_a_primary(self):
        self.assert_refused(self.change("promote-cluster", self.west), "still accepts writes")
        self.assert_refused(self.change("promote-cluster", self.west, "--partner", self.east.api_url, source=self.west.api_url), "still accepts writes")
        self.assert_refused(self.demote(self.east, self.east), "of this cluster")

    def test_2_a_move_over_a_cut_link_is_refused(self):
        self.cut_off(self.west)
        self.east.sql("INSERT INTO orders VALUES (1)")
        self.assert_refused(self.demote(self.east, self.west), "lacks")
        self.assert_exit(self.demote(self.east, self.west, "--anyway"), 0)
        self.assert_refused(self.change("promote-cluster", self.west), "lacks")

    def test_3_after_the_repair_the_move_loses_nothing(self):
        self.follow(self.west, self.east.postgres_port)
        self.wait_for_stream(self.west)
        result = self.change("promote-cluster", self.west)
        self.assert_exit(result, 0)
        self.assertIs(json.loads(result.out)["data_lost"], False, result.out)
        self.assertEqual(self.west.sql("SELECT count(*) FROM orders"), "1")

    def test_4_a_planned_move_back(self):
        self.wait_for_stream(self.east)
        self.west.sql("INSERT INTO orders VALUES (2)")
        self.assert_exit(self.demote(self.west, self.east), 0)
        result = self.change("promote-cluster", self.east)
        self.assert_exit(result, 0)
        self.assertIs(json.loads(result.out)["data_lost"], False, result.out)
        self.assertEqual(self.east.sql("SELECT count(*) FROM orders"), "2")

    def test_5_after_a_disaster_the_loss_is_unknown(self):
        self.wait_for_stream(self.west)
        self.east.kill()
        result = self.change("promote-cluster", self.west)
        self.assert_exit(result, 0)
        self.assertIsNone(json.loads(result.out)["data_lost"])
        self.assertIn("it is unknown whether commits are lost", result.out)

    def test_6_the_failed_site_returns(self):
        self.east.resume()
        wait_until("it is a second primary", self.east.is_primary, 120)
        result = self.demote(self.east, self.west)
        self.assert_exit(result, 0)
        self.assertIn("accepts writes too", result.out)
        self.wait_for_stream(self.east)
