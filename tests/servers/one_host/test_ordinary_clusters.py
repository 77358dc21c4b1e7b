"""Pools and routers on clusters as users have them: with an archive, a cascade, a standby leader, or a replica that was promoted by hand.

Each class has a cluster of its own, and clients with the DCS and with member URLs at the same time.
"""

import contextlib
import functools
import itertools
import json
import signal
import time

from lab import cluster, parts, processes, psql, replica_faults
from lab.etcd import Etcd
from lab.member import ModernMember
from lab.pool_tour import PoolTour
from lab.ports import free_port
from lab.replica_reader import LOGIN, Reader
from lab.reporting import assert_no_findings
from lab.rows import lost_numbers
from lab.testcase import LabTestCase
from lab.waiting import TimedOut, wait_until
from lab.writer import Writer

LIMIT = 120
MAX_LAG_BYTES = 1024 * 1024  # of the pools that read. The routers have no limit.
READS = 20  # in a row, which take a client with one connection 5 s
ARCHIVE_RECOVERY = "in archive recovery"
ROUTER = """clusters:
  {scope}:
    {source}
    ports:
      primary: {{listen: "127.0.0.1:{primary}", role: primary}}
      replica: {{listen: "127.0.0.1:{replica}", role: replica}}
status_listen: off
control: {folder}/control
"""


def unmet(clients, condition):
    """Waits until the condition holds for each client. Returns the clients for which it does not."""
    with contextlib.suppress(TimedOut):
        wait_until("each client", lambda: all(map(condition, clients)), LIMIT, 0.5)
        return []
    return list(itertools.filterfalse(condition, clients))


class OrdinaryCluster(LabTestCase):
    SIZE = 3

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd, size=cls.SIZE))
        cls.primary, cls.replicas = cls.cluster.primary(), cls.cluster.replicas()
        cls.primary.sql("CREATE TABLE heartbeat AS SELECT 1 AS n")

    def setUp(self):
        self.slow()

    def configure(self, **settings):
        self.assertEqual(self.primary.request("PATCH", "/config", json.dumps(settings))[0], 200)

    def sources(self, members):
        return {"the DCS": f"etcd3://{self.etcd.address}", "member URLs": ",".join(member.api_url for member in members)}

    def start_router(self, source, scope):
        """Returns its ports for the primary and for replicas."""
        primary, replica = free_port(), free_port()
        folder = self.workspace.folder(f"router-{primary}")  # It has no cache of another router.
        section = f'etcd3: {{hosts: ["{self.etcd.address}"]}}' if source.startswith("etcd3") else f"api: {json.dumps(source.split(','))}"
        config = ROUTER.format(scope=scope, source=section, primary=primary, replica=replica, folder=folder)
        command = [parts.built("patroni-router"), "-c", self.workspace.write(f"{folder.name}.yml", config)]
        self.addCleanup(processes.kill, processes.start(command, folder.with_suffix(".log"), folder=folder))
        return primary, replica

    def start_readers(self, members):
        """Returns for each source a pool, and new and kept sessions through a router. `members` are those of the only cluster in the DCS."""
        program, readers = parts.built("replica_reader"), []
        for name, source in self.sources(members).items():
            router = f"host=127.0.0.1 port={self.start_router(source, members[0].scope)[1]}"
            readers += [Reader(f"the pool with {name}", program, "pool", "", source, str(MAX_LAG_BYTES)),
                        Reader(f"new sessions of the router with {name}", program, "new", router),
                        Reader(f"open sessions of the router with {name}", program, "kept", router)]
        for reader in readers:
            self.addCleanup(reader.stop)
        return readers

    def replace_readers(self, readers, members):
        """One server has too few connections for both sets."""
        for reader in readers:
            reader.stop()
        return self.start_readers(members)

    def assert_reads_on(self, readers, members):
        """From now on, each reader gets to a row of reads from only these members."""
        begin, ports = time.monotonic(), {member.postgres_port for member in members}

        def last_ports(reader):
            return [read.port for read in reader.between(begin, time.monotonic())[-READS:]]

        def is_served(reader):
            return len(last_ports(reader)) == READS and set(last_ports(reader)) <= ports

        assert_no_findings([f"{reader.title}: the last reads were on {set(last_ports(reader)) or 'no port'}, instead of {ports}"
                            for reader in unmet(readers, is_served)])

    def wait_for_key(self, member, **fields):
        def has_fields():
            return fields.items() <= json.loads(self.etcd.get(f"/service/{member.scope}/members/{member.name}") or "{}").items()
        wait_until(f"{fields} in the key of {member.name}", has_fields, LIMIT, 0.5)


