"""Where the C++ pool and the router send reads on a real cluster."""

import collections
import json
import os
import signal
import time
from unittest import mock

from lab import cluster, parts, processes, psql, readers, replica_faults
from lab.certificates import Authority
from lab.etcd import Etcd
from lab.pool_tour import PoolTour
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.waiting import wait_until

LIMIT = 300


class Reads(LabTestCase):

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd))
        readers.create_role(cls.cluster)
        cls.first, cls.second = cls.cluster.replicas()
        certificate, key = Authority(cls.workspace).issue("postgres")
        for replica in cls.first, cls.second:
            for name, value in {"ssl_cert_file": certificate, "ssl_key_file": key, "ssl": "on"}.items():
                replica.sql(f"ALTER SYSTEM SET {name} = '{value}'")
            replica.sql("SELECT pg_reload_conf()")

    def pool(self, login=readers.LOGIN):
        tour = PoolTour("libpq", "etcd3://" + self.etcd.address, login)
        self.addCleanup(tour.close)
        return tour

    def shares(self, pool):
        response = pool("spread")
        self.assertEqual(response["result"], "ok", response)
        return collections.Counter(map(int, response["ports"].split()))

    def wait_for_shares(self, pool, *members):
        def is_spread():
            shares = self.shares(pool)
            return set(shares) == {one.postgres_port for one in members} and min(shares.values()) >= 3

        begin = time.monotonic()
        wait_until("the reads have moved", is_spread, LIMIT, 0.1)
        print(f"        on {[one.name for one in members]} after {time.monotonic() - begin:.0f} s", flush=True)

    def router(self, port=None):
        """Returns a function that logs in through a new router. That returns the port of the server, or the error."""
        port = port or free_port()
        config = self.workspace.write(f"router-{port}.yml", f"""
clusters:
  demo:
    etcd3: {{hosts: ["{self.etcd.address}"]}}
    ports:
      replica: {{listen: "127.0.0.1:{port}", role: replica}}
status_listen: "127.0.0.1:{free_port()}"
control: {self.workspace.path}/control-{port}
""")
        router = processes.start([parts.built("patroni-router"), "-c", config], self.workspace.path / f"router-{port}.log")
        self.addCleanup(router.terminate)

        def log_in(password=readers.PASSWORD):
            done = psql.ask(port, "SHOW port", user=readers.USER, password=password)
            return done.stderr if done.returncode else int(done.stdout)

        wait_until("the replicas take turns", lambda: {log_in(), log_in()} == {self.first.postgres_port, self.second.postgres_port}, LIMIT)
        return log_in

    def test_1_the_pool_skips_a_full_replica(self):
        with readers.filled(self.first):
            self.assertEqual(self.shares(self.pool()), {self.second.postgres_port: 8})
            self.assertEqual(self.pool(readers.LOGIN + "-wrong")("spread")["sqlstate"], "28P01")

    def test_2_the_router_skips_a_full_replica(self):
        for sslmode, left, failures in ("disable", 0, 0), ("disable", 1, 1), ("require", 1, 3):
            with self.subTest(sslmode=sslmode, left=left), mock.patch.dict(os.environ, PGSSLMODE=sslmode):
                log_in = self.router()
                with readers.filled(self.first, left):
                    begin = time.monotonic()
                    errors = [result for result in (log_in() for _ in range(20)) if isinstance(result, str)]
                    further_tries = (time.monotonic() - begin) // 8 if failures else 0
                    self.assertLessEqual(len(errors), failures + further_tries, errors)
                    self.assertIn("password authentication failed", log_in("wrong"))

    def test_3_the_pool_follows_tags_and_a_rolling_restart(self):
        self.slow()
        pool = self.pool()
        self.wait_for_shares(pool, self.first, self.second)
        with readers.excluded(self.first, self.second):
            self.wait_for_shares(pool, self.cluster.primary())
        self.wait_for_shares(pool, self.first, self.second)
        for stopped, other in (self.first, self.second), (self.second, self.first):
            stopped.signal(signal.SIGTERM)
            wait_until("Patroni has stopped", stopped.ended, LIMIT)
            self.wait_for_shares(pool, other)
            stopped.resume()
            self.cluster.wait_until_healthy()
        self.wait_for_shares(pool, self.first, self.second)

    def test_4_the_router_ends_sessions_on_a_diverged_replica(self):
        primary, port = self.cluster.primary(), free_port()
        self.assertEqual(primary.request("PATCH", "/config", json.dumps({"ttl": 120, "postgresql": {"use_pg_rewind": False}}))[0], 200)
        log_in = self.router(port)
        backup = replica_faults.Backup(primary)
        primary.sql("CREATE TABLE discarded AS SELECT generate_series(1, 100000)")
        for replica in self.first, self.second:
            wait_until("the table has arrived", lambda one=replica: one.sql("SELECT to_regclass('discarded')"), LIMIT)
        driver = parts.library("psycopg2")
        session = driver.connect(f"host=127.0.0.1 port={port} {readers.LOGIN}")
        self.addCleanup(session.close)
        session.autocommit = True

        def has_ended():
            try:
                session.cursor().execute("SELECT 1")
            except driver.Error:
                return True
            return False

        self.assertFalse(has_ended())
        backup.restore()
        wait_until("new sessions go to the primary", lambda: {log_in(), log_in()} == {primary.postgres_port}, LIMIT)
        wait_until("the session has ended", has_ended, LIMIT)
        self.assertIn("has diverged", (self.workspace.path / f"router-{port}.log").read_text())
