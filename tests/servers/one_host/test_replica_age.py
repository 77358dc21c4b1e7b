"""A running `patctl follow` knows the age of a replica's data to one sample. A heartbeat table shows the true age."""

import itertools
import json
import subprocess
import time

from lab import processes
from lab.cluster import LIMIT, modern_cluster, old_cluster
from lab.etcd import Etcd
from lab.replica_faults import lost_stream, session
from lab.testcase import LabTestCase
from lab.waiting import wait_until

SAMPLE_SECONDS = 1
ROUNDING_SECONDS = 0.1
DELAYED = "  recovery_conf:\n    recovery_min_apply_delay: 15s\ntags:\n  nofailover: true\n  noloadbalance: true\n"


class Situations:
    """The cluster has a primary, a replica for reads, and a delayed replica."""

    @classmethod
    def start(cls, cluster, source):
        cls.primary, cls.replica, cls.delayed = cluster.members
        cls.delayed.extra = DELAYED
        cluster.one_first = True
        cls.cluster, cls.source = cls.started_cluster(cluster), source
        cls.primary.sql("CREATE TABLE heartbeat (n int)")
        cls.commits = []  # (begin, end) of each row

    def setUp(self):
        self.cursors = {member: self.enterContext(session(member)) for member in self.cluster.members}
        wait_until("the table", lambda: self.delayed.sql("SELECT to_regclass('heartbeat')"), LIMIT, 0.5)
        self.cluster.wait_until_healthy()
        self.follow = subprocess.Popen([self.patctl.program, "follow", self.source, self.primary.scope], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                       text=True, env=self.patctl.environment())
        processes.adopt(self.follow)
        self.addCleanup(processes.kill, self.follow)
        self.samples = []  # (begin, end)

    def ask(self, question, **fields):
        print(json.dumps({"id": 1, "ask": question, **fields}), file=self.follow.stdin, flush=True)
        answer = next(line for line in map(json.loads, self.follow.stdout) if line.get("id") == 1)
        self.assertFalse(answer.get("error"), answer)
        return answer["answer"]

    def write_row(self):
        begin = time.monotonic()
        self.cursors[self.primary].execute("INSERT INTO heartbeat VALUES (%s)", (len(self.commits),))
        self.commits.append((begin, time.monotonic()))

    def true_age(self, member):
        """Returns two bounds, because the commit and this query take time."""
        begin = time.monotonic()
        self.cursors[member].execute("SELECT count(*) FROM heartbeat")
        missing = self.commits[self.cursors[member].fetchone()[0]:]
        return (begin - missing[0][1], time.monotonic() - missing[0][0]) if missing else (0, 0)

    def sample(self):
        begin = time.monotonic()
        answer = self.ask("status")
        self.samples.append((begin, time.monotonic()))
        return {row["name"]: row for row in answer["clusters"][0]["members"]}

    def watch(self, seconds, writes=False):
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            self.sample()
            time.sleep(SAMPLE_SECONDS / 2)
            if writes:
                self.write_row()
            time.sleep(SAMPLE_SECONDS / 2)

    def assert_age(self, situation, member):
        """Returns the reported row. One sample is as long as the samples of this test really were apart."""
        before = self.true_age(member)
        row = self.sample()[member.name]
        after = self.true_age(member)
        least, most = min(*before, *after), max(*before, *after)
        one_sample = max(later[1] - earlier[0] for earlier, later in itertools.pairwise(self.samples))
        lower, upper = row["lag_seconds_at_least"], row["lag_seconds"]
        figures = f"{situation}: true {least:.1f} to {most:.1f} s, reported {lower} to {upper} s, a sample {one_sample:.1f} s"
        print(f"        {figures}", flush=True)
        self.assertIsNotNone(upper, figures)
        self.assertLessEqual(lower, upper, figures)
        self.assertGreaterEqual(lower, least - one_sample - ROUNDING_SECONDS, figures)
        self.assertGreaterEqual(upper, least - ROUNDING_SECONDS, figures)
        self.assertLessEqual(upper, most + one_sample + ROUNDING_SECONDS, figures)
        return row

    def test_busy_primary(self):
        self.watch(20, writes=True)
        self.assert_age("a row each second", self.replica)
        row = self.assert_age("an apply delay of 15 s", self.delayed)
        self.assertGreater(row["lag_seconds"], 10)

    def test_idle_primary(self):
        self.slow()
        self.write_row()
        self.watch(40)
        self.assert_age("the primary is idle", self.replica)
        with self.replica.replay_held_back():
            self.write_row()
            self.watch(2)
            self.assert_age("the first write after that is replayed late", self.replica)

    def test_lost_stream(self):
        self.slow()
        self.watch(2, writes=True)
        with lost_stream(self.primary, self.replica):
            self.write_row()
            self.watch(25)
            self.assert_age("the stream is lost, and one row is missing", self.replica)

    def test_reads_leave_the_only_replica_without_a_stream(self):
        def selects(member):
            self.write_row()
            return self.ask("select", target="replica")["member"]["name"] == member.name

        wait_until("reads on the replica", lambda: selects(self.replica), LIMIT, 0.5)
        with lost_stream(self.primary, self.replica):
            begin = time.monotonic()
            wait_until("reads on the primary", lambda: selects(self.primary), LIMIT, 0.5)
            print(f"        the reads have left after {time.monotonic() - begin:.1f} s", flush=True)
        wait_until("reads on the replica again", lambda: selects(self.replica), LIMIT, 0.5)


class AgeWith41(Situations, LabTestCase):
    @classmethod
    def prepare(cls):
        etcd = cls.started(Etcd(cls.workspace))
        cls.start(modern_cluster(cls.workspace, etcd, has_archive=False), f"etcd3://{etcd.address}")


class AgeWith090(Situations, LabTestCase):
    @classmethod
    def prepare(cls):
        etcd = cls.started(Etcd(cls.workspace))
        cls.start(old_cluster(cls.workspace, etcd), f"etcd://{etcd.address}")
