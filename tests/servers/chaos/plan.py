"""What a seed chooses: the set-up, the clients, and an endless list of rounds."""

import random
import time
from typing import NamedTuple

from hosts.layout import Setup, merged
from lab import parts

from . import faults
from .shape import PURPOSES, Shape
from .witnesses import REQUEST_LOG

PATRONIS = ("3.3.11", parts.MODERN)
FOLLOWERS = 20
WRITERS = ("routed", "python", "go", "cpp")
READERS = ("python_reader", "go_reader", "cpp_reader")  # One more uses the router.
# {host} is a member, and {number} differs from round to round.
TASKS = ("switchover", "switchover --candidate {host}", "drain {host}", "restart --rolling", "edit-config postgresql.parameters.work_mem={number}MB",
         "edit-config postgresql.parameters.max_locks_per_transaction={number}")
MOVE = "demote-cluster, then promote-cluster"


class Task(NamedTuple):
    """Planned work of the operator."""
    words: str
    role: str


class Silence(NamedTuple):
    seconds: int
    role: str | None  # None for the whole cluster

    def __str__(self):
        return f"silence of {self.role or 'the cluster'} for {self.seconds} s"

    def do(self, world, roles):
        member = roles[self.role] if self.role else ""
        ended = world.clients.patctl(f"silence {world.sites.active} {self.seconds}s {member}")
        world.timeline.add(f"{self}: exit code {ended.returncode}", ended.stdout + ended.stderr)
        if ended.returncode == 0 and not member:
            world.clients.console.silences.add(time.time() + self.seconds)


class ConsoleRestart(NamedTuple):
    signal: str

    def __str__(self):
        return f"restart of the console (SIG{self.signal})"

    def do(self, world, _roles):
        world.timeline.add(str(self))
        world.clients.console.kill_monitor(self.signal)


class Round(NamedTuple):
    seconds: int  # until all faults end
    faults: list  # (second, fault)
    task: tuple | None  # (second, Task)
    console_actions: list  # (second, Silence or ConsoleRestart), in order

    @property
    def is_paused(self):
        return any(isinstance(fault, faults.Pause) for _, fault in self.faults)

    def __str__(self):
        steps = [(second, str(step)) for second, step in self.faults + self.console_actions]
        if self.task:
            second, task = self.task
            steps.append((second, "patctl " + task.words.format(host=f"<{task.role}>", number="N")))
        return "; ".join(f"{second} s: {text}" for second, text in sorted([*steps, (self.seconds, "repair")], key=lambda step: step[0]))


