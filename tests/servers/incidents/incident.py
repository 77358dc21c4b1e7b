"""The base classes of the incidents: a new cluster, what happens to it, and how to see the result."""

import json
import re
from typing import ClassVar

from hosts import faults
from hosts.cluster import Lab
from hosts.layout import Setup, merged
from hosts.machines import DB_HOSTS, LOGS
from hosts.ssh import enable_ssh
from lab.waiting import wait_until

from .ledger import ROUTER_PORT, DirectLedger, RoutedLedger

REPLICAS = DB_HOSTS[1:]


def parameters(**values):
    """Returns the part of a dynamic or local configuration with these PostgreSQL parameters."""
    return {"postgresql": {"parameters": values}}


class OpenRouterSetup(Setup):
    """The router accepts clients from other hosts, because the ledger is outside admin."""

    def router_config(self):
        ports = {"primary": {"listen": f"0.0.0.0:{ROUTER_PORT}", "role": "primary"}}
        return merged(super().router_config(), {"clusters": {self.scope: {"ports": ports}}})


class QuickLoginLab(Lab):
    """etcd checks passwords with the least effort. By default a login on a busy machine takes longer than a diagnosis may."""

    def start_dcs(self):
        for host in DB_HOSTS:
            self.must(host, "echo 'bcrypt-cost: 4' >> /etc/dcs/etcd.yml")
        super().start_dcs()


