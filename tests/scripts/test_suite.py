"""Checks that scripts/test counts every failure, and records only what has passed for the current sources."""

import contextlib
import io
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "scripts/lib/suite"))

from inputs import KNOWN_FINDINGS, SAVED_RESULTS
from jobs import Job, Load, Step
from results import Verdict, judge
from schedule import fits
from session import FOLDER, Session

JUNIT = """<testsuite><testcase name="a" status="run"><system-out>[ RUN      ] S.Good
[       OK ] S.Good (0 ms)
[ RUN      ] S.Skipped
x.cpp:1: Skipped
because
[  SKIPPED ] S.Skipped (0 ms)
</system-out></testcase><testcase name="b" status="fail"><system-out>[ RUN      ] S.Bad
[  FAILED  ] S.Bad, where GetParam() = 1 (0 ms)
[ RUN      ] S.Crash
</system-out></testcase>
<testcase name="c" status="run"><system-out>another kind of program</system-out></testcase>
<testcase name="d" status="notrun"><skipped message="Unable to find executable"/></testcase></testsuite>
"""


class Verdicts(unittest.TestCase):

    def test_exit_code_and_counts(self):
        for code, output, verdict in [
            (0, "", Verdict.PASSED),
            (1, "", Verdict.FAILED),
            (-9, "", Verdict.FAILED),
            (0, "3 passed, 0 failed, 0 skipped\n", Verdict.PASSED),
            (0, "3 passed, 4 failed, 0 skipped\n", Verdict.FAILED),
            (7, "3 passed, 0 failed, 0 skipped\n", Verdict.FAILED),
            (0, "0 passed, 0 failed, 0 skipped\n", Verdict.FAILED),
            (0, "3 passed, 0 failed, 1 skipped\n", Verdict.SKIPPED),
            (0, "SKIPPED [2] test_a.py:3: no server\n", Verdict.SKIPPED),
            (0, "    --- SKIP: TestA (0.00s)\n", Verdict.SKIPPED),
        ]:
            with self.subTest(code=code, output=output):
                self.assertEqual(judge(code, output).verdict, verdict)

    def test_only_a_named_test_may_be_skipped(self):
        self.assertEqual(judge(0, "SKIP    a: old\n1 passed, 0 failed, 1 skipped\n", ("a: *",)).verdict, Verdict.PASSED)
        self.assertEqual(judge(0, "SKIP    b: old\n1 passed, 0 failed, 1 skipped\n", ("a: *",)).verdict, Verdict.SKIPPED)
        self.assertEqual(judge(0, "SKIP    a: old\n1 passed, 0 failed, 2 skipped\n", ("a: *",)).verdict, Verdict.SKIPPED)

    def test_counts_of_ctest(self):
        with tempfile.NamedTemporaryFile("w") as report:
            report.write(JUNIT)
            report.flush()
            output = subprocess.check_output([ROOT / "scripts/lib/ctest_counts", report.name], text=True)
        self.assertEqual(output.splitlines()[-1], "2 passed, 3 failed, 1 skipped")


class Loads(unittest.TestCase):

    def test_two_processors_run_two_labs_beside_one_build(self):
        self.assertTrue(fits(Load.LAB, [Load.LAB, Load.COMPILES], 2))
        self.assertTrue(fits(Load.COMPILES, [Load.LAB, Load.LAB], 2))
        self.assertFalse(fits(Load.WAITS, [Load.LAB, Load.LAB], 2))
        self.assertFalse(fits(Load.COMPILES, [Load.COMPILES], 2))

    def test_any_job_fits_an_idle_machine(self):
        self.assertTrue(fits(Load.TWO_LABS, [], 1))


