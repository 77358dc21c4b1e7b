"""Runs `patctl watch -f json`, or `patctl follow`, and collects its events."""

import json
import subprocess
import threading

from . import processes
from .waiting import wait_until


class Watcher:
    def __init__(self, patctl, *arguments, command=("watch", "-f", "json")):
        self.events = []
        self.process = subprocess.Popen([str(patctl.program), *command, *map(str, arguments)], env=patctl.environment(), cwd=patctl.folder,
                                        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        processes.adopt(self.process)
        self._errors = ""
        self._threads = [threading.Thread(target=self._read, daemon=True), threading.Thread(target=self._read_errors, daemon=True)]
        for thread in self._threads:
            thread.start()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.stop()

    def _read(self):
        for line in self.process.stdout:
            self.events.append(json.loads(line))

    def _read_errors(self):
        for line in self.process.stderr:
            self._errors += line

    def stop(self):
        """Sends SIGTERM. Returns (exit code, stderr)."""
        processes.stop(self.process)
        for thread in self._threads:
            thread.join(10)
        self.process.stdout.close()
        self.process.stderr.close()
        return self.process.returncode, self._errors

    def of(self, kind):
        return [event for event in list(self.events) if event["event"] == kind]

    def wait(self, what, condition, limit=20.0):
        """Waits until condition(self) is true. The error message contains the last events."""
        try:
            return wait_until(what, lambda: condition(self), limit, 0.01)
        except Exception as error:  # noqa: BLE001
            raise AssertionError(f"{error}\nlast events: {json.dumps(self.events[-6:])[:4000]}\n{self._errors}") from None

    def wait_current(self, count=1, limit=20.0):
        self.wait("the initial state is complete", lambda self: len(self.of("current")) >= count, limit)
        return self

    def changes(self):
        """Returns (key, value or None) of every change, in order, including initial snapshots."""
        return [(change["key"], change["now"]["value"] if change["now"] else None)
                for event in list(self.events) for change in event["changes"]]

    def state(self):
        """Returns {key: value} after all changes."""
        state = {}
        for key, value in self.changes():
            if value is None:
                state.pop(key, None)
            else:
                state[key] = value
        return state
