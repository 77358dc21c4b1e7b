"""Removes evidence. Each function returns the remaining logs and a description. It removes whole records only."""

import zones
from records import PATRONI, POSTGRES

BELOW_WARNING = ("DEBUG", "INFO")


def _clock(seconds):
    return f"{zones.local(seconds, zones.ZONES['UTC']):%H:%M:%S.%f}"[:-3] + " UTC"


def _moment(recording, chance):
    """Half of the moments are those of a record, because most records are near an incident."""
    times = [record.time for log in recording.logs for record in log.records]
    if chance.random() < 0.5:
        return chance.choice(times)
    return chance.uniform(min(times), max(times))


def _position(log, moment):
    """Returns the number of records before a cut. Their times need not be in order."""
    return next((index for index, record in enumerate(log.records) if record.time >= moment), len(log.records))


def _some_paths(logs, chance):
    """Returns the paths of one file, of one member or of all members, and their description."""
    log = chance.choice(logs)
    return chance.choice([({log.path}, log.path),
                          ({one.path for one in logs if one.member == log.member}, f"the logs of {log.member}"),
                          ({one.path for one in logs}, "all logs")])


def _some_members(logs, chance):
    members = sorted({log.member for log in logs})
    return sorted(chance.sample(members, chance.randint(1, len(members))))


def members(logs, _recording, chance):
    removed = _some_members(logs, chance)
    return [log for log in logs if log.member not in removed], f"no logs of {', '.join(removed)}"


def one_program(logs, _recording, chance):
    program, affected = chance.choice([PATRONI, POSTGRES]), _some_members(logs, chance)
    return [log for log in logs if log.program != program or log.member not in affected], f"no {program} log of {', '.join(affected)}"


def beginning(logs, recording, chance):
    (paths, name), moment = _some_paths(logs, chance), _moment(recording, chance)
    kept = [log._replace(records=log.records[_position(log, moment):]) if log.path in paths else log for log in logs]
    return kept, f"nothing before {_clock(moment)} in {name}"


def end(logs, recording, chance):
    (paths, name), moment = _some_paths(logs, chance), _moment(recording, chance)
    kept = [log._replace(records=log.records[:_position(log, moment)]) if log.path in paths else log for log in logs]
    return kept, f"nothing from {_clock(moment)} on in {name}"


def level_info(logs, _recording, chance):
    affected = _some_members(logs, chance)
    kept = [log._replace(records=[record for record in log.records if record.level not in BELOW_WARNING]) if log.member in affected else log
            for log in logs]
    return kept, f"log.level WARNING on {', '.join(affected)}"


def rotated_file(logs, recording, chance):
    """Of the files NAME.2, NAME.1 and NAME, the second is missing."""
    log = chance.choice(logs)
    first, last = sorted(_moment(recording, chance) for _ in range(2))
    older = log._replace(records=log.records[:_position(log, first)], path=f"{log.path}.2", needs_own_file=True)
    newer = log._replace(records=log.records[_position(log, last):], needs_own_file=True)
    others = [one for one in logs if one is not log]
    return [*others, older, newer], f"no rotated file {log.path}.1, from {_clock(first)} to {_clock(last)}"


ALL = (members, one_program, beginning, end, level_info, rotated_file)
