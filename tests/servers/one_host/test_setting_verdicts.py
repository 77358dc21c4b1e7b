"""PostgreSQL judges what `edit-config` says of random pg_hba lines and settings. --seed chooses other ones.

patctl must never refuse what the server accepts. It must refuse what the server refuses, unless that depends on the build or on the host.
"""

import http.server
import json
import os
import random
import threading

from lab import parts, ports, processes, psql
from lab.etcd import Etcd
from lab.testcase import LabTestCase
from lab.waiting import wait_until

SEED = os.environ.get("LAB_SEED", "1")
CASES = 400

# For each field: usual values, and unusual ones, which may be invalid.
TYPES = (["host", "host", "hostssl", "hostnossl", "local", "hostgssenc", "hostnogssenc"], ["HOST", "hosts", '"host"', "host,local", ""])
NAMES = (["all", "app", "a,b", "replication"], ["a, b", "a ,b", '"a b"', '"a#b"', '"a""b"', '""', "+staff", "", "a,", "md5"])
ADDRESSES = (["10.0.0.0/8", "10.0.0.5/32", "::1/128", "all", "samenet", "db1.example", ".example", "10.0.0.0 255.0.0.0", "fd00:: ffff::"],
             ["10.0.0.5", "::1", "10.0.0.0/33", "::/129", "::/64", "10.0.0.0/", "10.0.0.0/x", "10.0.0.0/-1", "10.0.0.0/+8", "10.0.0.0/08", "10/8", "10",
              "10.0.0.256/32", "10.0.0.256", "db1.example/24", "10.0.0.0 ffff::", "::1 255.0.0.0", "10.0.0.0 /8", "10.0.0.0/8,10.1.0.0/16", "all/8",
              '"10.0.0.0/8"', '"all"', "10.0.0.0 255.0.0", "10.0.0.0/8 255.0.0.0", "0.0.0.0/0", "10.0.0.*", ""])
METHODS = (["trust", "reject", "md5", "scram-sha-256", "password", "ident", "peer", "cert", "gss", "pam", "ldap ldapserver=x ldapprefix=a",
            "ldap ldapserver=x ldapbasedn=dc=a", "radius radiusservers=127.0.0.1 radiussecrets=s"],
           ["scram", "MD5", "md5,trust", '"md5"', "", "ldap", "ldap ldapserver=x", "radius", "radius radiusservers=127.0.0.1", "oauth", "md5 md5"])
OPTIONS = ([""], ["map=m", "clientcert=1", "clientcert=0", "clientcert=verify-ca", "clientcert=verify-full", "clientcert=no-verify", "clientcert=yes",
                  "clientname=DN", "clientname=dn", "pamservice=p", "include_realm=0", "ldapsuffix=b", "ldapbinddn=b", "ldapsearchattribute=a",
                  "ldapsearchattribute=a ldapsearchfilter=f", "colour=red", "map", "# note", "#", 'map="a b"', "map=a,map=b", "=", ","])
OF_THE_HOST = ("not supported by this build", "oauth_validator_libraries")

# Patroni sets these itself, with limits of its own.
OF_PATRONI = {"max_connections", "max_wal_senders", "max_replication_slots", "max_locks_per_transaction", "max_worker_processes", "wal_level",
              "max_prepared_transactions", "wal_keep_size", "track_commit_timestamp", "hot_standby", "wal_log_hints", "port"}


def choose(rng, values):
    return rng.choice(values[rng.random() < 0.25])


def hba_line(rng):
    kind = choose(rng, TYPES)
    address = "" if kind == "local" and rng.random() < 0.9 else choose(rng, ADDRESSES)
    return rng.choice(" \t").join([kind, choose(rng, NAMES), choose(rng, NAMES), address, choose(rng, METHODS), choose(rng, OPTIONS)])


def value_for(rng, setting):
    """Returns a value in a notation that Patroni reads too."""
    if setting["vartype"] == "bool":
        return rng.choice(["on", "off", "true", "NO", "1", "maybe", "2"])
    if setting["vartype"] == "enum":
        return rng.choice([*setting["enumvals"], setting["enumvals"][0].upper(), "nonsense"])
    number = int if setting["vartype"] == "integer" else float
    low, high = number(setting["min_val"]), min(number(setting["max_val"]), 2**31 - 1)
    beyond = [low - 1, high + 1] if abs(low) < 2**31 and high == number(setting["max_val"]) else []
    return str(rng.choice([setting["boot_val"], *beyond, "many", "1 2", "5parsec", "8MB", "10s", "1min", "64kB"]))


class Member(http.server.BaseHTTPRequestHandler):
    """Reports only the version of PostgreSQL, which the DCS does not have."""

    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps({"state": "running", "role": "primary", "server_version": self.server.version}).encode())

    def log_message(self, *_):
        pass


