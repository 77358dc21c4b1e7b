"""The operator: does planned work during the faults, and follows the advice of `status` and the console literally."""

import time

from documents import Operation, console_commands, documents_in
from hosts.observer import History
from record import Change

CHANGES = ("switchover", "failover", "drain", "restart", "reinit", "reload", "pause", "resume", "edit-config", "flush")
PATIENCE = 15  # seconds between two attempts of the same advice


class Operator:
    def __init__(self, world):
        self.world = world
        self.advice = History()  # (adviser, words)
        self.changes = History()
        self.reboots = History()  # (host, begin of its drain)
        self._followed = {}  # {advice: time}
        self._number = 64

    def do(self, task, roles):
        self._number += 1
        host = roles[task.role]
        change, has_warned = self._change(task.words.format(host=host, number=self._number), adviser=None)
        if task.words.startswith("drain") and change.code == 0 and not has_warned and self.world.shut_down(host):
            self.reboots.add((host, change.begin))

    def follow_advice(self):
        """Advice for a change is a dry run. If that has no objection, the operator makes the change."""
        for adviser, words in self._current_advice():
            if time.time() - self._followed.get(words, 0) < PATIENCE:
                continue
            self.advice.add((adviser, words))
            if adviser == "status" or words.startswith(CHANGES):  # The console repeats the commands of status that only read.
                self._follow(adviser, words)
            self._followed[words] = time.time()
            return

    def _current_advice(self):
        clients, now = self.world.clients, time.time()
        advice = []
        for command in clients.statuses.last(now)[1].next_commands:
            verb, _, arguments = command.partition(" ")
            advice.append(("status", f"{verb} {self.world.lab.setup.scope} {arguments}".strip()))
        if cluster := clients.console.cluster:
            advice += [("console", words) for words in console_commands(cluster)]
        return advice

    def _follow(self, adviser, words):
        ended = self.world.clients.patctl(f"{words} --timeout 10" if words.startswith("wait") else f"{words} -f pretty")
        self.world.timeline.add(f"advice of {adviser}: patctl {words}: exit code {ended.returncode}", ended.stdout + ended.stderr)
        if words.startswith(CHANGES) and ended.returncode == 0:
            self._change(words.replace(" --dry-run", ""), adviser)

    def _change(self, words, adviser):
        """Returns the Change, and whether the command had a warning."""
        begin = time.time()
        self.world.timeline.add(f"operator: patctl {words}")
        ended = self.world.clients.patctl(f"{words} --yes -f json --timeout 60")
        last_line = ended.stderr.strip().rpartition("\n")[2]
        self.world.timeline.add(f"operator: exit code {ended.returncode} {last_line[:200]}", ended.stdout + ended.stderr)
        operations = [Operation.read(document) for document in documents_in(ended.stdout)]
        may_have_no_work = words.startswith("drain") or "--pending" in words  # Each operation prints a document.
        if ended.returncode == 0 and not operations and not may_have_no_work:
            raise RuntimeError(f"patctl {words} has printed no document")
        change = Change(begin, time.time(), words, adviser, ended.returncode, operations)
        self.changes.add(change)
        return change, bool(ended.stderr) or any(operation.notices for operation in operations)
