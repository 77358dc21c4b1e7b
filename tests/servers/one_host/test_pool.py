"""The C++ pool and its drivers on a real cluster, as a user without special rights.

$POOL_TOUR names another build of pool_tour, such as one with another libpqxx. $POOL_POSTGRES names the directory of another PostgreSQL.
"""

import concurrent.futures
import contextlib
import os
import pathlib
import shutil
import signal
import subprocess

from lab import cluster, parts, processes
from lab.etcd import Etcd
from lab.pool_tour import LOGIN, PoolTour
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.waiting import wait_until

INSTALLED = ("libpq", "libpqxx")
OWN = ("own-libpq", "own-libpqxx")
SCHEMA = """
    CREATE ROLE app LOGIN PASSWORD 'app-pass';
    CREATE ROLE limited LOGIN PASSWORD 'app-pass' CONNECTION LIMIT 0;
    CREATE TABLE written (n int);
    CREATE TABLE secret (n int);
    CREATE TABLE deferred (n int);
    CREATE FUNCTION fail(state text) RETURNS void LANGUAGE plpgsql AS $$ BEGIN RAISE USING errcode = state; END $$;
    CREATE FUNCTION fail_late() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        IF new.n = 0 THEN PERFORM pg_sleep(600); END IF;
        IF new.n = 2 THEN PERFORM pg_terminate_backend(pg_backend_pid()), pg_sleep(600); END IF;
        RAISE USING errcode = CASE new.n WHEN 3 THEN '23503' WHEN 4 THEN '40001' ELSE '08006' END;
    END $$;
    CREATE CONSTRAINT TRIGGER late AFTER INSERT ON deferred INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION fail_late();
    CREATE EXTENSION postgres_fdw;
    CREATE SERVER gone FOREIGN DATA WRAPPER postgres_fdw OPTIONS (host '127.0.0.1', port '1');
    CREATE USER MAPPING FOR app SERVER gone OPTIONS (password 'unused');
    CREATE FOREIGN TABLE remote (n int) SERVER gone;
    GRANT ALL ON written, deferred, remote TO app
"""
POOLER = """[databases]
session = host={host} port={port} dbname=postgres pool_mode=session
transaction = host={host} port={port} dbname=postgres pool_mode=transaction
[pgbouncer]
listen_addr = {host}
listen_port = {listen}
unix_socket_dir =
auth_type = md5
auth_file = {users}
server_login_retry = 0.2
"""


def warnings_of(tour: PoolTour, text: str = "") -> list[str]:
    return [line for line in tour.errors() if line.startswith("warning: ") and text in line]


class PoolTestCase(LabTestCase):
    SIZE = 1

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        programs = pathlib.Path(os.environ["POOL_POSTGRES"]) if os.environ.get("POOL_POSTGRES") else None
        # Patroni must promote a replica that lacks a write.
        members = cluster.modern_cluster(cls.workspace, cls.etcd, size=cls.SIZE, programs=programs, dcs_extra="    maximum_lag_on_failover: 1000000000")
        cls.place(members)
        cls.cluster = cls.started_cluster(members)
        cls.cluster.primary().sql(SCHEMA)
        cls.source = "etcd3://" + cls.etcd.address

    @classmethod
    def place(cls, members: cluster.Cluster) -> None:
        """Can change the addresses before the members start."""

    def wait_for_writers(self, member, count: int) -> None:
        wait_until("all writers are connected", lambda: int(member.sql("SELECT count(*) FROM pg_stat_activity WHERE usename = 'app'")) >= count, 90)

    def tour(self, driver, source=None, **options):
        tour = PoolTour(driver, source or self.source, **options)
        self.addCleanup(tour.close)
        return tour

    def each(self, drivers, check, **options):
        for driver in drivers:
            with self.subTest(driver), contextlib.closing(PoolTour(driver, self.source, **options)) as tour:
                check(tour)

    def sessions(self, condition="true"):
        return int(self.cluster.primary().sql(f"SELECT count(*) FROM pg_stat_activity WHERE usename = 'app' AND {condition}"))

    def check_a_pool_of_four_behind_a_lock(self, tour):
        primary = self.cluster.primary()
        holder = self.tour("libpq", login="dbname=postgres user=postgres password=super-pass")
        holder.send("transaction", "LOCK secret; SELECT pg_sleep(600)")
        wait_until("the lock", lambda: primary.sql("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'") == "1")
        try:
            with concurrent.futures.ThreadPoolExecutor() as threads:
                crowd, most = threads.submit(tour, "crowd", "DELETE FROM secret", 700), 0
                while not crowd.done():
                    most = max(most, self.sessions("wait_event_type = 'Lock'"))
            self.assertGreater(int(crowd.result()["interrupted"]), 0)
            self.assertLessEqual(most, 8)
            wait_until("no statement is running", lambda: self.sessions("state = 'active'") == 0, 30)
        finally:
            primary.sql("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'")
            holder.receive()

    def assert_has(self, response, **expected):
        self.assertEqual({name: response.get(name) for name in expected}, {name: str(value) for name, value in expected.items()}, response)