class RestoreCommand(OrdinaryCluster):

    def assert_new_reads(self, readers):
        for replica in self.replicas:  # So each reader needs new connections.
            replica.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE client_addr IS NOT NULL AND query LIKE '%FROM heartbeat%'")
        self.assert_reads_on(readers, self.replicas)

    def test_reads_continue_while_the_primary_is_dead(self):
        for replica in self.replicas:  # So the failover waits for the test.
            replica.set_tags(nofailover=True)
            self.wait_for_key(replica, tags={"nofailover": True})
        readers = self.start_readers(self.cluster.members)
        self.assert_reads_on(readers, self.replicas)

        self.primary.kill()
        for replica in self.replicas:
            self.wait_for_key(replica, replication_state=ARCHIVE_RECOVERY)
        self.assert_new_reads(readers)
        wait_until("the leader lock has expired", lambda: not self.etcd.get("/service/demo/leader"), LIMIT, 0.5)
        self.assert_new_reads(readers)

        promoted, other = self.replicas
        promoted.set_tags()
        wait_until("the failover", promoted.is_primary, LIMIT)
        self.assert_reads_on([reader for reader in readers if not reader.title.startswith("open")], [other])


class DivergedCascade(OrdinaryCluster):

    def test_reads_leave_a_replica_behind_a_diverged_one(self):
        upstream, last = self.replicas
        # If the restored member fails to start once, it releases the lock. It must be the only candidate then.
        self.configure(ttl=120, maximum_lag_on_failover=2**40, postgresql={"use_pg_rewind": False})
        upstream.set_tags(noloadbalance=True, nofailover=True)  # So all sessions are on the last one.
        last.set_tags(replicatefrom=upstream.name, nofailover=True)
        wait_until("the cascade", lambda: upstream.sql("SELECT state FROM pg_stat_replication") == "streaming", LIMIT, 0.5)
        self.wait_for_key(upstream, tags={"noloadbalance": True, "nofailover": True})
        backup = replica_faults.Backup(self.primary)
        self.primary.sql("CREATE TABLE discarded AS SELECT generate_series(1, 100000); UPDATE heartbeat SET n = 2")
        wait_until("the last replica has the rows", lambda: last.sql("SELECT n FROM heartbeat") == "2", LIMIT)
        readers = self.start_readers(self.cluster.members)
        self.assert_reads_on(readers, [last])

        backup.restore()
        self.assertEqual(self.primary.sql("SELECT n FROM heartbeat"), "1")
        self.assert_reads_on(readers, [self.primary])
        self.assert_reads_on(self.replace_readers(readers, self.cluster.members), [self.primary])
        self.assertEqual(last.sql("SELECT status, n FROM pg_stat_wal_receiver, heartbeat"), "streaming|2")


