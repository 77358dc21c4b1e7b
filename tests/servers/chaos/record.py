"""Everything that the invariants know about a run. It is plain data, and can be saved and judged without a lab."""

import dataclasses
import json
import lzma
from typing import NamedTuple

from hosts.observer import History, PostgresRecord, moments
from lab.rows import Row

from . import faults
from .documents import Incident, Operation, Status
from .limits import NO_RESPONSE
from .shape import Shape
from .witnesses import DcsRecord, Request

FILE = "record.json.xz"


class Usage(NamedTuple):
    megabytes: float
    descriptors: int


class Played(NamedTuple):
    """A round. The one before the first fault has no faults."""
    begin: float
    faults: list  # (time, fault)
    repaired: float
    healed: float  # since then the servers are healthy, and the operator is idle
    end: float
    usage: dict  # of each client at the end
    silent: list  # clients that have stopped responding
    roles: dict  # {role: host} at its beginning


class Change(NamedTuple):
    """A command of the operator."""
    begin: float
    end: float
    words: str
    adviser: str | None  # "status" or "console"; None for planned work
    code: int
    operations: list


class Page(NamedTuple):
    """A critical alert. If it ends and fires again, it has another start."""
    name: str
    problem: str
    member: str
    fingerprint: str
    start: str
    scope: str = ""  # empty for several clusters

    def __str__(self):
        return " ".join(filter(None, (self.name, self.scope, self.problem, self.member)))


class ClientRecord(NamedTuple):
    name: str
    kind: str  # writer, reader, router, follower or console
    source: str  # dcs, urls or registrator; haproxy for the control
    address: str
    starts: History  # of the program or its Monitor. A restart by the test first adds its signal
    crashes: History
    rows: History | None = None  # of a writer, or of the only client of a router
    questions: History | None = None  # to a follower
    answers: History | None = None  # of a follower: the primary
    reads: History | None = None  # of a reader: the host
    site: int | None = None  # its index in Shape.sites. None: the client follows a move


@dataclasses.dataclass
class Record:
    """Times are those of time.time()."""
    title: str
    begin: float
    mode: str
    has_failsafe: bool
    dcs_kind: str
    shape: Shape
    rounds: list
    errors: list  # of the test's own threads, such as a missing field

    # The servers.
    postgres: PostgresRecord
    synchronous_standbys: dict  # {host: History}, as its PostgreSQL lists them
    replayed: dict  # {host: History} of the time of the last commit that it has replayed
    dcs: DcsRecord  # of the site that was promoted last
    other_leaders: History  # of the other site
    is_healthy: History
    liveness_responses: dict  # {host: History}
    liveness_waits: dict  # {host: History}
    requests: dict  # {host: [Request]}
    kept_rows: dict  # {table: set of numbers}, on the primary after the run

    # The writer and the reader of each site that use HAProxy.
    controls: list  # of ClientRecord

    # The programs under test.
    clients: dict  # {name: ClientRecord}
    active_site: History  # of the clients that follow a move
    statuses: History  # at the end of each run
    alerts: History  # of the console: a list of (severity, problem)
    outages: list  # of the console, as in patroni.outages/1
    pages: History  # each Page, at its first notification
    firing: History  # a set of pages
    incidents: list  # of postmortem

    # The operator.
    commands: History  # the words of each run of patctl, at its start
    advice: History  # (adviser, words)
    changes: History
    reboots: History  # (host, begin of its drain)
    silences: History  # of the whole cluster: its end. A silence replaces the previous one

    # What the invariants add to the output.
    notes: list = dataclasses.field(default_factory=list)
    results: list = dataclasses.field(default_factory=list)

    @property
    def console(self):
        return self.clients["console"]

    def clients_of(self, kind):
        return [client for client in self.clients.values() if client.kind == kind]

    def was_healthy(self, begin, end):
        return all(self.is_healthy.last(at)[1] for at in moments(begin, end))

    def patroni_responds(self, host, at):
        return self.liveness_responses[host].last(at)[0] > at - NO_RESPONSE

    def save(self, path):
        path.write_bytes(lzma.compress(json.dumps(encoded(self), separators=(",", ":")).encode()))

    @staticmethod
    def load(path):
        return json.loads(lzma.decompress(path.read_bytes()), object_hook=decoded)


TUPLES = {kind.__name__: kind for kind in (Row, Usage, Played, Change, Page, ClientRecord, Incident, Operation, Status, Request, Shape, *faults.KINDS,
                                           faults.Pause, faults.PromotionByHand)}
OBJECTS = {kind.__name__: kind for kind in (Record, History, PostgresRecord, DcsRecord)}
COLLECTIONS = {"tuple": tuple, "set": set}


def encoded(value):
    """Returns a value for JSON. An object with the key "$" has the name of a type there."""
    name = type(value).__name__
    if name in OBJECTS:
        return {"$": name, "fields": encoded(vars(value))}
    if name in TUPLES or name in COLLECTIONS:
        return {"$": name, "items": encoded(list(value))}
    if isinstance(value, dict):
        return {key: encoded(one) for key, one in value.items()}
    if isinstance(value, list):
        return [encoded(one) for one in value]
    return round(value, 3) if isinstance(value, float) else value


def decoded(value):
    name = value.get("$")
    if name in TUPLES:
        return TUPLES[name](*value["items"])
    if name in COLLECTIONS:
        return COLLECTIONS[name](value["items"])
    if name in OBJECTS:
        made = object.__new__(OBJECTS[name])
        vars(made).update(value["fields"])
        return made
    return value
