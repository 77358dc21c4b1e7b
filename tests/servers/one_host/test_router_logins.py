"""patroni-router protects a real PostgreSQL from 2,000 simultaneous logins with SCRAM, without and with TLS."""

import collections
import json
import pathlib
import resource
import select
import subprocess
import time

from lab import cluster, parts, processes, psql
from lab.certificates import Authority
from lab.etcd import Etcd
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.waiting import wait_until

CLIENTS, MAX_CONNECTIONS = 2000, 200


class Logins:
    """Connections of libpq in one thread. Each is closed as soon as its login has ended."""

    def __init__(self):
        self.driver = parts.library("psycopg2")
        self.outcomes = collections.Counter()
        self.pending = {}  # by descriptor
        self._poll = select.epoll()

    def add(self, **login):
        self._continue(self.driver.connect(async_=True, **login))

    def _continue(self, connection):
        extensions = self.driver.extensions
        try:
            state = connection.poll()
        except self.driver.OperationalError as error:
            return self._end(connection, str(error).splitlines()[0].rpartition("failed: ")[2])
        if state == extensions.POLL_OK:
            return self._end(connection, "ok")
        self.pending[connection.fileno()] = connection
        return self._poll.register(connection, select.EPOLLIN if state == extensions.POLL_READ else select.EPOLLOUT)

    def _end(self, connection, outcome):
        self.outcomes[outcome] += 1
        connection.close()

    def step(self, seconds):
        for descriptor, _ in self._poll.poll(seconds, 16):
            self._poll.unregister(descriptor)
            self._continue(self.pending.pop(descriptor))

    def close(self):
        self._poll.close()
        for connection in self.pending.values():
            connection.close()


class RouterLogins(LabTestCase):

    @classmethod
    def prepare(cls):
        most_files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        if most_files < 3 * CLIENTS:
            raise parts.Missing(f"the limit of {most_files} open files is too low")
        resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
        etcd = cls.started(Etcd(cls.workspace))
        cls.member = cls.started_cluster(cluster.modern_cluster(cls.workspace, etcd, size=1)).primary()
        cls.configure_postgres()
        cls.port, cls.control = free_port(), cls.workspace.path / "control"
        config = cls.workspace.write("patroni-router.yml", f"""
clusters:
  demo:
    etcd3: {{hosts: ["{etcd.address}"]}}
    ports: {{primary: {{listen: "127.0.0.1:{cls.port}", role: primary}}}}
limits: {{max_waiting: {CLIENTS}}}
status_listen: off
control: {cls.control}
""")
        processes.start([parts.built("patroni-router"), "-c", config], cls.workspace.path / "router.log")
        wait_until("the router routes to the primary", lambda: psql.ask(cls.port, "SELECT 1").returncode == 0)

    @classmethod
    def configure_postgres(cls):
        certificate, key = Authority(cls.workspace).issue("postgres")
        parameters = {"max_connections": MAX_CONNECTIONS, "ssl": "on", "ssl_cert_file": str(certificate), "ssl_key_file": str(key)}
        cls.member.request("PATCH", "/config", json.dumps({"postgresql": {"parameters": parameters}}))
        wait_until("a pending restart", lambda: cls.member.status().get("pending_restart"))
        cls.member.request("POST", "/restart", "{}")
        wait_until("the restart", lambda: cls.member.is_primary() and not cls.member.status().get("pending_restart"))
        # PostgreSQL uses SCRAM for such a password, even with the method md5.
        cls.member.sql("SET password_encryption = 'scram-sha-256'; CREATE USER app PASSWORD 'app-pass'")

    def run_command(self, word):
        subprocess.run([parts.built("patroni-router"), word, "demo/primary", "--control", self.control], capture_output=True, check=True, timeout=60)

    def log_in_together(self, sslmode):
        """The clients wait in the router, as during a failover."""
        self.long()
        postmaster = (self.member.data / "postmaster.pid").read_text().split()[0]
        children = pathlib.Path(f"/proc/{postmaster}/task/{postmaster}/children")
        before = most = len(children.read_text().split())
        logins = Logins()
        self.addCleanup(logins.close)
        self.run_command("hold")
        for _ in range(CLIENTS):
            logins.add(host="127.0.0.1", port=self.port, user="app", password="app-pass", dbname="postgres", sslmode=sslmode, gssencmode="disable")
            logins.step(0)
        self.run_command("release")
        begin = time.monotonic()
        while logins.pending and time.monotonic() - begin < 600:
            logins.step(1)
            most = max(most, len(children.read_text().split()))
        print(f"        sslmode={sslmode}: {dict(logins.outcomes)} in {time.monotonic() - begin:.1f} s, at most {most - before} backends", flush=True)
        self.assertEqual(logins.outcomes, {"ok": CLIENTS})

    def test_1_without_tls(self):
        self.log_in_together("disable")

    def test_2_with_tls(self):
        self.log_in_together("require")