class Plan:
    def __init__(self, seed):
        self.seed = seed
        choose = random.Random(f"set-up {seed}").choice
        patroni = choose(PATRONIS)
        self.mode = choose(["asynchronous", "synchronous", *["quorum"] * (patroni == parts.MODERN)])
        self.has_failsafe = choose([False, True])
        self.followers_with_urls = choose([0, 0, 4, 10])
        self.shape = Shape.choose(random.Random(f"shape of {seed}"), self.mode != "asynchronous", can_demote=patroni == parts.MODERN)
        if self.shape.has_two_sites and self._happens("archive site", 0.5):
            self.shape = self.shape._replace(has_archive_site=True)
        self.sources = {name: self._source_of(name) for name in WRITERS}
        self.has_registrator = "registrator" in self.sources.values()
        self.sources |= {name: self._source_of_reader(name) for name in READERS}
        without_tls = {"restapi": {"certfile": None, "keyfile": None}} if self.has_registrator else {}
        dynamic = {"synchronous_mode": {"asynchronous": False, "synchronous": True, "quorum": "quorum"}[self.mode],
                   "failsafe_mode": self.has_failsafe, "postgresql": {"parameters": {"max_wal_size": "96MB", "min_wal_size": "32MB"}}}
        self.setup = Setup(
            postgres=choose(range(13, 19)), patroni=patroni, layout=choose(["autobase", "debian"]), dcs=choose(["etcd", "etcd", "zookeeper", "consul"]),
            volume_megabytes=768, dynamic=merged(dynamic, self.shape.dynamic_config()), local=REQUEST_LOG | without_tls,
            by_host={host: PURPOSES[purpose] for host, purpose in self.shape.purposes.items()},
            members=self.shape.members, standby_members=self.shape.members if self.shape.has_two_sites else 0)
        self.setup.logs_in_data_directory = not self.setup.is_debian and self._happens("log directory", 0.5)  # Debian always logs to /var/log.
        self.setup.has_restore_command = bool(self.shape.archive_readers) or self._happens("restore_command", 0.8)
        self.setup.replicas_report_timeline = self._happens("timelines", 0.7)

    def _happens(self, subject, probability):
        """It has its own random numbers, and so does not change the other choices of a seed."""
        return random.Random(f"{subject} of {self.seed}").random() < probability

    def _source_of_reader(self, reader):
        """The reader in C++ takes no scope, so it needs a source with one cluster."""
        if reader == "cpp_reader" and self.shape.has_two_sites:
            return "urls"
        return random.Random(f"source of {reader} in {self.seed}").choice(["dcs", "urls", *["registrator"] * self.has_registrator])

    def _source_of(self, writer):
        """It has its own random numbers. Registrator is the rarest source, because its lab has a REST API without TLS.

        Its directory would list both sites, and the pools need a source with one cluster.
        """
        weights = [3, 2, 0 if self.shape.has_two_sites else 1]
        return random.Random(f"source of {writer} in {self.seed}").choices(["dcs", "urls", "registrator"], weights)[0]

    def __str__(self):
        setup = self.setup
        logs = " with the default log_directory" if setup.logs_in_data_directory else ""
        lacks = "no restore_command, " * (not setup.has_restore_command) + "replicas without a timeline, " * (not setup.replicas_report_timeline)
        return (f"{self.shape}, {lacks}PostgreSQL {setup.postgres}, Patroni {setup.patroni}, {self.mode}, {'' if self.has_failsafe else 'no '}failsafe mode, "
                f"{setup.layout} layout{logs}, {setup.dcs}, {self.followers_with_urls} of {FOLLOWERS} followers with member URLs, "
                + ", ".join(f"{name}: {source}" for name, source in self.sources.items()))

    def round(self, number):
        chance = random.Random(f"round {number} of {self.seed}")
        seconds = chance.choice([12, 30, 45, 45, 60])
        chosen = [(0, faults.choose(chance))]
        if chance.random() < 0.5:
            chosen.append((chance.choice([0, seconds // 6, seconds // 3]), faults.choose(chance)))
        task = None
        if chance.random() < 0.7:
            task = chance.randrange(1, seconds // 2), Task(chance.choice(TASKS), chance.choice(faults.MEMBERS))
        if self.shape.has_two_sites and not self.shape.has_archive_site and chance.random() < 0.6:
            task = chance.randrange(1, seconds // 2), Task(MOVE, "the primary")
        if self._happens(f"promotion by hand in round {number}", 0.15):
            # The manual accepts lost rows if the lock holder is unknown too, so no server has another fault.
            chosen, task = [(0, faults.PromotionByHand("replica 1")), (1, faults.ClientKilled.choose(chance))], None
        if self._happens(f"pause in round {number}", 0.5 if isinstance(chosen[0][1], faults.PromotionByHand) else 0.15):
            chosen, task = [(0, faults.Pause()), *chosen], None
        return Round(seconds, chosen, task, self._console_actions(number, seconds))

    def roles(self, number, primary):
        return faults.roles_with(primary, self.shape, random.Random(f"roles in round {number} of {self.seed}"))

    def _console_actions(self, number, seconds):
        """They have their own random numbers, and so do not change the faults of a seed."""
        chance, actions = random.Random(f"console in round {number} of {self.seed}"), []
        if chance.random() < 0.5:
            actions.append((chance.randrange(seconds // 2), Silence(chance.choice([30, 60, 120]), chance.choice(faults.ONE_MEMBER))))
        if chance.random() < 0.2:
            actions.append((chance.randrange(seconds), Silence(chance.choice([10, 20, 40]), None)))
        if chance.random() < 0.5:
            actions.append((chance.randrange(seconds + 10), ConsoleRestart(chance.choice(["TERM", "KILL"]))))
        return sorted(actions, key=lambda action: action[0])
