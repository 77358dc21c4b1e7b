"""Several clusters under one registrator key, with equal container names. PostgreSQL judges patctl, the router and the C++ pool."""

import contextlib
import itertools
import signal
import tempfile
import time

from lab import parts, processes, psql, registrator
from lab.cluster import LIMIT, Cluster
from lab.etcd import Etcd
from lab.member import ModernMember, OldMember
from lab.pool_tour import LOGIN, PoolTour
from lab.ports import free_port
from lab.rows import lost_numbers
from lab.testcase import LabTestCase
from lab.waiting import TimedOut, wait_until
from lab.writer import Writer

CONTAINER = "patroni"
SCHEMA = """
    CREATE ROLE app LOGIN PASSWORD 'app-pass';
    CREATE TABLE written (cluster text, client text, n int);
    GRANT ALL ON written TO app
"""
ROW_INTERVAL = 0.25
# An idle client of three members reads the directory every 21 s. Nothing shows that it has ignored a change, so the test waits.
DIRECTORY_INTERVAL = 25


def kinds(problems):
    return sorted(problem["kind"] for problem in problems)


def eventually(check):
    """Repeats `check` until its assertions hold. After the limit, its failure is that of the test."""
    end = time.monotonic() + LIMIT
    while time.monotonic() < end:
        with contextlib.suppress(AssertionError, ConnectionError):
            return check()
        time.sleep(0.5)
    return check()


class Database(Cluster):
    """A cluster with the table `written`. Its members are NAME1, NAME2, ..."""

    def __init__(self, workspace, etcd, name, size, kind=ModernMember, scope=None, **options):
        self.name, self.scope = name, scope or name
        self.identifier = None
        super().__init__(workspace, [kind(workspace, self.scope, f"{name}{n}", etcd, **options) for n in range(1, size + 1)], one_first=True)

    def start(self):
        super().start()
        self.primary().sql(SCHEMA)
        self.identifier = self.primary().sql("SELECT system_identifier FROM pg_control_system()")
        return self


class Client(Writer):
    """Writes numbered rows that name the cluster for which they are meant. `execute` returns an error, or nothing after a commit."""

    def __init__(self, database, name, execute):
        super().__init__(self.insert)
        self.database, self.name, self.execute = database, name, execute
        self.errors = []

    def insert(self, n):
        time.sleep(ROW_INTERVAL)
        if error := self.execute(f"INSERT INTO written VALUES ('{self.database.name}', '{self.name}', {n})"):
            self.errors.append(error)
            raise ConnectionError(error)

    def wait_for_row(self, count):
        try:
            wait_until(f"{self.name} confirms rows", lambda: len(self.written) >= count, LIMIT)
        except TimedOut as error:
            raise AssertionError(f"{error}\n{self.errors[-3:]}") from None


