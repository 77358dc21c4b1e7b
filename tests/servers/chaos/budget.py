"""Compares the requests in Patroni's logs with the budget of docs/contributors/requests.md."""

import bisect
import collections
import itertools

from hosts.observer import INTERVAL, moments

from . import limits
from .shape import Shape

WINDOW = 20  # the budget is checked in each span of so many seconds
THREE_MEMBERS = Shape()


def lock_changes(dcs, begin, end):
    return len(list(itertools.groupby(holder for _, holder in dcs.reads(begin, end)))) - 1


def switchover_requests(commands, begin, end):
    near = [command for command in commands if command.begin < end and begin < command.end]
    return sum(operation.is_leader_change and not operation.refusals for command in near for operation in command.operations)


def is_waiting(client, at):
    """Whether a caller may be waiting for a primary."""
    if client.kind == "follower":
        return max(client.questions.last(at)[0], client.starts.last(at)[0]) > client.answers.last(at)[0]
    successes = client.reads if client.kind == "reader" else client.rows
    return at - successes.last(at)[0] > 2 * INTERVAL


def budget_of(client, begin, changes, switchovers, shape):
    """Returns the number of requests that a client may send in the window from `begin` on. `changes` counts those of the leader lock."""
    starts = len(client.starts.between(begin - WINDOW, begin + WINDOW))
    if client.kind == "console":
        rounds = WINDOW / limits.CONSOLE_POLL + WINDOW / limits.EARLY_POLL + starts
        requests = shape.members + limits.STALL_REQUESTS * shape.synchronous_count
        return len(shape.sites) * (requests * rounds + shape.members * limits.CONSOLE_BURST_ROUNDS * (changes + switchovers))
    bursts = 1 + changes + starts
    waiting = INTERVAL * sum(is_waiting(client, at) for at in moments(begin, begin + WINDOW))
    overdraft = shape.members * limits.MEMBER_OVERDRAFT if client.source == "dcs" else limits.OVERDRAFT
    burst = max(limits.BURST, shape.members * limits.MEMBER_BURST)
    return limits.IDLE_RATE * (WINDOW - waiting) + limits.WAITING_RATE * waiting + burst * bursts + overdraft


def excesses(requests, clients, dcs, commands=(), primary_changes=lambda _begin, _end: 0, shape=THREE_MEMBERS):
    """Returns (time, text) of each span in which a ClientRecord has exceeded its budget.

    `requests` has a list for each member. `dcs` has the reads of the leader lock, and `commands` each Change of the operator.
    `primary_changes` counts the promotions and restarts of a primary in a span.
    """
    sent = collections.defaultdict(list)
    for request in itertools.chain(*requests.values()):
        sent[request.address].append(request.begin)
    found = []
    for client in clients:
        times = sorted(sent[client.address])
        for index, begin in enumerate(times):
            count = bisect.bisect_right(times, begin + WINDOW) - index
            if count <= limits.IDLE_RATE * WINDOW + limits.BURST:
                continue
            changes = max(0, lock_changes(dcs, begin - WINDOW, begin + WINDOW))
            if client.source != "dcs":
                changes = max(changes, primary_changes(begin - WINDOW, begin + WINDOW))
            switchovers = switchover_requests(commands, begin - WINDOW, begin + WINDOW)
            if count > (budget := budget_of(client, begin, changes, switchovers, shape)):
                found.append((begin, f"{client.name} sent {count} requests in {WINDOW} s; its budget is {budget:.0f}"))
    return found
