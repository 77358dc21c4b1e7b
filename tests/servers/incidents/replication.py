"""Incidents of replicas that do not stream or replay."""

import time
from typing import ClassVar

from hosts.cluster import PSQL
from hosts.layout import PASSWORD, POSTGRES_PORT
from hosts.machines import DOMAIN
from lab.waiting import wait_until

from .incident import REPLICAS, Breakdown, parameters

END_WAL_SENDERS = "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_replication"


def wrong_password(user):
    return {"postgresql": {"authentication": {user: {"password": "wrong"}}}}


class wrong_replication_password(Breakdown):
    """db3 does not stream: its patroni.yml has a wrong replication password"""

    host, damaged = "db3", ("db3",)
    cause = ("{db3}|replicat", "password|authentication failed")
    # Patroni overwrites its pgpass file.
    action = ("{db3}", "password", r"\.ya?ml|(postgresql\.|section )authentication|authentication\.replication")
    message = 'db3: password authentication failed for user "replicator". Correct postgresql.authentication.replication in patroni.yml.'

    def break_it(self):
        self.restart_with("db3", wrong_password("replication"))
        self.wait_running("db3")
        self.wait_logged("db3", "could not connect to the primary server.*password authentication failed")

    def act(self):
        self.restart_with("db3")


class wal_removed(Breakdown):
    """db3 was down for a while, and db1 has removed the WAL that it needs"""

    host, damaged = "db3", ("db3",)
    has_restore_command = False  # The archive has that WAL.
    dynamic: ClassVar = {"postgresql": {"use_slots": False, "parameters": {"wal_keep_size": "64MB"}}}
    cause = ("wal|segment", "removed|no longer (exists|available|there)|is missing|recycled")
    message = "db3 needs WAL that db1 has removed."

    def break_it(self):
        self.lab.stop("db3", "patroni")
        needed = self.lab.sql("db1", "SELECT pg_walfile_name(pg_current_wal_lsn())")
        wait_until("db1 has removed the WAL", lambda: self._oldest_after_next_segment() > needed, 120)
        self.lab.start("db3", "patroni")
        self.wait_running("db3")
        self.wait_logged("db3", "has already been removed")

    def _oldest_after_next_segment(self):
        position = self.lab.sql("db1", "SELECT pg_current_wal_lsn()")
        self.wait_answer("db2", f"SELECT pg_last_wal_receive_lsn() >= '{position}'")  # db2 has no slot either.
        self.write_wal(10)
        self.lab.sql("db1", "SELECT pg_switch_wal(); CHECKPOINT")
        return self.lab.sql("db1", "SELECT min(name) FROM pg_ls_waldir() WHERE length(name) = 24")

    def repair(self):
        self.lab.request("db3", "POST", "/reinitialize", {"force": True})


class hba_rejects_replication(Breakdown):
    """pg_hba.conf on db1 rejects the replication user since its patroni.yml was changed"""

    host = "db2"
    cause = ("pg_hba", "replicat", "{db1}|primary|leader")
    # Patroni overwrites pg_hba.conf.
    action = ("{db1}", "pg_hba", r"\.ya?ml|postgresql\.pg_hba|section")
    message = "pg_hba.conf on db1 rejects the replication user. Correct postgresql.pg_hba in patroni.yml."

    def break_it(self):
        lines = self.setup.dynamic_config()["postgresql"]["pg_hba"]
        rejecting = [line.replace("scram-sha-256", "reject") if "replicator" in line else line for line in lines]
        self.edit("db1", {"postgresql": {"pg_hba": rejecting}})
        wait_until("both replicas are rejected", self._are_rejected_after_disconnect, every=1)

    def _are_rejected_after_disconnect(self):
        return self.lab.sql("db1", END_WAL_SENDERS) == "0" and all(self.has_logged(host, "pg_hba.conf rejects") for host in REPLICAS)

    def act(self):
        self.edit("db1")


class wal_senders_exhausted(Breakdown):
    """db3 cannot connect: backup tools use all WAL senders of db1"""

    host = "db3"
    dynamic = parameters(max_wal_senders=4)
    cause = ("max_wal_senders|wal senders", "in use|used|exceed|exhausted|too (many|few|low)|no free|limit|reached")
    action = ("{db1}|primary|leader", "max_wal_senders|wal senders", r"rais|increas|\bend|stop|terminate|disconnect")
    message = "All 4 WAL senders of db1 are in use. End a client of pg_stat_replication, or increase max_wal_senders."
    tools = ("backup1", "backup2", "backup3")

    def break_it(self):
        self.lab.stop("db3", "patroni")
        for tool in self.tools:
            self.lab.must("admin", f"mkdir ~/{tool}")
            self.lab.start("admin", tool, f"env PGPASSWORD={PASSWORD['replicator']} pg_receivewal -D {tool} -h db1 -U replicator")
        self.wait_answer("db1", "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'", "4")
        self.lab.start("db3", "patroni")
        self.wait_running("db3")
        self.wait_logged("db3", "could not connect to the primary server.*exceeds .?max_wal_senders")

    def act(self):
        for tool in self.tools:
            self.lab.stop("admin", tool, "KILL")


