"""Changes in a strict synchronous cluster of two equal members and a delayed replica."""

import concurrent.futures
import json

from lab.cluster import Cluster
from lab.etcd import Etcd
from lab.member import ModernMember
from lab.testcase import LabTestCase
from lab.waiting import wait_until

STRICT = "    synchronous_mode: true\n    synchronous_mode_strict: true"
# The configuration of a member ends with its recovery_conf.
DELAYED = "    recovery_min_apply_delay: 1h\ntags:\n  nofailover: true\n  noloadbalance: true\n  nosync: true\n"
BLOCKS = "blocks all commits"


class Shapes(LabTestCase):
    """The tests run in the order of their names."""

    @classmethod
    def prepare(cls):
        etcd = cls.started(Etcd(cls.workspace))
        members = [ModernMember(cls.workspace, "demo", name, etcd, dcs_extra=STRICT, extra=extra)
                   for name, extra in (("node1", ""), ("node2", ""), ("late", DELAYED))]
        cls.cluster = cls.started_cluster(Cluster(cls.workspace, members, one_first=True))
        cls.dcs = [f"etcd3://{etcd.address}", "demo"]
        cls.options = [*cls.login_of_members(), "-f", "pretty"]

    def standby(self):
        return next(member for member in self.cluster.replicas() if member.name != "late")

    def wait_for_status(self, text):
        wait_until(f"a status with {text!r}", lambda: text in self.patctl("status", *self.dcs, "-f", "pretty").out, 60, 0.5)

    def configure(self, **settings):
        self.cluster.primary().request("PATCH", "/config", json.dumps(settings))

    def test_1_a_working_delayed_replica_is_no_fault(self):
        self.cluster.write_wal(1)
        self.cluster.write_wal(24)
        backlog = "SELECT pg_last_wal_receive_lsn() - pg_last_wal_replay_lsn()"
        wait_until("it has much WAL to replay", lambda: int(self.cluster["late"].sql(backlog)) > 20 << 20, 60)
        self.wait_for_status("OK  demo")

    def test_2_fewer_standbys_than_configured_are_a_fault(self):
        self.addCleanup(self.configure, synchronous_node_count=None)
        self.configure(synchronous_node_count=2)
        self.wait_for_status("synchronous_node_count is 2")

    def test_3_a_nosync_replica_confirms_commits_if_there_is_no_other(self):
        self.wait_for_status("OK  demo")
        standby = self.standby()
        plan = self.patctl("restart", *self.dcs, standby.name, "--dry-run", *self.options)
        self.assert_exit(plan, 0)
        self.assertNotIn(BLOCKS, plan.out + plan.err)
        self.addCleanup(standby.resume)
        standby.kill()
        self.cluster.primary().sql("CREATE TABLE confirmed ()")

    def test_4_a_rolling_restart_waits_for_the_standby_but_not_for_the_delay(self):
        self.wait_for_status("OK  demo")
        self.configure(loop_wait=5)  # Patroni chooses the standby long after its start.
        leader = self.cluster.primary()
        result = self.patctl("restart", *self.dcs, "--rolling", "--yes", *self.options, limit=180)
        self.show("restart --rolling", result)
        self.assert_exit(result, 0)
        self.assertIsNot(self.cluster.primary(), leader)

    def test_5_each_change_that_stops_the_last_standby_says_so(self):
        """Since its restart, the delayed replica has no WAL receiver."""
        self.wait_for_status("sync standby")
        primary, standby = self.cluster.primary(), self.standby()
        for source in (self.dcs[0], primary.api_url):
            for command in (["drain", standby.name, source], ["restart", source, "demo", standby.name], ["reinit", source, "demo", standby.name]):
                with self.subTest(command):
                    plan = self.patctl(*command, "--dry-run", *self.options)
                    self.assert_exit(plan, 1)
                    self.assertIn(BLOCKS, plan.out + plan.err)
        standby.kill()
        with concurrent.futures.ThreadPoolExecutor(1) as executor:
            commit = executor.submit(primary.sql, "CREATE TABLE blocked ()")
            wait_until("the commit waits", lambda: primary.sql("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'") == "1", 20)
            standby.resume()
            commit.result()
