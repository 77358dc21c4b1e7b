"""Reads the logs of a recording, and splits them into records."""

import csv
import datetime
import io
import json
import re
from typing import NamedTuple

import zones

PATRONI, POSTGRES, SYSTEMD, OTHER = "Patroni", "PostgreSQL", "systemd", "other"


class Record(NamedTuple):
    time: float
    writer: str  # PATRONI, POSTGRES, SYSTEMD or OTHER
    text: str  # all its lines. Of Patroni only the message, because Format adds the rest
    level: str = ""  # of Patroni
    tag: str = ""  # in a journal, such as patroni[119]
    received: float | None = None  # by the journal


class Format(NamedTuple):
    """Patroni's settings log.format and log.dateformat."""
    pattern: str | dict  # for JSON, a pattern for each field
    date: str | None = None


PLAIN = Format("%(asctime)s %(levelname)s: %(message)s")
UNIX_TIME = Format("%(created).3f %(levelname)s: %(message)s")  # in tests/servers/chaos
JSON = Format({"asctime": "%(asctime)s", "levelname": "%(levelname)s", "message": "%(message)s"})


class Log(NamedTuple):
    """What one program has logged on one member. Logs with the same path are interleaved in that file."""
    member: str
    program: str  # PATRONI or POSTGRES. Patroni's log can have records of other writers
    path: str
    records: list
    zone: datetime.timezone  # of the host. PostgreSQL's records have their own
    format: Format = PLAIN
    prefix: str = "none"  # a key of files.PREFIXES
    line_end: str = "\n"
    is_compressed: bool = False
    needs_own_file: bool = False  # A part of a rotated log, or a log with a copy, would mislead any reader in a stream.


JOURNAL_PREFIXES = {
    "journal": re.compile(r"(?P<time>\d{4}-\d\d-\d\dT\S+) \S+ (?P<tag>\S+): ?"),
    "syslog": re.compile(r"(?P<time>[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d) \S+ (?P<tag>\S+): ?")}
PATRONI_HEAD = re.compile(r"(?:(?P<date>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3})|(?P<unix>\d{10}\.\d{3})) (?P<level>[A-Z]+): ")
POSTGRES_ADDITION = re.compile(r"[^\"]* (DETAIL|HINT|CONTEXT|STATEMENT|QUERY|LOCATION):  ")


def _record_that_begins(line, zone):
    """Returns None for a line that continues a record."""
    if line.startswith('{"asctime"'):
        fields = json.loads(line)
        text = "\n".join(fields[name] for name in ("message", "exc_info") if name in fields)
        return Record(zones.seconds_of(fields["asctime"], zone), PATRONI, text, fields["levelname"])
    if head := PATRONI_HEAD.match(line):
        time = float(head["unix"]) if head["unix"] else zones.seconds_of(head["date"], zone)
        return Record(time, PATRONI, line[head.end():], head["level"])
    stamp = zones.POSTGRES_TIME.match(line.removeprefix('{"timestamp":"'))
    if stamp and not POSTGRES_ADDITION.match(line):
        return Record(zones.postgres_seconds(stamp), POSTGRES, line)
    return None


def _continued(record, line):
    return record._replace(text=f"{record.text}\n{line}")


def _records_of_file(lines, zone):
    records = []
    for line in lines:
        if record := _record_that_begins(line, zone):
            records.append(record)
        elif records:
            records[-1] = _continued(records[-1], line)
    return records


def _received(stamp, year, zone):
    if stamp[0].isdigit():
        return zones.seconds_of(stamp, zone)
    return datetime.datetime.strptime(f"{year} {stamp}", "%Y %b %d %H:%M:%S").replace(tzinfo=zone).timestamp()


def _records_of_journal(lines, pattern, zone):
    year = re.search(r"(\d{4})-\d\d-\d\d", "\n".join(lines))[1]
    records = []
    for line in lines:
        prefix = pattern.match(line)
        text, tag, received = line[prefix.end():], prefix["tag"], _received(prefix["time"], year, zone)
        if tag.startswith("systemd"):
            records.append(Record(received, SYSTEMD, text, tag=tag, received=received))
        elif record := _record_that_begins(text, zone):
            records.append(record._replace(tag=tag, received=received))
        elif records and records[-1].tag == tag:
            records[-1] = _continued(records[-1], text)
        else:
            records.append(Record(received, OTHER, text, tag=tag, received=received))
    return records


def _format_of(line):
    if line.startswith("{"):
        return JSON
    head = PATRONI_HEAD.match(line)
    return UNIX_TIME if head and head["unix"] else PLAIN


def _read_file(file, zone):
    member = file.parent.name
    program = POSTGRES if file.name.startswith("postgresql") else PATRONI
    log = Log(member, program, f"{member}/{file.name}", [], zone)
    lines = file.read_text(errors="replace").removesuffix("\n").split("\n")
    for name, pattern in JOURNAL_PREFIXES.items():
        if pattern.match(lines[0]):
            return log._replace(records=_records_of_journal(lines, pattern, zone), prefix=name)
    return log._replace(records=_records_of_file(lines, zone), format=_format_of(lines[0]))


def read_member(directory, zone):
    """Returns one Log for each program. It joins the files of a rotated log."""
    files = [_read_file(file, zone) for file in sorted(directory.iterdir())]
    logs = []
    for program in (PATRONI, POSTGRES):
        parts = sorted((log for log in files if log.program == program), key=lambda log: [record.time for record in log.records[:1]])
        if parts:
            logs.append(parts[-1]._replace(records=[record for part in parts for record in part.records]))
    return logs


CSV_COLUMNS = {"timestamp": 0, "user": 1, "dbname": 2, "pid": 3, "error_severity": 11, "message": 13, "detail": 14, "hint": 15}


def as_stderr(record):
    """Returns a record of csvlog or jsonlog as PostgreSQL writes it to standard error, with Debian's log_line_prefix."""
    if record.writer != POSTGRES:
        return record
    if record.text.startswith("{"):
        fields = json.loads(record.text)
    elif record.text[zones.POSTGRES_TIME.match(record.text).end():].startswith(","):
        row = next(csv.reader(io.StringIO(record.text)))
        fields = {name: row[column] for name, column in CSV_COLUMNS.items()}
    else:
        return record
    prefix = f"{fields['timestamp']} [{fields['pid']}] "
    if fields.get("user"):
        prefix += f"{fields['user']}@{fields.get('dbname') or '[unknown]'} "
    parts = [(fields["error_severity"], fields["message"]), ("DETAIL", fields.get("detail")), ("HINT", fields.get("hint"))]
    return record._replace(text="\n".join(f"{prefix}{label}:  " + text.replace("\n", "\n\t") for label, text in parts if text))
