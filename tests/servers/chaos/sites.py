"""Which of two sites has the writes, and the operator's move between them."""

import json
import time

from hosts.layout import POSTGRES_PORT, RESTORE_COMMAND
from hosts.observer import History

ROLLBACK = 30  # seconds after the repair until the operator gives up a move


class Sites:
    """A cluster without a second site has only one. `active` is the scope that was promoted last."""

    def __init__(self, setup):
        self.hosts = {setup.scope: setup.member_hosts}
        if setup.standby_hosts:
            self.hosts[setup.standby_scope] = setup.standby_hosts
        self.active = setup.scope
        self.are_all_standbys = History()
        self.other_leaders = History()  # the holder of the other site's lock

    @property
    def other(self):
        return next((scope for scope in self.hosts if scope != self.active), None)

    def read(self, read_key):
        """`read_key(scope, name)` returns a value of the DCS, or None if that does not work."""
        configs = {scope: read_key(scope, "config") for scope in self.hosts}
        if not all(configs.values()):
            return
        promoted = [scope for scope, config in configs.items() if not json.loads(config).get("standby_cluster")]
        if len(promoted) == 1:
            self.active = promoted[0]
        self.are_all_standbys.add(not promoted)
        if (leader := read_key(self.other, "leader")) is not None:
            self.other_leaders.add(leader)


class Mover:
    """Follows "A planned move" in the manual, and accepts no warning of a loss."""

    def __init__(self, operator):
        self.operator, self.world, self.sites = operator, operator.world, operator.world.sites

    def demote(self):
        upstream = self.world.lab.setup.upstream(self.sites.hosts[self.sites.other])
        self.operator.change(f"demote-cluster {self.sites.active} --host {upstream['host']} --port {POSTGRES_PORT} "
                             f"--restore-command '{RESTORE_COMMAND}'", adviser=None)

    def is_moving(self):
        return bool(self.sites.are_all_standbys.last(time.time())[1])

    def promote(self):
        """If the new site cannot get all WAL, the old one is promoted again."""
        scope = self.sites.other
        if self.operator.has_objection(f"promote-cluster {scope}"):
            if self.world.seconds_since_repair() < ROLLBACK:
                return
            scope = self.sites.active
        self.operator.change(f"promote-cluster {scope}", adviser=None)
