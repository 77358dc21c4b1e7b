"""What a seed chooses: the removals and forms for one recording."""

import random

import copies
import forms
import removals

COPY_PROBABILITY = 0.4


class Case:
    def __init__(self, recording, seed):
        self.logs = recording.logs
        self.changes = []  # their descriptions
        self.has_all_evidence = True
        self._recording = recording
        self._chance = random.Random(f"changes of {seed}")
        while not self.changes:
            self._choose_changes()

    def _choose_changes(self):
        has_removals, has_forms = self._chance.choice([(True, False), (False, True), (True, True)])
        if has_forms:
            self._change_forms(forms.BEFORE_REMOVALS)
        complete = self.logs
        if has_removals:
            for removal in self._chance.sample(removals.ALL, self._chance.choice([1, 1, 2, 2, 3])):
                self._remove(removal)
        if has_forms:
            self._copy_logs(complete, may_destroy=has_removals)
            self._change_forms(forms.AFTER_REMOVALS)

    def _change_forms(self, choices):
        for form, probability in choices:
            if self._chance.random() < probability and (changed := form(self.logs, self._recording, self._chance)):
                self.logs, description = changed
                self.changes.append(description)

    def _remove(self, removal):
        logs, description = removal(self.logs, self._recording, self._chance)
        remaining = sum(len(log.records) for log in logs)
        if 0 < remaining < sum(len(log.records) for log in self.logs):
            self.logs, self.has_all_evidence = logs, False
            self.changes.append(description)

    def _copy_logs(self, complete, may_destroy):
        found = copies.find(complete)
        if not found or self._chance.random() >= COPY_PROBABILITY:
            return
        copy = self._chance.choice(found)
        destroys = copies.destroys_records(copy, complete)
        if destroys and not may_destroy:
            return
        if logs := copies.added(copy, self.logs, complete):
            self.logs = logs
            self.changes.append(f"the PostgreSQL log of {copy.member} begins with a copy from {copy.source}")
            if destroys:
                self.has_all_evidence = False
