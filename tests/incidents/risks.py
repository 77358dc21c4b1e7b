"""Clusters that work now, but would not survive the next failure."""

import json

from incident import Hazard, parameters
from lab.waiting import TimedOut, wait_until


class Warned(Hazard):
    """doctor must report no risk for the new cluster, and then exactly those in `expected`."""

    uses_ssh = True
    expected = frozenset()

    def weaken(self):
        raise NotImplementedError

    def doctor(self, engineer, *more):
        """Returns the kinds of the risks, and the exit code."""
        output, code = engineer.run(["patctl", "doctor", "--ssh", "--timeout", "10", "-f", "json", *more], 60)
        return {finding["kind"] for finding in json.loads(output.text)["findings"] if finding["risk"]}, code

    def faults(self, engineer):
        if self.is_control:
            self.weaken()
            return
        if (found := self.doctor(engineer, "--strict")) != (set(), 0):
            yield f"risks and exit code of a well-configured cluster: {found}"
        self.weaken()
        try:
            wait_until("the risks", lambda: self.doctor(engineer) == (self.expected, 0), 60, 2)
        except TimedOut:
            yield f"risks and exit code: {self.doctor(engineer)}"
        if self.doctor(engineer, "--strict")[1] != 3:
            yield "--strict does not fail"


class logins_fail_after_a_failover(Warned):
    """db2 has its own pg_hba.conf without replication, and db3 has an old password for pg_rewind"""

    expected = frozenset({"pg_hba_lockout", "replication_impossible", "rewind_impossible"})

    def weaken(self):
        self.edit("db2", {"postgresql": {"pg_hba": ["local all all peer", "local replication all peer", "host all all all scram-sha-256"]}})
        self.edit("db3", {"tags": {"nofailover": True}, "postgresql": {"authentication": {"rewind": {"password": "old"}}}})


class weak_configuration(Warned):
    """one mistake in each of several places, none of which shows before a failure"""

    expected = frozenset({"commits_do_not_wait", "no_rewind", "open_rest_api", "postgresql_service", "slot_not_copied"})

    def weaken(self):
        change = parameters(synchronous_commit="local")
        change["postgresql"]["use_pg_rewind"] = False
        self.lab.configure(change | {"synchronous_mode": True, "ignore_slots": [{"name": "debezium"}]})
        wait_until("a synchronous standby", lambda: self.lab.answer("db1", "SHOW synchronous_standby_names"), every=0.5)
        self.lab.sql("db1", "SELECT pg_create_logical_replication_slot('debezium', 'pgoutput')", "app")
        self.edit("db2", {"restapi": {"authentication": None}})
        self.lab.must("db3", f"""echo auto > {self.setup.config_dir}/start.conf; mkdir -p /etc/systemd/system/multi-user.target.wants
                                 ln -sf /lib/systemd/system/postgresql.service /etc/systemd/system/multi-user.target.wants""", "root")


class members_would_not_come_back(Warned):
    """db2 publishes a wrong port, and db3 has a library in its file that is not installed"""

    expected = frozenset({"missing_library", "replication_impossible"})

    def weaken(self):
        self.edit("db2", {"postgresql": {"connect_address": "db2:6432"}})
        self.edit("db3", parameters(shared_preload_libraries="absent"))
