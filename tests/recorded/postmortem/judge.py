"""Judges an answer of postmortem. Each public function yields one sentence for each fault."""

import json
import math

import truth
import zones

NEAR = 180  # seconds. A reader without the first records can only date an incident by its consequences, such as a rewind.
MOST_PARTS = 2  # into which a missing link can split an incident
SAME_LENGTH = 1  # second. Some forms have no fractions.
LENGTHS = ("writes_down_seconds", "two_primaries_seconds")


def _title(incident):
    return f"the incident at {incident['began']}"


def _range(lowest, highest):
    return f"{lowest:g}" if lowest == highest else f"{lowest:g} to {highest:g}"


# ---- never false

def _is_possible_length(incident, lowest, highest):
    """An upper limit may be too long, and an outage whose end is not in the logs may be too short."""
    seconds = incident["writes_down_seconds"]
    is_too_short = seconds < lowest and incident["ended"]
    is_too_long = seconds > highest and not incident["estimate"]
    return not is_too_short and not is_too_long


def _distance(incident, true):
    """Returns the seconds between the reported beginning and the true outage. An upper limit may begin earlier by its length."""
    earliest = latest = zones.seconds_of(incident["began"], None)
    if incident["estimate"]:
        latest += incident["writes_down_seconds"] or 0
    lengths = [seconds for limits in true.writes_down for seconds in limits if seconds != math.inf]
    return max(true.began - latest, earliest - true.began - max(lengths), 0)


def _part_of_demotion(true):
    """A reader that misses the demotion of a cluster sees only its promotion, or takes the primary of the other site for a member."""
    facts = {field: value for field, value in true.facts.items() if field == "old_leader"}
    return true._replace(causes={"cluster_demoted", "cluster_promoted"}, facts=facts, writes_down=[truth.ANY_LENGTH])


def _false_statements_about(incident, true, is_utc):
    has_missed_demotion = incident["cause"] in ("unknown", "cluster_promoted") or "cluster_demoted" in incident["other_causes"]
    if "cluster_demoted" in true.causes and has_missed_demotion:
        true = _part_of_demotion(true)
    named = [incident["cause"], *incident["other_causes"]]
    if incident["cause"] != "unknown" and not true.causes.intersection(named):
        yield f"the cause is {' or '.join(named)}, but it was {' or '.join(sorted(true.causes))}"
    for field, value in true.facts.items():
        if incident.get(field) not in (None, value):
            yield f"{field} is {json.dumps(incident[field])}, but the truth is {json.dumps(value)}"
    if incident["missing"] and incident["wal_discarded"] is False:
        yield "wal_discarded is false, although logs are missing"
    seconds = incident["writes_down_seconds"]
    if seconds is not None and not any(_is_possible_length(incident, low - true.tolerance, high + true.tolerance) for low, high in true.writes_down):
        kind = f"estimate {json.dumps(incident['estimate'])}, ended {json.dumps(incident['ended'])}"
        yield f"writes_down_seconds is {seconds} ({kind}), but the truth is {_range(*true.writes_down[0])}"
    seconds, (low, high) = incident["two_primaries_seconds"], true.two_primaries
    if seconds is not None and not low - true.tolerance <= seconds <= high + true.tolerance:
        yield f"two_primaries_seconds is {seconds}, but the truth is {_range(low, high)}"
    if is_utc and _distance(incident, true) > NEAR:
        yield f"its time is called UTC, but is {_distance(incident, true):.0f} s away from the outage"


def false_statements(answer, truths):
    """An incident of the answer passes if all its statements are true of one real incident."""
    incidents = answer["incidents"]
    if len(incidents) > MOST_PARTS * len(truths):
        yield f"the number of incidents is {len(incidents)}, but the truth is {len(truths)}"
    if not truths:
        return
    for incident in incidents:
        nearest_first = sorted(truths, key=lambda true, incident=incident: _distance(incident, true))
        faults = [list(_false_statements_about(incident, true, answer["utc"])) for true in nearest_first]
        if all(faults):
            yield from (f"{_title(incident)}: {fault}" for fault in faults[0])


# ---- the same answer, and the complete answer

def _is_equal(field, value, expected, tolerance):
    if field in LENGTHS and value is not None and expected is not None:
        return abs(value - expected) <= tolerance
    return value == expected


def differences(answer, unchanged):
    """Compares with the answer for the unchanged logs."""
    incidents, expected = answer["incidents"], unchanged["incidents"]
    if len(incidents) != len(expected):
        yield f"the number of incidents is {len(incidents)}, but {len(expected)} with the unchanged logs"
        return
    for incident, before in zip(incidents, expected, strict=True):
        for field in ("cause", "old_leader", "new_leader", "wal_discarded", *LENGTHS):
            if not _is_equal(field, incident[field], before[field], SAME_LENGTH):
                yield f"{_title(incident)}: {field} is {json.dumps(incident[field])}, but {json.dumps(before[field])} with the unchanged logs"


def omissions(answer, recorded):
    """Compares the answer for complete logs with the incidents of truth.json. Here, "unknown" and null are faults too."""
    incidents = answer["incidents"]
    if len(incidents) != len(recorded):
        yield f"the number of incidents is {len(incidents)}, but the truth is {len(recorded)}"
        return
    for incident, true in zip(incidents, recorded, strict=True):
        fields = [field for field in ("cause", "old_leader", "new_leader", "wal_discarded", "writes_down_seconds") if field in true]
        if true.get("two_primaries_seconds"):
            fields.append("two_primaries_seconds")
        tolerance = true.get("tolerance_seconds", truth.TOLERANCE)
        for field in fields:
            if not any(_is_equal(field, incident[field], value, tolerance) for value in truth.accepted(true, field)):
                yield f"{_title(incident)}: {field} is {json.dumps(incident[field])}, but the truth is {json.dumps(true[field])}"
