"""The AsioPool in examples/14_http_server.cpp, on a real cluster with leader changes."""

import concurrent.futures
import itertools
import signal
import subprocess
import threading

from lab import cluster, http_client, parts, processes
from lab.etcd import Etcd
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.waiting import wait_until

SCHEMA = """
    CREATE TABLE orders (item text UNIQUE);
    CREATE FUNCTION delay() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM pg_sleep(600); RETURN NULL; END $$;
    CREATE CONSTRAINT TRIGGER slow_commit AFTER INSERT ON orders INITIALLY DEFERRED FOR EACH ROW WHEN (new.item = 'slow') EXECUTE FUNCTION delay()
"""
STORED, EXISTS, NOT_STORED, UNKNOWN = 201, 409, 503, 504
CLIENTS = 20  # more than the pool has threads


class HttpServer(LabTestCase):

    @classmethod
    def prepare(cls) -> None:
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd, size=2))
        cls.cluster.primary().sql(SCHEMA)

    def setUp(self) -> None:
        super().setUp()
        port = free_port()
        self.url = f"http://127.0.0.1:{port}"
        self.server = subprocess.Popen([parts.built("14_http_server"), f"etcd3://{self.etcd.address}", "dbname=postgres user=postgres password=super-pass", str(port)])
        self.addCleanup(processes.kill, self.server)
        self.clients = concurrent.futures.ThreadPoolExecutor(CLIENTS)
        self.addCleanup(self.clients.shutdown)
        wait_until("the server responds", self.health)

    def health(self) -> str:
        status, text = http_client.request("GET", f"{self.url}/health", timeout=60)
        self.assertEqual(status, 200)
        return text

    def order(self, item: str) -> int:
        return http_client.request("POST", f"{self.url}/orders", item, timeout=60)[0]

    def store(self, item: str) -> None:
        """Repeats the order as a client would, until it is in the table."""
        wait_until(f"{item} is stored", lambda: self.order(item) in (STORED, EXISTS), 120)

    def rows(self) -> set[str]:
        return set(self.cluster.primary().sql("SELECT item FROM orders").split())

    def sleeping(self) -> str:
        return self.cluster.primary().sql("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'")

    def test_1_a_duplicate_and_an_unknown_commit(self) -> None:
        self.store("figs")
        self.assertEqual(self.order("figs"), EXISTS)
        self.assertEqual(self.order("slow"), UNKNOWN)
        wait_until("that commit was cancelled", lambda: self.sleeping() == "0", 30)
        running = self.clients.submit(self.order, "slow")
        wait_until("a commit is running", lambda: self.sleeping() == "1")
        self.server.terminate()
        self.assertEqual((running.result(), self.server.wait(60)), (UNKNOWN, 0))
        wait_until("its timeout has cancelled it", lambda: self.sleeping() == "0", 30)

    def test_2_each_response_during_a_switchover_is_true(self) -> None:
        old, new = self.cluster.primary(), self.cluster.replicas()[0]
        statuses: dict[str, int] = {}
        numbers = itertools.count()
        done = threading.Event()
        self.addCleanup(done.set)

        def write() -> None:
            while not done.wait(0.02):
                item = f"item{next(numbers)}"
                statuses[item] = self.order(item)
        writers = [self.clients.submit(write) for _ in range(CLIENTS)]
        wait_until("orders are stored", lambda: STORED in list(statuses.values()))
        old.request("POST", "/switchover", f'{{"leader": "{old.name}", "candidate": "{new.name}"}}')
        wait_until("the new primary", new.is_primary)
        self.store("after-switchover")
        done.set()
        for writer in writers:
            writer.result()
        rows = self.rows()
        for item, status in statuses.items():
            self.assertIn(status, (STORED, UNKNOWN) if item in rows else (NOT_STORED, UNKNOWN), item)
        self.cluster.wait_until_healthy()

    def test_3_the_server_responds_while_the_cluster_has_no_primary(self) -> None:
        self.slow()
        self.store("before-failover")
        old, new = self.cluster.primary(), self.cluster.replicas()[0]
        new.signal(signal.SIGSTOP)  # It cannot promote yet.
        try:
            old.kill()
            orders = [self.clients.submit(self.order, f"refused{n}") for n in range(CLIENTS)]
            wait_until("more orders wait than the pool has threads", lambda: int(self.health().split(", ")[2].split()[0]) > 8)
            self.assertEqual([order.result() for order in orders], [NOT_STORED] * CLIENTS)
        finally:
            new.signal(signal.SIGCONT)
        self.store("after-failover")
        self.assertEqual([item for item in self.rows() if item.startswith("refused")], [])
