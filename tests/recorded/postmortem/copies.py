"""With the default log_directory, pg_rewind and pg_basebackup replace a member's PostgreSQL log with that of the leader."""

import math
import re
from typing import NamedTuple

from records import PATRONI, POSTGRES, Record


class Copy(NamedTuple):
    member: str
    source: str
    proof: Record  # in which Patroni reports the end of the rewind or base backup


def _last_copy(log):
    copy = source = None
    for record in log.records:
        if rewind := re.match(r"running pg_rewind from ([\w-]+)$", record.text):
            source = rewind[1]
        elif source and "pg_rewind: Done!" in record.text:
            copy = Copy(log.member, source, record)
        elif backup := re.match(r"bootstrapped from (?:leader|replica) '([\w-]+)'", record.text):
            copy = Copy(log.member, backup[1], record)
    return copy


def find(logs):
    """Returns the last Copy of each member that has one."""
    return [copy for log in logs if log.program == PATRONI and (copy := _last_copy(log))]


def _postgres_logs(logs, member):
    return [log for log in logs if log.program == POSTGRES and log.member == member]


def _records_after(copy, log):
    """The member's own records begin with its next start. PostgreSQL's times may have no fraction."""
    for index, record in enumerate(log.records):
        if record.time >= math.floor(copy.proof.time) and "starting PostgreSQL" in record.text:
            return log.records[index:]
    return []


def removed(logs):
    """Returns logs from data directories without the records of other members."""
    for copy in find(logs):
        affected = _postgres_logs(logs, copy.member)
        logs = [log._replace(records=_records_after(copy, log)) if log in affected else log for log in logs]
    return logs


def destroys_records(copy, logs):
    return any(_records_after(copy, log) != log.records for log in _postgres_logs(logs, copy.member))


def added(copy, logs, complete):
    """Returns the logs with the copy, or None if a removal has changed the log that would get it.

    A copy comes from a running server, so it is complete even if the log of its source was cut later.
    """
    targets = _postgres_logs(logs, copy.member)
    if not targets or targets != _postgres_logs(complete, copy.member):
        return None
    sources = _postgres_logs(complete, copy.source)
    copied = [record for log in sources for record in log.records if record.time < copy.proof.time]
    if not copied or len(sources) > 1:
        return None
    target = targets[0]
    replaced = target._replace(records=copied + _records_after(copy, target), needs_own_file=True)
    return [replaced if log is target else log for log in logs]