class ManyClusters(LabTestCase):
    """The tests run in the order of their names. A router and a pool for each cluster keep writing through all of them."""

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.url = registrator.url(cls.etcd)
        cls.hosts = itertools.count(1)
        cls.databases, cls.clients, cls.registrations, cls.router_ports = [], [], {}, {}
        cls.shop = cls.start_database("shop", 3)
        cls.billing = cls.start_database("billing", 2)
        cls.legacy = cls.start_database("legacy", 2, kind=OldMember)
        for database in cls.databases:
            cls.start_clients(database, cls.url)

    @classmethod
    def start_database(cls, name, size, **options):
        database = cls.started_cluster(Database(cls.workspace, cls.etcd, name, size, **options))
        cls.databases.append(database)
        for member in database.members:
            cls.registrations[member] = registrator.Registration(next(cls.hosts), member, CONTAINER)
            cls.registrations[member].write(cls.etcd)
        return database

    @classmethod
    def start_clients(cls, database, url):
        source, port = f"registrator+{url}", free_port()
        cls.router_ports[database] = port
        home = cls.workspace.folder(f"router-{database.name}")
        router = processes.start([parts.built("patroni-router"), source, database.scope, "--primary", f"127.0.0.1:{port}",
                                  "--replica", f"127.0.0.1:{free_port()}", "--control", home / "control"], home.with_suffix(".log"), folder=home)
        cls.addClassCleanup(processes.kill, router)
        pool = PoolTour("libpq", source, f"{LOGIN} application_name=lasting", cls.empty_cache(), database.scope)
        processes.adopt(pool.process)
        cls.addClassCleanup(pool.close)

        def through_router(statement):
            done = psql.ask(port, statement, timeout=None)
            return done if done.returncode else None

        def through_pool(statement):
            response = pool("transaction", statement, 30000)
            return response if response["result"] != "ok" else None

        for name, execute in (("router", through_router), ("pool", through_pool)):
            cls.clients.append(cls.enterClassContext(Client(database, f"the {name} of {database.name}", execute)))

    @classmethod
    def empty_cache(cls):
        """Returns the environment of a first run."""
        return {"XDG_CACHE_HOME": tempfile.mkdtemp(prefix="cache-", dir=cls.workspace.path)}

    def setUp(self):
        super().setUp()
        self.assert_rows_arrive()
        self.status()  # Fills the cache.

    # ---- patctl

    def ask(self, command, *arguments, url=None, **options):
        return self.patctl(command, "--registrator", url or self.url, *arguments, "--timeout", "20", **options)

    def status(self, *arguments, **options):
        return self.ask("status", *arguments, "-f", "json", **options)

    def url_of(self, database):
        return f"{self.url}?system_identifier={database.identifier}"

    def shown(self, member):
        return f"{CONTAINER}@{self.registrations[member].host}"

    def switch_over(self, database, name_of, url=None):
        candidate = database.replicas()[-1]
        self.assert_exit(self.patctl("switchover", "--registrator", url or self.url, database.scope, "--candidate", name_of(candidate), "--yes",
                                     *self.login_of_members(), limit=2 * LIMIT), 0)
        database.wait_until_healthy()
        self.assertEqual(candidate.sql("SELECT pg_is_in_recovery()"), "f")

    def assert_dsn(self, member, *arguments, **options):
        result = self.ask("dsn", member.scope, *arguments, **options)
        self.assert_exit(result, 0)
        self.assertEqual(result.out.split(), ["host=127.0.0.1", f"port={member.postgres_port}"], f"\n{result}")

    def assert_true_cluster(self, result, database):
        """Compares a cluster of the report with its PostgreSQL servers. A member without Patroni is an old primary that is not fenced."""
        [cluster] = [one for one in result.json["clusters"] if one["system_identifier"] == database.identifier]
        managed = [member for member in database.members if not member.ended()]
        primaries = [self.shown(member) for member in managed if member.sql("SELECT pg_is_in_recovery()") == "f"]
        self.assertEqual([cluster["primary"]], primaries, f"\n{result}")
        self.assertCountEqual(
            [(row["name"], (row["api_url"] or "").rstrip("/"), row["postgres"], row["healthy"]) for row in cluster["members"]],
            [(self.shown(one), one.api_url, {"host": "127.0.0.1", "port": one.postgres_port}, one in managed) for one in database.members],
            f"\n{result}")
        unfenced = [self.shown(member) for member in database.members if member not in managed]
        self.assertEqual([one["member"] for one in cluster["problems"] if one["kind"] == "unfenced_leader"], unfenced, f"\n{result}")
        has_namesake = any(other is not database and other.scope == database.scope for other in self.databases)
        if not unfenced:
            self.assertEqual(kinds(cluster["problems"]), ["two_system_identifiers"] if has_namesake else [], f"\n{result}")
        self.assertEqual(cluster["verdict"], "degraded" if unfenced or has_namesake else "ok", f"\n{result}")

    def assert_true_status(self, source_problems=(), code=0, is_first_run=False):
        def check():
            result = self.status(environment=self.empty_cache() if is_first_run else None)
            self.assert_exit(result, code)
            self.assertCountEqual([(one["scope"], one["system_identifier"]) for one in result.json["clusters"]],
                                  [(one.scope, one.identifier) for one in self.databases], f"\n{result}")
            for database in self.databases:
                self.assert_true_cluster(result, database)
            self.assertEqual(kinds(result.json["problems"]), sorted(source_problems), f"\n{result}")
            return result

        result = eventually(check)
        self.show(self.id(), self.ask("status", "-f", "pretty", environment=self.empty_cache() if is_first_run else None))
        return result

    def assert_first_run_reports(self, silent):
        """Without a cache, only Patroni's member key links a silent container to its cluster."""
        result = self.status(environment=self.empty_cache())
        has_member_key = self.etcd.get(f"/service/{silent.scope}/members/{silent.name}") is not None
        self.show("a first run", self.ask("status", silent.scope, "-f", "pretty", environment=self.empty_cache()))
        self.assert_exit(result, 3)
        self.assertNotEqual(result.cluster(silent.scope)["verdict"], "ok", f"\n{result}")
        scopes = [one["scope"] for one in result.json["clusters"] for row in one["members"] if row["name"] == self.shown(silent)]
        if has_member_key or scopes:
            self.assertEqual(scopes, [silent.scope], f"\n{result}")
        else:
            self.assert_problem(result, "unplaced_container", silent.postgres_address)

    # ---- the rows

    def assert_rows_arrive(self):
        """Each client confirms more rows. Each primary has all confirmed rows of its clients, and no row of another cluster."""
        for client, goal in [(client, len(client.written) + 3) for client in self.clients]:
            client.wait_for_row(goal)
        for database in self.databases:
            strangers = database.primary().sql(f"SELECT client, count(*) FROM written WHERE cluster <> '{database.name}' GROUP BY client")
            self.assertEqual(strangers, "", f"{database.name} has rows of another cluster")
        for client in self.clients:
            lost = lost_numbers(client.database.primary().sql, "written", client.written, where=f"client = '{client.name}'")
            self.assertEqual(lost, [], f"{client.name} has lost confirmed rows")

    @contextlib.contextmanager
    def undisturbed(self, *databases):
        """Within the context, no write to these clusters fails. The session of each pool and a session through each router stay open."""
        def sessions():
            return {one.name: one.primary().sql("SELECT pid FROM pg_stat_activity WHERE application_name = 'lasting' ORDER BY pid").split()
                    for one in databases}

        def errors():
            return {client.name: client.errors.copy() for client in self.clients if client.database in databases}

        with contextlib.ExitStack() as stack:
            for database in databases:
                session = stack.enter_context(psql.session(self.router_ports[database]))
                stack.callback(session.kill)
                print("SET application_name = lasting;", file=session.stdin, flush=True)
            wait_until("two sessions on each primary", lambda: all(len(pids) == 2 for pids in sessions().values()), LIMIT)
            sessions_before, errors_before = sessions(), errors()
            yield
            self.assert_rows_arrive()
            self.assertEqual(errors(), errors_before)
            self.assertEqual(sessions(), sessions_before)

    # ---- the keys

    def register_all(self):
        for registration in self.registrations.values():
            registration.write(self.etcd)

    def let_expire(self, registrations):
        """Refreshes the keys for the last time, as registrator does with -ttl. Until then they have no TTL, so a slow test loses none."""
        for registration in registrations:
            registration.write(self.etcd, ttl=2)
        wait_until("the keys have expired", lambda: not any(f"/{one.host}:" in key for key in self.etcd.v2_tree("/") for one in registrations), LIMIT)

    # ---- the tests

    def test_1_status_has_each_member_in_its_cluster(self):
        self.assert_true_status(is_first_run=True)
        for database in self.databases:
            self.assert_dsn(database.primary())

    def test_2_a_name_must_fit_one_member(self):
        replica = self.shop.replicas()[-1]
        for name in (self.shown(replica), replica.name, replica.rest_address):
            self.assert_dsn(replica, "--member", name)
        with self.undisturbed(*self.databases):
            refused = self.patctl("switchover", "--registrator", self.url, "shop", "--candidate", CONTAINER, "--yes", *self.login_of_members(), limit=LIMIT)
            self.show("an ambiguous name", refused)
            self.assert_exit(refused, 1)
            for member in self.shop.members:
                self.assertIn(member.rest_address, refused.out)

    def test_3_a_switchover_changes_only_its_cluster(self):
        for database, name_of in ((self.shop, lambda one: one.name), (self.billing, self.shown), (self.legacy, lambda one: one.rest_address)):
            with self.undisturbed(*(other for other in self.databases if other is not database)):
                self.switch_over(database, name_of)
            self.assert_true_status()
            self.assert_dsn(database.primary())

    def test_4_expired_keys_withdraw_no_member(self):
        self.slow()
        self.addCleanup(self.register_all)
        # Registrator stops on the hosts of the primaries, and then on all others.
        with self.undisturbed(*self.databases):
            self.let_expire([self.registrations[database.primary()] for database in self.databases])
            time.sleep(DIRECTORY_INTERVAL)
            self.assert_true_status(["unlisted_container"])
            self.let_expire([self.registrations[member] for database in self.databases for member in database.replicas()])
            self.assert_true_status(["empty_directory", "unlisted_container"])
            for database in self.databases:
                self.assert_dsn(database.primary())
        with self.undisturbed(self.billing, self.legacy):
            self.switch_over(self.shop, self.shown)
        with self.undisturbed(*self.databases):
            self.register_all()
            self.assert_true_status()

    def test_5_an_unknown_silent_container_is_in_no_cluster(self):
        never_started = ModernMember(self.workspace, "other", "other1", self.etcd)
        stale = registrator.Registration(next(self.hosts), never_started, CONTAINER)
        with self.undisturbed(*self.databases):
            stale.write(self.etcd)
            try:
                for is_first_run in (True, False):
                    result = self.assert_true_status(["unplaced_container"], 3, is_first_run)
                    self.assert_problem(result, "unplaced_container", stale.host)
            finally:
                self.let_expire([stale])
            self.assert_true_status()

    def test_6_a_killed_patroni_loses_no_row(self):
        self.slow()
        killed = self.shop.primary()
        with self.undisturbed(self.billing, self.legacy):
            killed.signal(signal.SIGKILL)
            try:
                wait_until("Patroni has ended", killed.ended, LIMIT)
                self.assert_first_run_reports(killed)
                self.shop.wait_until_healthy([member for member in self.shop.members if member is not killed])
                self.assert_rows_arrive()
                self.assertEqual(killed.sql("SELECT pg_is_in_recovery()"), "f")
                self.assert_true_status(code=3)
                self.assert_first_run_reports(killed)
                self.assert_exit(self.status("shop", "--check"), 2)
                self.assert_exit(self.status("billing", "--check"), 0)
                self.assert_dsn(self.shop.primary())
            finally:
                killed.resume()
                self.shop.wait_until_healthy()
        self.assert_true_status()

    def test_7_a_second_cluster_of_one_scope_gets_no_row(self):
        self.slow()
        with self.undisturbed(*self.databases):
            namesake = self.start_database("namesake", 2, scope="billing", extra="namespace: /other-customer\n")
            time.sleep(DIRECTORY_INTERVAL)
        self.assert_true_status(["two_system_identifiers"])
        for environment in (self.empty_cache(), None):
            refused = self.ask("dsn", "billing", environment=environment)
            self.show("two clusters of one scope", refused)
            self.assert_exit(refused, 2)
            self.assertEqual(refused.out, "")
            for database in (self.billing, namesake):
                self.assertIn(database.identifier, refused.err)
                self.assert_dsn(database.primary(), url=self.url_of(database), environment=environment)
        self.start_clients(namesake, self.url_of(namesake))
        self.assert_rows_arrive()
        # During this switchover, the only primary of the scope is in the other cluster.
        with self.undisturbed(namesake):
            self.switch_over(self.billing, self.shown, self.url_of(self.billing))
