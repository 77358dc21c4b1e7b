"""Records what each PostgreSQL is doing, independently of the programs under test."""

import bisect
import contextlib
import threading
import time

from lab import parts

from .layout import PASSWORD, POSTGRES_PORT
from .machines import ADDRESS, DB_HOSTS

WRITABLE = "accepts writes"
BLOCKED = "is a primary that does not commit"
STREAMING = "is streaming"
IDLE = "is in recovery and not streaming"
DOWN = "does not respond"
INTERVAL = 0.25
STALE = 2  # seconds after which the last response no longer counts
STATE = "SELECT pg_is_in_recovery(), (SELECT sender_host FROM pg_stat_wal_receiver WHERE status = 'streaming')"


class History:
    """The values of something over time. One thread appends, and any thread reads. Times are those of time.time()."""

    def __init__(self):
        self._values, self._times = [], []

    def add(self, value, at=None):
        self._values.append(value)
        self._times.append(time.time() if at is None else at)

    def last(self, at):
        """Returns the newest (time, value) up to this time, or (0, None)."""
        index = bisect.bisect_right(self._times, at)
        return (self._times[index - 1], self._values[index - 1]) if index else (0, None)

    def between(self, begin, end):
        """Returns each (time, value)."""
        indexes = range(bisect.bisect_left(self._times, begin), bisect.bisect_right(self._times, end))
        return [(self._times[index], self._values[index]) for index in indexes]


class Threads:
    """Calls functions repeatedly, each in its own thread, until `end`."""

    def __init__(self):
        self.has_ended = threading.Event()

    def repeat(self, interval, function, *arguments):
        def loop():
            while not self.has_ended.is_set():
                begin = time.monotonic()
                function(*arguments)
                self.has_ended.wait(interval - (time.monotonic() - begin))
        threading.Thread(target=loop, daemon=True).start()

    def end(self):
        self.has_ended.set()


class Session:
    """A connection to PostgreSQL that is opened again after an error."""

    def __init__(self, host, user, port=POSTGRES_PORT):
        self.driver = parts.library("psycopg2")
        self.login = (f"host={ADDRESS[host]} port={port} user={user} password={PASSWORD[user]} dbname=app sslmode=disable gssencmode=disable "
                      "connect_timeout=2 tcp_user_timeout=2000 keepalives_idle=1 keepalives_interval=1")
        self.connection = None

    def row(self, statement):
        """Returns the first row. None after an error, and after the warning that no synchronous standby has confirmed a commit."""
        try:
            if not self.connection:
                self.connection = self.driver.connect(self.login)
                self.connection.autocommit = True
            with self.connection.cursor() as cursor:
                cursor.execute(statement)
                if not self.connection.notices:
                    return cursor.fetchone()
        except self.driver.Error:
            pass
        with contextlib.suppress(AttributeError):
            self.connection.close()
        self.connection = None
        return None


class PostgresRecord:
    """What each PostgreSQL has done."""

    def __init__(self, states, commits):
        self._states = states  # {host: History} of (is in recovery, its sender), or None
        self._commits = commits  # {host: History} of whether a commit succeeded

    def state(self, host, at):
        asked_at, row = self._states[host].last(at)
        if row is None or at - asked_at > STALE:
            return DOWN
        is_in_recovery, sender = row
        if is_in_recovery:
            return STREAMING if sender else IDLE
        written_at, has_committed = self._commits[host].last(at)
        return WRITABLE if has_committed and at - written_at <= STALE else BLOCKED

    def sender(self, host, at):
        """Returns the name or address from which a replica is streaming, or None."""
        return self._states[host].last(at)[1][1] if self.state(host, at) == STREAMING else None

    def commits(self, begin, end):
        """Returns (time, host) of each row that this observer has committed."""
        return sorted((at, host) for host in self._commits for at, has_committed in self._commits[host].between(begin, end) if has_committed)

    def writable(self, at):
        return [host for host in self._states if self.state(host, at) == WRITABLE]


class PostgresObserver(Threads, PostgresRecord):
    """Asks each server for its state four times a second, and commits a row on each primary. No cut link affects it."""

    def __init__(self, lab, hosts=DB_HOSTS):
        super().__init__()
        lab.sql(lab.primary(), "SET ROLE app; CREATE TABLE IF NOT EXISTS probe (at timestamptz DEFAULT now())", "app")
        PostgresRecord.__init__(self, {host: History() for host in hosts}, {host: History() for host in hosts})
        for host in hosts:
            self.repeat(INTERVAL, self._ask, host, Session(host, "monitor"))
            self.repeat(INTERVAL, self._write, host, Session(host, "app"))

    def record(self):
        return PostgresRecord(self._states, self._commits)

    def _ask(self, host, session):
        self._states[host].add(session.row(STATE))

    def _write(self, host, session):
        state = self.state(host, time.time())
        if state in (WRITABLE, BLOCKED):
            self._commits[host].add(session.row("INSERT INTO probe DEFAULT VALUES RETURNING 1") is not None)
        elif state != DOWN:
            session.row("SELECT 1")  # After a promotion, a login would wait behind those of all clients.


def moments(begin, end):
    """Returns the times from `begin` to `end` at which an observer can have a new result."""
    return [begin + step * INTERVAL for step in range(int((end - begin) / INTERVAL) + 1)]
