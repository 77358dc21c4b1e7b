"""Without a responding primary, the verdict is `no_leader` only if `status` has seen the whole cluster."""

import time
import types

from lab import cluster
from lab.etcd import Etcd
from lab.member import ModernMember
from lab.relay import Relay
from lab.testcase import LabTestCase
from lab.waiting import wait_until

TTL = 20
EXIT_CODES = {"ok": 0, "no_leader": 2, "unknown": 3}


class WholeViewTestCase(LabTestCase):

    def without_memory(self):
        return {"XDG_CACHE_HOME": str(self.workspace.folder(f"cache-{time.monotonic_ns()}"))}

    def assert_verdict(self, verdict, *source, memory=None):
        memory = memory or self.without_memory()
        result = self.patctl("status", *source, "--check", "-f", "json", "--timeout=10", environment=memory)
        self.assertEqual((result.cluster()["verdict"], result.exit), (verdict, EXIT_CODES[verdict]), f"\n{result}")
        self.show(verdict, self.patctl("status", *source, "-f", "pretty", environment=memory))


class MembersWithoutDcs(WholeViewTestCase):
    """The replicas reach etcd through a relay, as through the Consul agents on their hosts."""

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.agent = Relay(int(cls.etcd.address.rpartition(":")[2]))
        cls.addClassCleanup(cls.agent.stop)
        through_agent = types.SimpleNamespace(section=lambda: f"etcd3: {{hosts: ['{cls.agent.address}'], use_proxies: true}}\n")
        cls.primary = ModernMember(cls.workspace, "demo", "node1", cls.etcd)
        cls.replicas = [ModernMember(cls.workspace, "demo", name, through_agent) for name in ("node2", "node3")]
        cls.started_cluster(cluster.Cluster(cls.workspace, [cls.primary, *cls.replicas], one_first=True))

    def test_replicas_and_then_all_members_lose_the_dcs(self):
        self.slow()
        file = ("-c", self.replicas[0].config)
        urls = ("--api", ",".join(member.api_url for member in self.replicas))
        replicas = ",".join(member.rest_address for member in self.replicas)
        memory = self.without_memory()
        for source in (file, urls):
            self.assert_exit(self.patctl("wait", *source, "--for=ok", "--min-members=3", "--timeout=20", environment=memory), 0)
            self.assert_verdict("ok", *source, memory=memory)

        self.agent.stop()
        wait_until("the replicas have missed the DCS for a ttl",
                   lambda: all(time.time() - member.status()["dcs_last_seen"] > TTL + 2 for member in self.replicas), every=1)
        self.assertTrue(self.primary.is_primary())
        for source in (file, urls, ("--members", replicas)):
            self.assert_verdict("unknown", *source)

        self.etcd.stop()
        wait_until("the primary is demoted", self.primary.is_replica)
        self.assert_verdict("no_leader", *file, memory=memory)
        self.assert_verdict("no_leader", *urls, memory=memory)
        self.assert_verdict("no_leader", "--members", f"{replicas},{self.primary.rest_address}")


class PatroniWithoutClusterRoute(WholeViewTestCase):

    @classmethod
    def prepare(cls):
        cls.cluster = cls.started_cluster(cluster.old_cluster(cls.workspace, cls.started(Etcd(cls.workspace))))

    def test_only_a_list_has_all_members(self):
        self.assert_verdict("unknown", "--api", ",".join(member.api_url for member in self.cluster.replicas()))
        self.cluster.primary().kill()
        self.assert_verdict("no_leader", "--members", ",".join(member.rest_address for member in self.cluster.members))
