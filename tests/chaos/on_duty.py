"""The operator: does planned work during the faults, and follows the advice of `status` literally."""

import re
import time
from typing import NamedTuple

from hosts.observer import History

CHANGES = ("switchover", "failover", "drain", "restart", "reinit", "reload", "pause", "resume", "edit-config", "flush")
EXPECTED_WARNINGS = r"all connections to"
PATIENCE = 15  # seconds between two attempts of the same advice


class Change(NamedTuple):
    begin: float
    end: float
    words: str
    is_advice: bool
    code: int
    text: str


class Operator:
    def __init__(self, world):
        self.world = world
        self.changes = History()
        self.reboots = History()  # (host, begin of its drain)
        self._followed = {}  # {advice: time}
        self._number = 64

    def do(self, task, roles):
        self._number += 1
        host = roles[task.role]
        change = self._change(task.words.format(host=host, number=self._number), is_advice=False)
        warnings = [line for line in re.findall(r"(?m)^\s*! .*", change.text) if not re.search(EXPECTED_WARNINGS, line)]
        if task.words.startswith("drain") and change.code == 0 and not warnings and self.world.shut_down(host):
            self.reboots.add((host, change.begin))

    def follow_advice(self):
        """Advice for a change is a dry run. If that has no objection, the operator makes the change."""
        _, status = self.world.clients.statuses.last(time.time())
        for words in re.findall(r"patctl (.*?)(?=  |\n)", "".join(re.findall(r"(?m)^Next:.*\n(?: .*\n)*", status.text))):
            if time.time() - self._followed.get(words, 0) < PATIENCE:
                continue
            ended = self.world.clients.patctl(f"{words} --timeout 10" if words.startswith("wait") else f"{words} -f pretty")
            self.world.timeline.add(f"advice: patctl {words}: exit code {ended.returncode}", ended.stdout)
            if words.startswith(CHANGES) and ended.returncode == 0:
                self._change(words.replace(" --dry-run", ""), is_advice=True)
            self._followed[words] = time.time()
            return

    def _change(self, words, is_advice):
        begin = time.time()
        self.world.timeline.add(f"operator: patctl {words}")
        ended = self.world.clients.patctl(f"{words} --yes -f pretty --timeout 60")
        last_line = ended.stdout.strip().rpartition("\n")[2]
        self.world.timeline.add(f"operator: exit code {ended.returncode}: {last_line[:200]}", ended.stdout)
        change = Change(begin, time.time(), words, is_advice, ended.returncode, ended.stdout)
        self.changes.add(change)
        return change
