"""The set-up of a cluster, and the configuration files that follow from it."""

import dataclasses
import json

from lab import parts

from .machines import ADDRESS, ALL_DB_HOSTS, ARCHIVE, DB_HOSTS, DOMAIN

PASSWORD = {user: f"{user}-secret" for user in ("root", "patroni", "api", "postgres", "replicator", "rewind", "app", "monitor")}
CA = "/etc/tls/ca.crt"
PATRONICTL_FILE = "/var/lib/postgresql/.config/patroni/patronictl.yaml"  # on admin
ROUTER_FILE = "/etc/patroni-router.yml"  # on admin
REST_PORT, POSTGRES_PORT = 8008, 5432
DCS_PORT = {"etcd": 2379, "zookeeper": 2181, "consul": 8500}
CONSUL_TOKEN = {"root": "00000000-0000-4000-8000-000000000001", "patroni": "00000000-0000-4000-8000-000000000002"}
RESTORE_COMMAND = f"cp {ARCHIVE}/%f %p"


def as_yaml(value):
    """Returns maps and lists of scalars as block YAML."""
    return _block(value, "").lstrip() + "\n"


def _block(value, indent):
    if isinstance(value, dict) and value:
        return "".join(f"\n{indent}{key}:{_block(one, indent + '  ')}" for key, one in value.items())
    if isinstance(value, list) and value:
        return "".join(f"\n{indent}- {json.dumps(one)}" for one in value)
    return "" if value is None else " " + json.dumps(value)


def merged(base, more):
    """Returns `more` over `base`, map by map. None removes a key."""
    result = dict(base)
    for key, value in more.items():
        if value is None:
            result.pop(key, None)
        else:
            result[key] = merged(result.get(key) or {}, value) if isinstance(value, dict) else value
    return result


