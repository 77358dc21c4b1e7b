"""The clients in the pod of the application: a pool, routers, and the control, which uses the operator's Services."""

import contextlib
import pathlib
import time
from typing import NamedTuple

from chaos.availability import successes
from chaos.clients import PYTHON_READER, PYTHON_WRITER, Client, Reader, Writer
from hosts.layout import CA, PASSWORD, PATRONICTL_FILE, as_yaml
from hosts.observer import History, Threads
from lab.waiting import TimedOut, wait_until
from leader_lock.all_writers import NO_CACHE

from .cluster import PodLab, in_pod
from .layout import SCOPE
from .services import API_PORT, PRIMARY_SERVICE, REPLICA_SERVICE, SERVICE_ADDRESS

LONG_READER = pathlib.Path(__file__).with_name("long_reader.py")
IN_POD = f"{NO_CACHE} {in_pod(API_PORT)}"


class LongRead(Client):
    """Its statement runs on the replica with the address of the placeholder {replica}."""

    def __init__(self, clients: "Application", name: str, arguments: str) -> None:
        login = f"user=app password={PASSWORD['app']} dbname=app application_name={name} options=-cclient_connection_check_interval=500"
        program = PYTHON_WRITER.replace("writer.py", LONG_READER.name)
        super().__init__(clients, name, f"{IN_POD} {program} {{replica}} {arguments.replace('{login}', login)}")
        self.ends = History()

    def read(self, line: str) -> None:
        if line.startswith("ended"):
            self.ends.add(line)


class Way(NamedTuple):
    """A way to the cluster, with its clients."""
    name: str
    writer: Writer
    reader: Reader
    long_read: LongRead
    router: Client | None = None

    @property
    def programs(self) -> list[Client]:
        """Returns those that run during a whole scenario."""
        return [one for one in (self.router, self.writer, self.reader) if one]


class Application(Threads):
    timeline = None

    def __init__(self, lab: PodLab) -> None:
        super().__init__()
        self.lab = lab
        self.by_name: dict[str, Client] = {}
        self.placeholders = {"{tls}": ""}
        pool = f"'{{login}} {{tls}}' {PATRONICTL_FILE}"
        self.pool = self._add_way("pool", pool, pool)
        self.router = self._add_router("router", 5000)
        self.blind_router = self._add_router("blind_router", 5010)
        primary, replica = (f"'host={SERVICE_ADDRESS[name][0]} connect_timeout=5 {{login}}'" for name in (PRIMARY_SERVICE, REPLICA_SERVICE))
        self.service = self._add_way("service", primary, replica)
        # The writer of the Service stays on an old primary. This client shows where a new connection arrives.
        self.newcomer = self._add(Reader(self, "service_newcomer", f"{PYTHON_READER} {primary}", "service"))

    def _add(self, client: Client) -> Client:
        self.by_name[client.name] = client
        return client

    def _add_way(self, name: str, primary: str, replica: str) -> Way:
        return Way(name, self._add(Writer(self, f"{name}_writer", f"{IN_POD} {PYTHON_WRITER} {primary}", "dcs")),
                   self._add(Reader(self, f"{name}_reader", f"{IN_POD} {PYTHON_READER} {replica}", "dcs")),
                   self._add(LongRead(self, f"{name}_long_read", replica)))

    def _add_router(self, name: str, port: int) -> Way:
        ports = {role: {"listen": f"127.0.0.1:{port + index}", "role": role} for index, role in enumerate(("primary", "replica"))}
        config = {"clusters": {SCOPE: {"patroni": PATRONICTL_FILE, "ports": ports}}, "control": f"/run/lab/{name}.control"}
        self.lab.write("admin", f"/etc/{name}.yml", as_yaml(config))
        way = self._add_way(name, f"'host=127.0.0.1 port={port} {{login}}'", f"'host=127.0.0.1 port={port + 1} {{login}}'")
        return way._replace(router=self._add(Client(self, name, f"{IN_POD} patroni-router -c /etc/{name}.yml")))

    def verify_host_names(self, verifies: bool) -> None:
        """Applies to the next start of the pool."""
        self.placeholders["{tls}"] = f"sslmode=verify-full sslrootcert={CA}" if verifies else ""

    def stop(self) -> None:
        for client in reversed(self.by_name.values()):
            client.stop()


def wait_for_service(clients: list[Client], seconds: float, host: str | None = None) -> list[Client]:
    """Waits until each client is served again, by any pod or by this one. Returns those that were not."""
    since = time.time()

    def unserved() -> list[Client]:
        return [one for one in clients if not any(host in (None, server) for _, server in successes(one, since, time.time()))]
    with contextlib.suppress(TimedOut):
        wait_until("each client is served", lambda: not unserved(), seconds)
    return unserved()
