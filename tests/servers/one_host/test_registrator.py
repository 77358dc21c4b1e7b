"""The first use case on real clusters: the library and patctl change a cluster that only registrator's keys list."""

import json
import subprocess

from lab import cluster, parts, registrator
from lab.etcd import Etcd
from lab.status_checks import caught_up, status_until
from lab.testcase import LabTestCase


class ThroughRegistrator:

    @classmethod
    def prepare(cls):
        cls.program = parts.built("registrator_tour")
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.cluster = cls.started_cluster(cls.make_cluster(cls.workspace, cls.etcd))
        cls.containers = {name: one.container for name, one in registrator.register(cls.etcd, cls.cluster.members).items()}
        cls.source = ["--registrator", registrator.url(cls.etcd)]

    def setUp(self):
        super().setUp()
        self.slow()
        self.cluster.wait_until_healthy()
        status_until(self.patctl, self.source, caught_up, "verdict ok and no lag")

    def test_1_the_library_lists_watches_and_switches_over(self):
        before = self.containers[self.cluster.primary().name]
        done = subprocess.run([self.program, self.source[1], "admin", "s3cret"], capture_output=True, text=True, check=False, timeout=240)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        after = self.containers[self.cluster.primary().name]
        self.assertNotEqual(after, before)
        members = [f"member {name} {'primary' if name == before else 'replica'}" for name in sorted(self.containers.values())]
        self.assertEqual(done.stdout.splitlines(),
                         [*members, f"primary {before}", "withdrawals 0", "switchover done", f"primary {after}"], done.stderr)

    def test_2_patctl_switches_over(self):
        candidate = self.cluster.replicas()[0]
        result = self.patctl("switchover", *self.source, *self.login_of_members(),
                             "--candidate", self.containers[candidate.name], "--yes")
        self.assert_exit(result, 0)
        self.assertIs(self.cluster.primary(), candidate)


class Registrator090(ThroughRegistrator, LabTestCase):
    make_cluster = staticmethod(cluster.old_cluster)


class Registrator41(ThroughRegistrator, LabTestCase):
    make_cluster = staticmethod(cluster.modern_cluster)

    def test_3_status_finds_the_synchronous_standby(self):
        status, text = self.cluster.primary().request("PATCH", "/config", json.dumps({"synchronous_mode": True}))
        self.assertEqual(status, 200, text)

        def is_synchronous(result):
            return caught_up(result) and result.cluster()["sync"] is not None

        result = status_until(self.patctl, self.source, is_synchronous, "verdict ok with a synchronous standby")
        name = self.cluster.primary().sql("SELECT application_name FROM pg_stat_replication WHERE sync_state = 'sync'")
        self.assertEqual(result.cluster()["sync"]["standbys"], [self.containers[name]])
