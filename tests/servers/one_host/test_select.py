"""Monitor::select for the primary, on a real cluster of Patroni 4.1 during a kill -9 of the primary and a switchover.

Every result is checked immediately: the PostgreSQL of the returned member must accept a write.
"""

import json
import subprocess
import threading

from lab import cluster, parts
from lab.etcd import Etcd
from lab.testcase import LabTestCase

WAIT = 60000  # ms: longer than the ttl and a promotion


class SelectThePrimary(LabTestCase):

    @classmethod
    def prepare(cls):
        cls.program = parts.built("monitor_tour")
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd))
        cls.cluster.primary().sql("CREATE TABLE written (n int)")

    def sources(self):
        replica = self.cluster.replicas()[0]
        return {"etcd3": self.etcd.address, "api": replica.api_url, "members": ",".join(m.rest_address for m in self.cluster.members)}

    def select(self, kind, source, timeout=WAIT):
        done = subprocess.run([self.program, kind, source, "demo", str(timeout)], capture_output=True, text=True, check=False,
                              timeout=timeout / 1000 + 20)
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)

    def writable_member(self, answer):
        """Returns the member in the answer, after a write to it."""
        self.assertNotIn("error", answer, answer)
        member = next(one for one in self.cluster.members if answer["member"] in (one.name, one.rest_address))
        self.assertEqual(member.sql("INSERT INTO written VALUES (1) RETURNING n"), "1", answer)
        self.assertEqual(answer["postgres"], f"127.0.0.1:{member.postgres_port}")
        return member

    def test_1_steady(self):
        leader = self.cluster.primary()
        for kind, source in self.sources().items():
            with self.subTest(kind):
                answer = self.select(kind, source)
                self.assertIs(self.writable_member(answer), leader)
                self.assertLess(answer["elapsed_ms"], 3000)

    def test_2_switchover(self):
        leader, candidate = self.cluster.primary(), self.cluster.replicas()[0]
        done = []
        body = json.dumps({"leader": leader.name, "candidate": candidate.name})
        switch = threading.Thread(target=lambda: done.append(leader.request("POST", "/switchover", body)))
        switch.start()
        try:
            seen = []
            while switch.is_alive():
                answer = self.select("etcd3", self.etcd.address)
                self.assertNotIn("error", answer, answer)
                seen.append(answer["member"])
        finally:
            switch.join()
        self.assertEqual(done[0][0], 200, done)
        # The old primary is never returned after the new one.
        self.assertEqual(seen, sorted(seen, key=lambda name: name != leader.name), seen)
        for kind, source in self.sources().items():
            with self.subTest(kind):
                answer = self.select(kind, source)
                self.assertIs(self.writable_member(answer), candidate)
        self.cluster.wait_until_healthy()

    def test_3_kill(self):
        self.slow()
        killed = self.cluster.primary()
        living = [member for member in self.cluster.members if member is not killed]
        killed.kill()
        # With a short timeout: there is no leader, and the error has the reason for each member.
        early = self.select("etcd3", self.etcd.address, 1500)
        self.assertEqual(early.get("error"), "timeout", early)
        for member in self.cluster.members:
            self.assertIn(member.name, early["line"])
        self.assertLess(early["elapsed_ms"], 2500)
        # With a long timeout: every source returns the new primary. They run in parallel.
        sources = {"etcd3": self.etcd.address, "api": living[0].api_url,
                   "members": ",".join(member.rest_address for member in self.cluster.members)}
        answers = {}
        threads = [threading.Thread(target=lambda k=kind, s=source: answers.update({k: self.select(k, s)}))
                   for kind, source in sources.items()]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        for kind in sources:
            with self.subTest(kind):
                member = self.writable_member(answers[kind])
                self.assertIn(member, living)
        killed.resume()
        self.cluster.wait_until_healthy()
        for kind, source in self.sources().items():
            with self.subTest(f"{kind}, all back"):
                self.assertIs(self.writable_member(self.select(kind, source)), self.cluster.primary())