class Verdicts:
    major = None

    @classmethod
    def prepare(cls):
        cls.programs = parts.postgres(cls.major)
        cls.data = cls.workspace.folder("data")
        assert cls.run_program("initdb", "-N", "-U", "postgres", "-A", "trust", "-D", cls.data) == 0, cls.workspace.logs()
        cls.port = ports.free_port()
        processes.watch_postgres(cls.data)
        server = processes.start([cls.programs / "postgres", "-D", cls.data, "-p", cls.port, "-k", "", "-h", "127.0.0.1"], cls.workspace.path / "postgres.log")
        cls.addClassCleanup(processes.stop, server)
        wait_until("PostgreSQL accepts a login", lambda: psql.ask(cls.port, "select 1").returncode == 0, 60)

        member = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Member)
        member.version = cls.major * 10000 + 1
        threading.Thread(target=member.serve_forever, daemon=True).start()
        cls.addClassCleanup(member.shutdown)
        cls.etcd = cls.started(Etcd(cls.workspace))
        published = {"api_url": f"http://127.0.0.1:{member.server_address[1]}/patroni", "state": "running", "role": "primary"}
        for key, value in (("config", '{"ttl": 30}'), ("leader", "pg1"), ("members/pg1", json.dumps(published))):
            cls.etcd.control("put", f"/service/demo/{key}", value)

    @classmethod
    def run_program(cls, name, *arguments):
        return processes.start([cls.programs / name, *arguments], cls.workspace.path / f"{name}-runs.log").wait(120)

    def rows(self, query):
        return json.loads(psql.ask(self.port, f"select json_agg(found) from ({query}) found").stdout)

    def plan(self, postgresql):
        patch = self.workspace.write("patch.json", json.dumps({"postgresql": postgresql}))
        return self.patctl("edit-config", "--etcd3", self.etcd.address, "demo", "--apply", patch, "--dry-run", "-f", "json")

    def disagreement(self, case, postgresql, is_accepted):
        plan = self.plan(postgresql)
        self.assertIn(plan.exit, (0, 1), plan)
        is_refused = plan.json["outcome"] is not None  # A dry run also exits with 1 for a serious warning.
        if is_accepted and is_refused:
            return [f"refused, but PostgreSQL accepts {case!r}: {plan.json['outcome']['message']}"]
        is_warned = any("Check all members" in warning for warning in plan.json["warnings"])
        return [f"accepted, but PostgreSQL refuses {case!r}"] if not is_accepted and not is_refused and not is_warned else []

    def test_pg_hba(self):
        """The server reads the file for its view, but keeps the rules that it has loaded."""
        rng = random.Random(f"{SEED} {self.major}")
        lines = [hba_line(rng) for _ in range(CASES)]
        (self.data / "pg_hba.conf").write_text("\n".join(lines) + "\n")
        rules = self.rows("select line_number, type, error from pg_hba_file_rules")
        judged = [rule for rule in rules if rule["type"] or not any(text in (rule["error"] or "") for text in OF_THE_HOST)]
        for is_accepted in (True, False):
            self.assertGreater(sum(bool(rule["type"]) == is_accepted for rule in judged), CASES / 10)
        found = []
        for rule in judged:
            line = lines[rule["line_number"] - 1]
            found += self.disagreement(line, {"pg_hba": ["host replication all all trust", line]}, bool(rule["type"]))
        self.assertEqual(found, [])

    def test_settings(self):
        """`postgres -C` reads the configuration as a start does."""
        rng = random.Random(f"{SEED} {self.major}")
        settings = [setting for setting in self.rows("select * from pg_settings where vartype <> 'string' and context <> 'internal' order by name")
                    if setting["name"] not in OF_PATRONI and not setting["name"].startswith("transaction_")]
        found = []
        for _ in range(CASES):
            setting = rng.choice(settings)
            name, value = setting["name"], value_for(rng, setting)
            is_accepted = self.run_program("postgres", "-C", "work_mem", "-D", self.data, "-c", f"{name}={value}") == 0
            found += self.disagreement(f"{name}={value}", {"parameters": {name: value}}, is_accepted)
        self.assertEqual(found, [])

    def test_values_that_name_something_on_the_host(self):
        """Another server is started with each of them."""
        data = self.workspace.path / "other"
        self.assertEqual(self.run_program("initdb", "-N", "-U", "postgres", "-A", "trust", "-D", data), 0)
        processes.watch_postgres(data)
        for parameters in ({"hba_file": "/missing"}, {"unix_socket_directories": "/missing"}, {"unix_socket_group": "missing"},
                           {"logging_collector": "on", "log_directory": "/missing/logs"}, {"ssl": "on", "ssl_cert_file": "missing"},
                           {"session_preload_libraries": "missing"}, {"local_preload_libraries": "missing"}):
            with self.subTest(parameters):
                port = ports.free_port()
                options = [word for name, value in parameters.items() for word in ("-c", f"{name}={value}")]
                server = processes.start([self.programs / "postgres", "-D", data, "-p", port, "-k", data, *options], self.workspace.path / "other.log")
                try:
                    wait_until("the server ends, or refuses a login for the library",
                               lambda server=server, port=port: server.poll() not in (None, 0) or "missing" in psql.ask(port, "select 1").stderr)
                finally:
                    processes.stop(server)
                self.assertIn("missing", " ".join(warning for warning in self.plan({"parameters": parameters}).json["warnings"]))


class Postgres13(Verdicts, LabTestCase):
    major = 13


class Postgres18(Verdicts, LabTestCase):
    major = 18
