"""The base class of the tests, with a workspace and a patctl for each class."""

import os
import unittest

from . import parts, patctl, workspace


class LabTestCase(unittest.TestCase):
    """`prepare` of a class starts its servers. `cls.started(x)` stops x after the class."""

    longMessage = True
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        try:
            program = parts.patctl()
        except parts.Missing as reason:
            raise unittest.SkipTest(str(reason)) from None
        try:
            cls.workspace = workspace.Workspace(cls.__name__.lower()[:12])
            cls.addClassCleanup(cls.workspace.remove)
            cls.patctl = patctl.Patctl(program, cls.workspace.folder("home"))
            cls.prepare()
        except parts.Missing as reason:
            raise unittest.SkipTest(str(reason)) from None

    @classmethod
    def prepare(cls):
        """Starts the servers that the tests of the class share."""

    @classmethod
    def started(cls, server):
        """Returns `server` after its start. It is stopped after the class."""
        cls.addClassCleanup(server.stop)
        return server.start()

    @classmethod
    def started_cluster(cls, cluster):
        cls.started(cluster)
        print(f"        {cls.__name__}: {len(cluster.members)} members ready after {cluster.seconds_to_start:.1f} s", flush=True)
        return cluster

    @classmethod
    def login_of_members(cls):
        """Returns options of patctl: the members of the lab reject writes without credentials."""
        return ["--api-user", "admin", "--api-password-file", cls.workspace.write("password", "s3cret\n", mode=0o600)]

    # ---- helpers for tests

    def slow(self):
        """Marks a test that waits for a timeout of the cluster."""
        if os.environ.get("LAB_EXTENT") == "quick":
            self.skipTest("waits for a time-out of the cluster: not with --quick")

    def long(self):
        """Marks a long test. Shorter ones cover part of it."""
        if os.environ.get("LAB_EXTENT") != "full":
            self.skipTest("takes long: only with --full")

    def show(self, title, result):
        """Prints a screen for pytest -s, and for the report of a failure."""
        print(f"\n== {title}\n$ {result.command}\n{result.out}{result.err}exit {result.exit}\n", flush=True)

    def assert_exit(self, result, code):
        self.assertEqual(result.exit, code, f"\n{result}")

    def assert_kind(self, result, kind):
        """The document has a problem of this kind. Without a document, the message on stderr has it."""
        if result.out.strip():
            self.assertIn(kind, [problem["kind"] for problem in result.problems()], f"\n{result}")
        else:
            self.assertIn(f"{kind}:", result.err, f"\n{result}")

    def assert_problem(self, result, kind=None, where=""):
        """A problem of this kind has this place."""
        for problem in result.problems():
            place = f"{problem.get('where', '')} {problem.get('member', '')} {problem['message']}"
            if kind in (None, problem["kind"]) and where in place:
                return problem
        self.fail(f"no problem {kind} {where}\n{result}")
