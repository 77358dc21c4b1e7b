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

import parts
from inputs import KNOWN_FINDINGS, SAVED_RESULTS, is_repeated_for, matches
from jobs import Job, Load, Step
from options import Options
from results import Verdict, judge
from schedule import fits
from session import FOLDER, Session
from subjects import PRODUCTS, SUBJECTS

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


class RepeatedSteps(unittest.TestCase):
    """The real steps of the full test."""

    @classmethod
    def setUpClass(cls):
        with contextlib.chdir(ROOT):
            cls.steps = [step for part in parts.FULL for step in part(Options("asan", is_full=True))]
            ci = [step.name for part in parts.CI for step in part(Options("asan", is_full=False))]
        cls.ci = {*ci, "simulation/1-250", "one_host/test_story_41", "one_host/test_story_090"} & {step.name for step in cls.steps}

    def repeated_for(self, path):
        return {step.name for step in self.steps if is_repeated_for(step, path)}

    def named(self, *patterns):
        return {step.name for step in self.steps if matches(step.name, patterns)}

    def test_each_pattern_matches_something(self):
        self.assertEqual([pattern for pattern in SUBJECTS if not self.named(pattern)], [])
        self.assertEqual([pattern for pattern in PRODUCTS if not any(ROOT.glob(pattern))], [])

    def test_each_fix_repeats_ci(self):
        self.assertLess({"unit", "lint", "one_host/test_router"}, self.ci)
        for pattern in PRODUCTS:
            self.assertLessEqual(self.ci, self.repeated_for(pattern.replace("*", "fixed.cpp")), pattern)

    def test_a_fix_of_the_client_repeats_the_seeds_and_the_faults(self):
        self.assertLessEqual(self.named("simulation/*", "chaos/*", "leader_lock/*", "pods/*"), self.repeated_for("src/client/fixed.cpp"))

    def test_a_fix_of_the_console_or_of_doctor_repeats_only_their_labs(self):
        labs = self.named("browser/*", "day", "incidents/*", "systemd/*", "chaos/*", "leader_lock/*", "patronis/*")
        self.assertEqual(self.repeated_for("apps/console/pages/fixed.cpp") & labs, self.named("browser/*", "day"))
        self.assertEqual(self.repeated_for("src/diagnostics/doctor/fixed.cpp") & labs, self.named("incidents/*", "systemd/*"))

    def test_any_other_source_repeats_everything(self):
        for path in ("include/patroni/pool.hpp", "CMakeLists.txt", "apps/new/main.cpp", "VERSION"):
            self.assertEqual(self.repeated_for(path), self.named("*"), path)

    def test_the_linters_come_first(self):
        self.assertEqual({step.name for step in self.steps if step.is_lint}, {"lint", "tidy", "source/layers"})


class Checkout(unittest.TestCase):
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


class Runs(Checkout):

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

    def test_nothing_starts_before_the_lint_has_passed(self):
        lint = Step("lint", "sleep 0.3; test -f build/clean && touch build/linted", Load.COMPILES, is_lint=True)
        other = Step("a", "touch build/started; test -f build/linted", Load.WAITS)
        Session().run_missing([other, lint], can_install=True, processors=2)
        self.assertFalse(pathlib.Path("build/started").exists())
        pathlib.Path("build/clean").touch()
        Session().run_missing([other, lint], can_install=True, processors=2)
        self.assertTrue(Session().has_passed(other))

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


