"""Changes the form of logs, but not their evidence. Each function returns the logs and a description, or None if it does not apply."""

import zones
from records import JSON, PATRONI, POSTGRES, SYSTEMD, Format, as_stderr

HEARTBEAT = "no action. I am"
ROUTINE = (HEARTBEAT, "Lock owner: ", "Local timeline=", "establishing a new patroni")
FIRST_HEARTBEAT_WITHIN = 12  # seconds: the longest loop_wait of a recording, and some slack

JSON_FORMATS = (
    JSON,
    # The example in Patroni's manual.
    Format({"message": "%(message)s", "module": "%(module)s", "@timestamp": "%(asctime)s", "level": "%(levelname)s", "app": "patroni"}),
    Format({"time": "%(asctime)s", "severity": "%(levelname)s", "msg": "%(message)s"}, "%Y-%m-%dT%H:%M:%S%z"))
PATTERNS = ("%(asctime)s %(levelname)s: %(message)s", "[%(asctime)s] %(levelname)s - %(message)s", "%(levelname)s %(asctime)s %(message)s",
            "%(asctime)s - %(name)s - %(levelname)s - %(message)s", "%(asctime)s [%(levelname)s] %(message)s")
DATES = (None, "%Y-%m-%d %H:%M:%S", "%Y-%m-%dT%H:%M:%S%z", "%Y/%m/%d %H:%M:%S", "%d.%m.%Y %H:%M:%S", "%d/%b/%Y:%H:%M:%S %z")


# ---- before the removals

def _first_heartbeat(log, recording):
    """Returns None unless the log begins with a healthy cluster."""
    for record in log.records:
        if record.time > recording.first_time + FIRST_HEARTBEAT_WITHIN or not record.text.startswith(ROUTINE):
            return None
        if record.text.startswith(HEARTBEAT):
            return record
    return None


def idle_time(logs, recording, chance):
    hours = chance.choice([1, 3, 11])

    def extended(log):
        heartbeat = _first_heartbeat(log, recording)
        if not heartbeat:
            return log
        line = heartbeat._replace(text=heartbeat.text.split("\n")[0], received=None)
        earlier = [line._replace(time=log.records[0].time - seconds) for seconds in range(hours * 3600, 0, -recording.loop_wait)]
        return log._replace(records=earlier + log.records)

    changed = [extended(log) for log in logs]
    return (changed, f"{hours} h of heartbeats before") if changed != logs else None


def another_zone(logs, _recording, chance):
    name = chance.choice(sorted(zones.ZONES))
    zone, member = zones.ZONES[name], chance.choice([None, chance.choice(logs).member])

    def moved(log):
        records = [one._replace(text=zones.with_log_timezone(one.text, zone)) if one.writer == POSTGRES else one for one in log.records]
        return log._replace(records=records, zone=zone)

    return [moved(log) if member in (None, log.member) else log for log in logs], f"time zone {name} on {member or 'all hosts'}"


# ---- after the removals

def patroni_format(logs, _recording, chance):
    chosen = chance.choice(JSON_FORMATS) if chance.random() < 0.5 else Format(chance.choice(PATTERNS), chance.choice(DATES))
    changed = [log._replace(format=chosen) if log.program == PATRONI else log for log in logs]
    return changed, f"log.format {chosen.pattern!r}, log.dateformat {chosen.date!r}"


# The description, the prefix, and the path of a member's logs.
HOST_STREAMS = (("syslog of each host", "syslog", "{member}/syslog"), ("rsyslog of each host", "rsyslog", "{member}/syslog"),
                ("journal of each host", "journal", "{member}/journal.log"), ("central syslog", "syslog", "cluster.log"),
                ("central rsyslog", "rsyslog", "cluster.log"), ("central journal", "journal", "cluster.log"))
CONTAINER_STREAMS = (("docker compose logs", "compose", "cluster.log"), ("kubectl logs --prefix", "kubectl", "cluster.log"),
                     ("Docker's json-file", "docker", "{member}/container-json.log"))


def stream(logs, _recording, chance):
    """Both programs write to one stream. A container has no systemd, so those forms would lose its records."""
    if any(log.needs_own_file for log in logs):
        return None
    has_systemd = any(record.writer == SYSTEMD for log in logs for record in log.records)
    in_containers = not has_systemd and chance.random() < 0.6
    name, prefix, path = chance.choice(CONTAINER_STREAMS if in_containers else HOST_STREAMS)
    return [log._replace(records=list(map(as_stderr, log.records)), prefix=prefix, path=path.format(member=log.member)) for log in logs], name


def line_ends(logs, _recording, chance):
    line_end = chance.choice([" \n", "   \n", "\r\n", " \r\n"])
    return [log._replace(line_end=line_end) for log in logs], f"lines end with {line_end!r}"


def compression(logs, _recording, chance):
    paths = sorted({log.path for log in logs})
    chosen = sorted(chance.sample(paths, chance.randint(1, len(paths))))
    return [log._replace(is_compressed=log.path in chosen) for log in logs], f"gzip without .gz: {', '.join(chosen)}"


# Each form, with its probability.
BEFORE_REMOVALS = ((idle_time, 0.15), (another_zone, 0.35))
AFTER_REMOVALS = ((patroni_format, 0.3), (stream, 0.4), (line_ends, 0.15), (compression, 0.15))