class Runs(unittest.TestCase):
    """Each test runs in a checkout of its own."""

    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))
        self.output = self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        if shutil.which("git"):
            subprocess.run(["git", "init", "--quiet"], check=True)
        pathlib.Path(".gitignore").write_text("build\n")
        pathlib.Path("source.cpp").write_text("1")
        pathlib.Path("README.md").write_text("1")

    def last_line_of(self, *steps, can_install=True):
        session = Session()
        session.run(list(steps), can_install, processors=2)
        session.print_summary()
        return self.output.getvalue().splitlines()[-1]

    def test_counts_of_all_steps_are_added(self):
        steps = [Step("a", "true", Load.WAITS), Step("b", "no-such-command", Load.LAB), Step("c", "false | cat", Load.COMPILES),
                 Step("d", "echo 5 passed, 0 failed, 1 skipped", Load.WAITS)]
        self.assertEqual(self.last_line_of(*steps), "6 passed, 2 failed, 1 skipped")
        self.assertEqual([Session().has_passed(step) for step in steps], [True, False, False, False])

    def test_a_failed_build_fails_the_run(self):
        step = Step("a", "true", Load.WAITS, (Job("build", "false", Load.COMPILES),))
        self.assertEqual(self.last_line_of(step), "0 passed, 1 failed, 1 skipped")
        self.assertFalse(Session().has_passed(step))

    def test_a_shared_build_runs_once(self):
        build = Job("build", "mkdir build/tree", Load.COMPILES)
        steps = [Step(name, f"mkdir build/tree/{name}", Load.WAITS, (build,)) for name in "ab"]
        self.assertEqual(self.last_line_of(*steps), "2 passed, 0 failed, 0 skipped")

    def test_a_source_archive_has_records_too(self):
        shutil.rmtree(".git", ignore_errors=True)
        step = Step("a", "mkdir __pycache__ && touch __pycache__/a.pyc build/program", Load.WAITS)
        self.assertEqual(self.last_line_of(step), "1 passed, 0 failed, 0 skipped")
        self.assertTrue(Session().has_passed(step))
        pathlib.Path("source.cpp").write_text("2")
        self.assertFalse(Session().has_passed(step))

    def test_no_install(self):
        step = Step("a", "true", Load.WAITS, (Job("install", "false", Load.INSTALLS),))
        self.assertEqual(self.last_line_of(step, can_install=False), "1 passed, 0 failed, 0 skipped")

    def test_a_result_holds_for_the_files_that_the_step_reads(self):
        code, documents = Step("code", "true", Load.WAITS), Step("documents", "true", Load.WAITS, reads=("*.md",))
        self.last_line_of(code, documents)
        pathlib.Path("README.md").write_text("2")
        self.assertTrue(Session().has_passed(code))
        self.assertFalse(Session().has_passed(documents))
        pathlib.Path("new.cpp").write_text("1")
        self.assertFalse(Session().has_passed(code))

    def test_a_result_holds_for_its_command_and_its_build(self):
        self.last_line_of(Step("a", "true", Load.WAITS, (Job("build", "true", Load.COMPILES),)))
        self.assertFalse(Session().has_passed(Step("a", "true --full", Load.WAITS, (Job("build", "true", Load.COMPILES),))))
        self.assertFalse(Session().has_passed(Step("a", "true", Load.WAITS, (Job("build", "true asan", Load.COMPILES),))))

    def test_a_change_during_the_run_is_not_tested(self):
        step = Step("a", "echo 2 >source.cpp", Load.WAITS)
        self.assertEqual(self.last_line_of(step), "0 passed, 0 failed, 1 skipped")
        self.assertFalse(Session().has_passed(step))
        pathlib.Path("source.cpp").write_text("1")
        self.assertFalse(Session().has_passed(step))

    def test_a_change_that_was_undone_may_have_been_built(self):
        step = Step("a", "echo 2 >source.cpp; sleep 0.1; printf 1 >source.cpp", Load.WAITS)
        self.assertEqual(self.last_line_of(step), "0 passed, 0 failed, 1 skipped")

    def test_the_status_shows_an_earlier_failure(self):
        step = Step("a", "! mkdir build/ran", Load.WAITS)
        self.last_line_of(step)
        self.assertFalse(Session().print_status([step]))
        self.last_line_of(step)
        self.assertTrue(Session().print_status([step]))
        self.assertIn("1 of its 2 runs failed", self.output.getvalue())

    def passes_the_gate(self, command, *others):
        step = Step("a", command, Load.LAB, plays_faults=True)
        Session().run_missing([step, *others], can_install=True, processors=2)
        return Session().print_status([step])

    def test_a_failure_is_played_again_after_the_other_steps(self):
        other = Step("b", "until [ -d build/ran ]; do sleep 0.1; done; touch build/quiet", Load.LAB)
        self.assertTrue(self.passes_the_gate("! mkdir build/ran && test -f build/quiet", other))

    def test_harm_blocks_even_if_it_does_not_recur(self):
        self.assertFalse(self.passes_the_gate("if mkdir build/ran; then echo FAIL HARM: lost rows; false; fi"))

    def test_a_recurring_failure_blocks_unless_the_last_release_has_it(self):
        self.assertFalse(self.passes_the_gate("echo FAIL late; false"))
        pathlib.Path(KNOWN_FINDINGS).parent.mkdir()
        pathlib.Path(KNOWN_FINDINGS).write_text("a: *late\n")
        self.assertTrue(self.passes_the_gate("echo FAIL late; false"))
        self.assertFalse(self.passes_the_gate("echo FAIL late; echo FAIL new; false"))
        self.assertFalse(self.passes_the_gate("echo FAIL HARM: late; false"))

    def test_accuracy_is_added_up_and_blocks_nothing(self):
        steps = [Step(str(found), f"echo COUNT {found} of 5 rounds", Load.WAITS) for found in (1, 2)]
        self.last_line_of(*steps)
        self.assertTrue(Session().print_status(steps))
        self.assertIn("accuracy: 3 of 10 rounds", self.output.getvalue())

    def test_a_damaged_record_proves_nothing(self):
        step = Step("a", "true", Load.WAITS)
        self.last_line_of(step)
        for record in (FOLDER / "records").iterdir():
            record.write_text('[{"verdict": "pas')
        self.assertFalse(Session().has_passed(step))

    def saved_and_forgotten(self, *steps):
        """Leaves what another checkout of the same commit has."""
        pathlib.Path(SAVED_RESULTS).parent.mkdir()
        self.last_line_of(*steps)
        Session().save(list(steps))
        shutil.rmtree(FOLDER)

    def test_saved_results_hold_in_another_checkout_with_the_same_sources(self):
        steps = [Step("a", "true", Load.WAITS, reads=("*",)), Step("b", "false", Load.WAITS)]
        self.saved_and_forgotten(*steps)
        self.assertEqual([Session().has_passed(step) for step in steps], [True, False])
        pathlib.Path("source.cpp").write_text("2")
        self.assertFalse(Session().has_passed(steps[0]))

    def test_a_later_failure_outweighs_a_saved_result(self):
        step = Step("a", "mkdir build/ran", Load.WAITS)
        self.saved_and_forgotten(step)
        self.last_line_of(step)
        self.assertFalse(Session().has_passed(step))

    def test_damaged_saved_results_prove_nothing(self):
        step = Step("a", "true", Load.WAITS)
        self.saved_and_forgotten(step)
        for text in ("{", "[]", "null"):
            pathlib.Path(SAVED_RESULTS).write_text(text)
            self.assertFalse(Session().has_passed(step))

    def test_an_interrupted_run_stops_its_jobs_and_keeps_its_results(self):
        first = Step("a", "true", Load.COMPILES)
        second = Step("b", f"echo $$ >build/pid; kill {os.getpid()}; exec sleep 600", Load.COMPILES)
        self.assertEqual(self.last_line_of(first, second), "1 passed, 1 failed, 0 skipped")
        self.assertEqual([Session().has_passed(first), Session().has_passed(second)], [True, False])
        with self.assertRaises(ProcessLookupError):
            os.kill(int(pathlib.Path("build/pid").read_text()), 0)

    def test_an_interrupted_run_waits_until_its_servers_are_stopped(self):
        server = f"trap 'sleep 0.5; touch build/stopped; exit' TERM; kill {os.getpid()}; while :; do sleep 0.1; done"
        self.last_line_of(Step("a", f"({server}) && true", Load.WAITS))
        self.assertTrue(pathlib.Path("build/stopped").exists())


if __name__ == "__main__":
    result = unittest.main(exit=False).result
    wrong = len(result.failures) + len(result.errors)
    print(f"{result.testsRun - wrong} passed, {wrong} failed, {len(result.skipped)} skipped")
    sys.exit(wrong != 0)