class StandbyCluster(OrdinaryCluster):
    SIZE = 1

    def test_reads_fall_back_to_the_standby_leader(self):
        self.etcd = Etcd(self.workspace).start()
        self.addCleanup(self.etcd.stop)
        upstream = f"    standby_cluster:\n      host: 127.0.0.1\n      port: {self.primary.postgres_port}"
        leader, replica = members = [ModernMember(self.workspace, "west", name, self.etcd, dcs_extra=upstream) for name in ("west1", "west2")]
        for member, role in (leader, "standby_leader"), (replica, "replica"):
            self.addCleanup(member.kill)
            self.wait_for_key(member.start(), role=role, state="running", replication_state="streaming")
        readers = self.start_readers(members)
        self.assert_reads_on(readers, [replica])

        replica.signal(signal.SIGTERM)
        wait_until("the replica has stopped", replica.ended, LIMIT)
        self.assert_reads_on(readers, [leader])

        only_archive = {"standby_cluster": {"host": None, "port": None, "restore_command": leader.restore_command}}
        self.assertEqual(leader.request("PATCH", "/config", json.dumps(only_archive))[0], 200)
        self.wait_for_key(leader, replication_state=ARCHIVE_RECOVERY)
        self.assert_reads_on(readers, [leader])
        self.assert_reads_on(self.replace_readers(readers, members), [leader])


def insert_with_pool(pool, title, number):
    time.sleep(0.2)
    pool("read", "0 - - SELECT 1", 1000)
    if (response := pool("transaction", f"INSERT INTO written VALUES ('{title}', {number})", 5000))["result"] != "ok":
        raise ConnectionError(response)


def insert_with_router(port, title, number):
    time.sleep(0.2)
    if (done := psql.ask(port, f"INSERT INTO written VALUES ('{title}', {number})")).returncode:
        raise ConnectionError(done.stderr)


class PromotionByHand(OrdinaryCluster):
    OBSERVED = 25  # seconds. A client with member URLs queries each replica in this time.

    def start_writers(self, stack, prefix):
        """Returns {title: Writer} with a pool and a router for each source. Their Monitors also serve reads."""
        writers = {}
        for name, source in self.sources(self.cluster.members).items():
            pool = PoolTour("libpq", source, LOGIN)
            self.addCleanup(pool.close)
            port, _ = self.start_router(source, "demo")
            for kind, insert, client in ("pool", insert_with_pool, pool), ("router", insert_with_router, port):
                title = f"the {prefix} {kind} with {name}"
                writers[title] = stack.enter_context(Writer(functools.partial(insert, client, title)))
        return writers

    def assert_all_write(self, writers):
        before = {title: len(writer.written) for title, writer in writers.items()}
        assert_no_findings([f"{title} does not write" for title in unmet(writers, lambda title: len(writers[title].written) > before[title] + 1)])

    def assert_writes_stay(self):
        replica = self.replicas[0]
        self.primary.sql("CREATE TABLE written (writer text, n int)")
        with contextlib.ExitStack() as stack:
            writers = self.start_writers(stack, "running")
            self.assert_all_write(writers)
            last_loop = replica.status()["dcs_last_seen"]
            wait_until("an HA loop of the replica", lambda: replica.status().get("dcs_last_seen", 0) > last_loop, LIMIT)
            time.sleep(1)  # until that loop has ended
            self.assertEqual(replica.sql("SELECT pg_promote()"), "t")
            writers |= self.start_writers(stack, "starting")
            time.sleep(self.OBSERVED)
            self.assert_all_write(writers)
        lost = {title: lost_numbers(self.primary.sql, "written", writer.written, where=f"writer = '{title}'") for title, writer in writers.items()}
        assert_no_findings([f"HARM: {title} has lost {len(rows)} of {len(writers[title].written)} rows" for title, rows in lost.items() if rows])
        self.assertEqual(self.etcd.get("/service/demo/leader"), self.primary.name)


class PromotionWithoutPause(PromotionByHand):

    def test_writes_stay_on_the_primary(self):
        self.configure(ttl=120, loop_wait=30)  # The second primary lasts for one HA loop.
        self.assert_writes_stay()


class PromotionInPause(PromotionByHand):

    def test_writes_stay_on_the_primary(self):
        self.configure(pause=True)
        for member in self.cluster.members:
            self.wait_for_key(member, pause=True)
        self.assert_writes_stay()
        self.assertTrue(self.replicas[0].is_primary())
