"""Incidents of a server that does not start."""

import contextlib

from hosts.layout import POSTGRES_PORT
from lab.waiting import wait_until

from .incident import Breakdown, parameters


class data_of_another_cluster(Breakdown):
    """the data directory of db3 was restored from another cluster, so its Patroni exits"""

    host, damaged = "db3", ("db3",)
    cause = (r"system.?id(entifier)?\b|(other|another|different) cluster", "{db3}|data")
    action = ("{db3}", r"data.?dir|directory|/main\b", "remove|move|delete|empty|rename|copy|wrong")
    message = "db3: the system identifier of its data directory is that of another cluster. Move the data directory away, then start Patroni."

    def break_it(self):
        self.lab.stop("db3", "patroni")
        self.lab.must("db3", f"rm -r {self.setup.data_dir}; initdb -N -D {self.setup.data_dir}")
        self.lab.start("db3", "patroni")
        wait_until("Patroni exits", lambda: not self.lab.is_running("db3", "patroni"))

    def act(self):
        self.lab.must("db3", f"rm -r {self.setup.data_dir}")
        self.lab.start("db3", "patroni")


class missing_library(Breakdown):
    """PostgreSQL does not start on db3: shared_preload_libraries in the dynamic configuration names a library that does not exist"""

    host = "db3"
    cause = ("shared_preload_libraries|pg_stat_statement", r"no such file|(could|can) ?not (access|load)|does not exist|missing|not (found|installed)")
    message = "db3 cannot start: shared_preload_libraries names pg_stat_statement, which does not exist."

    def break_it(self):
        self.lab.configure(parameters(shared_preload_libraries="pg_stat_statement"))
        wait_until("db3 has the setting", lambda: self.get("db3").get("pending_restart"), every=0.3)
        with contextlib.suppress(OSError):  # Patroni responds when PostgreSQL has started.
            self.lab.request("db3", "POST", "/restart", {})
        self.wait_logged("db3", 'could not access file "pg_stat_statement"')

    def repair(self):
        self.lab.configure(parameters(shared_preload_libraries=None))


class too_much_memory(Breakdown):
    """PostgreSQL does not start on db3: shared_buffers in its patroni.yml is larger than the memory"""

    host = "db3"
    cause = ("{db3}", "shared_buffers|shared memory")
    action = ("{db3}", "shared_buffers", r"\.ya?ml")
    message = "db3 cannot allocate 4 TB of shared memory. Reduce shared_buffers in patroni.yml."

    def break_it(self):
        self.restart_with("db3", parameters(shared_buffers="4TB"))
        self.wait_logged("db3", "could not map anonymous shared memory")

    def act(self):
        self.edit("db3")


class port_taken(Breakdown):
    """PostgreSQL does not start on db3: another process listens on its port"""

    host = "db3"
    cause = ("{db3}", r"\bport\b|:\d+|address", r"already in use|taken|another (process|program|server)|occupied")
    action = ("{db3}", r"process|program|server|\bpid\b", r"\b(stop|end|kill|terminate)\b")
    message = "db3: the port of PostgreSQL is already in use by another process. Stop that process."

    def break_it(self):
        self.lab.stop("db3", "patroni")
        listener = f'import signal, socket; port = socket.create_server(("", {POSTGRES_PORT})); signal.pause()'
        self.lab.start("db3", "other", f"python3 -c '{listener}'")
        wait_until("the other process listens", lambda: self.lab.must("db3", f"ss -Hltn sport = {POSTGRES_PORT}"))
        self.lab.start("db3", "patroni")
        self.wait_logged("db3", "Address already in use")

    def act(self):
        self.lab.stop("db3", "other")


class wrong_permissions(Breakdown):
    """PostgreSQL does not start on db3: everybody can read its data directory since a restore"""

    host = "db3"
    cause = ("{db3}|data", r"permission|\bmode\b|0?755")
    action = ("{db3}", "chmod|permission", r"0?7[05]0")
    message = "db3: the data directory has invalid permissions. Run chmod 0700 on it."

    def break_it(self):
        self.lab.stop("db3", "patroni")
        self.lab.must("db3", f"chmod 755 {self.setup.data_dir}")
        self.lab.start("db3", "patroni")
        self.wait_logged("db3", "has invalid permissions")

    def act(self):
        self.lab.must("db3", f"chmod 700 {self.setup.data_dir}")
