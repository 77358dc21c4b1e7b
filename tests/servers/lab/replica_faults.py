"""Faults that leave a replica running with old data."""

import contextlib
import os
import shutil
import signal

from . import parts, processes
from .cluster import LIMIT
from .waiting import wait_until


@contextlib.contextmanager
def session(member):
    """Yields a cursor of the superuser, with autocommit."""
    connection = parts.library("psycopg2").connect(host=str(member.workspace.path), port=member.postgres_port, user="postgres")
    with contextlib.closing(connection):
        connection.autocommit = True
        yield connection.cursor()


@contextlib.contextmanager
def lost_stream(primary, replica):
    """Ends the stream of one replica. Within the context, the primary rejects new streams."""
    rules = primary.data / "pg_hba.conf"
    original = rules.read_text()

    def load(text):
        loaded = primary.sql("SELECT pg_conf_load_time()")
        rules.write_text(text)
        primary.sql("SELECT pg_reload_conf()")
        wait_until("the reload", lambda: primary.sql("SELECT pg_conf_load_time()") != loaded, LIMIT)

    load("host replication all all reject\n" + original)
    try:
        os.kill(int(replica.sql("SELECT pid FROM pg_stat_wal_receiver")), signal.SIGTERM)
        wait_until("the end of the stream", lambda: replica.sql("SELECT status FROM pg_stat_wal_receiver") != "streaming", LIMIT)
        yield
    finally:
        load(original)


@contextlib.contextmanager
def blocked_replay(primary, replica):
    """Within the context, the replay waits for a lock of a long transaction. The replica still receives WAL."""
    replica.sql("ALTER SYSTEM SET max_standby_streaming_delay = -1")
    replica.sql("SELECT pg_reload_conf()")
    primary.sql("CREATE TABLE IF NOT EXISTS lab_report ()")
    wait_until("the replica has the table", lambda: replica.sql("SELECT to_regclass('lab_report')"), LIMIT)
    with session(replica) as report:
        report.execute("BEGIN; SELECT FROM lab_report")
        primary.sql("TRUNCATE lab_report")
        yield


class Backup:
    """A base backup of a primary with PostgreSQL 15."""

    def __init__(self, primary):
        self.primary = primary
        self.folder = primary.workspace.folder("backup")
        log = primary.workspace.path / "backup.log"
        command = [parts.system_postgres() / "pg_basebackup", "-h", primary.workspace.path, "-p", primary.postgres_port, "-U", "postgres",
                   "-D", self.folder, "--checkpoint=fast", "--no-sync"]
        if processes.start(command, log).wait(LIMIT):
            raise RuntimeError(log.read_text())
        primary.workspace.write("backup/standby.signal", "")
        self._archived = set(primary.workspace.archive.iterdir())

    def restore(self):
        """Restores the primary before its lock expires, so Patroni promotes it again. Without pg_rewind, all replicas have then diverged."""
        self.primary.kill()
        for later in set(self.primary.workspace.archive.iterdir()) - self._archived:  # The recovery would replay these files.
            later.unlink(missing_ok=True)
        shutil.rmtree(self.primary.data)
        # Until the killed postmaster is reaped, a new one takes this file for a running server.
        (self.primary.workspace.path / f".s.PGSQL.{self.primary.postgres_port}.lock").unlink(missing_ok=True)
        self.folder.rename(self.primary.data)
        self.primary.resume()
        wait_until("the restored member is the primary", lambda: self.primary.sql("SELECT pg_is_in_recovery()") == "f", LIMIT, 0.25)