class Drivers(PoolTestCase):

    def rows(self):
        return self.cluster.primary().sql("WITH gone AS (DELETE FROM written RETURNING n) SELECT n FROM gone ORDER BY n").split()

    def test_a_lease_that_returns_in_a_transaction(self):
        def check(tour):
            for left_open in ("BEGIN; INSERT INTO written VALUES (0)", "BEGIN; SELECT 1 / 0"):
                tour("lease", left_open)
                self.assert_has(tour("lease", "INSERT INTO written VALUES (1)"), result="ok")
                self.assert_has(tour("transaction", "SELECT 1 / 0"), result="driver", runs=1)
                tour("lease", left_open)
                self.assert_has(tour("transaction", "INSERT INTO written VALUES (2)"), result="ok", runs=1)
                self.assertEqual(self.rows(), ["1", "2"])
        self.each(INSTALLED + OWN, check)

    def test_a_lease_that_returns_in_pipeline_mode(self):
        def check(tour):
            self.assert_has(tour("pipeline"), result="ok")
            self.assert_has(tour("transaction", "SELECT 1"), result="ok", runs=1)
        self.each(INSTALLED, check)

    def test_errors_of_statements_leave_the_pool_alone(self):
        def check(tour):
            tour("fill")
            for statement in ("SELECT * FROM secret", "SELECT * FROM remote", *(f"SELECT fail('{state}')" for state in ("08P01", "57P01", "53300"))):
                self.assert_has(tour("transaction", statement), result="driver", runs=1, idle=3, withdrawn=0)
        self.each(INSTALLED + OWN, check)

    def test_typed_parameters(self):
        tour = self.tour("libpq")
        self.assert_has(tour("parameters", "it's"), result="ok", row="(2,it's,t,0.25,-Infinity,,)")
        # The tour sends a zero byte for each 0.
        self.assert_has(tour("parameters", "cut0here"), result="driver", sqlstate="22021", runs=0, withdrawn=0)

    def test_a_read_only_transaction(self):
        def check(tour, idle):
            tour("fill")
            self.assert_has(tour("transaction", "SET TRANSACTION READ ONLY; INSERT INTO written VALUES (1)"), result="driver", runs=1, idle=idle)
        self.each(INSTALLED, lambda tour: check(tour, 3))
        self.each(OWN, lambda tour: check(tour, 2))

    def test_a_transaction_with_an_ignored_error_is_not_confirmed(self):
        self.each(INSTALLED, lambda tour: self.assert_has(tour("ignore", "SELECT 1 / 0"), result="driver", sqlstate="25P02", idle=1))

    def test_a_transaction_that_its_function_has_ended_is_not_confirmed(self):
        statements = "INSERT INTO written VALUES (1); ROLLBACK"
        self.each(INSTALLED, lambda tour: self.assert_has(tour("transaction", statements), result="reset", delivery="may_have_been_sent", runs=1))

    def test_a_transaction_with_an_unfinished_copy_is_not_confirmed(self):
        self.each(["libpq"], lambda tour: self.assert_has(tour("ignore", "COPY written FROM STDIN"), result="driver", sqlstate="25000", idle=0))

    def test_an_error_of_a_commit(self):
        def check(tour):
            self.assert_has(tour("transaction", "INSERT INTO deferred VALUES (3)"), result="driver", sqlstate="23503", runs=1, idle=1)
            self.assert_has(tour("transaction", "INSERT INTO deferred VALUES (4)"), result="driver", sqlstate="40001", runs=3, idle=1)
            self.assert_has(tour("transaction", "INSERT INTO deferred VALUES (1)"), result="reset", delivery="may_have_been_sent", runs=1, idle=1)
        self.each(INSTALLED, check)

    def test_a_conflict_is_repeated(self):
        for state in ("40001", "40P01"):
            self.each(INSTALLED, lambda tour, state=state: self.assert_has(tour("transaction", f"SELECT fail('{state}')"), sqlstate=state, runs=3, idle=1))

    def test_a_function_that_commits_is_not_repeated(self):
        def check(tour):
            unknown = {"delivery": "may_have_been_sent", "runs": 1}
            for ending in ("throw", "return"):
                self.assert_has(tour("own", f"commit {ending} INSERT INTO written VALUES (1)"), **unknown)
                self.assert_has(tour("own", f"none {ending} INSERT INTO written VALUES (2); COMMIT"), **unknown)
                self.assert_has(tour("own", f"none {ending} INSERT INTO written VALUES (3); COMMIT; BEGIN"), **unknown)
                self.assertEqual(self.rows(), ["1", "2", "3"])
            self.assert_has(tour("transaction", "INSERT INTO written VALUES (1); COMMIT AND CHAIN; SELECT fail('40001')"), **unknown)
            self.assertEqual(self.rows(), ["1"])
            for ending in ("throw", "return", "lose"):
                for n in (1, 2, 4):
                    self.assert_has(tour("own", f"commit {ending} INSERT INTO deferred VALUES ({n})"), **unknown)
            self.assert_has(tour("own", "none throw INSERT INTO written VALUES (3)"), result="driver", message="the function has failed", runs=1)
            self.assertEqual(self.rows(), [])
        self.each(INSTALLED, check)

    def test_a_commit_statement_without_a_response_is_not_repeated(self):
        self.assert_has(self.tour("libpq")("transaction", "INSERT INTO deferred VALUES (2); COMMIT"), delivery="may_have_been_sent", runs=1)

    def test_a_pool_of_four_behind_a_lock(self):
        self.each((*INSTALLED, "own-libpq"), self.check_a_pool_of_four_behind_a_lock)

    def test_the_statement_of_a_returned_lease_is_cancelled(self):
        def check(tour):
            tour("abandon", "SELECT pg_sleep(600)")
            wait_until("it is running", lambda: self.sessions("wait_event = 'PgSleep'"))
            self.assert_has(tour("return"), result="ok", idle=0)
            wait_until("it has ended", lambda: self.sessions("state = 'active'") == 0, 30)
        self.each(INSTALLED, check)

    def test_a_cancelled_commit_that_waits_for_its_standby_is_unknown(self):
        def configure(change, names):
            primary.sql(f"ALTER SYSTEM {change}")
            primary.sql("SELECT pg_reload_conf()")
            wait_until("the setting", lambda: primary.sql("SHOW synchronous_standby_names") == names)

        def check(tour):
            tour("fill")
            late = wait_until("a commit begins in time", lambda: (one := tour("transaction", "INSERT INTO written VALUES (1)", 1000)).get("delivery")
                              != "not_sent" and one)
            self.assert_has(late, result="timeout", delivery="may_have_been_sent", runs=1)
            wait_until("it has ended", lambda: self.sessions("state = 'active'") == 0, 30)

            tour.send("transaction", "INSERT INTO written VALUES (1)")
            wait_until("another session has cancelled it",
                       lambda: primary.sql("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'"))
            self.assert_has(tour.receive(), delivery="may_have_been_sent", runs=1)
        primary = self.cluster.primary()
        self.addCleanup(self.rows)
        self.addCleanup(configure, "RESET synchronous_standby_names", "")
        configure("SET synchronous_standby_names = absent", "absent")
        self.each(INSTALLED, check)

    def test_a_terminated_session(self):
        statement = "SELECT pg_terminate_backend(pg_backend_pid()), pg_sleep(60)"
        self.each(INSTALLED + OWN, lambda tour: self.assert_has(tour("transaction", statement), result="reset", delivery="not_sent", runs=3))

    def test_the_timeout_of_a_call(self):
        def check(tour):
            tour("fill")
            self.assert_has(tour("transaction", "SELECT pg_sleep(600)", 300), result="timeout", delivery="not_sent", withdrawn=0)
            late = wait_until("a commit begins in time", lambda: (one := tour("transaction", "INSERT INTO deferred VALUES (0)", 1000))["delivery"]
                              == "may_have_been_sent" and one)
            self.assert_has(late, result="timeout", runs=1)
        for driver in (*INSTALLED, "own-libpq"):
            self.each([driver], check)
            wait_until("its statements have ended", lambda: self.sessions("state = 'active'") == 0, 30)
        self.each(["own-libpqxx"], check)  # It cannot cancel.
        self.cluster.primary().sql("SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE wait_event = 'PgSleep'")

    def test_on_connect(self) -> None:
        def results(on_connect: str) -> list[str]:
            command = [parts.built("pool_hook_tour"), self.source, "demo", LOGIN, on_connect, "EXECUTE checked"]
            return subprocess.run(command, capture_output=True, text=True, check=True, timeout=120).stdout.splitlines()
        prepare = "SET work_mem = '7MB'; PREPARE checked AS SELECT 1 / (current_setting('work_mem') = '7MB')::int"
        self.assertEqual(results(prepare), ["ok ok hooks=1 idle=1 withdrawn=0"] * 4)
        for sqlstate in ("42704", "57P01", "08006", "53300", "25006"):
            failed = "{0} {0} hooks=2 idle=0 withdrawn=0".format
            of_libpqxx = "" if sqlstate in ("08006", "53300") else sqlstate  # Its broken_connection has no SQLSTATE.
            self.assertEqual(results(f"SELECT fail('{sqlstate}')"), [failed(sqlstate)] * 2 + [failed(of_libpqxx)] * 2)
        wait_until("no session remains", lambda: self.sessions() == 0, 30)

    def test_a_rejected_login(self):
        for login, sqlstate in (("password=wrong", "28P01"), ("password=''", "28P01"), ("dbname=none", "3D000"), ("user=limited", "53300")):
            login = f"{LOGIN} {login}"
            self.each(INSTALLED, lambda tour, state=sqlstate: self.assert_has(tour("lease"), result="driver", sqlstate=state, withdrawn=0), login=login)
            self.each(OWN, lambda tour: self.assert_has(tour("lease", "", 500), result="timeout", withdrawn=0), login=login)

    def test_quoted_text_does_not_classify_an_error(self) -> None:
        for text in ("fe_sendauth: no password supplied", "FATAL:  57P03: the database system is starting up"):
            self.each(INSTALLED, lambda tour: self.assert_has(tour("lease", "", 5000), result="driver", sqlstate="3D000", withdrawn=0),
                      login=f"{LOGIN} dbname='{text}'")
        statement = "SELECT 'FATAL:  57P01: server closed the connection unexpectedly'::int"
        self.each(INSTALLED, lambda tour: self.assert_has(tour("transaction", statement), result="driver", sqlstate="22P02", runs=1, idle=1))

    def test_notices_go_to_the_log_and_to_a_handler(self) -> None:
        def check(tour: PoolTour) -> None:
            self.assert_has(tour("transaction", r"DO $$ BEGIN RAISE WARNING E'low\nstock'; END $$"), result="ok")
            self.assert_has(tour("handle", "DO $$ BEGIN RAISE NOTICE 'stock is back'; END $$"), result="ok", handled="NOTICE")
            wait_until("the log has both", lambda: "is back" in str(tour.errors()))
            server = f"PostgreSQL on {self.cluster.primary().postgres_address}"
            self.assertEqual([line for line in tour.errors() if "stock" in line],
                             [rf"warning: {server}: WARNING: low\nstock", f"info: {server}: NOTICE: stock is back"])
        self.each(INSTALLED, check)

    def test_invalid_options_are_not_shown(self):
        def check(tour):
            response = tour("lease")
            self.assert_has(response, result="config", withdrawn=0)
            self.assertNotIn("hidden", response["message"])
        self.each(INSTALLED, check, login="postgresql://app:hidden%zz@/postgres")

    def test_tcp_limits(self):
        services = self.workspace.write("services", "[app]\nkeepalives_idle=7\n")
        usual = {"connect_timeout": 2, "keepalives_count": 5, "keepalives_idle": 5, "keepalives_interval": 1}
        for login, environment, own in (
                (LOGIN, {}, {}),
                (LOGIN + r" tcp_user_timeout = '0' application_name='it\'s \\'", {}, {"tcp_user_timeout": 0, "application_name": "it's \\"}),
                ("postgresql://app:app-pass@/postgres", {}, {}),
                ("postgres://app:app-pass@/postgres?keepalives_interval=3", {}, {"keepalives_interval": 3}),
                (LOGIN + " service=app", {"PGSERVICEFILE": str(services), "PGCONNECT_TIMEOUT": "9"}, {"keepalives_idle": 7, "connect_timeout": 9})):
            expected = usual | own | {"port": self.cluster.primary().postgres_port}
            self.each(INSTALLED, lambda tour, expected=expected: self.assert_has(tour("settings"), **expected), login=login, environment=environment)

    def test_an_address_in_the_environment_is_ignored(self):
        self.each(INSTALLED, lambda tour: self.assert_has(tour("settings"), port=self.cluster.primary().postgres_port),
                  environment={"PGHOSTADDR": "127.0.0.9", "PGPORT": "1"})

    def test_a_host_in_the_options_is_ignored(self):
        services = self.workspace.write("old-services", "[old]\nhost=127.0.0.9\nhostaddr=127.0.0.9\nport=1\n")
        for login in (LOGIN + " host=127.0.0.9", LOGIN + " hostaddr=127.0.0.9 port=1", LOGIN + " service=old",
                      "postgresql://app:app-pass@127.0.0.9:1/postgres", "postgresql://app:app-pass@127.0.0.8,127.0.0.9/postgres"):
            self.each(INSTALLED, lambda tour: self.assert_has(tour("settings"), host="127.0.0.1", port=self.cluster.primary().postgres_port),
                      login=login, environment={"PGSERVICEFILE": str(services)})


