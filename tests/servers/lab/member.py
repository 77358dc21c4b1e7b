"""A member: one Patroni and its PostgreSQL."""

import json
import os
import pathlib
import signal
import string

from . import http_client, parts, processes, programs, psql
from .ports import free_port
from .waiting import wait_until

HERE = pathlib.Path(__file__).resolve().parent
AUTHENTICATION = "  authentication:\n    username: admin\n    password: s3cret"
PRIMARY_ROLES = ("master", "primary")


class Member:
    """`start` starts it, `kill` ends it without a shutdown."""

    scheme = "http"

    def __init__(self, workspace, scope, name, etcd):
        self.workspace = workspace
        self.scope = scope
        self.name = name
        self.etcd = etcd
        self.rest_port = free_port()
        self.postgres_port = free_port()
        self.rest_address = f"127.0.0.1:{self.rest_port}"
        self.postgres_address = f"127.0.0.1:{self.postgres_port}"
        self.data = workspace.path / name
        self.config = None
        self.tls = None  # an ssl.SSLContext if the REST API uses https
        self.variables = {}  # PATRONI_... variables, in addition to the configuration file
        self._process = None

    @property
    def api_url(self):
        return f"{self.scheme}://{self.rest_address}"

    def environment(self):
        return {programs.HOLD: str(self.workspace.path / "hold"), **self.variables}

    # ---- life

    def start(self):
        self.workspace.folder(self.name)
        self.config = self.workspace.write(f"{self.name}.yml", self.configuration())
        self.resume()
        return self

    def resume(self):
        """Restarts it with its data."""
        processes.watch_postgres(self.data)
        log = self.workspace.path / f"{self.name}.log"
        self._process = processes.start(self.command(), log, self.environment(), self.workspace.path)

    def signal(self, number):
        """Sends a signal to Patroni only. PostgreSQL continues."""
        os.kill(self._process.pid, number)

    def kill(self):
        """Kills Patroni and every process of its PostgreSQL with SIGKILL."""
        if self._process:
            processes.kill(self._process)
            self._process = None
        processes.end_postgres(self.data, signal.SIGKILL)

    def ended(self):
        return self._process is None or self._process.poll() is not None

    # ---- its REST API

    def get(self, path="/patroni"):
        return http_client.get_json(self.api_url + path, context=self.tls)

    def request(self, method, path, body, timeout=120):
        """Patroni responds to a restart or a switchover when that has ended."""
        return http_client.request(method, self.api_url + path, body, ("admin", "s3cret"), context=self.tls, timeout=timeout)

    def status(self):
        """Returns the status document, or {} without a response."""
        try:
            return self.get()[1] or {}
        except OSError:
            return {}

    def is_primary(self):
        status = self.status()
        return status.get("role") in PRIMARY_ROLES and status.get("state") == "running"

    def is_replica(self):
        status = self.status()
        return status.get("role") == "replica" and status.get("state") in ("running", "streaming")

    # ---- its PostgreSQL

    def sql(self, text):
        """Executes a statement as superuser over the Unix socket. Returns the unaligned result. Raises ConnectionError while PostgreSQL is down."""
        done = psql.ask(self.postgres_port, text, self.workspace.path, timeout=30)
        if done.returncode:
            kind = ConnectionError if done.returncode == 2 else RuntimeError  # psql: no connection, or it was lost
            raise kind(f"{self.name}: {text}: {done.stderr}")
        return done.stdout.strip()

    def held_back(self):
        """Stops the WAL receiver of this replica within the context."""
        return _HeldBack(self, "walreceiver", "wal receiver")

    def replay_held_back(self):
        """Pauses the replay within the context."""
        return _HeldBack(self, "startup")

    def checkpoints_held_back(self):
        """No checkpoint completes within the context. Patroni needs one before it stops PostgreSQL."""
        return _HeldBack(self, "checkpointer")


class _HeldBack:
    def __init__(self, member, *titles):
        self.member = member
        self.titles = titles

    def _process(self):
        pid = processes.postmaster(self.member.data)
        for child in processes.descendants(pid) if pid else []:
            title = processes.command_line(child)
            if any(one in title for one in self.titles):
                return child
        return None

    def __enter__(self):
        self.pid = wait_until(f"{self.member.name} has a process {self.titles[0]}", self._process, 30)
        os.kill(self.pid, signal.SIGSTOP)
        return self

    def __exit__(self, *_):
        if self._process() == self.pid:
            os.kill(self.pid, signal.SIGCONT)


