"""A Patroni cluster on the hosts, and its state as PostgreSQL and Patroni themselves report it."""

import base64
import contextlib
import dataclasses
import functools
import http.client
import json
import pathlib
import ssl

from lab import parts
from lab.certificates import CA_KEY_USAGE
from lab.waiting import wait_until

from . import dcs
from .layout import (
    CA,
    PASSWORD,
    PATRONICTL_FILE,
    REST_PORT,
    ROUTER_FILE,
    Setup,
    as_yaml,
    merged,
)
from .machines import ADDRESS, DB_HOSTS, DOMAIN, Machines, call
from .ssh import start_sshd

PSQL = "psql -XAtq -v ON_ERROR_STOP=1 -h /run/postgresql"


def programs_in(bindir=None):
    """Returns the programs under test. Without `bindir` they are next to $PATCTL, or in the newest build."""
    bindir = pathlib.Path(bindir) if bindir else parts.patctl().parent
    if not (bindir / "patctl").exists():
        raise parts.Missing(f"no patctl in {bindir} (build it: scripts/build dev)")
    return [bindir / name for name in ("patctl", "patronictl", "patroni-router") if (bindir / name).exists()]


class Lab(Machines):
    """db1 to db3 run the services `dcs` and `patroni`. admin has the configuration of a client and of the router.

    The database `app` has the table `ledger`. It belongs to the user `app`. The user `monitor` has the role pg_monitor.
    """

    def __init__(self, folder, setup=None, detached=False):
        super().__init__(folder, detached)
        self.setup = setup or Setup(**self.state.get("setup", {}))
        self.hosts = ("admin", *self.setup.db_hosts)
        self.dcs = dcs.KINDS[self.setup.dcs](self)

    # ---- up

    @classmethod
    @contextlib.contextmanager
    def running(cls, folder, setup):
        with cls(folder, setup) as lab:
            yield lab.up(programs_in())

    def up(self, programs):
        """Returns when db1 is the primary and the replicas are streaming."""
        self.install(programs)
        self.start_dcs()
        self.bootstrap()
        return self

    def install(self, programs):
        """Creates the hosts with all their files."""
        self.create(programs, [self.setup.postgres_bin, self.setup.patroni_bin])
        self.state["setup"] = dataclasses.asdict(self.setup)
        self.save()
        self._make_certificate("ca")
        for host in self.setup.db_hosts:
            self.add_volume(host, self.setup.postgres, self.setup.volume_megabytes)
        for host in self.hosts:
            super().power_on(host)
            self._install_common(host)
        self._install_admin()
        for host in self.setup.db_hosts:
            self._install_database(host)

    def services_of(self, host):
        """Returns those that start with a database host."""
        has_dcs = host in DB_HOSTS or self.setup.dcs == "consul"
        return ["dcs"] * has_dcs + ["patroni"] * (host in self.setup.patroni_hosts)

    def start_dcs(self):
        for host in self.setup.db_hosts:
            if "dcs" in self.services_of(host):
                self.start(host, "dcs")
        self.dcs.initialize()

    def bootstrap(self):
        self.start("db1", "patroni")
        wait_until("initdb on db1", lambda: "initialized a new cluster" in self.patroni_log("db1"), 180, 0.3)
        self.must("db1", f"cd {self.setup.data_dir}; rm postgresql.conf pg_hba.conf pg_ident.conf")  # as pg_createcluster does
        alone = "SET synchronous_commit = local;"  # In strict mode, commits would wait for a standby.
        self.sql("db1", f"""{alone} CREATE USER app PASSWORD '{PASSWORD['app']}'; CREATE DATABASE app OWNER app;
                            CREATE USER monitor PASSWORD '{PASSWORD['monitor']}' IN ROLE pg_monitor;""")
        self.sql("db1", f"{alone} SET ROLE app; CREATE TABLE ledger (id bigint PRIMARY KEY)", "app")
        for host in self.setup.patroni_hosts[1:]:
            self.start(host, "patroni")
        self.wait_healthy()

    def _certified_names(self, host: str) -> str:
        return f"DNS:{host},DNS:{host}.{DOMAIN},IP:{ADDRESS[host]},IP:127.0.0.1"

    def _make_certificate(self, name):
        extensions = ["-addext", CA_KEY_USAGE] if name == "ca" else [
            "-CA", "ca.crt", "-CAkey", "ca.key", "-addext", "basicConstraints=CA:FALSE",
            "-addext", f"subjectAltName={self._certified_names(name)}"]
        call("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "365",
             "-subj", f"/CN={name}", "-keyout", f"{name}.key", "-out", f"{name}.crt", *extensions, cwd=self.folder)

    def _install_common(self, host):
        self.must(host, f"""rm -rf /etc/patroni /etc/patroni.yml /etc/postgresql /etc/resolv.conf /etc/hosts
                            echo 'nameserver 127.0.0.1' > /etc/resolv.conf
                            install -d -o postgres -g postgres /etc/tls /etc/patroni /etc/dcs {self.setup.config_dir}""", "root")
        names = "".join(f"{address} {name}.{DOMAIN} {name}\n" for name, address in ADDRESS.items())
        self.write(host, "/etc/hosts", "127.0.0.1 localhost\n" + names, "644")
        self.write(host, CA, (self.folder / "ca.crt").read_text(), "644")

    def _install_admin(self):
        self.must("admin", f"mkdir -p $(dirname {PATRONICTL_FILE})")
        self.write("admin", PATRONICTL_FILE, as_yaml(self.setup.client_config()))
        self.write("admin", ROUTER_FILE, as_yaml(self.setup.router_config()))

    def _install_database(self, host):
        self._make_certificate(host)
        for kind in ("crt", "key"):
            self.write(host, f"/etc/tls/server.{kind}", (self.folder / f"{host}.{kind}").read_text())
        if "dcs" in self.services_of(host):
            self.dcs.install(host)
        self.write_config(host)
        self.write(host, f"{self.setup.config_dir}/postgresql.conf", f"data_directory = '{self.setup.data_dir}'\n", "644")
        self.write(host, f"{self.setup.config_dir}/pg_ident.conf", "", "640")
        if self.setup.is_debian:  # The package ships this piece of its template.
            self.write(host, "/etc/patroni/dcs.yml", as_yaml(self.setup.dcs_section()), "640")

    # ---- services

    def start(self, host, service, command=None, group=None):
        """`dcs`, `patroni` and `router` need no command."""
        known = {"dcs": self.dcs.command, "patroni": f"patroni {self.setup.config_file}", "router": f"patroni-router -c {ROUTER_FILE}"}
        super().start(host, service, command or known[service], group)

    def power_on(self, host):
        super().power_on(host)
        if host in self.setup.db_hosts:
            start_sshd(self, host)
            for service in self.services_of(host):
                self.start(host, service)

    def write_config(self, host, change=None):
        """Writes Patroni's file: that of the set-up with `change`. SIGHUP makes Patroni read it."""
        self.write(host, self.setup.config_file, as_yaml(merged(self.setup.local_config(host), change or {})))

    def patroni_log(self, host):
        log = self.path(host, "/var/log/patroni/patroni.log")
        return log.read_text(errors="replace") if log.exists() else ""

    # ---- Patroni

    @functools.cached_property
    def tls(self):
        return ssl.create_default_context(cafile=self.folder / "ca.crt")

    def request(self, host, method, path, body=None, seconds=10):
        """Returns the status and the text of a response of the REST API. Raises OSError without one."""
        credentials = base64.b64encode(f"api:{PASSWORD['api']}".encode()).decode()
        link = http.client.HTTPSConnection(ADDRESS[host], REST_PORT, timeout=seconds, context=self.tls)
        try:
            link.request(method, path, None if body is None else json.dumps(body), {"Authorization": f"Basic {credentials}"})
            response = link.getresponse()
            return response.status, response.read().decode()
        except http.client.HTTPException as error:
            raise ConnectionError(f"{method} {path} on {host}: {error!r}") from None
        finally:
            link.close()

    def configure(self, change):
        """Changes the dynamic configuration."""
        status, text = self.request(self.primary(), "PATCH", "/config", change, 30)
        if status != 200:
            raise RuntimeError(f"PATCH /config: {status} {text}")

    # ---- PostgreSQL

    def sql(self, host, statement, database="postgres"):
        """Runs statements that must succeed, as the superuser."""
        return self.must(host, f"{PSQL} {database}", input=statement)

    def answer(self, host, query, database="postgres"):
        """Returns the result of a query, or "" if it fails or takes more than 5 s."""
        try:
            return self.must(host, f"timeout 5 {PSQL} {database}", input=query)
        except RuntimeError:
            return ""

    def primaries(self):
        return [host for host in self.setup.patroni_hosts if self.answer(host, "SELECT pg_is_in_recovery()") == "f"]

    def primary(self):
        return wait_until("one primary", lambda: len(found := self.primaries()) == 1 and found[0], 120, 0.5)

    def replicas(self):
        primary = self.primary()
        return [host for host in self.setup.patroni_hosts if host != primary]

    def wait_healthy(self, seconds=240):
        """Equal replicas must stream from one server. A replica with the tag nostream only has to run."""
        hosts = self.setup.patroni_hosts
        archive_replicas = [host for host in hosts if self.setup.by_host.get(host, {}).get("tags", {}).get("nostream")]
        query = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND application_name LIKE 'db_'"

        def are_streaming():
            counts = [int(self.answer(host, query) or 0) for host in hosts]
            streams = sum(counts) if self.setup.by_host or self.setup.standby_hosts else max(counts)
            return streams >= len(hosts) - 1 - len(archive_replicas) and all(self.answer(host, "SELECT 1") for host in archive_replicas)
        wait_until("the replicas are streaming", are_streaming, seconds, 0.5)
