"""One run of scripts/test, and the status of the results on record."""

import contextlib
import dataclasses
import pathlib
import re
import signal
import time
from collections.abc import Iterator

import gate
from inputs import SAVED_RESULTS, Sources
from jobs import Job, Load, Step, with_needs
from results import Records, Result, Verdict, not_run
from schedule import Process, Schedule

FOLDER = pathlib.Path("build/test-results")
PROGRESS = 30  # seconds without output until a line names the running jobs
SHOWN_LINES = 150  # from the end of the log of a job that has failed
SHOWN_REASONS = 10  # of one job


def duration(seconds: float) -> str:
    minutes, rest = divmod(round(seconds), 60)
    return f"{minutes}:{rest:02}"


def counts(results: list[Result]) -> str:
    return ", ".join([f"{sum(one.passed for one in results)} passed", f"{sum(one.failed for one in results)} failed",
                      f"{sum(one.skipped for one in results)} skipped"])


def commit_of(result: Result) -> str:
    return result.commit or "uncommitted"


def progress_of(process: Process) -> str:
    """Returns the name of a job, and for a build how far it is."""
    if process.job.load is Load.COMPILES and (done := re.findall(rb"(?m)^\[\d+/\d+\]", process.log.read_bytes())):
        return f"{process.job.name} {done[-1].decode()}"
    return process.job.name


@contextlib.contextmanager
def caught_signals() -> Iterator[list[signal.Signals]]:
    """Yields a list, to which each signal is added that would end the process. The jobs need time to stop their servers."""
    caught: list[signal.Signals] = []
    before = {one: signal.signal(one, lambda number, _frame: caught.append(signal.Signals(number)))
              for one in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)}
    try:
        yield caught
    finally:
        for one, handler in before.items():
            signal.signal(one, handler)


