"""The means to plant a violation in the recorded run, and the lists of all planted cases."""

import datetime
import math

from hosts.machines import DB_HOSTS
from hosts.observer import moments
from lab.rows import Row

from .documents import Operation
from .faults import MEMBERS
from .record import Change

CASES = []  # (check, function that plants a violation)
EXCUSED = []  # (check, function that plants what a limit allows)


def violates(*checks, cases=CASES):
    def register(plant):
        cases.extend((check, plant) for check in checks)
        return plant
    return register


def is_allowed_by(check):
    return violates(check, cases=EXCUSED)


def replace(history, entries):
    history.__init__()
    for at, value in sorted(entries, key=lambda entry: entry[0]):
        history.add(value, at)


def insert(history, at, value):
    replace(history, [*history.between(0, math.inf), (at, value)])


def remove(history, begin, end):
    replace(history, [*history.between(0, begin), *history.between(end, math.inf)])


def overwrite(history, begin, end, value):
    """Replaces the values in this time by four of this value in each second."""
    replace(history, [*history.between(0, begin), *((at, value) for at in moments(begin, end)), *history.between(end, math.inf)])


class Calm:
    """Appends a round of two minutes to a record. It has no fault, and the servers stay as they are."""

    def __init__(self, record):
        self.record, last = record, record.rounds[-1]
        self.begin, self.end = last.end, last.end + 120
        self.at = self.begin + 40  # when the planted event happens
        self.primary = record.dcs.holder(last.end)
        self.replica, self.other_replica = (host for host in DB_HOSTS if host != self.primary)
        record.rounds.append(last._replace(begin=self.begin, faults=[], repaired=self.begin, healed=self.begin, end=self.end, usage=dict(last.usage),
                                           roles=dict(zip(MEMBERS, (self.primary, self.replica, self.other_replica), strict=True))))
        for history in (*record.postgres._states.values(), *record.postgres._commits.values(), *record.dcs._reads.values(),
                        *record.liveness_responses.values(), record.is_healthy, *(one.rows for one in record.clients_of("writer")),
                        *(one.reads for one in record.clients_of("reader")), *(one.rows or one.reads for one in record.controls),
                        *(one.answers for one in record.clients_of("follower"))):
            overwrite(history, self.begin, self.end, history.last(self.begin)[1])
        for history, value in ((record.alerts, []), (record.firing, set()), (record.silences, 0)):
            overwrite(history, self.begin, self.end, value)

    def add_fault(self, fault):
        self.record.rounds[-1] = self.record.rounds[-1]._replace(faults=[(self.at - 1, fault)], repaired=self.end)

    def stop_writes(self, seconds, seconds_later=0):
        begin = self.at + seconds_later
        overwrite(self.record.postgres._commits[self.primary], begin, begin + seconds, False)
        for writer in self.record.clients_of("writer"):
            remove(writer.rows, begin, begin + seconds)

    def refuse(self, name, seconds, source="dcs"):
        """The control stays served."""
        client = self.record.clients[name] = self.record.clients[name]._replace(source=source)
        remove(client.rows or client.reads, self.at, self.at + seconds)

    def control(self, kind):
        return next(one for one in self.record.controls if one.kind == kind)

    def stop_primary(self):
        """The control reads from a replica that has all commits."""
        overwrite(self.record.postgres._states[self.primary], self.at, self.end, None)
        overwrite(self.record.postgres._commits[self.primary], self.at, self.end, False)
        overwrite(self.control("reader").reads, self.begin, self.end, self.other_replica)
        overwrite(self.record.replayed[self.other_replica], self.at, self.end, self.at)

    def stop_dcs(self):
        for reads in self.record.dcs._reads.values():
            remove(reads, self.at - 5, self.end)

    def lose_synchronous_standby(self, seconds_later):
        self.record.mode = "synchronous"
        standbys = self.record.synchronous_standbys[self.primary]
        overwrite(standbys, self.begin, self.at + seconds_later, [self.replica])
        overwrite(standbys, self.at + seconds_later, self.end, [])

    def promote_replica(self):
        overwrite(self.record.postgres._states[self.replica], self.at + 1, self.end, (False, None))
        overwrite(self.record.postgres._commits[self.replica], self.at + 1, self.end, True)

    def set_lock(self, holder):
        for reads in self.record.dcs._reads.values():
            overwrite(reads, self.at, self.end, holder)

    def lose_row(self, seconds_later=0, source="dcs"):
        writer = self.record.clients["python"] = self.record.clients["python"]._replace(source=source)
        insert(writer.rows, self.at + seconds_later, Row(writer.rows.last(self.at)[1].table, -1, self.primary))

    def add_change(self, adviser=None, data_lost=None, refusals=(), code=0):
        operation = Operation(True, data_lost, list(refusals), 0)
        insert(self.record.changes, self.at + 5, Change(self.at - 1, self.at + 5, "switchover", adviser, code, [operation]))

    def add_status(self, status, seconds=0):
        for at in moments(self.at, self.at + seconds):
            insert(self.record.statuses, at + 0.1, status._replace(begin=at))

    def add_outage_entry(self, at_least, at_most):
        began = datetime.datetime.fromtimestamp(self.at, datetime.UTC).isoformat()
        self.record.outages.insert(0, {"began": began, "at_least_seconds": at_least, "at_most_seconds": at_most,
                                       "old_leader": self.primary, "new_leader": self.primary, "planned": None, "cause": None})
