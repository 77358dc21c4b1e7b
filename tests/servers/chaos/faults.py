"""The random choice of faults. They name hosts by the role that these have at the start of a round. `repair` ends all of them."""

import itertools
import time
from typing import NamedTuple

from hosts import faults
from hosts.dcs import Consul
from hosts.layout import DCS_PORT, POSTGRES_PORT, REST_PORT
from hosts.machines import DB_HOSTS
from hosts.observer import STREAMING

MEMBERS = ("the primary", "replica 1", "replica 2")
# Each group is a slice of the database hosts, in the order of their roles.
GROUPS = {"the primary": slice(1), "replica 1": slice(1, 2), "replica 2": slice(2, 3), "all replicas": slice(1, None), "all members": slice(None),
          "the primary and replica 1": slice(2), "the other replicas": slice(2, None)}
ONE_MEMBER = ("the primary", "the primary", "replica 1", "replica 2")
LINKS = (("the primary", "replica 1"), ("the primary", "all replicas"), ("all replicas", "the primary"), ("replica 1", "the primary"),
         ("replica 2", "the primary"), ("replica 1", "replica 2"), ("the primary", "all hosts"), ("replica 1", "all hosts"),
         ("the other replicas", "the primary and replica 1"), ("admin", "the primary"), ("admin", "replica 1"), ("admin", "all members"))
FILLER = "filler"


def choose(chance):
    return chance.choices(KINDS, (5, 2, 8, 1, 1))[0].choose(chance)


def roles_with(primary, shape, chance):
    """Returns {role: host}. The replicas of the primary come first, then the other site or a host with only the DCS."""
    own = [host for host in shape.site_of(primary) if host != primary]
    others = [host for host in shape.db_hosts if host not in shape.site_of(primary)]
    replicas = chance.sample(own, len(own)) + chance.sample(others, len(others))
    return {"the primary": primary} | {f"replica {number}": host for number, host in enumerate(replicas, 1)}


def hosts_of(group, roles):
    hosts = list(roles.values())
    if group in GROUPS:
        return hosts[GROUPS[group]]
    return {"admin": ["admin"], "all hosts": [*hosts, "admin"]}[group]


def dcs_port_between(setup, source, target):
    """Returns None if the source is no client of the DCS on the target."""
    if setup.dcs != "consul" or source == target:
        return DCS_PORT[setup.dcs]
    return None if source in DB_HOSTS else Consul.RPC_PORT


class Cut(NamedTuple):
    source: str
    target: str
    what: str  # one direction, both directions, or the service whose port is cut

    @classmethod
    def choose(cls, chance):
        return cls(*chance.choice(LINKS), chance.choice(["one direction", "both directions", "PostgreSQL", "REST API", "DCS"]))

    def __str__(self):
        return f"cut from {self.source} to {self.target} ({self.what})"

    def begin(self, world, roles):
        lab, port = world.lab, {"PostgreSQL": POSTGRES_PORT, "REST API": REST_PORT}.get(self.what)
        for source, target in itertools.product(hosts_of(self.source, roles), hosts_of(self.target, roles)):
            if self.what == "DCS":  # Patroni can lose the node on its own host too.
                if dcs_port := dcs_port_between(lab.setup, source, target):
                    lab.cut(source, target, dcs_port)
            elif source != target:
                lab.cut(source, target, port)
                if self.what == "both directions":
                    lab.cut(target, source)

    @property
    def hides_dcs(self):
        """Whether clients can lose a node of the DCS, or that node its quorum."""
        return self.what in ("one direction", "both directions") or (self.source, self.what) == ("admin", "DCS")

    @property
    def affects_admin(self):
        return self.source == "admin" or (self.target == "all hosts" and self.what in ("one direction", "both directions"))

    @property
    def hides_all_of_dcs(self):
        return self.hides_dcs and (self.source, self.target) == ("admin", "all members")


class PowerLoss(NamedTuple):
    group: str
    hides_dcs = True
    hides_all_of_dcs = False

    @classmethod
    def choose(cls, chance):
        return cls(chance.choice([*ONE_MEMBER, "all replicas", "the primary and replica 1"]))

    def __str__(self):
        return f"power loss on {self.group}"

    def begin(self, world, roles):
        faults.lose_power(world.lab, *hosts_of(self.group, roles))