class Crashes(PoolTestCase):

    def test_each_crash_is_one_warning(self) -> None:
        primary, tours = self.cluster.primary(), [self.tour(driver) for driver in INSTALLED]
        for crash in (1, 2):
            for tour in tours:
                tour("start")
            self.wait_for_writers(primary, 16)
            os.kill(int(primary.sql("SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'")), signal.SIGKILL)
            for tour in tours:
                wait_until("the warning", lambda one=tour, count=crash: len(warnings_of(one, "crash of another server process")) >= count, 60)
                tour("stop")
                self.assert_has(tour("transaction", "SELECT 1"), result="ok")
                self.assertEqual(len(warnings_of(tour, "crash of another server process")), crash, tour.errors())


class FrozenApplication(PoolTestCase):
    SIZE = 2

    def test_it_commits_nothing_on_the_former_primary(self) -> None:
        self.slow()
        old, new = self.cluster.primary(), self.cluster.replicas()[0]
        tours = [self.tour(driver, source) for driver in INSTALLED for source in (self.source, new.api_url)]
        for number, tour in enumerate(tours):
            tour.send("freeze", f"INSERT INTO written VALUES ({number})")
            os.waitid(os.P_PID, tour.process.pid, os.WSTOPPED)
        old.signal(signal.SIGKILL)
        wait_until("the new primary", new.is_primary, 120)
        for tour in tours:
            tour.process.send_signal(signal.SIGCONT)
        for tour in tours:
            self.assert_has(tour.receive(), result="ok", runs=2)
        self.assertEqual(old.sql("SELECT pg_is_in_recovery(), count(*) FROM written"), "f|0")
        self.assertEqual(new.sql("SELECT n FROM written ORDER BY n").split(), ["0", "1", "2", "3"])


