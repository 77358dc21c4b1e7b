"""Writes logs to files."""

import collections
import gzip
import heapq
import json
import re

import zones
from records import PATRONI, POSTGRES


def _patroni_text(record, log):
    moment = zones.local(record.time, log.zone)
    date = moment.strftime(log.format.date) if log.format.date else f"{moment:%Y-%m-%d %H:%M:%S},{moment.microsecond // 1000:03}"
    values = {"asctime": date, "created": record.time, "levelname": record.level, "message": record.text, "module": "ha", "name": "patroni.ha"}
    if isinstance(log.format.pattern, dict):
        return json.dumps({field: pattern % values for field, pattern in log.format.pattern.items()})
    return log.format.pattern % values


def _received(record, zone):
    return zones.local(record.received or record.time, zone)


def _tag(record, program):
    """A file does not have Patroni's process ID. A constant one would deny each restart, so the tag then has none."""
    if record.tag:
        return record.tag
    pid = re.search(r"\[(\d+)", record.text) if record.writer == POSTGRES else None
    return f"{program}[{pid[1]}]" if pid else program


def _journal(lines, record, log, _number):
    """journalctl -o short-iso-precise. PostgreSQL writes to the standard error of Patroni's unit."""
    prefix = f"{_received(record, log.zone):%Y-%m-%dT%H:%M:%S.%f%z} {log.member} {_tag(record, 'patroni')}: "
    return [prefix + line for line in lines]


def _through_syslog(stamp, lines, record, log, number):
    if log.program != POSTGRES:
        return [f"{stamp} {log.member} {_tag(record, 'patroni')}: {line}" for line in lines]
    # log_destination = syslog numbers the records and their lines, and rsyslog escapes tabs.
    prefix = f"{stamp} {log.member} {_tag(record, 'postgres')}: "
    return [f"{prefix}[{number}-{part}] " + line.replace("\t", "#011") for part, line in enumerate(lines, 1)]


def _syslog(lines, record, log, number):
    moment = _received(record, log.zone)
    return _through_syslog(f"{moment:%b} {moment.day:2} {moment:%H:%M:%S}", lines, record, log, number)


def _rsyslog(lines, record, log, number):
    """The default since Debian 12."""
    return _through_syslog(_received(record, log.zone).isoformat(timespec="microseconds"), lines, record, log, number)


def _docker(lines, record, _log, _number):
    time = f"{_received(record, zones.ZONES['UTC']):%Y-%m-%dT%H:%M:%S.%f}000Z"
    return [json.dumps({"log": f"{line}\n", "stream": "stderr", "time": time}, separators=(",", ":")) for line in lines]


def _compose(lines, _record, log, _number):
    return [f"{log.member}  | {line}" for line in lines]


def _kubectl(lines, _record, log, _number):
    return [f"[pod/{log.member}/patroni] {line}" for line in lines]


def _unchanged(lines, _record, _log, _number):
    return lines


PREFIXES = {"none": _unchanged, "journal": _journal, "syslog": _syslog, "rsyslog": _rsyslog, "docker": _docker, "compose": _compose, "kubectl": _kubectl}


def _timed_texts(log):
    for number, record in enumerate(log.records, 1):
        text = _patroni_text(record, log) if record.writer == PATRONI else record.text
        lines = PREFIXES[log.prefix](text.split("\n"), record, log, number)
        yield record.time, "".join(line + log.line_end for line in lines)


def write(logs, directory):
    """Returns the arguments for --logs, relative to the directory: one for each member, or the stream of all members."""
    by_path = collections.defaultdict(list)
    for log in logs:
        by_path[log.path].append(log)
    for path, sharing in by_path.items():
        interleaved = heapq.merge(*map(_timed_texts, sharing), key=lambda timed: timed[0])
        content = "".join(text for _, text in interleaved).encode()
        file = directory / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(gzip.compress(content, compresslevel=1, mtime=0) if sharing[0].is_compressed else content)
    return sorted({path.split("/")[0] for path in by_path})
