"""Compares the requests in Patroni's logs with the budget of docs/operations/load.md."""

import bisect
import collections
import itertools

from hosts.machines import DB_HOSTS
from witnesses import requests_to

WINDOW = 20  # the budget is checked in each span of so many seconds


def lock_changes(dcs, begin, end):
    return len(list(itertools.groupby(holder for _, holder in dcs.reads(begin, end)))) - 1


def excesses(lab, clients, dcs):
    """Returns (time, text) of each span in which a client has exceeded its budget. `dcs` observes the leader lock."""
    sent = collections.defaultdict(list)
    for host in DB_HOSTS:
        for request in requests_to(lab, host):
            sent[request.address].append(request.begin)
    found = []
    for client in clients:
        times = sorted(sent[client.address])
        for index, begin in enumerate(times):
            count = bisect.bisect_right(times, begin + WINDOW) - index
            if count <= 0.5 * WINDOW + client.burst:
                continue
            bursts = 1 + max(0, lock_changes(dcs, begin - WINDOW, begin + WINDOW)) + len(client.starts.between(begin - WINDOW, begin + WINDOW))
            if count > (budget := client.budget(begin, begin + WINDOW) + client.burst * bursts):
                found.append((begin, f"{client.name} sent {count} requests in {WINDOW} s; its budget is {budget:.0f}"))
    return found
