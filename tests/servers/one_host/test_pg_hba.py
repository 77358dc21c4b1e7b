"""edit-config checks a new pg_hba list against the logins of a real cluster."""

import json
import re
import subprocess

from lab import parts, psql
from lab.certificates import Authority
from lab.cluster import Cluster
from lab.etcd import Etcd
from lab.member import ModernMember
from lab.terminal import Terminal
from lab.testcase import LabTestCase
from lab.waiting import wait_until

LOCAL = "local all all trust"
REPLICAS = "host replication replicator 127.0.0.0/24 md5"
TOOLS = "host all postgres,rewind_user 127.0.0.0/24 md5"
APP = "host shop app 127.0.0.0/24 md5"
PRESENT = [LOCAL, REPLICAS, TOOLS, APP]
WITH_TLS = [line.replace("host", "hostssl") for line in PRESENT]
SUPERUSER = {"PGUSER": "postgres", "PGPASSWORD": "super-pass"}

# Each has the list, the verdict with a superuser, words of its message, and the verdict without a login.
WRONG = {
    "no rule for replication": ([LOCAL, TOOLS, APP], "refusal", "replica", "refusal"),
    "only a local rule for replication": ([LOCAL, "local replication all trust", TOOLS, APP], "refusal", "replica", "refusal"),
    "hostssl while ssl is off": (WITH_TLS, "refusal", "ssl is off", "warning"),
    "a reject on top": (["host all all all reject", *PRESENT], "refusal", "Patroni (user postgres, database postgres, from 127.0.0.1) on node2", "doubt"),
    "a wrong network for replication": ([LOCAL, REPLICAS.replace("127.0.0.", "127.0.1."), TOOLS, APP], "refusal", "from 127.0.0.1", "refusal"),
    "no local rule": ([REPLICAS, TOOLS, APP], "refusal", "Patroni (user postgres, database postgres, on the Unix socket) on node1.", "warning"),
    "a wrong replication user": ([LOCAL, REPLICAS.replace("replicator", "replica"), TOOLS, APP], "refusal", "user replicator", "refusal"),
    "no rule for the application": ([LOCAL, REPLICAS, TOOLS], "doubt", "user app, database shop", "warning"),
}
RIGHT = {
    "one more rule": [*PRESENT, "host shop report 10.88.0.10/32 scram-sha-256"],
    "another order": PRESENT[::-1],
    "a reject at the end": [*PRESENT, "host all all all reject"],
    "a netmask": [LOCAL, "host replication replicator 127.0.0.1 255.255.255.255 md5", TOOLS, APP],
    "the list of the labs": [LOCAL, "local replication all trust", "host replication replicator all md5", "host all all all md5"],
}
UNDECIDED = {
    "a host name": [LOCAL, "host replication replicator localhost md5", TOOLS, APP],
    "samenet": [LOCAL, "host replication replicator samenet md5", TOOLS, APP],
    "a group": [LOCAL, REPLICAS, TOOLS, "host shop +app 127.0.0.0/24 md5"],
}


class MemberWithDynamicList(ModernMember):
    """The Patroni of node1 logs in on the Unix socket, and that of node2 over TCP."""

    own_list = None

    def configuration(self):
        own = f"  pg_hba: {json.dumps(self.own_list)}\n" if self.own_list else ""
        text = re.sub(r"  pg_hba:\n(  - .*\n)+", own, super().configuration())
        text = text.replace("use_unix_socket: true", f"use_unix_socket: {self.name == 'node1'}")
        return text.replace("      use_slots: true\n", f"      use_slots: true\n      pg_hba: {json.dumps(PRESENT)}\n")