class PgbouncerOnEachMember(PoolTestCase):
    SIZE = 2

    @classmethod
    def place(cls, members: cluster.Cluster) -> None:
        program = shutil.which("pgbouncer", path="/usr/sbin:/usr/bin")
        if not program:
            raise parts.Missing("pgbouncer is not installed: scripts/install-dependencies test")
        cls.pooler, users = free_port(), cls.workspace.write("users", '"app" "app-pass"\n')
        for number, member in enumerate(members.members, start=1):
            host = f"127.0.0.{number}"
            member.postgres_address = f"{host}:{member.postgres_port}"
            member.extra += f"  proxy_address: {host}:{cls.pooler}\n"  # The file ends with the section postgresql.
            config = cls.workspace.write(f"pgbouncer{number}.ini", POOLER.format(host=host, port=member.postgres_port, listen=cls.pooler, users=users))
            member.pgbouncer = processes.start([program, config], cls.workspace.path / f"pgbouncer{number}.log")
            cls.addClassCleanup(processes.kill, member.pgbouncer)

    def test_reads_leave_a_frozen_pgbouncer(self) -> None:
        primary, replica = self.cluster.primary(), self.cluster.replicas()[0]
        pooled = [self.tour(driver, login=f"{LOGIN} port={self.pooler} dbname=transaction") for driver in INSTALLED]
        pooled.append(self.tour("libpq", login=f"{LOGIN} dbname=transaction", pooler=True))
        read = "0 none none SELECT 1"  # Without a position.

        def wait_for_reads_on(member):
            for tour in pooled:
                wait_until(f"reads on {member.name}", lambda tour=tour: tour("read", read).get("server") == member.postgres_address, 90)

        wait_for_reads_on(replica)
        replica.pgbouncer.send_signal(signal.SIGSTOP)
        try:
            for tour in pooled:
                tour.send("read", read, 60_000)
            for tour in pooled:
                self.assert_has(tour.receive(), result="driver")
                self.assert_has(tour("read", read), server=primary.postgres_address)
        finally:
            replica.pgbouncer.send_signal(signal.SIGCONT)
        wait_for_reads_on(replica)

    def test_a_rejected_login_fails_without_waiting(self) -> None:
        for wrong, sqlstate in (("dbname=session password=wrong", "28000"), ("dbname=session user=nobody", "28000"), ("dbname=other", "3D000"),
                                ("dbname=session options=-cstatement_timeout=5000", "42704")):
            self.each(INSTALLED, lambda tour, state=sqlstate: self.assert_has(tour("lease", "", 5000), result="driver", sqlstate=state, withdrawn=0),
                      login=f"{LOGIN} port={self.pooler} {wrong}")

    def test_an_invalid_parameter_fails_without_waiting(self) -> None:
        self.each(INSTALLED, lambda tour: self.assert_has(tour("lease", "", 5000), result="driver", withdrawn=0),
                  login=f"{LOGIN} port={self.pooler} dbname=session client_encoding=wrong")

    def test_a_pool_of_four_behind_a_lock(self) -> None:
        self.each(INSTALLED, self.check_a_pool_of_four_behind_a_lock, login=f"{LOGIN} dbname=transaction", pooler=True)

    def test_shared_sessions_misplace_no_row(self) -> None:
        def write(driver, table):
            tour = self.tour(driver, login=f"{LOGIN} dbname=transaction", pooler=True)
            for _ in range(5):
                self.assert_has(tour("crowd", f"INSERT INTO {table} VALUES ('{table}')"), interrupted=0)
            position = tour("write", "SELECT txid_current()")["position"]
            self.assert_has(tour("read", f"{position} SELECT count(*) FROM {table}"), value=100)
            self.assertEqual([line for line in tour.errors() if line.startswith("exception")], [])
        primary, drivers = self.cluster.primary(), {f"by_{driver}_{n}": driver for driver in INSTALLED for n in (1, 2)}
        for table in drivers:
            primary.sql(f"CREATE TABLE {table} (name text); GRANT ALL ON {table} TO app")
        with concurrent.futures.ThreadPoolExecutor(len(drivers)) as threads:
            list(threads.map(write, drivers.values(), drivers))
        for table in drivers:
            self.assertEqual(primary.sql(f"SELECT name, count(*) FROM {table} GROUP BY name"), f"{table}|100")

    def test_a_switchover_and_back(self) -> None:
        tours = {(driver, "session"): self.tour(driver, login=f"{LOGIN} port={self.pooler} dbname=session") for driver in INSTALLED}
        tours |= {(driver, "transaction"): self.tour(driver, login=f"{LOGIN} dbname=transaction", pooler=True) for driver in INSTALLED}
        for _ in range(2):
            old, new = self.cluster.primary(), self.cluster.replicas()[0]
            old.sql("TRUNCATE written")
            for tour in tours.values():
                self.assert_has(tour("settings"), port=self.pooler)
                tour("start")
            self.wait_for_writers(old, 24)
            old.request("POST", "/switchover", f'{{"leader": "{old.name}", "candidate": "{new.name}"}}')
            wait_until("the new primary", new.is_primary)
            self.wait_for_writers(new, 24)
            counts = {name: tour("stop") for name, tour in tours.items()}
            for name, tour in tours.items():
                self.assertEqual(counts[name]["failed"], "0", (name, tour.errors()))
                self.assert_has(tour("settings"), host=new.postgres_address.partition(":")[0])
            confirmed, unknown = (sum(int(one[field]) for one in counts.values()) for field in ("confirmed", "unknown"))
            self.assertIn(int(new.sql("SELECT count(*) FROM written")), range(confirmed, confirmed + unknown + 1))
            self.cluster.wait_until_healthy()


