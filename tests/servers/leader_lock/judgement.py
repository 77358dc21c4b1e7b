"""Judges a round that was played: the rows of each writer, and its requests."""

from typing import NamedTuple

from chaos import budget
from chaos.witnesses import requests_to_members
from lab.rows import lost_rows

from .scenarios import Failover


class Figures(NamedTuple):
    """Of one writer in one round."""
    name: str
    confirmed: int
    lost: int
    times: str

    def __str__(self):
        return f"{self.name:19}{self.confirmed:6} confirmed {self.lost:5} lost   {self.times}"


def failover_times(played, rows):
    """Describes the last row on the old primary and the first one on the new primary, relative to the expiry of the lock."""
    expired_at = played.expired_at()
    stopped_at = max((at for at, row in rows if row.host == played.primary), default=played.struck_at)
    side = "before" if stopped_at < expired_at else "AFTER"
    stopped = f"stopped {abs(expired_at - stopped_at):4.1f} s {side:6} the expiry"
    resumed_at = min((at for at, row in rows if row.host != played.primary), default=None)
    if resumed_at is None:
        return f"{stopped}, never resumed"
    return f"{stopped}, resumed {resumed_at - expired_at:4.1f} s after it"


def times_of(played, writer, rows):
    if isinstance(played, Failover):
        return failover_times(played, rows)
    return f"longest hold {played.longest_hold(writer, played.struck_at, played.repaired_at):4.1f} s"


def figures_of(played, writer, begin, end):
    rows = writer.rows.between(begin, end)
    lost = lost_rows(played.servers.sql_on_leader, [row for _, row in rows])
    return Figures(writer.name, len(rows), len(lost), times_of(played, writer, rows))


def budget_problems(played, begin, end):
    """Returns the first excess of each client. It can begin before the round."""
    problems, requests = [], requests_to_members(played.lab)
    for client in played.writers.by_name.values():
        excesses = budget.excesses(requests, [client.record()], played.servers.lock)
        problems += [f"{text} ({at - played.struck_at:+.0f} s after the fault)" for at, text in excesses if begin - budget.WINDOW <= at <= end][:1]
    return problems


def judge(played, begin, end):
    """Returns the Figures of each writer in this time, and the problems."""
    figures = [figures_of(played, writer, begin, end) for writer in played.writers.active]
    losses = [f"HARM: {one.name} lost {one.lost} confirmed rows" for one in figures if one.lost]
    crashes = [text for client in played.writers.by_name.values() for _, text in client.crashes.between(begin, end)]
    return figures, losses + played.problems + crashes + budget_problems(played, begin, end)