class ServiceFault(NamedTuple):
    service: str
    how: str
    group: str
    hides_dcs = property(lambda self: self.service == "DCS")
    hides_all_of_dcs = False

    @classmethod
    def choose(cls, chance):
        service = chance.choice(["Patroni", "PostgreSQL", "DCS"])
        groups = [*MEMBERS, "all replicas", "all members", "all members"] if service == "DCS" else ONE_MEMBER
        return cls(service, chance.choice(["killed", "killed", "frozen", "restarted"]), chance.choice(groups))

    def __str__(self):
        return f"{self.service} {self.how} on {self.group}"

    def begin(self, world, roles):
        lab, service = world.lab, self.service.lower()
        for host in filter(lab.pid, hosts_of(self.group, roles)):
            if self.service == "PostgreSQL":
                self._strike_postgres(world, host)
            elif lab.is_running(host, service):
                try:
                    self._strike_service(world, host, service)
                except RuntimeError:
                    if lab.is_running(host, service):  # Otherwise it has just ended because of an earlier fault.
                        raise

    def _strike_postgres(self, world, host):
        lab = world.lab
        if self.how == "killed":
            faults.kill_postgres(lab, host)
        elif self.how == "frozen":
            world.clients.control.leave(host)
            faults.hang_postgres(lab, host)
        else:
            lab.run(host, f"pg_ctl stop --no-wait -D {lab.setup.data_dir}")  # Patroni starts it again.

    def _strike_service(self, world, host, service):
        if self.how == "killed":
            faults.kill(world.lab, host, service)
        elif self.how == "frozen":
            faults.hang(world.lab, host, service)
        else:
            world.lab.signal(host, service, "TERM")  # The next fault does not wait for the shutdown.
            world.start_when_ended(host, service)


class FullVolume(NamedTuple):
    role: str
    hides_dcs = hides_all_of_dcs = False

    @classmethod
    def choose(cls, chance):
        return cls(chance.choice(ONE_MEMBER))

    def __str__(self):
        return f"full volume on {self.role}"

    def begin(self, world, roles):
        """The primary then uses up the WAL files that exist, as a busy server would within seconds."""
        lab, host, primary = world.lab, roles[self.role], roles["the primary"]
        if not lab.pid(host) or host not in lab.setup.patroni_hosts:
            return
        lab.run(host, f"cd {lab.setup.volume} || exit; fallocate -l $(($(df -B1 --output=avail . | tail -1) - 1000000)) {FILLER}; cat /dev/zero >> {FILLER}")
        for _ in range(12):
            has_switched = lab.answer(primary, "SELECT pg_logical_emit_message(false, '', ''); SELECT pg_switch_wal()")
            if not has_switched or (host != primary and world.postgres.state(host, time.time()) != STREAMING):
                return


class ClientKilled(NamedTuple):
    name: str
    hides_dcs = hides_all_of_dcs = False

    @classmethod
    def choose(cls, chance):
        return cls(chance.choice(["router", "console", "python", "go", "cpp", "follow-20"]))

    def __str__(self):
        return f"kill of the client {self.name}"

    def begin(self, world, _roles):
        world.clients.by_name[self.name].kill_monitor()


class Pause(NamedTuple):
    """The other faults of its round meet a paused cluster. It ends after their repair."""
    hides_dcs = hides_all_of_dcs = False

    def __str__(self):
        return "pause"

    def begin(self, world, roles):
        world.set_pause(world.shape.site_of(roles["the primary"]), True)


class PromotionByHand(NamedTuple):
    role: str
    hides_dcs = hides_all_of_dcs = False

    def __str__(self):
        return f"pg_promote() on {self.role}"

    def begin(self, world, roles):
        """With its timeline in the archive, no replica would stream again after a restart. pg_rewind restores archive_command."""
        world.lab.sql(roles[self.role], "ALTER SYSTEM SET archive_command = 'true'; SELECT pg_reload_conf(); SELECT pg_promote(false)")


KINDS = (Cut, PowerLoss, ServiceFault, FullVolume, ClientKilled)


def repair(lab):
    """Ends all faults, except that services which have ended must be started again."""
    faults.repair_all(lab)
    for host in lab.setup.db_hosts:
        lab.must(host, f"rm -f {lab.setup.volume}/{FILLER}")
