"""The first mistakes with a source. `dsn` uses a Monitor, and `status` a Client."""

from lab import cluster, registrator
from lab.certificates import Authority
from lab.etcd import Etcd
from lab.member import ModernMember, OldMember
from lab.ports import free_port
from lab.testcase import LabTestCase


class FirstMistakes(LabTestCase):

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        authority = Authority(cls.workspace)
        certificate, key = authority.issue("server")
        cls.secure = ModernMember(cls.workspace, "demo", "node1", cls.etcd, restapi_extra=f"  certfile: {certificate}\n  keyfile: {key}\n")
        cls.secure.scheme, cls.secure.tls = "https", authority.context()
        cls.plain = OldMember(cls.workspace, "batman", "pg1", cls.etcd)
        for member in (cls.secure, cls.plain):
            cls.started_cluster(cluster.Cluster(cls.workspace, [member]))
        registrator.register(cls.etcd, [cls.secure])

    def assert_advice(self, source, advice, wait):
        for command in (["status", "--timeout", 10], ["dsn", "--timeout", wait]):
            with self.subTest(command[0], source=source):
                result = self.patctl(*command, *source.split())
                self.show(advice, result)
                self.assertNotEqual(result.exit, 0)
                self.assertIn(advice, " ".join((result.out + result.err).split()))
        return result

    def test_mistakes_end_the_wait(self):
        etcd, plain, secure = self.etcd.address, self.plain.rest_address, self.secure.rest_address
        directory = f"{etcd}/{registrator.SERVICE}"
        for source, advice in (
                (f"https://{plain}", f"Use http://{plain}"),
                (f"http://{secure}", f"Use https://{secure}"),
                (f"https://{secure}", "CA of the members"),
                (f"etcd3-tls://{etcd}", f"Use etcd3://{etcd}"),
                (f"http://{self.secure.postgres_address}", "this is PostgreSQL's port"),
                (f"https://{self.plain.postgres_address}", "this is PostgreSQL's port"),
                (f"etcd3://{self.secure.postgres_address}", "this is PostgreSQL's port"),
                (f"http://{etcd}", "this is etcd"),
                (f"etcd3://{plain}", "this is Patroni's REST API"),
                (f"etcd3://{etcd} batman", f"Use etcd://{etcd}"),
                (f"etcd://{etcd} demo", f"Use etcd3://{etcd}"),
                (f"etcd://{directory}-8008", "Use registrator+etcd://"),
                (f"registrator+etcd://{directory}-5432", f"{registrator.SERVICE}-8008"),
                (f"registrator+etcd://{directory}-8008", "Append ?members=https")):
            self.assert_advice(source, advice, wait=3600)

    def test_what_may_appear_is_awaited(self):
        for source, advice in (
                (f"http://127.0.0.1:{free_port()}", "Check the port"),
                (f"etcd3://{self.etcd.address}/other demo", "default namespace"),
                (f"etcd3://{self.etcd.address} dmeo", '"demo"')):
            self.assertGreaterEqual(self.assert_advice(source, advice, wait=10).seconds, 10)
