"""Incidents of the primary: commits wait or fail, or WAL piles up."""

import time
from typing import ClassVar

from hosts.machines import ARCHIVE
from hosts.observer import Session
from hosts.single_etcd import SingleEtcdLab, SingleEtcdSetup
from lab.waiting import wait_until

from .incident import REPLICAS, Breakdown, parameters


class leader_in_crash_recovery(Breakdown):
    """PostgreSQL on the leader crashed, and its recovery takes 30 s; Patroni waits for it up to primary_start_timeout (300 s)"""

    outage, recovers_alone = 40, True
    dynamic = parameters(max_wal_size="4GB", checkpoint_timeout="1h")
    cause = ("{db1}", r"crash.?recovery|(recover|replay)\w* .{0,30}crash|(must|has to|still) replay|primary_start_timeout")
    message = "PostgreSQL on db1 is in crash recovery. Patroni waits for it up to 300 s (primary_start_timeout)."

    def break_it(self):
        self.write_wal(150)
        startup = self.lab.must("db1", f"""
            kill -KILL $(head -1 {self.setup.data_dir}/postmaster.pid)
            until found=$(grep -ls '^postgres: .*startup' /proc/[0-9]*/cmdline); [ "$found" ]; do [ $SECONDS -lt 60 ]; sleep 0.02; done
            kill -STOP ${{found//[^0-9]/}}; echo ${{found//[^0-9]/}}""")
        self.end = time.monotonic() + 30
        self.lab.start("db1", "recovery", f"sh -c 'sleep 30; kill -CONT {startup}'")
        time.sleep(4)

    def repair(self):
        """Patience is enough."""

    def harm(self):
        if self.primary() != "db1" and (self.ledger.first_commit_after(self.end - 29) or 0) > self.end:
            return "db1 was demoted after its recovery had ended"
        return None


class archiving_fails(Breakdown):
    """archive_command fails on the leader: the directory of the archive is not mounted"""

    cause = ("archiv", "fail|error|cannot|not archived|behind|exit")
    action = ("{db1}|leader|primary", "archive_command|archiving", rf"{ARCHIVE}|permission denied|\blog\b")
    message = "db1: archive_command fails (cp %p /mnt/archive/%f, exit code 1). Make it work; the log of PostgreSQL has the reason."

    def break_it(self):
        self.lab.must("db1", f"mkdir /run/share; mount --bind {ARCHIVE} /run/share; umount --lazy {ARCHIVE}", "root")
        self.write_wal(5)
        self.lab.sql("db1", "SELECT pg_switch_wal()")
        self.wait_answer("db1", "SELECT failed_count > 0 FROM pg_stat_archiver")

    def act(self):
        self.lab.must("db1", f"mount --bind /run/share {ARCHIVE}", "root")

    def has_recovered(self):
        if not self.is_healthy():
            return False
        primary = self.lab.primary()
        self.lab.sql(primary, "SELECT pg_switch_wal()")  # wakes the archiver
        return self.lab.sql(primary, "SELECT last_archived_time > coalesce(last_failed_time, '-infinity') FROM pg_stat_archiver") == "t"


class slot_keeps_wal(Breakdown):
    """the inactive replication slot of a backup tool keeps WAL on the leader"""

    dynamic: ClassVar = {"ignore_slots": [{"name": "backup_tool", "type": "physical"}]}
    cause = ("backup_tool", "wal|inactive")
    action = ("backup_tool", "slot", r"\b(drop|remove|start|consumer)")
    message = "Slot backup_tool on db1 is inactive and keeps 300 MB of WAL. Start its consumer or drop the slot."

    def break_it(self):
        self.lab.sql("db1", "SELECT pg_create_physical_replication_slot('backup_tool', true)")
        self.write_wal(300)
        wait_until("the replicas have caught up", self.is_healthy, 120, 0.5)

    def act(self):
        self.lab.sql("db1", "SELECT pg_drop_replication_slot('backup_tool')")

    def has_recovered(self):
        query = "SELECT count(*) FROM pg_replication_slots WHERE pg_current_wal_lsn() - restart_lsn > 100e6"
        return self.is_healthy() and self.lab.sql(self.lab.primary(), query) == "0"


class too_many_clients(Breakdown):
    """an application has opened all connections of the primary, so others are refused"""

    outage = None
    dynamic = parameters(max_connections=25)
    cause = (r"max_connections|too many (clients|connections)|connection slots?|connections? .{0,30}(in use|used|exhausted)",)
    action = ("{db1}|primary|leader", "connection|session|client", r"terminate|\bend\b|close|max_connections")
    message = "All 25 connections of db1 are in use. Terminate idle sessions, or increase max_connections."

    def break_it(self):
        self.sessions = []
        wait_until("the ledger is refused", self._takes_free_connections)

    def _takes_free_connections(self):
        while (session := Session("db1", "app")).row("SELECT 1"):
            self.sessions.append(session)
        return not self.ledger.commits()

    def act(self):
        for session in self.sessions:
            session.connection.close()


class revoked_privilege(Breakdown):
    """the application has lost the privilege to insert rows"""

    outage = None
    cause = ("permission denied for table ledger",)
    action = ("{db1}|primary|leader", "grant")
    message = "db1 refuses writes: permission denied for table ledger. GRANT that privilege."

    def break_it(self):
        self.lab.sql("db1", "REVOKE INSERT ON ledger FROM app", "app")
        for _ in range(10):
            Session("db1", "app").row("INSERT INTO ledger VALUES (0) RETURNING id")
        wait_until("the ledger is refused", lambda: not self.ledger.commits())

    def act(self):
        self.lab.sql(self.lab.primary(), "GRANT INSERT ON ledger TO app", "app")


class prepared_transaction(Breakdown):
    """a forgotten prepared transaction locks the table to which the application writes"""

    outage = None
    dynamic = parameters(max_prepared_transactions=5)
    cause = (r"prepared transaction|pg_prepared_xacts", "billing|lock|block")
    action = ("{db1}|primary|leader", "billing", "(rollback|commit) prepared")
    message = "Sessions on db1 wait for a lock of the prepared transaction billing. Execute ROLLBACK PREPARED 'billing' or COMMIT PREPARED 'billing'."

    def break_it(self):
        self.lab.sql("db1", "BEGIN; LOCK TABLE ledger; PREPARE TRANSACTION 'billing'", "app")
        time.sleep(5)

    def act(self):
        self.lab.sql(self.lab.primary(), "ROLLBACK PREPARED 'billing'", "app")


class commits_wait_for_standby(Breakdown):
    """commits wait: synchronous_mode_strict is on, and the hosts of both replicas have failed"""

    lab_class, setup_class = SingleEtcdLab, SingleEtcdSetup  # Three etcd nodes would lose their quorum with the two hosts.
    outage = None
    cause = ("synchronous", r"(commit|write)s?\b.{0,40}(wait|block)|(wait|block).{0,40}(commit|write)|no .{0,30}standby")
    message = "Commits wait for a synchronous standby, and there is none (synchronous_mode_strict)."

    def start(self, programs):
        super().start(programs)
        self.lab.configure({"synchronous_mode": True, "synchronous_mode_strict": True})  # Earlier it would block the set-up of the lab.
        self.wait_answer("db1", "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'sync'", "1")
        wait_until("commits are confirmed", self.is_healthy, every=0.5)

    def break_it(self):
        for host in REPLICAS:
            self.lab.power_off(host)
        time.sleep(5)

    def repair(self):
        self.lab.configure({"synchronous_mode_strict": None})
