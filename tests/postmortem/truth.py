"""What really happened in an incident. It comes from truth.json, or from the answer for the complete logs."""

import itertools
import math
from typing import NamedTuple

import zones

TOLERANCE = 2  # seconds. The writer that measured the outages paused between its attempts, and some logs have whole seconds.
ANY_LENGTH = (0, math.inf)


class Truth(NamedTuple):
    began: float
    causes: set  # An answer must name one of them. Empty if the cause is not known.
    facts: dict  # fields of the answer, with their true values. A missing field is not judged
    writes_down: list  # the possible lengths, each as (at least, at most)
    two_primaries: tuple  # (at least, at most)
    tolerance: float = TOLERANCE


def incidents_in(document):
    """Returns the incidents of a truth.json, which is itself the incident if there is only one."""
    return [one for one in document.get("incidents", [document]) if one["cause"] != "nothing"]


def accepted(incident, field):
    """Returns the fair answers for a field of an incident in truth.json."""
    return [incident[field], *incident.get("also_accepted", {}).get(field, [])]


def recorded(incident):
    """Returns the Truth for an incident in truth.json."""
    facts = {field: incident[field] for field in ("old_leader", "new_leader", "wal_discarded") if field in incident}
    facts["leader_changed"] = incident["new_leader"] is not None
    if incident.get("still_down_at_the_end"):
        facts["ended"] = False
    two_primaries = incident.get("two_primaries_seconds", 0)
    return Truth(began=zones.seconds_of(incident["began"], None),
                 causes={incident["cause"], incident.get("underlying_cause", incident["cause"])},
                 facts=facts,
                 writes_down=[(seconds, seconds) for seconds in accepted(incident, "writes_down_seconds") if seconds is not None],
                 two_primaries=(two_primaries, two_primaries),
                 tolerance=incident.get("tolerance_seconds", TOLERANCE))


def _reported_length(incident):
    seconds = incident["writes_down_seconds"]
    if seconds is None:
        return ANY_LENGTH
    return 0 if incident["estimate"] else seconds, seconds if incident["ended"] else math.inf


def reported(incident):
    """Returns the Truth for an incident of an answer. Whatever that answer leaves open is not judged."""
    facts = {field: incident[field] for field in ("old_leader", "new_leader", "leader_changed", "wal_discarded") if incident.get(field) is not None}
    if facts.get("leader_changed") is False:
        facts["new_leader"] = None
    names_no_failure = incident["cause"] == "unknown" or incident["cause"].startswith("no_failover_")
    two_primaries = incident["two_primaries_seconds"]
    return Truth(began=zones.seconds_of(incident["began"], None),
                 causes=set() if names_no_failure else {incident["cause"], *incident["other_causes"]},
                 facts=facts,
                 writes_down=[_reported_length(incident)],
                 two_primaries=ANY_LENGTH if two_primaries is None else (two_primaries, two_primaries))


def with_overlaps(true, overlaps):
    """Adds the causes of the other failures that the leader has had at that time."""
    others = {cause for one in overlaps if one["from"] <= true.began <= one["until"] for cause in one["causes"]}
    return true._replace(causes=true.causes | others) if true.causes else true


def joined(truths, loop_wait):
    """Returns one Truth for each two outages between which the leader had no time for a heartbeat."""
    found = []
    for first, second in itertools.pairwise(truths):
        between = second.began - first.began
        if first.facts.get("leader_changed") is False and between - first.writes_down[0][0] < loop_wait:
            lengths = [(between + low, between + high) for low, high in second.writes_down]
            found.append(second._replace(began=first.began, causes=set(), writes_down=lengths))
    return found