@unittest.skipUnless(shutil.which("git"), "needs git")
class Fixes(Checkout):
    """The step `day` is for the console, and not for the router."""

    CONSOLE, ROUTER = "apps/console/page.cpp", "apps/patroni-router/port.cpp"
    DAY = Step("day", "test ! -f build/broken || { cat build/broken; false; }", Load.WAITS)

    def setUp(self):
        super().setUp()
        pathlib.Path("build").mkdir()
        self.candidate = self.fix(self.CONSOLE)

    def change(self, path):
        pathlib.Path(path).parent.mkdir(parents=True, exist_ok=True)
        with open(path, "a", encoding="utf-8") as file:
            file.write("1")

    def fix(self, path):
        """Returns the new commit."""
        self.change(path)
        subprocess.run(["git", "add", "--all"], check=True)
        subprocess.run(["git", "-c", "user.name=a", "-c", "user.email=a@localhost", "-c", "commit.gpgsign=false", "commit", "--quiet", "-m", "a"], check=True)
        return subprocess.check_output(["git", "rev-parse", "--short=8", "HEAD"], text=True).strip()

    def fail_once(self, output="FAIL late"):
        pathlib.Path("build/broken").write_text(output)
        self.last_line_of(self.DAY)
        pathlib.Path("build/broken").unlink()

    def test_a_result_holds_after_a_fix_of_another_program(self):
        unit = Step("unit", "true", Load.WAITS)
        self.last_line_of(self.DAY, unit)
        self.fix(self.ROUTER)
        self.assertEqual([Session().has_passed(self.DAY), Session().has_passed(unit)], [True, False])
        self.fix(self.CONSOLE)
        self.assertFalse(Session().has_passed(self.DAY))

    def test_the_status_names_the_commit_of_each_step(self):
        steps = [Step("simulation/1-250", "true 1", Load.WAITS), Step("simulation/251-500", "true 2", Load.WAITS)]
        self.last_line_of(*steps)
        fixed = self.fix(self.ROUTER)
        Session().run_missing(steps, can_install=True, processors=2)
        self.assertTrue(Session().print_status(steps))
        self.assertIn(f"{fixed}, {self.candidate}\n    ran on   {self.candidate}: simulation/251-500\n", self.output.getvalue())

    def test_saved_results_keep_their_commit(self):
        self.last_line_of(self.DAY)
        pathlib.Path(SAVED_RESULTS).parent.mkdir()
        Session().save([self.DAY])
        shutil.rmtree(FOLDER)
        self.fix(self.ROUTER)
        self.assertTrue(Session().print_status([self.DAY]))
        self.assertIn(self.candidate, self.output.getvalue())

    def test_a_failed_step_is_repeated_after_any_fix(self):
        self.last_line_of(self.DAY)
        self.fix(self.ROUTER)
        self.fail_once()
        self.fix(self.ROUTER)
        self.assertFalse(Session().has_passed(self.DAY))

    def test_harm_blocks_until_the_step_has_passed_with_a_fix(self):
        self.fail_once("FAIL HARM: lost rows")
        self.last_line_of(self.DAY)
        self.fix(self.ROUTER)
        self.assertFalse(Session().has_passed(self.DAY))
        self.last_line_of(self.DAY)
        self.assertTrue(Session().has_passed(self.DAY))

    def test_a_run_with_uncommitted_changes_holds_only_for_them(self):
        self.change(self.ROUTER)
        self.last_line_of(self.DAY)
        self.assertTrue(Session().has_passed(self.DAY))
        self.fix(self.ROUTER)
        self.assertFalse(Session().has_passed(self.DAY))

    def test_the_full_test_refuses_uncommitted_changes(self):
        self.change(self.ROUTER)
        ended = subprocess.run([sys.executable, "-B", ROOT / "scripts/lib/suite/main.py", "--full", "--no-install", "day"], capture_output=True, text=True, check=False)
        self.assertIn("there are uncommitted changes", ended.stderr)
        self.assertEqual(ended.returncode, 2)

    def test_known_findings_need_no_commit(self):
        self.change(KNOWN_FINDINGS)
        self.last_line_of(self.DAY)
        self.fix(self.ROUTER)
        self.assertTrue(Session().has_passed(self.DAY))


if __name__ == "__main__":
    result = unittest.main(exit=False).result
    wrong = len(result.failures) + len(result.errors)
    for test, reason in result.skipped:
        print(f"SKIP    {test.id()}: {reason}")
    print(f"{result.testsRun - wrong - len(result.skipped)} passed, {wrong} failed, {len(result.skipped)} skipped")
    sys.exit(wrong != 0)