class OwnWrites(PoolTestCase):
    SIZE = 3

    def test_a_port_without_a_host_is_used(self):
        port = self.cluster.replicas()[0].postgres_port
        for login in (f"{LOGIN} port={port}", f"postgresql://app:app-pass@:{port}/postgres"):
            self.each(INSTALLED, lambda tour: self.assert_has(tour("settings"), port=port), login=login)

    def read_from_replica(self, tour, position, n):
        """Reads until a replica responds. Each read must see the row."""
        primary = self.cluster.primary().postgres_address

        def server():
            response = tour.read(position, n)
            self.assert_has(response, result="ok", value=1)
            return response["server"] != primary and response["server"]
        return wait_until("a replica has the row", server)

    def test_1_no_read_misses_the_last_write(self):
        for number, driver in enumerate(INSTALLED):
            tour = self.tour(driver, login=LOGIN + " options=-csynchronous_commit=" + ("on", "off")[number])
            for n in range(number * 1000, number * 1000 + 300):
                position = tour.write(n)
                self.assert_has(tour.read(position, n), result="ok", value=1)
            self.read_from_replica(tour, position, n)

    def test_1_a_position_names_its_cluster(self):
        identifier = int(self.cluster.primary().sql("SELECT system_identifier FROM pg_control_system()")) % 2**64
        self.each(INSTALLED, lambda tour: self.assert_has(tour("write", "SELECT 1"), identifier=identifier))

    def test_2_a_replica_that_lacks_the_write_is_passed_over(self):
        tour, (first, second) = self.tour("libpq"), self.cluster.replicas()
        with first.replay_held_back():
            with second.replay_held_back():
                position = tour.write(-1)
                self.assert_has(tour.read(position, -1), value=1, server=self.cluster.primary().postgres_address)
                self.assert_has(tour("replica", f"{position} SELECT 1", 500), result="timeout")
            self.assert_has(tour("replica", f"{position} SELECT count(*) FROM written WHERE n = -1"), value=1, server=second.postgres_address)
            self.assertEqual(self.read_from_replica(tour, position, -1), second.postgres_address)
        without_upper = position.rpartition(" ")[0] + " -"
        self.assert_has(tour.read(without_upper, -1), value=1, server=self.cluster.primary().postgres_address)

    def test_2_the_position_is_one_that_replicas_get(self):
        tour, primary = self.tour("libpq"), self.cluster.primary()
        primary.sql("GRANT EXECUTE ON FUNCTION pg_switch_wal TO app")
        for statement in ("SELECT pg_logical_emit_message(false, 'not', 'flushed')", "SELECT pg_switch_wal()"):
            position = tour("write", statement)["position"]
            self.assertEqual(primary.sql(f"SELECT '{position.split()[-1]}' <= pg_current_wal_flush_lsn()"), "t", statement)
            self.assert_has(tour("replica", f"{position} SELECT 1"), value=1)

    def test_3_a_switchover_keeps_the_write(self):
        tour, old, new = self.tour("libpqxx"), self.cluster.primary(), self.cluster.replicas()[0]
        position = tour.write(-2)
        self.read_from_replica(tour, position, -2)
        old.request("POST", "/switchover", f'{{"leader": "{old.name}", "candidate": "{new.name}"}}')
        wait_until("the new primary", new.is_primary)
        self.read_from_replica(tour, position, -2)
        self.cluster.wait_until_healthy()

    def test_4_a_failover_discards_the_write(self):
        self.slow()
        old, replicas = self.cluster.primary(), self.cluster.replicas()
        tours = [self.tour("libpq"), self.tour("libpqxx", replicas[0].api_url)]
        kept = tours[0].write(-3)
        for tour in tours:
            self.read_from_replica(tour, kept, -3)
        for replica in replicas:
            wait_until("the first row has arrived", lambda one=replica: one.sql("SELECT count(*) FROM written WHERE n = -3") == "1")
        # A stopped receiver would still get the WAL from its socket, so the senders end and cannot log in again.
        old.sql("ALTER ROLE replicator NOLOGIN")
        old.sql("SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_replication")
        lost = tours[0].write(-4)
        self.assert_has(tours[0].read(lost, -4), value=1, server=old.postgres_address)
        old.kill()
        new = wait_until("a new primary", lambda: next((one for one in replicas if one.is_primary()), None), 120)
        new.sql("ALTER ROLE replicator LOGIN")
        self.cluster.write_wal()
        timeline, _, upper = lost.split()
        follower = next(one for one in replicas if one is not new)
        wait_until("the replica is past the position, on the new timeline", lambda: follower.sql(f"SELECT pg_last_wal_replay_lsn() > '{upper}'") == "t")
        self.assertEqual(follower.sql("SELECT count(*) FROM written WHERE n = -4"), "0")
        for tour in tours:
            self.assert_has(tour.read(lost, -4), result="discarded")
            self.assert_has(tour.read(f"{timeline} {kept.split()[1]} {upper}", -4), result="conflict")
            self.assertEqual(self.read_from_replica(tour, kept, -3), follower.postgres_address)
            self.assert_has(tour.read(f"{int(timeline) + 5} 0/1 0/2", -4, 500), result="timeout")
        self.read_from_replica(tours[1], tours[0].write(-5), -5)
        for tour in tours:
            self.assertEqual(len(warnings_of(tour, f"nothing listens on {old.rest_address}")), 1, tour.errors())
