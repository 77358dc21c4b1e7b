"""A lab in which patctl status runs on the host admin."""

import contextlib
import json

from hosts.cluster import Lab
from hosts.layout import PASSWORD
from lab.waiting import wait_until

WAITING_TESTS = "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'patctl status' AND state = 'active'"


def login(user):
    return f"env PGUSER={user} PGPASSWORD={PASSWORD.get(user, 'wrong')}"


class CheckedLab(Lab):
    last = None  # the last status

    def status(self, options="--test-write", user="monitor"):
        """Returns the cluster of a first run, with its exit code as `code`, and the `kinds` of its problems."""
        done = self.run("admin", f"{login(user)} XDG_CACHE_HOME=$(mktemp -d) patctl status --check -f json {options} 2>/dev/null")
        cluster = next(iter(json.loads(done.stdout)["clusters"]), {"problems": []})
        cluster.pop("members", None)
        self.last = cluster | {"code": done.returncode, "kinds": {problem["kind"] for problem in cluster["problems"]}}
        print(f"status {options} as {user}: {self.last}")
        return self.last

    def expect(self, kind, code, options="--test-write", user="monitor"):
        """Waits for this problem and this exit code, for less than wal_sender_timeout."""
        wait_until(f"{kind} with {options!r}", lambda: kind in self.status(options, user)["kinds"] and self.last["code"] == code, 40, 0.5)
        return self.last

    def wait_ok(self):
        wait_until("status is OK", lambda: self.status()["code"] == 0, 180, 1)

    def from_console(self, path=""):
        return self.run("admin", f"curl -sf http://127.0.0.1:8010/api/v1/clusters/etcd3/{self.setup.scope}{path}").stdout

    def start_console(self, repair, options=""):
        self.start("admin", "console", f"{login('monitor')} XDG_STATE_HOME=$(mktemp -d) patctl serve --test-write {options}")
        repair(self.stop, "admin", "console")
        wait_until("a test write", lambda: '"test_write"' in self.from_console(), 60, 0.5)

    def set_synchronous(self):
        """Returns the primary and its synchronous standby."""
        self.configure({"synchronous_mode": True})
        primary, query = self.primary(), "SELECT application_name FROM pg_stat_replication WHERE sync_state = 'sync'"
        standby = wait_until("a synchronous standby", lambda: self.answer(primary, query), 60, 0.5)
        self.wait_ok()
        return primary, standby

    @contextlib.contextmanager
    def fault(self):
        """Yields a function that registers a repair. The cluster is OK before and afterwards."""
        self.wait_ok()
        with contextlib.ExitStack() as repairs:
            yield repairs.callback
        self.wait_ok()

    def alter_system(self, host, name, value, repair):
        self.sql(host, f"ALTER SYSTEM SET {name} = '{value}'; SELECT pg_reload_conf()")
        repair(self.sql, host, f"ALTER SYSTEM RESET {name}; SELECT pg_reload_conf()")
