"""Clusters that work now, but would not survive the next failure."""

import json

from hosts import faults
from hosts.layout import PASSWORD, REST_PORT
from hosts.machines import DB_HOSTS
from lab.waiting import TimedOut, wait_until

from .incident import Hazard, parameters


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

    def findings(self, engineer):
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


class restart_would_undo_changes(Warned):
    """db1 has a line in pg_hba.conf and a slot that were made by hand, and db2 has new programs"""

    expected = frozenset({"pg_hba_edited", "slot_not_listed", "update_pending"})

    def weaken(self):
        self.lab.must("db1", f"echo 'host all ann 10.9.9.9/32 md5' >> {self.setup.config_dir}/pg_hba.conf")
        self.lab.sql("db1", "SELECT pg_create_logical_replication_slot('feed', 'pgoutput')", "app")
        program = self.lab.sql("db2", "SELECT setting || '/postgres' FROM pg_config WHERE name = 'BINDIR'")
        self.lab.must("db2", f"cp {program} /var/log/postgres && mount --bind /var/log/postgres {program}", "root")

    def findings(self, engineer):
        yield from super().findings(engineer)
        plan = self.lab.run("admin", f"PGUSER=postgres PGPASSWORD={PASSWORD['postgres']} patctl switchover --dry-run -f pretty")
        if plan.returncode or not all(words in plan.stdout for words in ("will overwrite", "will drop", "other programs")):
            yield f"the plan of a switchover: {plan.stdout}"


class patroni_has_an_old_password(Warned):
    """the password of the superuser was changed, but not in the files of Patroni"""

    expected = frozenset({"patroni_login"})

    def weaken(self):
        self.lab.configure({"postgresql": {"pg_hba": ["local all all scram-sha-256", "host all,replication all all scram-sha-256"]}})
        self.lab.must("db1", f"PGPASSWORD={PASSWORD['postgres']} psql -h /run/postgresql -c \"ALTER USER postgres PASSWORD 'new'\"")


class candidates_lack_what_a_leader_needs(Warned):
    """db2 lacks the program that archives, and db3 cannot reach the REST API of db2"""

    expected = frozenset({"command_cannot_run", "overridden_setting", "rest_api_unreachable"})

    def weaken(self):
        self.edit("db2", parameters(archive_command="absent-tool push %p"))
        self.lab.cut("db3", "db2", REST_PORT)


class tablespace_fills_up(Warned):
    """a tablespace of db1 is almost full"""

    expected = frozenset({"disk_almost_full"})

    def weaken(self):
        for host in DB_HOSTS:
            self.lab.must(host, "mkdir /run/space && mount -t tmpfs -o size=100m space /run/space && chown postgres: /run/space", "root")
        self.lab.sql("db1", "CREATE TABLESPACE space LOCATION '/run/space'")
        self.lab.must("db1", "head -c 93M /dev/zero > /run/space/dump")


class quorum_is_lost(Hazard):
    """two of three nodes of etcd are killed; doctor must report one failure"""

    uses_ssh = True

    def findings(self, engineer):
        engineer.run(["patctl", "status", "--timeout", "10"])  # doctor needs the known members.
        for host in ("db2", "db3"):
            faults.kill(self.lab, host, "dcs")
        self.wait_answer("db1", "SELECT pg_is_in_recovery()")
        self.wait_running("db1")
        output, _ = engineer.run(["patctl", "doctor", "--ssh", "--timeout", "10", "-f", "pretty"], 60)
        failures = [line for line in output.text.splitlines() if line.startswith("  FAIL")]
        if len(failures) != 1 or "quorum" not in failures[0]:
            yield f"the failures are {failures}"
