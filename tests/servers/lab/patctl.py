"""Runs patctl and parses its output."""

import json
import os
import subprocess
import time

from . import processes


class Result:
    """One run of patctl."""

    def __init__(self, command, done, seconds):
        self.command = " ".join(map(str, command))
        self.exit = done.returncode
        self.out = done.stdout
        self.err = done.stderr
        self.seconds = seconds

    @property
    def json(self):
        try:
            return json.loads(self.out)
        except ValueError as error:
            raise AssertionError(f"not JSON ({error})\n{self}") from None

    @property
    def rows(self):
        """Returns the cells of the tsv output, as one list for each line."""
        return [line.split("\t") for line in self.out.splitlines()]

    def cluster(self, scope=None):
        """Returns the only cluster of `status -f json`, or the one with this scope."""
        found = [one for one in self.json["clusters"] if scope in (None, one["scope"])]
        if len(found) != 1:
            raise AssertionError(f"{len(found)} clusters\n{self}")
        return found[0]

    def members(self, scope=None):
        """Returns {name: row} of `status -f json`."""
        return {row["name"]: row for row in self.cluster(scope)["members"]}

    def problems(self):
        """Returns all problems of a JSON document: those of the discovery and of each cluster."""
        found = list(self.json.get("problems", []))
        for cluster in self.json.get("clusters", []):
            found.extend(cluster["problems"])
        return found

    def __str__(self):
        return f"$ {self.command}\nexit {self.exit} after {self.seconds:.3f} s\n--- stdout\n{self.out}\n--- stderr\n{self.err}"


class Patctl:
    """The program under test, without the user's own settings."""

    def __init__(self, program, folder):
        self.program = program
        self.folder = folder  # a home directory without configuration
        self.variables = {}  # for every run, such as $KUBECONFIG

    def environment(self):
        clean = {"PATH": os.environ["PATH"], "HOME": str(self.folder), "XDG_CONFIG_HOME": str(self.folder), "LANG": "C.UTF-8"}
        for name in ("ASAN_OPTIONS", "UBSAN_OPTIONS", "TSAN_OPTIONS"):
            if name in os.environ:
                clean[name] = os.environ[name]
        return {**clean, **self.variables}

    def __call__(self, *arguments, environment=None, as_server_user=False, input=None, limit=30):
        command = [str(self.program), *map(str, arguments)]
        identity = {}
        if as_server_user and os.geteuid() == 0:
            user = processes.server_user()
            identity = {"user": user.pw_uid, "group": user.pw_gid, "extra_groups": []}
        begin = time.perf_counter()
        done = subprocess.run(command, env={**self.environment(), **(environment or {})}, cwd=self.folder, capture_output=True, text=True,
                              input=input if input is not None else "", timeout=limit, check=False, **identity)
        return Result(command, done, time.perf_counter() - begin)
