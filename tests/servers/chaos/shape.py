"""The shape of the cluster of a seed: its members, their purposes, and a second site."""

from typing import NamedTuple

from hosts.machines import ALL_DB_HOSTS, DB_HOSTS

DELAY = 15  # seconds of a delayed replica
ARCHIVE_TIMEOUT = 15  # seconds until the archive has the newest WAL
# What each purpose adds to Patroni's file. db1 and db2 never have one.
PURPOSES = {
    "cascading": {"tags": {"replicatefrom": "db2"}},
    "delayed": {"tags": {"nofailover": True, "noloadbalance": True, "nosync": True},
                "postgresql": {"recovery_conf": {"recovery_min_apply_delay": f"{DELAY}s"}}},
    "nofailover": {"tags": {"nofailover": True}},
    "nosync": {"tags": {"nosync": True}},
    "nostream": {"tags": {"nostream": True}}}


class Shape(NamedTuple):
    members: int = 3  # of each site
    has_two_sites: bool = False
    purposes: dict = {}  # noqa: RUF012 (It is never changed.) By host.
    is_strict: bool = False
    synchronous_count: int = 1
    has_archive_site: bool = False  # The second site reads only the archive.

    @classmethod
    def choose(cls, chance, is_synchronous, can_demote):
        is_strict = is_synchronous and chance.random() < 0.5
        if can_demote and chance.random() < 0.3:
            return cls(2, has_two_sites=True, is_strict=is_strict)
        members = chance.choice([2, 3, 3, 3, 5, 5])
        special_hosts = {2: [], 3: chance.choice([[], ["db3"], ["db3"]]), 5: ["db4", "db5"]}[members]
        purposes = dict(zip(special_hosts, chance.sample(sorted(PURPOSES), len(special_hosts)), strict=True))
        has_two_ordinary_replicas = members - len(purposes) >= 3
        count = chance.choice([1, 2, 2]) if is_synchronous and has_two_ordinary_replicas else 1
        return cls(members, False, purposes, is_strict, count)

    def __str__(self):
        words = [f"two sites of {self.members} members" if self.has_two_sites else f"{self.members} members"]
        words += [f"{host} {purpose}" for host, purpose in self.purposes.items()]
        if self.has_archive_site:
            words.append("the second reads only the archive")
        if self.is_strict:
            words.append("strict")
        if self.synchronous_count > 1:
            words.append(f"{self.synchronous_count} synchronous standbys")
        return ", ".join(words)

    @property
    def sites(self):
        """Returns the hosts of each site."""
        first, second = ALL_DB_HOSTS[:self.members], ALL_DB_HOSTS[self.members:2 * self.members]
        return [first, second] if self.has_two_sites else [first]

    @property
    def hosts(self):
        """Those with a Patroni."""
        return tuple(host for site in self.sites for host in site)

    @property
    def db_hosts(self):
        """With two members, db3 has only a node of the DCS."""
        return max(self.hosts, DB_HOSTS, key=len)

    def site_of(self, host):
        return next((site for site in self.sites if host in site), self.sites[0])

    def can_be_promoted(self, host):
        return self.purposes.get(host) not in ("delayed", "nofailover")

    @property
    def archive_readers(self):
        """The hosts that may get their WAL only from the archive."""
        nostream = [host for host, purpose in self.purposes.items() if purpose == "nostream"]
        return self.sites[1] if self.has_archive_site else nostream

    def dynamic_config(self):
        parameters = {"archive_timeout": ARCHIVE_TIMEOUT} if self.archive_readers else {}
        return {"synchronous_mode_strict": self.is_strict, "synchronous_node_count": self.synchronous_count, "postgresql": {"parameters": parameters}}