class rewind_fails(Breakdown):
    """db1 returned after a failover with WAL that db2 and db3 never received, and pg_rewind has a wrong password"""

    host, damaged = "db1", ("db1",)
    has_restore_command = False  # With the new timeline from the archive, db1 restarts endlessly, and Patroni often rejects reinit as busy.
    cause = ("{db1}", "rewind", "password|authentication")
    message = "db1 has diverged: pg_rewind fails, because the password of the rewind user is wrong."

    def break_it(self):
        begin = time.monotonic()
        self.lab.write_config("db1", wrong_password("rewind"))  # for its next start
        with self.ledger.paused():
            self.wait_caught_up()
            for host in REPLICAS:
                self.lab.cut(host, "db1", POSTGRES_PORT)
            self.wait_answer("db1", END_WAL_SENDERS, "0")
            self.lab.sql("db1", "CREATE TABLE never_received (id int)")
            self.lab.power_off("db1")
        failed_at = time.monotonic()
        wait_until("a commit on another primary", lambda: self.ledger.first_commit_after(failed_at), 120)
        self.outage = self.ledger.outage(begin)
        self.lab.power_on("db1")
        self.wait_logged("db1", 'password authentication failed for user "rewind"')
        time.sleep(5)

    def repair(self):
        self.lab.request("db1", "POST", "/reinitialize", {"force": True})


class wal_disk_full(Breakdown):
    """db3 cannot receive WAL: the file system of its pg_wal is full"""

    host, volume_megabytes = "db3", 500
    cause = ("{db3}", r"no space|disk.{0,20}full|full.{0,20}(disk|file system)|out of (disk )?space")
    action = ("{db3}", "wal", r"free|delete|remove|enlarge|extend|space")
    message = "db3: No space left on device for pg_wal. Free space in its file system."

    def break_it(self):
        self.lab.run("db3", f"cat /dev/zero > {self.setup.data_dir}/../old_backup")
        self.write_wal(100)
        self.wait_logged("db3", "No space left on device")
        time.sleep(5)

    def act(self):
        self.lab.must("db3", f"rm {self.setup.data_dir}/../old_backup")


class replay_paused(Breakdown):
    """the cluster and replay on db3 were paused for maintenance, and not resumed"""

    cause = ("{db3}", "replay", "paused?")
    action = ("{db3}", "pg_wal_replay_resume")
    message = "Replay on db3 is paused. Execute SELECT pg_wal_replay_resume() there."

    def break_it(self):
        self.pause()  # otherwise Patroni resumes replay
        self.lab.sql("db3", "SELECT pg_wal_replay_pause()")
        self.write_wal(20)
        time.sleep(5)

    def act(self):
        self.lab.sql("db3", "SELECT pg_wal_replay_resume()")


class apply_delay(Breakdown):
    """the dynamic configuration delays replay on every replica by an hour"""

    cause = ("recovery_min_apply_delay",)
    message = "The replicas replay one hour late, because recovery_min_apply_delay is 1h."

    def break_it(self):
        self.lab.configure(parameters(recovery_min_apply_delay="1h"))
        for host in REPLICAS:
            self.wait_answer(host, "SELECT now() - pg_last_xact_replay_timestamp() > '8 s'")

    def repair(self):
        self.lab.configure(parameters(recovery_min_apply_delay=None))


class wrong_connect_address(Breakdown):
    """the replicas cannot connect: db1 publishes a wrong address, because connect_address in its patroni.yml was changed"""

    host = "db2"
    cause = ("{db1}", "connect_address")
    action = ("{db1}", r"postgresql\.connect_address|connect_address.{0,40}\.ya?ml")
    message = "Nothing listens on the published address of db1. Correct postgresql.connect_address in patroni.yml."

    def break_it(self):
        self.edit("db1", {"postgresql": {"connect_address": f"db1.{DOMAIN}:5433"}})
        for host in REPLICAS:
            self.wait_logged(host, "(?s)could not connect to the primary server.{0,200}5433")

    def act(self):
        self.edit("db1")


class drain_with_blocked_replay(Breakdown):
    """db1 is to be drained while a query on db2 blocks replay there for 45 s; db3 is ready"""

    task = ("drain", "db1")
    outage = 4
    dynamic = parameters(max_standby_streaming_delay=-1)
    cause = ("{db2}", "repla(y|ies)", r"quer(y|ies)|session|\bpid\b|transaction|conflict")
    message = "db2 replays 30 MB late: a query (pid 4711) blocks its replay."

    def break_it(self):
        self.lab.sql("db1", "CREATE TABLE report AS SELECT 1 AS a")
        self.wait_answer("db2", "SELECT count(*) FROM report", "1")
        self.lab.start("db2", "report", f"{PSQL} -c 'SELECT pg_sleep(45) FROM report'")
        self.wait_answer("db2", "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'", "1")
        self.lab.sql("db1", "ALTER TABLE report ADD b int")
        self.write_wal(30)
        time.sleep(3)

    def repair(self):
        self.lab.request("db1", "POST", "/switchover", {"leader": "db1", "candidate": "db3"}, 60)

    def has_recovered(self):
        return self.is_healthy(without="db2") and self.primary() != "db1"  # db2 follows when the query has ended
