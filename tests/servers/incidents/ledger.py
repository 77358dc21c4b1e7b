"""An application that writes all the time. It measures outages and finds lost rows."""

import contextlib
import itertools
import threading
import time

from hosts.cluster import PSQL
from hosts.machines import DB_HOSTS
from hosts.observer import Session
from lab import rows
from lab.waiting import wait_until

SHORT = 1.5  # Shorter interruptions are no outage.
ROUTER_PORT = 5000


class Ledger(threading.Thread):
    """Commits rows, and remembers every confirmed commit. Its user `app` has no special rights, and no cut link affects it."""

    interval = 0.2  # seconds between two rows

    def __init__(self, lab):
        super().__init__(daemon=True)
        self._lab = lab
        self._confirmed = {}  # row: time of its commit
        self._may_write = threading.Event()
        self._may_write.set()
        self._is_idle = False
        self._has_ended = threading.Event()

    def run(self):
        for row in itertools.count(1):
            self._is_idle = True
            self._may_write.wait()
            self._is_idle = False
            if self._execute(f"INSERT INTO ledger VALUES ({row}) RETURNING id"):
                self._confirmed[row] = time.monotonic()
            if self._has_ended.wait(self.interval):
                return

    def end(self):
        self._has_ended.set()

    def _execute(self, statement):
        """Returns whether the commit was confirmed."""
        raise NotImplementedError

    @contextlib.contextmanager
    def paused(self):
        """Within the context nothing is written."""
        self._may_write.clear()
        wait_until("the ledger is idle", lambda: self._is_idle)
        yield
        self._may_write.set()

    # ---- results

    def _times(self):
        return list(self._confirmed.values())

    def commits(self):
        return bool(self._confirmed) and time.monotonic() - self._times()[-1] < SHORT

    def first_commit_after(self, moment):
        return min((at for at in self._times() if at > moment), default=None)

    def outage(self, since):
        """Returns the seconds without commits since then."""
        times = [since, *(at for at in self._times() if at > since), time.monotonic()]
        return sum(pause for pause in rows.pauses(times) if pause > SHORT)

    def lost_rows(self):
        """Returns the number of confirmed rows that the primary does not have."""
        primary = self._lab.primary()

        def sql(query):
            return self._lab.must(primary, f"timeout 20 {PSQL} app", input=query)
        return len(rows.lost_numbers(sql, "ledger", self._confirmed, column="id"))


class DirectLedger(Ledger):
    """Opens a connection for each row. It stays with a member until a commit fails there."""

    def __init__(self, lab):
        super().__init__(lab)
        self._sessions = [Session(host, "app") for host in DB_HOSTS]
        for session in self._sessions:
            session.login += " target_session_attrs=read-write options='-c statement_timeout=1500'"

    def _execute(self, statement):
        for _ in DB_HOSTS:
            session = self._sessions[0]
            if session.row(statement):
                session.connection.close()
                session.connection = None
                return True
            self._sessions.append(self._sessions.pop(0))
        return False


class RoutedLedger(Ledger):
    """Keeps its connection through the router on admin until the connection fails, and waits as long as the router holds it."""

    interval = 0.05

    def __init__(self, lab):
        super().__init__(lab)
        self._session = Session("admin", "app", ROUTER_PORT)
        self._session.login += " connect_timeout=40"

    def _execute(self, statement):
        return self._session.row(statement) is not None
