"""A replica with recovery_min_apply_delay has no stream after a restart or a switchover. That is no fault."""

from lab.cluster import LIMIT, modern_cluster
from lab.etcd import Etcd
from lab.testcase import LabTestCase
from lab.waiting import wait_until


class DelayedReplica(LabTestCase):
    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.cluster = cls.started_cluster(modern_cluster(cls.workspace, cls.etcd, has_archive=False))
        cls.cluster.primary().sql("CREATE TABLE rows ()")
        cls.delayed = cls.cluster.replicas()[1]
        cls.source = (f"etcd3://{cls.etcd.address}", "demo")

    def set_delay(self, delay):
        self.delayed.extra = f"  recovery_conf:\n    recovery_min_apply_delay: {delay}\n"
        self.delayed.set_tags(nofailover=True, noloadbalance=True)
        wait_until("the delay", lambda: self.delayed.sql("SHOW recovery_min_apply_delay") == delay, LIMIT)

    def setUp(self):
        self.set_delay("0")
        self.cluster.wait_until_healthy()
        self.cluster.primary().sql("INSERT INTO rows DEFAULT VALUES")
        rows = self.cluster.primary().sql("SELECT count(*) FROM rows")
        wait_until("the replay", lambda: self.delayed.sql("SELECT count(*) FROM rows") == rows, LIMIT)
        self.set_delay("4h")
        self.cluster.primary().sql("INSERT INTO rows DEFAULT VALUES")
        wait_until("the delayed commit", lambda: self.delayed.sql("SELECT 1 FROM pg_stat_activity WHERE wait_event = 'RecoveryApplyDelay'"), LIMIT)
        self.assert_exit(self.patctl("wait", *self.source, "--for", "ok"), 0)

    def change(self, command, *arguments):
        result = self.patctl(command, *self.source, *arguments, *self.login_of_members())
        self.show(command, result)
        self.assert_exit(result, 0)
        return result

    def assert_waits_and_is_healthy(self):
        self.cluster.primary().sql("INSERT INTO rows DEFAULT VALUES")
        for source in (self.source, (self.cluster.primary().api_url,)):
            self.assert_exit(self.patctl("wait", *source, "--for", "ok"), 0)
            result = self.patctl("status", *source, "-f", "json")
            row = next(row for row in result.json["clusters"][0]["members"] if row["name"] == self.delayed.name)
            self.assertTrue(row["healthy"], f"\n{result}")
            self.assertGreater(row["lag_bytes"], 0, f"\n{result}")
            self.assertGreater(row["lag_seconds"], 0, f"\n{result}")
        self.assertEqual(self.delayed.sql("SELECT status FROM pg_stat_wal_receiver"), "")

    def test_switchover(self):
        self.change("switchover", "--yes")
        self.assert_waits_and_is_healthy()
        result = self.change("reinit", self.delayed.name, "--dry-run")
        self.assertIn("delayed data would be lost", " ".join((result.out + result.err).split()))

    def test_restart_of_the_leader(self):
        self.change("restart", self.cluster.primary().name, "--yes")
        self.assert_waits_and_is_healthy()

    def test_own_restart(self):
        self.change("restart", self.delayed.name, "--yes")
        self.assert_waits_and_is_healthy()

    def test_rolling_restart(self):
        self.change("restart", "--rolling", "--yes")
        self.assert_waits_and_is_healthy()