class NewLists(LabTestCase):

    @classmethod
    def prepare(cls):
        etcd = cls.started(Etcd(cls.workspace))
        members = [MemberWithDynamicList(cls.workspace, "demo", f"node{number}", etcd) for number in (1, 2)]
        cls.cluster = cls.started_cluster(Cluster(cls.workspace, members))
        cls.source = [f"etcd3://{etcd.address}", "demo", *cls.login_of_members()]
        cls.primary = cls.cluster.primary()
        cls.primary.sql("CREATE USER app PASSWORD 'app-pass'")
        cls.primary.sql("CREATE DATABASE shop")
        session = subprocess.Popen([parts.system_postgres() / "psql", "-X", f"host=127.0.0.1 port={cls.primary.postgres_port} user=app dbname=shop"],
                                   env={"PGPASSWORD": "app-pass"}, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL)
        cls.addClassCleanup(session.communicate)
        wait_until("the session of the application", lambda: cls.primary.sql("SELECT 1 FROM pg_stat_activity WHERE usename = 'app'"))

    def edit(self, section, *options, login=SUPERUSER):
        patch = self.workspace.write("patch.json", json.dumps({"postgresql": section}))
        return self.patctl("edit-config", *self.source, "--apply", patch, "-f", "json", *options, environment=login, limit=90)

    def assert_verdict(self, name, section, expected, words="", login=SUPERUSER):
        result = self.edit(section, "--dry-run", login=login)
        outcome, messages = result.json["outcome"], result.json["warnings"]
        if outcome:
            verdict, messages = "refusal", [outcome["message"], *messages]
        elif result.exit:
            verdict = "doubt"
        else:
            verdict = "warning" if messages else "accepted"
        print(f"\n{name}, {login['PGUSER'] if login else 'no login'}: {verdict}", *(f"\n    {message}" for message in messages))
        self.assertEqual(verdict, expected, f"\n{result}")
        self.assertIn(words, result.out)
        self.assert_exit(result, 1 if expected in ("refusal", "doubt") else 0)

    def test_1_wrong_lists(self):
        for name, (rules, verdict, words, without_login) in WRONG.items():
            with self.subTest(name):
                self.assert_verdict(name, {"pg_hba": rules}, verdict, words)
                self.assert_verdict(name, {"pg_hba": rules}, without_login, "not checked", login=None)

    def test_1_right_lists(self):
        for name, rules in RIGHT.items():
            with self.subTest(name):
                self.assert_verdict(name, {"pg_hba": rules}, "accepted")
                self.assert_verdict(name, {"pg_hba": rules}, "warning", "Set PGUSER", login=None)
        for name, rules in UNDECIDED.items():
            with self.subTest(name):
                self.assert_verdict(name, {"pg_hba": rules}, "warning", "not checked")

    def test_1_a_user_without_privileges_is_named(self):
        login = {"PGUSER": "app", "PGPASSWORD": "app-pass", "PGDATABASE": "shop"}
        self.assert_verdict("one more rule", {"pg_hba": RIGHT["one more rule"]}, "warning", "is no member of pg_monitor", login)
        self.assert_verdict("its own rule is missing", {"pg_hba": PRESENT[:-1]}, "doubt", "the login of this command", login)

    def test_2_a_refused_list_is_written_only_with_anyway(self):
        rules = WRONG["a wrong network for replication"][0]
        refused = self.edit({"pg_hba": rules}, "--yes")
        self.assert_exit(refused, 1)
        self.assertEqual(refused.json["outcome"]["reason"], "bad_request")
        self.assertEqual(self.primary.get("/config")[1]["postgresql"]["pg_hba"], PRESENT)
        self.assertIn("would lock out", self.edit({"pg_hba": rules}, "--yes", "--anyway").out)
        self.await_rule("address = '127.0.1.0'", "1")
        login = psql.ask(self.primary.postgres_port, "IDENTIFY_SYSTEM", password="rep-pass", user="replicator", database="replication=true")
        self.assertIn("no pg_hba.conf entry for replication", login.stderr)
        self.assert_exit(self.edit({"pg_hba": PRESENT}, "--yes"), 0)
        self.await_rule("address = '127.0.1.0'", "0")

    def test_2_patroni_needs_its_local_replication_login(self):
        rules = [*PRESENT, "local replication all trust"]
        words = "Patroni's local replication login"
        self.addCleanup(self.await_rule, "type = 'local'", "1")
        self.addCleanup(self.edit, {"pg_hba": PRESENT, "use_unix_socket_repl": None}, "--yes", "--anyway")
        self.assert_exit(self.edit({"pg_hba": rules}, "--yes"), 0)
        self.await_rule("type = 'local'", "2")
        self.assert_verdict("one of two ways is lost", {"pg_hba": PRESENT}, "warning", words)
        self.assert_exit(self.edit({"use_unix_socket_repl": True}, "--yes"), 0)
        for login in (SUPERUSER, None):
            self.assert_verdict("its socket is lost", {"pg_hba": PRESENT}, "refusal", words, login)

    def test_2_the_editor_opens_again_after_a_lockout(self):
        editor = self.workspace.write("editor", """#!/bin/sh
if grep -q 'replication nobody' "$1"; then sed -i 's/replication nobody/replication all/' "$1"
else sed -i 's/replication replicator/replication nobody/' "$1"; fi
""", mode=0o755)
        command = [self.patctl.program, "edit-config", *self.source, "--dry-run"]
        with Terminal(command, {**self.patctl.environment(), "EDITOR": str(editor)}) as terminal:
            terminal.expect("would lock out").expect("Edit it again?").type("y\n")
            self.assertEqual(terminal.end(), 0, str(terminal))
            self.assertIn('add "host replication all', terminal.text)

    def test_3_ssl_changes_with_the_list_or_alone(self):
        certificate, key = Authority(self.workspace).issue("server")
        parameters = {"ssl": "on", "ssl_cert_file": str(certificate), "ssl_key_file": str(key)}
        self.assert_verdict("hostssl with ssl=on", {"pg_hba": WITH_TLS, "parameters": parameters}, "warning", "turn TLS on or off")
        self.assert_exit(self.edit({"pg_hba": WITH_TLS, "parameters": parameters}, "--yes"), 0)
        self.await_rule("type = 'hostssl' AND current_setting('ssl') = 'on'", "3")
        for login in (SUPERUSER, None):
            self.assert_verdict("only ssl=off", {"parameters": {"ssl": "off"}}, "refusal", "ssl is off", login)

    def test_4_a_member_with_its_own_list_is_named(self):
        replica = self.cluster.replicas()[0]
        replica.own_list = [LOCAL, "host all,replication all all md5"]
        replica.set_tags()
        wait_until("its own list", lambda: replica.sql("SELECT count(*) FROM pg_hba_file_rules") == "2")
        self.assert_verdict("an own list", {"pg_hba": RIGHT["one more rule"]}, "warning", f"not checked for {replica.name}, whose rules")

    def await_rule(self, condition, count):
        query = f"SELECT count(*) FROM pg_hba_file_rules WHERE {condition} AND pg_conf_load_time() >= (pg_stat_file('pg_hba.conf')).modification"
        wait_until(f"{count} rules with {condition}", lambda: all(member.sql(query) == count for member in self.cluster.members))
