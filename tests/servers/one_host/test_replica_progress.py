"""`patctl status` judges replicas by their progress. Patroni 4.1 and 0.90 share one registrator key, and SQL shows the truth."""

import contextlib
import time

from lab import parts, processes, registrator
from lab.cluster import LIMIT, modern_cluster, old_cluster
from lab.etcd import Etcd
from lab.member import OldMember
from lab.replica_faults import lost_stream, session
from lab.testcase import LabTestCase
from lab.waiting import wait_until
from lab.writer import Writer

CHECKS = 100  # for each version, half of them under each load
ALLOWED_FAILURES = 1
PACE_SECONDS = 0.5  # A replica keeps pace if it replays a position of the primary within this time.
ROW_INTERVAL = 0.5
MEBIBYTE = 1024 * 1024
# Without the pause, the replay of PostgreSQL 9.6 falls behind on a busy machine.
BULK_LOAD = r"""
INSERT INTO rows SELECT repeat('x', 200) FROM generate_series(1, 50000);
TRUNCATE rows;
\sleep 300 ms
"""


def position_query(member):
    """The position is the replayed one on a replica, and the one that Patroni reports on a primary."""
    replayed, current = "pg_last_wal_replay_lsn()", "pg_current_wal_flush_lsn()"
    if isinstance(member, OldMember):
        replayed, current = "pg_last_xlog_replay_location()", "pg_current_xlog_location()"
    return f"SELECT CASE WHEN pg_is_in_recovery() THEN {replayed} ELSE {current} END - '0/0'"


def start_pgbench(primary, *options):
    command = [parts.system_postgres() / "pgbench", "-h", primary.workspace.path, "-p", primary.postgres_port, "-U", "postgres", "--no-vacuum", *options]
    return processes.start(command, primary.workspace.path / "pgbench.log")


class Pace(Writer):
    """Within its context, measures again and again how long the replicas take to replay the position of the primary."""

    def __init__(self, query, primary, replicas):
        super().__init__(self._measure)
        self.query, self.primary, self.replicas = query, primary, replicas
        self.samples = []  # (begin, end)

    def was_kept(self, begin, end):
        wait_until("a later sample", lambda: self.samples and self.samples[-1][1] > end, LIMIT, 0.02)
        return all(until - since <= PACE_SECONDS for since, until in self.samples if since < end and until > begin)

    def wait_for_replay(self):
        now = time.monotonic()
        wait_until("the replay", lambda: self.samples[-1][0] > now, LIMIT, 0.02)

    def _position(self, cursor):
        cursor.execute(self.query)
        return cursor.fetchone()[0]

    def _measure(self, _number):
        begin, target = time.monotonic(), self._position(self.primary)
        wait_until("the replay", lambda: min(map(self._position, self.replicas)) >= target, LIMIT, 0.02)
        self.samples.append((begin, time.monotonic()))


class ReplicaProgress(LabTestCase):
    @classmethod
    def prepare(cls):
        etcd = cls.started(Etcd(cls.workspace))
        cls.modern = cls.started_cluster(modern_cluster(cls.workspace, etcd))
        cls.old = cls.started_cluster(old_cluster(cls.workspace, etcd))
        registrator.register(etcd, cls.modern.members + cls.old.members)
        cls.url = registrator.url(etcd)
        for cluster in (cls.modern, cls.old):
            cluster.primary().sql("CREATE TABLE rows (data text)")

    def setUp(self):
        wait_until("healthy clusters", lambda: self.check().exit == 0, LIMIT, 0.5)

    def check(self):
        return self.patctl("status", "--check", "--registrator", self.url, "--timeout", "10", "-f", "json")

    # ---- a cut-off replica

    def assert_finds_cut_off_replica(self, cluster):
        primary, replica = cluster.primary(), cluster.replicas()[0]

        def insert(number):
            primary.sql(f"INSERT INTO rows VALUES ({number})")
            time.sleep(ROW_INTERVAL)

        with lost_stream(primary, replica), Writer(insert) as writer:
            wait_until("some rows", lambda: len(writer.written) >= 10, LIMIT)
            results = [self.check() for _ in range(5)]
            distance = int(primary.sql(position_query(primary))) - int(replica.sql(position_query(replica)))
        self.assertLess(distance, MEBIBYTE, "the distance alone shows the fault")
        for result in results:
            unhealthy = [row["postgres"]["port"] for one in result.json["clusters"] for row in one["members"] if not row["healthy"]]
            self.assertEqual(unhealthy, [replica.postgres_port], f"\n{result}")
            self.assert_exit(result, 1)

    def test_cut_off_replica_of_41(self):
        self.assert_finds_cut_off_replica(self.modern)

    def test_cut_off_replica_of_090(self):
        self.assert_finds_cut_off_replica(self.old)

    # ---- replicas that keep pace

    def failures_under_load(self, cluster, title, *pgbench_options):
        """Returns the failed checks, of those during which the replicas kept pace."""
        primary, counted, ignored = cluster.primary(), [], 0
        with contextlib.ExitStack() as stack:
            first, *others = [stack.enter_context(session(member)) for member in (primary, *cluster.replicas())]
            pace = stack.enter_context(Pace(position_query(primary), first, others))
            load = start_pgbench(primary, "--time=3600", *pgbench_options)
            stack.callback(processes.kill, load)
            while len(counted) < CHECKS // 2:
                begin, result = time.monotonic(), self.check()
                if pace.was_kept(begin, time.monotonic()):
                    counted.append(result)
                else:
                    ignored += 1
                    with processes.frozen(load):
                        pace.wait_for_replay()
                self.assertLess(ignored, 10 * CHECKS, "the replicas hardly ever keep pace")
                self.assertIsNone(load.poll(), "pgbench has ended")
        failures = [result for result in counted if result.exit != 0]
        print(f"        {title}: {len(failures)} of {len(counted)} checks failed; the replicas did not keep pace during {ignored} more", flush=True)
        return failures

    def assert_passes_under_load(self, cluster):
        self.long()
        self.assertEqual(start_pgbench(cluster.primary(), "--initialize").wait(LIMIT), 0)
        failures = self.failures_under_load(cluster, "pgbench", "--client=2")
        failures += self.failures_under_load(cluster, "bulk load", "--file", self.workspace.write("bulk.sql", BULK_LOAD))
        self.assertLessEqual(len(failures), ALLOWED_FAILURES, "".join(f"\n{result}" for result in failures[:2]))

    def test_load_on_41(self):
        self.assert_passes_under_load(self.modern)

    def test_load_on_090(self):
        self.assert_passes_under_load(self.old)
