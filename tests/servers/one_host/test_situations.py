"""The output of `patctl status` and `explain` for real clusters with problems."""

import concurrent.futures
import json
import os
import signal

from lab import cluster, processes
from lab.etcd import Etcd
from lab.testcase import LabTestCase
from lab.waiting import TimedOut, wait_until


class Situations(LabTestCase):

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd))
        cls.source = [f"etcd3://{cls.etcd.address}", "demo"]
        cls.login = cls.login_of_members()

    def setUp(self):
        self.cluster.wait_until_healthy()
        self.wait_for_screen("OK  demo")  # Patroni reports a new timeline late. This run also saves the members.

    def screen(self, command="status"):
        result = self.patctl(command, *self.source, "-f", "pretty")
        self.show(command, result)
        return result.out

    def wait_for_screen(self, *texts, limit=40):
        """Waits for output with all of these texts and returns it."""
        def read():
            self.last = self.screen()
            return all(text in self.last for text in texts) and self.last
        try:
            return wait_until(f"output with {texts}", read, limit, 0.5)
        except TimedOut:
            self.fail(f"no output had {texts}. The last one:\n{self.last}")

    def published_position(self):
        keys = json.loads(self.patctl("dcs", "dump", *self.source, "-f", "json").out)["keys"]
        return next(json.loads(key["value"])["optime"] for key in keys if key["key"].endswith("/status"))

    def test_0_commits_wait_for_the_replay(self):
        leader = self.cluster.primary()

        def configure(mode, level):
            settings = {"synchronous_mode": mode, "postgresql": {"parameters": {"synchronous_commit": level}}}
            leader.request("PATCH", "/config", json.dumps(settings))
            wait_until("the level is in effect", lambda: leader.sql("SHOW synchronous_commit") == (level or "on"), 30)
        self.addCleanup(configure, None, None)
        configure(True, "remote_apply")
        self.wait_for_screen("OK  demo", "sync standby")
        name = leader.sql("SELECT application_name FROM pg_stat_replication WHERE sync_state = 'sync'")
        standby = next(member for member in self.cluster.replicas() if member.name == name)
        with concurrent.futures.ThreadPoolExecutor(1) as executor, standby.replay_held_back():
            commit = executor.submit(leader.sql, "CREATE TABLE applied ()")
            self.wait_for_screen("but commits are blocked", "remote_apply", limit=20)
            self.assertFalse(commit.done())
        commit.result()
        self.wait_for_screen("OK  demo")

    def test_1_the_primary_was_just_killed(self):
        leader = self.cluster.primary()
        candidates = sorted(member.name for member in self.cluster.replicas())
        leader.kill()
        self.wait_for_screen("NO LEADER", f"Patroni will promote {candidates[0]} or {candidates[1]} when the leader lock expires (within 20 s)")
        self.assertIn("eligible, may be missing writes", self.screen("explain"))
        self.wait_for_screen(" is running; ")
        leader.resume()

    def test_2_the_primary_is_killed_while_paused(self):
        self.assert_exit(self.patctl("pause", *self.source, "--yes", *self.login), 0)
        leader = self.cluster.primary()
        leader.kill()
        self.wait_for_screen("no automatic failover while the cluster is paused", "patctl resume", "patctl failover", "--dry-run")
        self.assert_exit(self.patctl("resume", *self.source, "--yes", "--no-wait", *self.login), 0)
        self.wait_for_screen(" is running; ")
        leader.resume()

    def test_2_a_stopped_leader_can_be_restarted_only_before_a_failover(self):
        self.assert_exit(self.patctl("pause", *self.source, "--yes", *self.login), 0)
        leader = self.cluster.primary()
        restart = f"patctl restart {self.source[0]} demo {leader.name} --dry-run"
        try:
            processes.end_postgres(leader.data, signal.SIGKILL)
            self.wait_for_screen(restart)  # It causes no data loss.
            candidate = next(member.name for member in self.cluster.members if member is not leader)
            result = self.patctl("failover", *self.source, "--candidate", candidate, "--yes", *self.login, limit=60)
            self.assert_exit(result, 0)
            self.assertNotIn(restart, self.wait_for_screen(" is running; ", "patctl resume"))
            result = self.patctl("restart", *self.source, leader.name, "--yes", *self.login)
            self.assert_exit(result, 1)
            self.assertIn("second primary", result.err)
        finally:
            self.assert_exit(self.patctl("resume", *self.source, "--yes", "--no-wait", *self.login), 0)

    def test_2_a_killed_leader_is_not_restarted_after_a_failover(self):
        """After its restart, Patroni does not know that it was the leader."""
        self.wait_for_screen("OK  demo")
        self.assert_exit(self.patctl("pause", *self.source, "--yes", *self.login), 0)
        leader = self.cluster.primary()
        candidate = next(member.name for member in self.cluster.members if member is not leader)
        leader.kill()
        try:
            self.assert_exit(self.patctl("failover", *self.source, "--candidate", candidate, "--yes", *self.login, limit=60), 0)
            leader.resume()
            wait_until("its Patroni responds", leader.status, 20)
            wait_until("its member key is back", lambda: "[gone]" not in self.screen(), 20)
            self.assertNotIn("patctl restart", self.wait_for_screen(" is running; ", '"stopped"', "patctl resume"))
            result = self.patctl("restart", *self.source, leader.name, "--yes", *self.login)
            self.assert_exit(result, 1)
            self.assertIn("second primary", result.err)
        finally:
            self.assert_exit(self.patctl("resume", *self.source, "--yes", "--no-wait", *self.login), 0)
        self.wait_for_screen("OK  demo")

    def test_2_a_stopped_leader_is_not_restarted_beside_a_server_without_its_patroni(self):
        """That server could have been promoted by hand. From outside, it looks the same."""
        self.assert_exit(self.patctl("pause", *self.source, "--yes", *self.login), 0)
        leader, replica = self.cluster.primary(), self.cluster.replicas()[0]
        try:
            replica.signal(signal.SIGTERM)  # In a pause, Patroni leaves PostgreSQL running.
            wait_until("its Patroni has ended", replica.ended, 60)
            processes.end_postgres(leader.data, signal.SIGKILL)
            screen = self.wait_for_screen("UNKNOWN  demo", '"stopped"', f"PostgreSQL on {replica.name} accepts connections")
            self.assertNotIn("patctl restart", screen)
            result = self.patctl("restart", *self.source, leader.name, "--yes", *self.login)
            self.assert_exit(result, 1)
            self.assertIn("second primary", result.err)
            replica.resume()
            self.wait_for_screen(f"patctl restart {self.source[0]} demo {leader.name} --dry-run")
            self.assert_exit(self.patctl("restart", *self.source, leader.name, "--yes", *self.login, limit=60), 0)
        finally:
            if replica.ended():
                replica.resume()
            self.assert_exit(self.patctl("resume", *self.source, "--yes", "--no-wait", *self.login), 0)

    def test_2_two_primaries_while_paused(self):
        """The primary without the lock gets no clients, and `resume` warns of the consequences."""
        self.wait_for_screen("OK  demo")
        self.assert_exit(self.patctl("pause", *self.source, "--yes", *self.login), 0)
        leader = self.cluster.primary()
        candidate = next(member.name for member in self.cluster.members if member is not leader)
        leader.signal(signal.SIGSTOP)
        try:
            self.wait_for_screen("replicas are still streaming")
            result = self.patctl("failover", *self.source, "--candidate", candidate, "--dry-run", *self.login)
            self.assert_exit(result, 1)
            failover = ["failover", *self.source, "--candidate", candidate, "--yes", *self.login]
            self.assert_exit(self.patctl(*failover, "--accept-data-loss", limit=60), 0)
            leader.signal(signal.SIGCONT)
            self.wait_for_screen("SPLIT  demo", f"{candidate} has the leader lock")
            result = self.patctl("dsn", *self.source, "--role", "replica")
            self.assert_exit(result, 0)
            self.assertNotIn(f"port={leader.postgres_port}\n", result.out)
            result = self.patctl("resume", *self.source, "--dry-run", *self.login)
            self.assert_exit(result, 1)
            self.assertIn(f'"{leader.name}" is running as primary without the leader lock', result.err)
            result = self.patctl("resume", *self.source, "--yes", *self.login)
            self.assert_exit(result, 1)
            self.assertIn("--accept-data-loss", result.err)
        finally:
            leader.signal(signal.SIGCONT)
            self.assert_exit(self.patctl("resume", *self.source, "--yes", "--accept-data-loss", "--no-wait", *self.login), 0)
        self.wait_for_screen(" is running; ")

    def test_2_the_advice_keeps_the_commits_that_a_replica_has(self):
        leader, (behind, complete) = self.cluster.primary(), self.cluster.replicas()
        complete.set_tags(nofailover=True)
        wait_until("it has the tag", lambda: "nofailover" in self.screen("explain"), 30, 0.5)
        receiver = int(behind.sql("SELECT pid FROM pg_stat_wal_receiver"))
        os.kill(receiver, signal.SIGSTOP)
        self.addCleanup(os.kill, receiver, signal.SIGCONT)  # Until then, it reads no WAL from the archive either.
        leader.sql("CREATE TABLE kept AS SELECT generate_series(1, 600000)")  # More than the sockets hold.
        wait_until("the other one has it", lambda: complete.sql("SELECT to_regclass('kept')") == "kept", 60)
        end = int(leader.sql("SELECT pg_current_wal_lsn() - '0/0'"))
        wait_until("the position is published", lambda: self.published_position() >= end, 30)
        leader.kill()
        self.assertNotIn("patctl failover", self.wait_for_screen("NO LEADER", "no failover candidate", "patctl explain", limit=60))
        self.assertIn(f"remove the nofailover tag from the file of {complete.name}", self.screen("explain"))
        refused = self.patctl("failover", *self.source, "--candidate", behind.name, "--yes", *self.login)
        self.assert_exit(refused, 1)
        self.assertIn(f"of WAL that {complete.name} has", refused.err)
        complete.set_tags()
        self.wait_for_screen(f"primary {complete.name} is running")
        self.assertEqual(complete.sql("SELECT count(*) FROM kept"), "600000")
        leader.resume()

    def begin_slow_promotion(self, candidate):
        self.assert_exit(self.patctl("switchover", *self.source, "--candidate", candidate.name, "--yes", "--no-wait", *self.login), 0)
        self.wait_for_screen(f"{candidate.name}  holds the leader lock, but is not a running primary: it must replay", "of WAL first")

    def test_2_a_promotion_that_takes_long(self):
        candidate = self.cluster.replicas()[0]
        with candidate.replay_held_back():
            self.cluster.write_wal(4)
            self.begin_slow_promotion(candidate)
        self.wait_for_screen(" is running; ")

    def test_2_a_promotion_that_waits_for_little_wal(self):
        candidate = self.cluster.replicas()[0]
        self.cluster.primary().sql("CREATE TABLE replayed ()")
        wait_until("the candidate has replayed a commit", lambda: candidate.sql("SELECT to_regclass('replayed')"), 30)
        with candidate.replay_held_back():
            self.begin_slow_promotion(candidate)
        self.wait_for_screen(" is running; ")

    def test_3_only_patroni_of_the_old_primary_is_frozen(self):
        leader = self.cluster.primary()
        leader.signal(signal.SIGSTOP)
        try:
            self.wait_for_screen(" is running; ", f"! {leader.name}  its member key has expired",
                             f"its PostgreSQL still accepts connections at {leader.postgres_address}. Stop PostgreSQL on that host")
        finally:
            leader.signal(signal.SIGCONT)

    def test_4_the_dcs_is_down(self):
        self.etcd.stop()
        try:
            self.wait_for_screen("these are the members that it listed", "patctl doctor")
            self.wait_for_screen("NO LEADER  demo", "has not reached the DCS for", "no failover until Patroni reaches the DCS again")
        finally:
            self.etcd.start()
        self.wait_for_screen("OK  demo")
