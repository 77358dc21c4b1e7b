"""Runs jobs at the same time: one that compiles, at a low priority, beside those that wait for servers."""

import dataclasses
import os
import pathlib
import signal
import subprocess
import time
from collections.abc import Iterator

from jobs import Job, Load, Step
from results import Result, Verdict, judge, not_run

# The shares of the machine that a job takes. With a third lab on two processors, the servers fail by themselves.
SHARES = {Load.WAITS: 1, Load.LAB: 2, Load.TWO_LABS: 4}
SHARES_OF_A_PROCESSOR = 2
TIME_LIMIT = 90 * 60  # seconds for one job
GRACE = 60  # seconds in which a job that is stopped must stop its servers
POLL = 0.1  # seconds


def fits(load: Load, running: list[Load], processors: int) -> bool:
    if load not in SHARES:
        return load not in running
    taken = sum(SHARES.get(one, 0) for one in running)
    return taken == 0 or taken + SHARES[load] <= SHARES_OF_A_PROCESSOR * processors


class Process:
    """A running job, in a process group of its own."""

    def __init__(self, job: Job, log: pathlib.Path) -> None:
        self.job, self.log = job, log
        self._begin = time.monotonic()
        self._stopped_at: float | None = None
        self._processor_seconds = 0.0
        priority = ["nice", "-n", "19"] if job.load is Load.COMPILES else []
        with log.open("wb") as output:
            self._child = subprocess.Popen([*priority, "bash", "-o", "pipefail", "-c", job.command],
                                           stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT, process_group=0)

    @property
    def seconds(self) -> float:
        return time.monotonic() - self._begin

    def stop(self) -> None:
        """Asks the job to end. A call after the grace time kills it."""
        if self._stopped_at is None:
            self._stopped_at = self.seconds
            self._signal(signal.SIGTERM)
        elif self.seconds > self._stopped_at + GRACE:
            self._signal(signal.SIGKILL)

    def result(self) -> Result | None:
        """Returns None while the job runs. A job that was stopped runs until its last process has ended."""
        if self._child.returncode is None:
            pid, status, usage = os.wait4(self._child.pid, os.WNOHANG)
            if not pid:
                return None
            self._child.returncode = os.waitstatus_to_exitcode(status)
            self._processor_seconds = usage.ru_utime + usage.ru_stime
        if self._stopped_at is None:
            may_skip = self.job.may_skip if isinstance(self.job, Step) else ()
            result = judge(self._child.returncode, self.log.read_text(encoding="utf-8", errors="replace"), may_skip)
        elif self.seconds < self._stopped_at + 2 * GRACE and self._signal(0):
            return None
        else:
            result = Result(Verdict.FAILED, failed=1, reasons=(f"it was stopped after {self._stopped_at:.0f} s",))
        return dataclasses.replace(result, seconds=round(self.seconds), processor_seconds=round(self._processor_seconds))

    def _signal(self, number: int) -> bool:
        """Returns whether the job still has a process."""
        try:
            os.killpg(self._child.pid, number)
        except ProcessLookupError:
            return False
        return True


class Schedule:
    """Starts each job as soon as it fits, and earlier jobs first. A need that is not among the jobs counts as met."""

    def __init__(self, jobs: list[Job], logs: pathlib.Path, processors: int) -> None:
        self.running: list[Process] = []
        self._waiting = list(jobs)
        self._verdicts: dict[Job, Verdict | None] = dict.fromkeys(jobs)
        self._logs, self._processors = logs, processors
        logs.mkdir(parents=True, exist_ok=True)

    @property
    def is_done(self) -> bool:
        return not self._waiting and not self.running

    def log_of(self, job: Job) -> pathlib.Path:
        return self._logs / (job.name.replace("/", ".").replace(" ", "-") + ".log")

    def advance(self) -> Iterator[tuple[Job, Result]]:
        """Starts what can start, waits a moment, and yields the jobs that have ended."""
        yield from self._start_jobs()
        time.sleep(POLL)
        for process in list(self.running):
            if result := process.result():
                self.running.remove(process)
                self._verdicts[process.job] = result.verdict
                yield process.job, result
            elif process.seconds > TIME_LIMIT:
                process.stop()

    def close(self) -> None:
        """Stops the running jobs, and waits for them."""
        while self.running:
            for process in self.running:
                process.stop()
            time.sleep(POLL)
            self.running = [process for process in self.running if not process.result()]

    def _start_jobs(self) -> Iterator[tuple[Job, Result]]:
        """Yields the jobs that can never start."""
        for job in list(self._waiting):
            unmet = [need for need in job.needs if self._verdicts.get(need, Verdict.PASSED) is not Verdict.PASSED]
            if ended := [need for need in unmet if self._verdicts[need]]:
                self._waiting.remove(job)
                self._verdicts[job] = Verdict.SKIPPED
                yield job, not_run(f"it needs {ended[0].name}, which has not passed")
            elif not unmet and fits(job.load, [process.job.load for process in self.running], self._processors):
                self._waiting.remove(job)
                self.running.append(Process(job, self.log_of(job)))