@dataclasses.dataclass
class Setup:
    postgres: int = 15  # the major version
    patroni: str = parts.MODERN
    layout: str = "autobase"  # or debian
    dcs: str = "etcd"  # or zookeeper, consul
    log: str = "stderr"  # or csvlog, jsonlog
    logs_in_data_directory: bool = False  # PostgreSQL's default log_directory, which pg_rewind and pg_basebackup copy
    volume_megabytes: int = 2048  # of the file system with the data directory
    has_restore_command: bool = True  # A replica without a stream reads the archive.
    replicas_report_timeline: bool = True  # Patroni needs a replication login from its own host for that.
    dynamic: dict = dataclasses.field(default_factory=dict)  # changes of the first dynamic configuration
    local: dict = dataclasses.field(default_factory=dict)  # changes of Patroni's file on every host
    by_host: dict = dataclasses.field(default_factory=dict)  # further changes of that file on single hosts
    members: int = 3  # With two, db3 has only a node of the DCS.
    standby_members: int = 0  # of a standby cluster on the next hosts, in the same DCS

    member_hosts = property(lambda self: ALL_DB_HOSTS[:self.members])
    standby_hosts = property(lambda self: ALL_DB_HOSTS[self.members:self.members + self.standby_members])
    patroni_hosts = property(lambda self: self.member_hosts + self.standby_hosts)
    db_hosts = property(lambda self: max(self.patroni_hosts, DB_HOSTS, key=len))
    standby_scope = property(lambda self: f"{self.scope}-west")
    is_debian = property(lambda self: self.layout == "debian")
    scope = property(lambda self: f"{self.postgres}-main" if self.is_debian else "prod")
    namespace = property(lambda self: "/postgresql-common/" if self.is_debian else "/service/")
    config_file = property(lambda self: f"/etc/patroni/{self.scope if self.is_debian else 'patroni'}.yml")
    volume = property(lambda self: f"/var/lib/postgresql/{self.postgres}")
    data_dir = property(lambda self: f"{self.volume}/main")
    log_dir = property(lambda self: f"{self.data_dir}/log" if self.logs_in_data_directory else "/var/log/postgresql")
    config_dir = property(lambda self: f"/etc/postgresql/{self.postgres}/main")
    postgres_bin = property(lambda self: parts.postgres(self.postgres))
    patroni_bin = property(lambda self: parts.venv(self.patroni) / "bin")

    def address_of(self, host):
        """Returns the name or address that a member publishes."""
        return ADDRESS[host] if self.is_debian else f"{host}.{DOMAIN}"

    def dcs_section(self):
        if self.dcs == "consul":
            return self._consul_section("admin")
        nodes = [f"{host}.{DOMAIN}:{DCS_PORT[self.dcs]}" for host in DB_HOSTS]
        if self.dcs == "zookeeper":
            return {"zookeeper": {"hosts": nodes}}
        return {"etcd3": {"hosts": ",".join(nodes), "protocol": "https", "cacert": CA, "username": "patroni", "password": PASSWORD["patroni"]}}

    @staticmethod
    def _consul_section(host):
        return {"consul": {"host": f"{ADDRESS[host]}:{DCS_PORT['consul']}", "token": CONSUL_TOKEN["patroni"]}}

    def client_config(self):
        """Returns what a client of the cluster needs."""
        return {"scope": self.scope, "namespace": self.namespace, **self.dcs_section(),
                "ctl": {"cacert": CA, "authentication": {"username": "api", "password": PASSWORD["api"]}}}

    def router_config(self):
        return {"clusters": {self.scope: {"patroni": PATRONICTL_FILE}}, "control": "/run/lab/router.control"}

    def _logging(self):
        directory = {} if self.logs_in_data_directory else {"log_directory": self.log_dir}
        return {"logging_collector": "on", "log_destination": self.log, **directory,
                "log_filename": f"postgresql-{self.scope}.log" if self.is_debian else "postgresql-%a.log",
                "log_line_prefix": "%m [%p] %q%u@%d " if self.is_debian else "%t [%p-%l] %r %q%u@%d "}

    def dynamic_config(self):
        parameters = {"max_connections": 100, "wal_level": "logical", "wal_log_hints": "on", "shared_buffers": "32MB",
                      "password_encryption": "scram-sha-256", "hot_standby_feedback": "on", "archive_mode": "on",
                      "archive_command": f"cp %p {ARCHIVE}/%f.$(hostname) && mv {ARCHIVE}/%f.$(hostname) {ARCHIVE}/%f"}
        users = "app,monitor,rewind" if self.is_debian else "all"  # Debian's superuser has no password, and only a socket.
        networks = ("10.77.0.0/24", "127.0.0.1/32")
        replication_networks = networks if self.replicas_report_timeline else networks[:1]
        pg_hba = ["local all all peer", "local replication all peer",
                  *(f"host all {users} {network} scram-sha-256" for network in networks),
                  *(f"host replication replicator {network} scram-sha-256" for network in replication_networks)]
        postgresql = {"use_pg_rewind": True, "use_slots": True, "pg_hba": pg_hba,
                      "parameters": parameters if self.is_debian else parameters | self._logging()}
        return merged({"ttl": 20, "loop_wait": 4, "retry_timeout": 8, "maximum_lag_on_failover": 1048576, "postgresql": postgresql}, self.dynamic)

    def upstream(self, hosts):
        """Returns the section standby_cluster that follows the primary among these hosts."""
        return {"host": ",".join(map(self.address_of, hosts)), "port": POSTGRES_PORT, "restore_command": RESTORE_COMMAND}

    def local_config(self, host):
        config = merged(self._common_config(host), self.by_host.get(host, {}))
        if self.dcs == "consul":  # Each host has an agent.
            config |= self._consul_section(host)
        if host in self.standby_hosts:
            return merged(config, {"scope": self.standby_scope, "bootstrap": {"dcs": {"standby_cluster": self.upstream(self.member_hosts)}}})
        return config

    def _common_config(self, host):
        name = self.address_of(host)
        return merged(self.client_config() | {
            "name": host, "log": {"dir": "/var/log/patroni"},
            "restapi": {"listen": f"{ADDRESS[host]}:{REST_PORT}", "connect_address": f"{name}:{REST_PORT}", "certfile": "/etc/tls/server.crt",
                        "keyfile": "/etc/tls/server.key", "authentication": {"username": "api", "password": PASSWORD["api"]}},
            "bootstrap": {"dcs": self.dynamic_config(), "initdb": [{"encoding": "UTF8"}, "data-checksums", "no-sync"]},
            "watchdog": {"mode": "off"},
            "postgresql": {
                "listen": f"*:{POSTGRES_PORT}" if self.is_debian else f"{ADDRESS[host]},127.0.0.1:{POSTGRES_PORT}",
                "connect_address": f"{name}:{POSTGRES_PORT}",
                "use_unix_socket": True, "data_dir": self.data_dir, "config_dir": self.config_dir,
                "bin_dir": str(self.postgres_bin), "pgpass": "/var/lib/postgresql/.pgpass_patroni",
                "basebackup": [{"checkpoint": "fast"}, "no-sync"],
                "recovery_conf": {"restore_command": RESTORE_COMMAND} if self.has_restore_command else {},
                "authentication": {"superuser": {"username": "postgres", "password": None if self.is_debian else PASSWORD["postgres"]},
                                   "replication": {"username": "replicator", "password": PASSWORD["replicator"]},
                                   "rewind": {"username": "rewind", "password": PASSWORD["rewind"]}},
                "parameters": {"unix_socket_directories": "/var/run/postgresql"} | (self._logging() if self.is_debian else {})}}, self.local)
