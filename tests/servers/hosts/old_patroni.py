"""A lab with Patroni 0.90: PostgreSQL 9.6, the v2 API of etcd, and no TLS."""

import dataclasses

from lab import parts
from lab.programs import link_clients
from lab.waiting import wait_until

from .layout import PASSWORD, POSTGRES_PORT, REST_PORT, merged
from .machines import ADDRESS, DB_HOSTS, DOMAIN, LOGS, PROGRAMS
from .observer import PostgresObserver
from .single_etcd import ETCD, SingleEtcdSetup
from .without_tls import PlainLab

# run.py starts Patroni with a current Python. The other files replace the client programs, which the lab's 9.6 does not have.
WRAPPERS = parts.REPOSITORY / "tests/servers/lab/old_patroni"
STATE = "SELECT pg_is_in_recovery(), (SELECT substring(conninfo FROM 'host=([^ ]+)') FROM pg_stat_wal_receiver WHERE status = 'streaming')"


@dataclasses.dataclass
class OldSetup(SingleEtcdSetup):
    """Patroni 0.90 has no dynamic configuration. Its file gets `ttl`, `loop_wait` and the PostgreSQL parameters from `dynamic`."""

    postgres: str = "9.6"
    patroni: str = parts.OLD

    dcs_url = f"etcd://{ETCD}"
    rest_scheme = "http"
    postgres_bin = property(lambda _self: parts.postgres_96())

    def dcs_section(self):
        return {"etcd": {"host": ETCD}}

    def local_config(self, host):
        settings = merged({"ttl": 20, "loop_wait": 4, "postgresql": {"parameters": {}}}, self.dynamic)
        parameters = {"wal_level": "hot_standby", "hot_standby": "on", "max_wal_senders": 5, "max_replication_slots": 5, "wal_keep_segments": 8,
                      "shared_buffers": "32MB", "unix_socket_directories": "/run/postgresql"}
        return merged({
            "scope": self.scope, "ttl": settings["ttl"], "loop_wait": settings["loop_wait"],
            "restapi": {"listen": f"{ADDRESS[host]}:{REST_PORT}", "connect_address": f"{host}.{DOMAIN}:{REST_PORT}", "auth": f"api:{PASSWORD['api']}"},
            "etcd": {"scope": self.scope, "ttl": settings["ttl"], "host": ETCD},
            "postgresql": {
                "name": host, "scope": self.scope, "data_dir": self.data_dir, "pgpass": "/var/lib/postgresql/.pgpass_patroni",
                "listen": f"{ADDRESS[host]}:{POSTGRES_PORT}", "connect_address": f"{host}.{DOMAIN}:{POSTGRES_PORT}",
                "maximum_lag_on_failover": 1048576, "use_slots": True, "initdb": [{"encoding": "UTF8"}, {"locale": "C"}],
                "pg_hba": ["host replication replicator 10.77.0.0/24 md5", "host all all 10.77.0.0/24 md5"],
                "superuser": {"username": "postgres", "password": PASSWORD["postgres"]},
                "replication": {"username": "replicator", "password": PASSWORD["replicator"]},
                "parameters": parameters | settings["postgresql"]["parameters"]}}, self.local)


class OldLab(PlainLab):
    """The user `monitor` is a superuser, because PostgreSQL 9.6 has no role pg_monitor."""

    def create(self, programs, path):
        super().create([*programs, *WRAPPERS.iterdir()], [*path, parts.system_postgres()])  # for psql
        link_clients(self.folder / "bin")

    def bootstrap(self):
        self.start("db1", "patroni")
        wait_until("initdb on db1", lambda: "initialized a new cluster" in self.patroni_log("db1"), 180, 0.3)
        self.sql("db1", f"""CREATE USER app PASSWORD '{PASSWORD['app']}'; CREATE DATABASE app OWNER app;
                            CREATE USER monitor SUPERUSER PASSWORD '{PASSWORD['monitor']}';""")
        self.sql("db1", "SET ROLE app; CREATE TABLE ledger (id bigint PRIMARY KEY); RESET ROLE; CHECKPOINT", "app")
        for host in DB_HOSTS[1:]:
            self.start(host, "patroni")
        self.wait_healthy()

    def start(self, host, service, command=None, group=None):
        if service == "patroni" and not command:
            command = f"python {PROGRAMS}/run.py {self.setup.config_file}"
        super().start(host, service, command, group)

    def patroni_log(self, host):
        return self.path(host, f"{LOGS}/patroni.log").read_text(errors="replace")

    def wait_healthy(self, seconds=240):
        query = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND application_name = 'walreceiver'"
        wait_until("two streaming replicas", lambda: any(self.answer(host, query) == "2" for host in DB_HOSTS), seconds, 0.5)


class OldObserver(PostgresObserver):
    def _ask(self, host, session):
        self._states[host].add(session.row(STATE))
