"""What really happened in an incident. It comes from truth.json."""

import math
from typing import NamedTuple

import zones

TOLERANCE = 2  # seconds. The writer that measured the outages paused between its attempts, and some logs have whole seconds.
ANY_LENGTH = (0, math.inf)


class Truth(NamedTuple):
    began: float
    causes: set  # An answer must name one of them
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
