"""patctl wait through the life of a cluster in containers, beside a second cluster in the same directory."""

import concurrent.futures
import signal

from lab import cluster, registrator
from lab.etcd import Etcd
from lab.member import ModernMember
from lab.testcase import LabTestCase


class Wait(LabTestCase):

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        neighbour = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd, "other", size=1))
        registrator.register(cls.etcd, neighbour.members)
        cls.source = ["--registrator", registrator.url(cls.etcd), "demo"]

    def container(self, number):
        member = ModernMember(self.workspace, "demo", f"db{number}", self.etcd)
        self.addCleanup(member.kill)
        registrator.Registration(member.rest_port, member, member.name).write(self.etcd)
        return member

    def remove(self, member):
        member.kill()
        host = registrator.HOST.format(number=member.rest_port)
        for port in (8008, 5432):
            self.etcd.v2_delete(f"/{registrator.SERVICE}-{port}/{host}:{member.name}:{port}")

    def assert_reached(self, *options):
        self.assert_exit(self.patctl("wait", *self.source, *options, "--timeout=150", limit=180), 0)

    def assert_not_ok(self, reason):
        result = self.patctl("wait", *self.source, "--for=ok", "--timeout=5")
        self.assert_exit(result, 1)
        self.assertIn(reason, str(result))
        self.show("wait", result)

    def test_create_replace_delete_and_create_again(self):
        self.slow()
        background = self.enterContext(concurrent.futures.ThreadPoolExecutor())
        waiting = background.submit(self.assert_reached, "--for=primary")
        first, second = self.container(1).start(), self.container(2)
        waiting.result()
        self.assert_not_ok(f"--forget {second.rest_address}")
        second.start()
        self.assert_reached("--for=ok", "--min-members=2")

        first.signal(signal.SIGKILL)  # Its PostgreSQL stays a primary.
        self.assert_reached("--for=primary")
        self.assert_not_ok("Stop PostgreSQL")
        self.remove(first)
        third = self.container(3).start()
        self.assert_reached("--min-members=2")
        waiting = background.submit(self.assert_reached, "--for=ok", "--min-members=2")
        self.assert_not_ok("--forget db1")
        self.patctl("status", *self.source, "--forget=db1")
        waiting.result()

        self.remove(second)
        self.remove(third)
        self.etcd.control("del", "--prefix", "/service/demo/")
        self.assert_not_ok("does not respond")
        members = [self.container(4).start(), self.container(5).start()]
        self.assert_reached("--for=ok", "--min-members=2")
        self.assertEqual(sorted(member.is_replica() for member in members), [False, True])
