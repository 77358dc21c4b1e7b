"""The examples that stay connected (08, 09, 10), on a real cluster of Patroni 4.1 with leader changes.

Every row that PostgreSQL has acknowledged must be in the new primary, even if Patroni on the old one is frozen and its PostgreSQL continues.
A client that checks the role only when it connects loses thousands of rows then.
"""

import os
import signal
import subprocess
import threading
import time

from lab import cluster, parts
from lab.etcd import Etcd
from lab.rows import lost_numbers
from lab.testcase import LabTestCase
from lab.waiting import wait_until


class Program:
    """An example that runs until it is stopped. `lines` and `errors` are its output."""

    def __init__(self, name, *arguments):
        self.process = subprocess.Popen([parts.built(name), *arguments], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        self.lines, self.errors = [], []
        self._threads = [threading.Thread(target=self._read, args=(stream, into), daemon=True)
                         for stream, into in ((self.process.stdout, self.lines), (self.process.stderr, self.errors))]
        for thread in self._threads:
            thread.start()

    def _read(self, stream, into):
        for line in stream:
            into.append((time.monotonic(), line.strip()))

    def stop(self):
        self.process.kill()
        self.process.wait()
        for thread in self._threads:
            thread.join()

    def wait_for(self, text, limit=60):
        """Waits for a new line that ends with this text."""
        begin = len(self.lines)
        wait_until(f"a line with {text}", lambda: any(line.endswith(text) for _, line in self.lines[begin:]), limit)


class LiveTopology(LabTestCase):

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd))
        cls.programs = {}
        source = "etcd3://" + cls.etcd.address
        login = "dbname=postgres user=postgres password=super-pass options=-csearch_path="
        for name in ("08_always_write", "09_pool"):
            schema = "s" + name
            cls.cluster.primary().sql(f"CREATE SCHEMA {schema}; CREATE TABLE {schema}.written (n int)")
            cls.programs[name] = Program(name, source, "demo", login + schema)
            cls.addClassCleanup(cls.programs[name].stop)
        cls.programs["10_near_replica"] = Program("10_near_replica", source, "demo", login + "s08_always_write")
        cls.addClassCleanup(cls.programs["10_near_replica"].stop)

    def writers(self):
        return [self.programs["08_always_write"], self.programs["09_pool"]]

    def test_1_switchovers(self):
        for _ in range(10 if os.environ.get("LAB_EXTENT") == "full" else 2):
            candidate = self.cluster.replicas()[0]
            self.assert_exit(self.patctl("switchover", f"etcd3://{self.etcd.address}", "demo", "--candidate", candidate.name, "--yes",
                                         "--api-user", "admin", "--api-password-file", "-", input="s3cret\n", limit=90), 0)
            for program in self.writers():
                program.wait_for(candidate.postgres_address)
            self.cluster.wait_until_healthy()

    def test_2_a_frozen_patroni(self):
        frozen = self.cluster.primary()
        frozen.signal(signal.SIGSTOP)
        try:
            others = [member for member in self.cluster.members if member is not frozen]
            leader = wait_until("another primary", lambda: next((one for one in others if one.is_primary()), None), 90)
            for program in self.writers():
                program.wait_for(leader.postgres_address)
            self.assertTrue(frozen.sql("SELECT NOT pg_is_in_recovery()") == "t", "the old primary continues")
        finally:
            frozen.signal(signal.SIGCONT)
        self.cluster.wait_until_healthy()

    def test_2_restart_and_drain_with_the_library(self):
        def start_times():
            return {member.sql("SELECT pg_postmaster_start_time()") for member in self.cluster.members}

        before, drained = start_times(), self.cluster.replicas()[0]
        login = {"PATRONI_CTL_USERNAME": "admin", "PATRONI_CTL_PASSWORD": "s3cret"}
        ended = subprocess.run([parts.built("11_maintenance"), f"etcd3://{self.etcd.address}", "demo", drained.name],
                               env=os.environ | login, capture_output=True, text=True, timeout=300, check=False)
        self.assertEqual(ended.returncode, 0, ended.stdout + ended.stderr)
        self.cluster.wait_until_healthy()
        self.assertEqual(before & start_times(), set())
        self.assertFalse(drained.is_primary())

    def test_3_nothing_is_lost(self):
        for name, program in self.programs.items():
            self.assertIsNone(program.process.poll(), (name, program.errors[-3:]))
            program.stop()
        for name in ("08_always_write", "09_pool"):
            acknowledged = {int(line.split()[0]) for _, line in self.programs[name].lines}
            rows = self.cluster.primary().sql(f"SELECT n FROM s{name}.written").split()
            self.assertEqual(len(rows), len(set(rows)), f"{name} has written a row twice")
            self.assertGreater(len(acknowledged), 50)
            self.assertEqual(lost_numbers(self.cluster.primary().sql, f"s{name}.written", acknowledged), [], name)
            self.assertNotIn("read-only", " ".join(line for _, line in self.programs[name].errors))
        reader = self.programs["10_near_replica"].lines
        self.assertGreater(len(reader), 5)
