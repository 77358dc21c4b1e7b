"""Reads the claims of the programs from their JSON documents and metrics. A missing field raises KeyError, which fails the run."""

import datetime
import json
import re
from typing import NamedTuple


def time_of(text):
    return datetime.datetime.fromisoformat(text).timestamp()


def documents_in(text):
    """Returns the JSON documents that follow each other in an output."""
    found, rest = [], text.strip()
    while rest:
        document, end = json.JSONDecoder().raw_decode(rest)
        found.append(document)
        rest = rest[end:].lstrip()
    return found


class Status(NamedTuple):
    """Of patroni.status/1."""
    begin: float
    verdict: str
    problems: list  # their kinds
    writable: str | None = None  # the primary that "accepts writes"
    promotion_within: int | None = None
    next_commands: tuple = ()

    @classmethod
    def read(cls, begin, document):
        problems = [problem["kind"] for problem in document["problems"]]
        if not document["clusters"]:
            return cls(begin, "unknown", problems)
        [cluster] = document["clusters"]
        problems += [problem["kind"] for problem in cluster["problems"]]
        writable = cluster["primary"] if cluster["accepts_writes"] else None
        return cls(begin, cluster["verdict"], sorted(set(problems)), writable, cluster["promotion_within_seconds"], tuple(cluster["next_commands"]))

    def __str__(self):
        parts = [self.verdict, *self.problems]
        if self.writable:
            parts.append(f"{self.writable} accepts writes")
        if self.promotion_within is not None:
            parts.append(f"a promotion within {self.promotion_within} s")
        return ", ".join(parts)


class Operation(NamedTuple):
    """Of patroni.operation/1."""
    is_leader_change: bool  # whether a switchover or failover was requested from Patroni
    data_lost: bool | None
    refusals: list  # the reasons for which Patroni has rejected a request
    notices: int

    @classmethod
    def read(cls, document):
        outcomes = [step["outcome"] for step in document["steps"] if step["outcome"]]
        refusals = [outcome["reason"] for outcome in outcomes if outcome["kind"] == "rejected"]
        is_leader_change = document["candidates"] is not None and document["summary"] is not None
        return cls(is_leader_change, document["data_lost"], refusals, len(document["notices"]))


class Incident(NamedTuple):
    """Of patroni.postmortem/1."""
    began: float
    cause: str
    other_causes: list

    @classmethod
    def read(cls, incident):
        return cls(time_of(incident["began"]), incident["cause"], incident["other_causes"])


def console_commands(document):
    """Returns the words of each patctl command that patroni.cluster/1 advises."""
    commands = [step["command"] for step in document["next_steps"] if step["command"]]
    return [command.removeprefix("patctl ") for command in commands if command.startswith("patctl ")]


def console_alerts(metrics):
    """Returns (severity, problem) of each series of patctl_alert. The console's own count shows that none was overlooked."""
    samples = re.findall(r"(?m)^(\w+)(?:\{(.*)\})? (\S+)$", metrics)
    alerts = [dict(re.findall(r'(\w+)="((?:[^"\\]|\\.)*)"', labels)) for name, labels, _ in samples if name == "patctl_alert"]
    count = {name: value for name, _, value in samples}["patctl_alerts"]
    if len(alerts) != int(count):
        raise KeyError(f"{len(alerts)} series of patctl_alert, but patctl_alerts is {count}")
    return [(labels["severity"], labels["problem"]) for labels in alerts]