class ModernMember(Member):
    """Patroni 2.1 and later on the system's PostgreSQL, with etcd v3 or another DCS (any object with a `section`).

    `restapi_extra` is added to restapi, `dcs_extra` to bootstrap.dcs, and `extra` to the top level of the configuration file. `programs` is the
    directory of PostgreSQL's programs. With `has_archive`, the member archives its WAL and has a restore_command.
    """

    def __init__(self, workspace, scope, name, etcd, version=parts.MODERN, store_extra="", restapi_extra="", dcs_extra="", extra="", programs=None,
                 has_archive=True):
        super().__init__(workspace, scope, name, etcd)
        self.venv = parts.venv(version)
        self.store_extra = store_extra
        self.restapi_extra = restapi_extra
        self.dcs_extra = dcs_extra
        self.extra = extra
        self.programs = programs or parts.system_postgres()
        self.has_archive = has_archive

    wants_password = True  # for writes

    def command(self):
        return [self.venv / "bin/patroni", self.config]

    def set_tags(self, **tags):
        """Replaces the tags of a running member."""
        self.config.write_text(self.configuration() + f"tags: {json.dumps(tags)}\n")
        self.signal(signal.SIGHUP)

    @property
    def restore_command(self):
        return f"cp {self._archived_file()} %p 2>/dev/null"

    def _archived_file(self):
        """All clusters of a workspace share one archive, so a name begins with the system identifier: the first 8 bytes of pg_control."""
        return f"{self.workspace.archive}/$(od -An -tx8 -N8 {self.data}/global/pg_control | cut -c2-)-%f"

    def _archive_settings(self):
        """Returns the last parameters of the section postgresql, and its last key."""
        if not self.has_archive:
            return ""
        partial = f"{self.workspace.archive}/{self.name}.partial"
        return (f"    archive_mode: 'on'\n    archive_command: cp %p {partial} && mv {partial} {self._archived_file()}\n"
                f"  recovery_conf:\n    restore_command: {self.restore_command}\n")

    def configuration(self):
        template = string.Template((HERE / "member_modern.yml").read_text())
        store = self.etcd.section() + self.store_extra
        text = template.substitute(
            scope=self.scope, name=self.name, rest_address=self.rest_address, postgres_address=self.postgres_address, store=store.rstrip(),
            authentication=AUTHENTICATION if self.wants_password else "", restapi_extra=self.restapi_extra.rstrip(), dcs_extra=self.dcs_extra.rstrip(), bin_dir=self.programs, data_dir=self.data,
            folder=self.workspace.path)
        return text + self._archive_settings() + self.extra


class OldMember(Member):
    """Patroni 0.90 to 2.0 on etcd v2. PostgreSQL is 9.6, for Patroni 2.0 it is 15. The arguments are those of ModernMember."""

    def __init__(self, workspace, scope, name, etcd, version=parts.OLD, restapi_extra="", extra=""):
        super().__init__(workspace, scope, name, etcd)
        self.version = version
        self.venv = parts.venv(version)
        if not parts.etcd_has_v2():
            raise parts.Missing(f"Patroni {version} needs the v2 API, which the etcd of this system lacks")
        self.knows_15 = version.startswith("2.")
        self.programs = (programs.of_system_postgres if self.knows_15 else programs.of_postgres_96)(workspace)
        self.restapi_extra = restapi_extra
        self.extra = extra

    def command(self):
        return [self.venv / "bin/python", self.programs / "run.py", self.config]

    def environment(self):
        return {"PATH": f"{self.programs}:{os.environ['PATH']}", **super().environment()}

    def configuration(self):
        name = "member_old.yml" if self.version == parts.OLD else "member_1.yml"
        text = string.Template((HERE / name).read_text()).substitute(
            scope=self.scope, name=self.name, rest_port=self.rest_port, postgres_port=self.postgres_port, bin_dir=self.programs,
            restapi_extra=self.restapi_extra.rstrip(), etcd_address=self.etcd.address, data_dir=self.data,
            keep="wal_keep_size: 128MB" if self.knows_15 else "wal_keep_segments: 8", folder=self.workspace.path)
        return text + self.extra
