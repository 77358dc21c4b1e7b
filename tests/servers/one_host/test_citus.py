"""The switchover of a Citus worker, with real Patronis but without the extension.

Each Patroni stores its keys where those of a group are, and the test itself keeps the table pg_dist_node.
"""

import pathlib

from lab import cluster
from lab.etcd import Etcd
from lab.member import ModernMember
from lab.testcase import LabTestCase

LOGIN = {"PGUSER": "postgres", "PGPASSWORD": "super-pass"}
WITH_GROUP = """
from patroni import __main__, dcs
client_path = dcs.AbstractDCS.client_path
dcs.AbstractDCS.client_path = lambda self, path: client_path(self, '{group}/' + path.lstrip('/'))
__main__.main()
"""


class GroupMember(ModernMember):

    def __init__(self, workspace, group, name, etcd):
        super().__init__(workspace, "demo", name, etcd)
        self.group = group

    def command(self):
        program, *_, config = super().command()
        return [pathlib.Path(program).with_name("python"), "-c", WITH_GROUP.format(group=self.group), config]


class Citus(LabTestCase):

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.coordinator = GroupMember(cls.workspace, 0, "coordinator", cls.etcd)
        cls.started_cluster(cluster.Cluster(cls.workspace, [cls.coordinator]))
        cls.worker = cls.started_cluster(cluster.Cluster(cls.workspace, [GroupMember(cls.workspace, 1, name, cls.etcd) for name in ("w1", "w2")]))
        cls.coordinator.sql("SET allow_system_table_mods = on; CREATE TABLE pg_catalog.pg_dist_node AS "
                            "SELECT 1 AS groupid, '127.0.0.1' AS nodename, 0 AS nodeport, 'primary' AS noderole")

    def on_worker(self, *words):
        self.worker.wait_until_healthy()
        return self.patctl(*words, "--etcd3", self.etcd.address, "demo/1", "-f", "pretty", environment=LOGIN, limit=120)

    def switchover(self):
        return self.on_worker("switchover", "--yes", *self.login_of_members())

    def test_1_status_names_the_only_group(self):
        self.assertIn("only group 1", self.on_worker("status", "--timeout", "20").out)

    def test_2_the_coordinator_has_the_new_primary(self):
        self.coordinator.sql(f"UPDATE pg_dist_node SET nodeport = {self.worker.replicas()[0].sql('SHOW port')}")
        result = self.switchover()
        self.assert_exit(result, 0)
        self.assertNotIn("pg_dist_node", result.out + result.err)

    def test_3_the_coordinator_keeps_the_old_primary(self):
        result = self.switchover()
        self.assertIn("writes to this worker fail", result.out + result.err, f"\n{result}")
        self.assertNotEqual(result.exit, 0)

    def test_4_a_drain_has_the_same_check(self):
        self.coordinator.sql("UPDATE pg_dist_node SET nodeport = 1")
        result = self.on_worker("drain", self.worker.primary().name, "--yes", *self.login_of_members())
        self.assertIn("writes to this worker fail", result.out + result.err, f"\n{result}")
        self.assertNotEqual(result.exit, 0)

    def test_5_the_coordinator_is_down(self):
        primary = self.worker.primary()
        self.coordinator.kill()
        result = self.switchover()
        self.assertIn("Citus coordinator", result.out + result.err, f"\n{result}")
        self.assertIs(self.worker.primary(), primary)
