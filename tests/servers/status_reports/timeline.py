"""Divides the records of the lab's observer into seconds, and answers questions about periods."""

import time

from hosts.machines import DB_HOSTS
from hosts.observer import PostgresObserver
from hosts.old_patroni import OldObserver
from hosts.standby import UPSTREAM, StandbyObserver

LEADING, STREAMING, IDLE = "is leading", "is streaming", "is neither leading nor streaming"


class Timeline(PostgresObserver):
    """LEADING: the member committed a write. In a standby cluster: it is streaming from upstream. STREAMING: from another member."""

    def __init__(self, lab):
        self.begin = time.time()
        super().__init__(lab)

    def second(self, at):
        """Returns {member: LEADING, STREAMING or IDLE} from the responses in this second, without members that did not respond.

        `state` would extend the last response of a hung server by two seconds, and with it the time in which programs must detect the hang.
        """
        found = {}
        for host in DB_HOSTS:
            rows, commits = ([value for _, value in history[host].between(int(at), int(at) + 1)] for history in (self._states, self._commits))
            if not rows or rows[0] is None:
                continue
            _, sender = rows[0]
            if any(commits) or sender == UPSTREAM:  # The first write after a restart fails on the old connection.
                found[host] = LEADING
            else:
                found[host] = STREAMING if sender else IDLE
        return found

    # ---- queries about every second from `begin` to `end`

    def _seconds(self, begin, end):
        return (self.second(second) for second in range(int(begin), int(end) + 1))

    def had_leaders(self, count, begin, end):
        """True if this number of members was leading in every second. 2 means more than one."""
        return all(min(list(states.values()).count(LEADING), 2) == count for states in self._seconds(begin, end))

    def had_constant_leader(self, begin, end):
        """True if the same single member was leading in every second."""
        leaders = {tuple(name for name, state in states.items() if state == LEADING) for states in self._seconds(begin, end)}
        return len(leaders) == 1 and len(leaders.pop()) == 1

    def was_never(self, states, member, begin, end):
        return all(found.get(member) not in states for found in self._seconds(begin, end))

    def was_always(self, states, member, begin, end):
        return all(found.get(member) in states for found in self._seconds(begin, end))

    def longest_gap(self, begin, end):
        """Returns the longest time without a leader in whole seconds. Can be wrong by one second."""
        longest = current = 0
        for states in self._seconds(begin, end):
            current = 0 if LEADING in states.values() else current + 1
            longest = max(longest, current)
        return longest


class OldTimeline(Timeline, OldObserver):
    pass


class StandbyTimeline(Timeline, StandbyObserver):
    pass
