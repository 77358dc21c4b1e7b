"""A lab with a standby cluster on db1 and db2. Its upstream cluster is a second Patroni with other ports, on db3 and db2."""

import json

from lab import http_client
from lab.waiting import wait_until

from . import faults
from .cluster import PSQL
from .layout import PASSWORD, as_yaml, merged
from .machines import ADDRESS, DOMAIN
from .observer import PostgresObserver
from .single_etcd import SingleEtcdLab, SingleEtcdSetup

SOURCE = "db3"  # The standby leader always connects to the upstream member on this host.
UPSTREAM_REST_PORT, UPSTREAM_POSTGRES_PORT = 8009, 5433
UPSTREAM = f"{SOURCE}.{DOMAIN}:{UPSTREAM_POSTGRES_PORT}"
STATE = "SELECT pg_is_in_recovery(), (SELECT sender_host || ':' || sender_port FROM pg_stat_wal_receiver WHERE status = 'streaming')"
STREAMS = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND application_name LIKE '{}'"


class StandbySetup(SingleEtcdSetup):
    upstream_config_file = "/etc/patroni/origin.yml"
    upstream_data_dir = property(lambda self: f"/var/lib/postgresql/{self.postgres}/origin")

    def dynamic_config(self):
        return super().dynamic_config() | {"standby_cluster": {"host": f"{SOURCE}.{DOMAIN}", "port": UPSTREAM_POSTGRES_PORT}}

    def upstream_config(self, host):
        """Allows a failover to a replica with a large lag."""
        name = f"{host}.{DOMAIN}"
        return merged(self.local_config(host), {
            "scope": "origin", "name": f"origin_{host}", "log": None,
            "bootstrap": {"dcs": {"standby_cluster": None, "maximum_lag_on_failover": 1 << 30}},
            "restapi": {"listen": f"{ADDRESS[host]}:{UPSTREAM_REST_PORT}", "connect_address": f"{name}:{UPSTREAM_REST_PORT}"},
            "postgresql": {"listen": f"{ADDRESS[host]}:{UPSTREAM_POSTGRES_PORT}", "connect_address": f"{name}:{UPSTREAM_POSTGRES_PORT}",
                           "data_dir": self.upstream_data_dir, "config_dir": None, "pgpass": "/var/lib/postgresql/.pgpass_origin",
                           "parameters": {"log_filename": "origin.log"}}})


class Upstream:
    """The cluster `origin`. Its Patroni is the service `upstream`, and its members have the names origin_HOST."""

    members = (SOURCE, "db2")

    def __init__(self, lab):
        self.lab = lab

    def bootstrap(self):
        for host in self.members:
            self.lab.write(host, self.lab.setup.upstream_config_file, as_yaml(self.lab.setup.upstream_config(host)))
        self.start(SOURCE)
        self.primary()
        self.sql(SOURCE, f"""CREATE USER app PASSWORD '{PASSWORD['app']}'; CREATE DATABASE app OWNER app;
                             CREATE USER monitor PASSWORD '{PASSWORD['monitor']}' IN ROLE pg_monitor;""")
        self.start(self.members[1])
        self.wait_healthy()

    def start(self, host):
        self.lab.start(host, "upstream", f"patroni {self.lab.setup.upstream_config_file}")

    def kill(self, host):
        """Kills Patroni and PostgreSQL. The host continues."""
        faults.kill(self.lab, host, "upstream")
        self.lab.run(host, f"pid={self._postmaster()}; kill -STOP $pid; kill -KILL $pid $(cat /proc/$pid/task/$pid/children)")

    def receiver_stopped(self, host):
        """Within the context this replica receives no WAL."""
        return faults.hang_process(self.lab, host, self.sql(host, "SELECT pid FROM pg_stat_wal_receiver"))

    def _postmaster(self):
        return f"$(head -1 {self.lab.setup.upstream_data_dir}/postmaster.pid)"

    def sql(self, host, statement, database="postgres"):
        return self.lab.must(host, f"{PSQL} -p {UPSTREAM_POSTGRES_PORT} {database}", input=statement)

    def _request(self, host, method, path, body=None):
        url = f"https://{ADDRESS[host]}:{UPSTREAM_REST_PORT}{path}"
        return http_client.request(method, url, body, ("api", PASSWORD["api"]), context=self.lab.tls, timeout=60)

    def is_primary(self, host):
        try:
            return self._request(host, "GET", "/primary")[0] == 200
        except OSError:
            return False

    def primary(self):
        return wait_until("an upstream primary", lambda: next(filter(self.is_primary, self.members), None), 180, 0.5)

    def wait_healthy(self):
        wait_until("a streaming upstream replica", lambda: self.sql(self.primary(), STREAMS.format("origin%")) == "1", 240, 0.5)

    def switch_over_to(self, host):
        """Does nothing if this member is the primary."""
        if (leader := self.primary()) != host:
            self.wait_healthy()
            self._request(leader, "POST", "/switchover", json.dumps({"leader": f"origin_{leader}", "candidate": f"origin_{host}"}))
            wait_until(f"the upstream primary on {host}", lambda: self.is_primary(host), 60, 0.5)


class StandbyLab(SingleEtcdLab):
    """`up` returns when db1 is the standby leader and db2 is streaming from it. There is no `primary` and no table `ledger`."""

    members = ("db1", "db2")

    def __init__(self, folder, setup):
        super().__init__(folder, setup)
        self.upstream = Upstream(self)

    def bootstrap(self):
        self.upstream.bootstrap()
        self.start("db1", "patroni")
        wait_until("a standby leader", lambda: self.request("db1", "GET", "/standby-leader")[0] == 200, 180, 0.5)
        self.start("db2", "patroni")
        self.wait_healthy()

    def wait_healthy(self, seconds=240):
        wait_until("a streaming replica", lambda: any(self.answer(host, STREAMS.format("db_")) == "1" for host in self.members), seconds, 0.5)


class StandbyObserver(PostgresObserver):
    """Observes the standby cluster. A sender is HOST:PORT, and that of the standby leader is UPSTREAM."""

    def __init__(self, lab):
        super().__init__(lab.upstream)

    def _ask(self, host, session):
        self._states[host].add(session.row(STATE))