class Session:
    """Works in the current directory, which is the root of the checkout."""

    def __init__(self) -> None:
        self._sources = Sources(pathlib.Path.cwd())
        self._records = Records(FOLDER / "records", pathlib.Path(SAVED_RESULTS))
        self._results: dict[Job, Result] = {}
        self._is_interrupted = False
        self._printed_at = time.monotonic()

    def has_passed(self, step: Step) -> bool:
        return gate.allows_release(step, self._recorded(step))

    def print_status(self, steps: list[Step]) -> bool:
        """Returns whether every step has passed for these sources."""
        print(f"{'part':14}{'steps':>9}{'time':>8}{'processor':>11}  commit")
        for part in dict.fromkeys(step.part for step in steps):
            self._print_status_of(part, [step for step in steps if step.part == part])
        self.print_accuracy(steps)
        missing = [step for step in steps if not self.has_passed(step)]
        if missing:
            print(f"{len(missing)} of {len(steps)} steps have not passed for these sources. To run them: scripts/test --full")
        else:
            print(f"All {len(steps)} steps have passed for these sources.")
        return not missing

    def print_accuracy(self, steps: list[Step]) -> None:
        """Adds up the counts of the last run of each step."""
        counted = [results[-1].inaccuracies for results in map(self._recorded, steps) if results]
        for what in dict.fromkeys(what for one in counted for what in one):
            pairs = [one[what] for one in counted if what in one]
            print(f"accuracy: {sum(found for found, _ in pairs)} of {sum(total for _, total in pairs)} {what}")

    def run_missing(self, steps: list[Step], can_install: bool, processors: int) -> None:
        """Runs the steps that have not passed, but none after a failed lint. Then it plays each failure of a lab with faults again, alone."""
        def missing(is_replay: bool) -> list[Step]:
            return [step for step in steps if not self.has_passed(step) and gate.needs_quiet_machine(step, self._recorded(step)) == is_replay]

        lints = [step for step in steps if step.is_lint]
        self.run([step for step in lints if not self.has_passed(step)], can_install, processors)
        if self._is_interrupted:
            return
        if not all(map(self.has_passed, lints)):
            self._print("The other steps were not started, because a fix of the lint would repeat them.")
            return
        self.run(missing(is_replay=False), can_install, processors)
        for step in missing(is_replay=True):
            if not self._is_interrupted:
                self.run([step], can_install, processors)

    def save(self, steps: list[Step]) -> None:
        """Writes the results for these sources to a file that can be committed."""
        self._records.save({step.name: self._sources.subject_hash_for(step) for step in steps})

    def run(self, steps: list[Step], can_install: bool, processors: int) -> None:
        """Runs the steps, and the builds and installations that they need."""
        needs = [job for job in with_needs(list(steps)) if not isinstance(job, Step)]  # Another step runs only if it is chosen.
        if not can_install:
            needs = [job for job in needs if job.load is not Load.INSTALLS]
        schedule = Schedule([*needs, *steps], FOLDER / "logs", processors)
        with caught_signals() as signals, contextlib.closing(schedule):
            while not schedule.is_done and not signals:
                for job, result in schedule.advance():
                    self._note(job, result, schedule.log_of(job))
                if time.monotonic() > self._printed_at + PROGRESS:
                    self._print("running  " + ", ".join(map(progress_of, schedule.running)))
        if signals:
            self._is_interrupted = True
            self.note_failure("scripts/test", f"{signals[0].name} ended the run before all steps were done")

    def note_failure(self, name: str, reason: str) -> None:
        self._results[Job(name, "", Load.WAITS)] = Result(Verdict.FAILED, failed=1, reasons=(reason,))

    def print_summary(self) -> bool:
        """Returns whether nothing has failed."""
        print()
        for job, result in self._results.items():
            for reason in result.reasons[:SHOWN_REASONS]:
                print(f"{'FAIL' if result.failed else 'SKIP':8}{job.name}: {reason}")
        counted = [result for job, result in self._results.items() if isinstance(job, Step) or result.failed]
        print(counts(counted))
        return not any(result.failed for result in counted)

    def _recorded(self, step: Step) -> list[Result]:
        recorded = self._records.of(self._sources.subject_hash_for(step))
        return gate.results_that_count(step, recorded, self._sources.hash_for(step))

    def _note(self, job: Job, result: Result, log: pathlib.Path) -> None:
        if isinstance(job, Step):
            result = self._record(job, result)
        self._results[job] = result
        if result.failed:
            self._print(f"\n== {job.name}: {job.command}")
            self._print("\n".join(log.read_text(encoding="utf-8", errors="replace").splitlines()[-SHOWN_LINES:]))
            self._print(f"== The whole output is in {log}\n")
        details = counts([result]) if isinstance(job, Step) else ""
        self._print(f"{result.verdict:9}{job.name:56}{duration(result.seconds):>6}  {details}".rstrip())

    def _record(self, step: Step, result: Result) -> Result:
        """Returns the result that counts. After a change of the inputs, it is unknown which of them the step has tested."""
        inputs, now = self._sources.hash_for(step), Sources(pathlib.Path.cwd())
        if now.hash_for(step) == inputs and now.times_for(step) == self._sources.times_for(step):
            self._records.add(self._sources.subject_hash_for(step), dataclasses.replace(result, sources=inputs, commit=self._sources.commit))
        elif result.verdict is Verdict.PASSED:
            return not_run("its files changed during the run, so its result is not recorded")
        return result

    def _print(self, text: str) -> None:
        print(text, flush=True)
        self._printed_at = time.monotonic()

    def _print_status_of(self, part: str, steps: list[Step]) -> None:
        recorded = {step: self._recorded(step) for step in steps}
        last = [results[-1] for results in recorded.values() if results]
        passed = sum(map(self.has_passed, steps))
        seconds, processor_seconds = sum(one.seconds for one in last), sum(one.processor_seconds for one in last)
        commits = list(dict.fromkeys(map(commit_of, last)))
        print(f"{part:14}{f'{passed} of {len(steps)}':>9}{duration(seconds):>8}{duration(processor_seconds):>11}  {', '.join(commits)}".rstrip())
        for step, results in recorded.items():
            if results and len(commits) > 1 and results[-1].commit != self._sources.commit:
                print(f"    ran on   {commit_of(results[-1])}: {step.name}")
            failures = [result for result in results if result.verdict is Verdict.FAILED]
            if not results:
                if last:  # Otherwise the whole part is missing, and its line says so.
                    print(f"    not run  {step.name}")
            elif results[-1].verdict is not Verdict.PASSED:
                print(f"    {results[-1].verdict:9}{step.name}: {results[-1].reasons[0]}")
            elif failures:
                print(f"    passed   {step.name}, but {len(failures)} of its {len(results)} runs failed: {failures[0].reasons[0]}")
