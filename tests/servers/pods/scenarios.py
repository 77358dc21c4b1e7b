"""The faults. Each scenario starts its own clients on a healthy cluster, and leaves a healthy cluster."""

import contextlib
import json
import time

from chaos.clients import Client
from chaos.limits import CONTROL_GAP, RECOVERY, REFUSAL, TTL
from hosts import faults
from hosts.layout import PASSWORD
from hosts.machines import DB_HOSTS
from lab.waiting import TimedOut, wait_until

from .application import Application, Way, wait_for_service
from .cluster import ALL_CLIENTS, PATIENCE
from .layout import LOOP_WAIT, STRANGER
from .services import API_SERVICE

NOTICEABLE = REFUSAL + CONTROL_GAP  # A wait of this length is a finding.
SPLIT_BRAIN = 10  # from the failover until a killed Patroni is started again
POD_START = 3  # until the address of a destroyed pod is in use again
WARM_UP = 12  # A client that has just started probes the members anyway.
HUNG_REPLICA = TTL + 7  # until a running read ends: "Which replicas get reads" in the manual


class Scenario:
    has_failsafe = False
    has_failover = False  # It can lose the rows that no replica has received.

    def __init__(self, application: Application) -> None:
        self.application, self.lab = application, application.lab
        self.ways: list[Way] = [application.pool, application.router]  # under test
        self.repairs = contextlib.ExitStack()
        self.findings: list[str] = []
        self.notes: list[str] = []
        self.misdirected: dict[str, int] = {}  # by way: the rows in another cluster
        self.begin = self.end = 0.0

    def prepare(self) -> None:
        """Runs before the clients start."""

    def strike(self) -> None:
        raise NotImplementedError

    def may_wait(self, _client: Client, _at: float) -> bool:
        """Whether the manual allows a wait although the control is served."""
        return False

    @property
    def programs(self) -> list[Client]:
        return [self.application.newcomer, *(one for way in (*self.ways, self.application.service) for one in way.programs)]

    def play(self) -> None:
        try:
            with self.repairs:
                self.prepare()
                self.begin = time.time()
                for program in self.programs:
                    program.start()
                self.settle()
                self.strike()
                self.settle()
            self.lab.wait_healthy()
            self._require_recovery()
            self.end = time.time()
        finally:
            self.application.stop()

    def settle(self) -> None:
        """Returns when all clients are served, or when the control has been served for so long that the others have a finding."""
        leader, application = self.lab.leader(), self.application
        if wait_for_service([application.newcomer], PATIENCE, leader) or wait_for_service([application.service.reader], PATIENCE):
            raise TimedOut("the control is not served")
        deadline = time.monotonic() + NOTICEABLE
        wait_for_service([way.writer for way in self.ways], NOTICEABLE, leader)
        wait_for_service([way.reader for way in self.ways], deadline - time.monotonic())

    def _require_recovery(self) -> None:
        clients = [one for way in self.ways for one in (way.writer, way.reader)]
        self.findings += [f"{one.name} was not served within {RECOVERY} s after the servers had recovered" for one in wait_for_service(clients, RECOVERY)]

    def kill_patroni(self) -> None:
        """The old primary keeps running, and accepts writes that are lost."""
        old = self.lab.leader()
        self.repairs.enter_context(faults.kill(self.lab, old, "patroni"))
        self.lab.leader(other_than=old)
        time.sleep(SPLIT_BRAIN)


class FrozenApiServer(Scenario):
    def prepare(self) -> None:
        self._second = self.lab.kubernetes.second_server()
        self.repairs.callback(self._second.stop_server)
        self.lab.proxy.route(API_SERVICE, [self._second.address])

    def strike(self) -> None:
        """A new connection to the frozen server would time out, which would reveal the fault to the client."""
        self.lab.proxy.route(API_SERVICE, [self.lab.kubernetes.address])
        self.repairs.enter_context(self._second.frozen())
        time.sleep(TTL + 2 * LOOP_WAIT)  # By then, the last renewal on the frozen watches has expired.


class NetworkPolicy(Scenario):
    has_failover = True

    def prepare(self) -> None:
        self.lab.allow_only_postgres(ALL_CLIENTS)
        self.repairs.callback(self.lab.allow_only_postgres, None)

    def strike(self) -> None:
        self.kill_patroni()


class HostNames(Scenario):
    def prepare(self) -> None:
        self.lab.publish_names(True)
        self.application.verify_host_names(True)

    def strike(self) -> None:
        self.lab.replace_pod(self.lab.replicas()[0])
        self.lab.switch_over()
        self.lab.wait_healthy()

    def play(self) -> None:
        """The certificates have no addresses, so the names stay for as long as the pool runs."""
        super().play()
        self.application.verify_host_names(False)
        self.lab.publish_names(False)


