"""The operator: does planned work during the faults, and follows the advice of `status` and the console literally."""

import time

from hosts.observer import History

from .documents import Operation, console_commands, documents_in
from .plan import MOVE
from .record import Change
from .sites import Mover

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
        self._mover = Mover(self)

    def do(self, task, roles):
        if task.words == MOVE:
            self._mover.demote()
            return
        self._number += 1
        host = roles[task.role]
        change, has_warned = self.change(task.words.format(host=host, number=self._number), adviser=None)
        if task.words.startswith("drain") and change.code == 0 and not has_warned and self.world.shut_down(host):
            self.reboots.add((host, change.begin))

    def follow_advice(self):
        """Advice for a change is a dry run. If that has no objection, the operator makes the change."""
        if self._mover.is_moving():
            self._mover.promote()
            time.sleep(2)  # until the observer has read the result
            return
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
            advice.append(("status", f"{verb} {self.world.sites.active} {arguments}".strip()))
        if cluster := clients.console.cluster:
            advice += [("console", words) for words in console_commands(cluster)]
        return advice

    def _follow(self, adviser, words):
        ended = self.world.clients.patctl(f"{words} --timeout 10" if words.startswith("wait") else f"{words} -f pretty")
        self.world.timeline.add(f"advice of {adviser}: patctl {words}: exit code {ended.returncode}", ended.stdout + ended.stderr)
        if words.startswith(CHANGES) and ended.returncode == 0:
            self.change(words.replace(" --dry-run", ""), adviser)

    def has_objection(self, words):
        """Whether the dry run of a change fails or has a warning."""
        ended = self.world.clients.patctl(f"{words} --dry-run -f json --timeout 60")
        self.world.timeline.add(f"operator: patctl {words} --dry-run: exit code {ended.returncode}", ended.stdout + ended.stderr)
        return ended.returncode != 0 or any(Operation.read(document).notices for document in documents_in(ended.stdout))

    def change(self, words, adviser):
        """Returns the Change, and whether the command had a warning."""
        begin = time.time()
        self.world.timeline.add(f"operator: patctl {words}")
        consent = " --accept-data-loss" if words.startswith(("failover", "reinit", "resume")) else ""  # As a person gives at the prompt.
        ended = self.world.clients.patctl(f"{words} --yes{consent} -f json --timeout 60")
        last_line = ended.stderr.strip().rpartition("\n")[2]
        self.world.timeline.add(f"operator: exit code {ended.returncode} {last_line[:200]}", ended.stdout + ended.stderr)
        operations = [Operation.read(document) for document in documents_in(ended.stdout)]
        may_have_no_work = words.startswith("drain") or "--pending" in words  # Each operation prints a document.
        if ended.returncode == 0 and not operations and not may_have_no_work:
            raise RuntimeError(f"patctl {words} has printed no document")
        change = Change(begin, time.time(), words, adviser, ended.returncode, operations)
        self.changes.add(change)
        return change, bool(ended.stderr) or any(operation.notices for operation in operations)