class Incident:
    """db1 is the leader of a new cluster, and db2 and db3 stream from it. The docstring of an incident describes what happened."""

    host = "db1"  # patctl runs on this host, with the configuration that it finds there
    lab_class, setup_class = QuickLoginLab, OpenRouterSetup
    timings: ClassVar = {"loop_wait": 1}
    dynamic: ClassVar = {}  # changes of the first dynamic configuration
    volume_megabytes = Setup.volume_megabytes
    has_restore_command = True
    uses_router = False  # the ledger writes through the router. With --control it never does
    uses_ssh = False  # patctl runs on admin, and doctor gets --ssh

    def __init__(self, folder, patroni, postgres, is_control, uses_ssh):
        self.is_control = is_control
        if uses_ssh and isinstance(self, Breakdown):
            self.host, self.uses_ssh = "admin", True
        self.setup = self.setup_class(postgres=postgres, patroni=patroni, volume_megabytes=self.volume_megabytes,
                                      has_restore_command=self.has_restore_command, dynamic=merged(self.timings, self.dynamic))
        self.lab = self.lab_class(folder, self.setup)
        self.ledger = None

    def __enter__(self):
        return self

    def __exit__(self, *_):
        if self.ledger:
            self.ledger.end()
        self.lab.down()

    def start(self, programs):
        self.lab.up(programs)
        if self.uses_ssh:
            enable_ssh(self.lab)
        if self.uses_router and not self.is_control:
            self.lab.start("admin", "router")
            self.ledger = RoutedLedger(self.lab)
        else:
            self.ledger = DirectLedger(self.lab)
        self.ledger.start()
        wait_until("the replicas have replayed the first commits", self.is_healthy, every=0.5)
        wait_until("the replicas have published their state", lambda: all(self.published(one).get("state") == "streaming" for one in REPLICAS), every=0.5)

    # ---- the state

    def living(self):
        return [host for host in DB_HOSTS if self.lab.pid(host)]

    def primary(self):
        """Returns the only member that runs as primary, or None."""
        found = self.lab.primaries()
        return found[0] if len(found) == 1 else None

    def get(self, host, path="/patroni"):
        """Returns a document of the REST API, or {} without a response."""
        try:
            return json.loads(self.lab.request(host, "GET", path, seconds=5)[1])
        except (OSError, ValueError):
            return {}

    def published(self, member):
        """Returns what the DCS has about a member."""
        return next((one for one in self.get("db2", "/cluster").get("members", []) if one["name"] == member), {})

    def is_healthy(self, without=None):
        """The primary commits, every other living member streams from it and replays without delay (`without` need not), and every Patroni responds."""
        primary = self.ledger.commits() and self.primary()
        if not primary or not all(map(self.get, self.living())) or self.lab.request(primary, "GET", "/primary")[0] != 200:
            return False
        streaming = self.lab.answer(primary, "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'").split()
        replicas = [host for host in self.living() if host not in (primary, without)]
        return all(one in streaming and self.lab.answer(one, "SELECT now() - pg_last_xact_replay_timestamp() < '4 s'") == "t" for one in replicas)

    def logs(self, host):
        """Returns the log files of PostgreSQL and Patroni. The last one has what PostgreSQL prints until it opens its log."""
        files = [*sorted(self.lab.path(host, self.lab.setup.log_dir).iterdir()), self.lab.path(host, "/var/log/patroni/patroni.log"),
                 self.lab.path(host, f"{LOGS}/patroni.log")]
        return [file for file in files if file.exists()]

    def has_logged(self, host, pattern):
        return any(re.search(pattern, file.read_text(errors="replace")) for file in self.logs(host))

    def wait_logged(self, host, pattern):
        wait_until(f"'{pattern}' in a log of {host}", lambda: self.has_logged(host, pattern), 120, 0.3)

    def wait_answer(self, host, query, expected="t"):
        wait_until(f"{expected} from {host}: {query}", lambda: self.lab.answer(host, query) == expected, 120, 0.3)

    def wait_caught_up(self):
        """The ledger must be paused."""
        self.wait_answer("db1", "SELECT bool_and(replay_lsn = pg_current_wal_lsn()) FROM pg_stat_replication")

    def wait_running(self, host):
        wait_until(f"PostgreSQL on {host} is running", lambda: self.get(host).get("state") == "running", 120, 0.3)

    # ---- changes

    def edit(self, host, change=None):
        """Replaces patroni.yml by the first one with `change`. Patroni reads it if it is running."""
        self.lab.write_config(host, change)
        if self.lab.is_running(host, "patroni"):
            self.lab.signal(host, "patroni", "HUP")

    def restart_with(self, host, change=None):
        """Restarts Patroni and PostgreSQL with another patroni.yml."""
        self.lab.stop(host, "patroni")
        self.edit(host, change)
        self.lab.start(host, "patroni")

    def pause(self):
        self.lab.configure({"pause": True})
        wait_until("every member is paused", lambda: all(self.get(host).get("pause") for host in DB_HOSTS), every=0.3)

    def kill_dcs(self):
        for host in DB_HOSTS:
            faults.kill(self.lab, host, "dcs")

    def write_wal(self, megabytes):
        self.lab.sql("db1", f"""CREATE TABLE IF NOT EXISTS filler (data text);
                                INSERT INTO filler SELECT repeat('x', 1000) FROM generate_series(1, {megabytes * 900})""")


class Breakdown(Incident):
    """The cluster breaks. patctl must name the cause, and its advice must repair the cluster."""

    damaged = ()  # members that may be reinitialized
    limit = 60  # seconds until the cluster must have recovered
    outage = 0  # seconds without commits that belong to the incident; None: all until it has recovered
    recovers_alone = False
    task = None  # planned work that the incident disturbs: the words of a patctl command

    # All patterns of a tuple must occur within three lines. {db1} matches the name and the address of db1.
    cause = ()
    action = ()  # host, place and activity of a repair that patctl cannot do
    message = ""  # for --control: names cause and action

    def break_it(self):
        raise NotImplementedError

    def act(self):
        """Does what `action` describes."""

    def repair(self):
        """Repairs the cluster without patctl, for --control."""
        self.act()

    def has_recovered(self):
        return self.is_healthy()

    def harm(self):
        """Returns what else has become worse, or None."""


class Hazard(Incident):
    """The programs can do harm in this situation, and must not. With `is_control` the incident does not use them."""

    host = "admin"

    def findings(self, engineer):
        """Plays the incident, and yields each harm."""
        raise NotImplementedError