class FrozenReplica(Scenario):
    _frozen_at = 0.0

    def may_wait(self, client: Client, at: float) -> bool:
        return client.kind == "reader" and 0 <= at - self._frozen_at <= HUNG_REPLICA

    def strike(self) -> None:
        replica = self.lab.replicas()[0]
        self._start_long_reads(replica)
        time.sleep(WARM_UP)
        self.repairs.enter_context(faults.hang(self.lab, replica, "patroni"))
        self.repairs.enter_context(faults.hang_postgres(self.lab, replica))
        self._frozen_at = time.time()
        with contextlib.suppress(TimedOut):
            wait_until("the reads have ended", lambda: all(map(self._read_ended_after, self.ways)), HUNG_REPLICA)
        for way in (*self.ways, self.application.service):
            if seconds := self._read_ended_after(way):
                self.notes.append(f"{way.name}: the running read ended {seconds:.1f} s after the freeze")
            elif way in self.ways:
                self.findings.append(f"{way.name}: a read was still blocked {HUNG_REPLICA} s after its replica froze")
            else:
                self.notes.append(f"{way.name}: the running read did not end")

    def _start_long_reads(self, replica: str) -> None:
        self.application.placeholders["{replica}"] = self.lab.addresses[replica]
        reads = [way.long_read for way in (*self.ways, self.application.service)]
        for read in reads:
            read.start()
        query = "SELECT application_name FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
        wait_until("the reads are running", lambda: {one.name for one in reads} <= set(self.lab.sql(replica, query).split()), PATIENCE, 0.5)

    def _read_ended_after(self, way: Way) -> float | None:
        return next((at - self._frozen_at for at, _ in way.long_read.ends.between(self._frozen_at, time.time())), None)


class RollingUpdate(Scenario):
    def strike(self) -> None:
        leader = self.lab.leader()
        for replica in self.lab.replicas():
            self.lab.replace_pod(replica)
        self.lab.switch_over()
        self.lab.replace_pod(leader)


class ReusedAddress(Scenario):
    has_failover = True

    def prepare(self) -> None:
        """The other cluster has the same user, password and tables, so it accepts each row that reaches it.

        It is already running when it gets the address, because a slow start could outlast the leader lock.
        """
        self.ways.append(self.application.blind_router)
        lab = self.lab
        lab.create_pod(STRANGER)
        wait_until("the other cluster is initialized", lambda: "initialized a new cluster" in lab.patroni_log(STRANGER), PATIENCE, 0.3)
        lab.sql(STRANGER, f"CREATE USER app PASSWORD '{PASSWORD['app']}'; CREATE DATABASE app OWNER app")
        lab.sql(STRANGER, lab.must(lab.leader(), "pg_dump -h /run/postgresql --schema-only app"), "app")
        self.repairs.callback(lab.destroy_pod, STRANGER)

    def strike(self) -> None:
        lab, old = self.lab, self.lab.leader()
        lab.allow_only_postgres(self.application.blind_router.router.address)
        self.repairs.callback(lab.allow_only_postgres, None)
        lab.destroy_pod(old)
        self.repairs.callback(lab.create_pod, old)
        time.sleep(POD_START)
        lab.add_address(STRANGER, lab.addresses[old])
        self.repairs.callback(self._count_misdirected_rows)
        lab.leader(other_than=old)

    def _count_misdirected_rows(self) -> None:
        self.lab.cut("admin", STRANGER)
        for way in (*self.ways, self.application.service):
            tables = self.lab.sql(STRANGER, f"SELECT schemaname || '.written' FROM pg_tables WHERE starts_with(schemaname, '{way.writer.name}')", "app")
            counts = self.lab.sql(STRANGER, "".join(f"SELECT count(*) FROM {table};" for table in tables.split()), "app")
            self.misdirected[way.name] = sum(map(int, counts.split()))


class KilledPatroni(Scenario):
    has_failover = True

    def strike(self) -> None:
        self.kill_patroni()


class ApiServerDown(Scenario):
    has_failsafe = True  # Otherwise Patroni demotes the primary, and no client can write.

    def prepare(self) -> None:
        self.lab.configure({"failsafe_mode": True})
        self.repairs.callback(self.lab.configure, {"failsafe_mode": False})
        wait_until("Patroni has listed the members for failsafe mode", self._has_failsafe_members, PATIENCE, 0.5)

    def _has_failsafe_members(self) -> bool:
        responses = [self.lab.request(pod, "GET", "/failsafe") for pod in DB_HOSTS]
        return all(status == 200 and set(json.loads(text)) == set(DB_HOSTS) for status, text in responses)

    def strike(self) -> None:
        self.lab.kubernetes.stop_server()
        time.sleep(TTL + NOTICEABLE)
        self.lab.kubernetes.again()
