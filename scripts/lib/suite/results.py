"""The result of a job, judged by its exit code and its output, and the results on record."""

import dataclasses
import enum
import json
import pathlib
import re
from typing import Any

from inputs import matches

COUNTS = re.compile(r"^(\d+) passed, (\d+) failed, (\d+) skipped$", re.MULTILINE)
# A skipped test in the output of our own scripts, of pytest -rs, and of go test -v.
SKIPPED_TEST = re.compile(r"^(?:SKIP +|SKIPPED \[\d+\] | *--- SKIP: )(.*)$", re.MULTILINE)
# A count of inaccurate results, which fails no test: "COUNT   1 of 5 rounds with a wrong forecast".
INACCURACY = re.compile(r"^COUNT +(\d+) of (\d+) (.*)$", re.MULTILINE)
# tests/servers prints its results below this line. Above it are outputs of the programs under test, which can also begin with FAIL.
RESULTS_HEADING = re.compile(r"^=+ results =+$", re.MULTILINE)
HARM = "HARM: "  # marks a failure that neither a second run nor an earlier release excuses


class Verdict(enum.StrEnum):
    PASSED = "passed"
    FAILED = "failed"
    SKIPPED = "skipped"  # Nothing failed, but not everything ran.


@dataclasses.dataclass(frozen=True)
class Result:
    verdict: Verdict
    seconds: int = 0
    processor_seconds: int = 0
    passed: int = 0
    failed: int = 0
    skipped: int = 0
    reasons: tuple[str, ...] = ()  # why it has not passed
    inaccuracies: dict[str, list[int]] = dataclasses.field(default_factory=dict)  # {what: [found, of how many]}
    sources: str = ""  # the hash of all files on which the step depends
    commit: str = ""  # on which the step ran; empty with uncommitted changes, and in a source archive

    @property
    def has_harm(self) -> bool:
        return any(HARM in reason for reason in self.reasons)


def not_run(reason: str) -> Result:
    return Result(Verdict.SKIPPED, skipped=1, reasons=(reason,))


def judge(code: int, output: str, may_skip: tuple[str, ...] = ()) -> Result:
    """A command is one test, unless its output has a line "N passed, N failed, N skipped". The last such line counts."""
    output = RESULTS_HEADING.split(output)[-1]
    passed, failed, skipped = int(code == 0), 0, 0
    if counts := COUNTS.findall(output):
        passed, failed, skipped = map(int, counts[-1])
    skips = SKIPPED_TEST.findall(output)
    unexpected = [skip for skip in skips if not matches(skip, may_skip)]
    if skipped > len(skips):
        unexpected.append(f"{skipped - len(skips)} tests, which the output does not name")
    inaccuracies = {what: [int(found), int(total)] for found, total, what in INACCURACY.findall(output)}
    result = Result(Verdict.PASSED, passed=passed, failed=failed, skipped=max(skipped, len(skips)), inaccuracies=inaccuracies)

    if failed or code != 0:
        failures = re.findall(r"^FAIL +(.*)$", output, re.MULTILINE)
        return dataclasses.replace(result, verdict=Verdict.FAILED, failed=max(failed, 1), reasons=tuple(failures or [f"exit code {code}"]))
    if unexpected:
        return dataclasses.replace(result, verdict=Verdict.SKIPPED, reasons=tuple(unexpected))
    if not passed:
        return dataclasses.replace(result, verdict=Verdict.FAILED, failed=1, reasons=("no test ran",))
    return result


def read_json(path: pathlib.Path) -> Any:
    """Returns None for a file that is missing or damaged."""
    try:
        return json.loads(path.read_text(encoding="utf-8"))
    except (FileNotFoundError, ValueError):
        return None


class Records:
    """All results of each step, in a file that is named after the hash of its subjects (inputs.py).

    A step without such a file has the results that another checkout has saved for the same hash.
    """

    def __init__(self, folder: pathlib.Path, saved: pathlib.Path) -> None:
        self._folder, self._saved = folder, saved

    def of(self, inputs: str) -> list[Result]:
        """Returns the results in order. A damaged file proves nothing, so it has none."""
        try:
            stored = read_json(self._file(inputs)) if self._file(inputs).exists() else read_json(self._saved)[inputs]["results"]
            return [Result(**one | {"verdict": Verdict(one["verdict"]), "reasons": tuple(one["reasons"])}) for one in stored]
        except (ValueError, TypeError, KeyError):
            return []

    def add(self, inputs: str, result: Result) -> None:
        self._folder.mkdir(parents=True, exist_ok=True)
        draft = self._file(inputs).with_suffix(".new")
        draft.write_text(json.dumps([dataclasses.asdict(one) for one in [*self.of(inputs), result]], indent=1), encoding="utf-8")
        draft.replace(self._file(inputs))

    def save(self, inputs_by_step: dict[str, str]) -> None:
        """Replaces the saved results with those of these steps, one step on each line. Failures are saved too."""
        lines = []
        for name, inputs in inputs_by_step.items():
            if results := self.of(inputs):
                entry = {"step": name, "results": [dataclasses.asdict(one) for one in results]}
                lines.append(f'"{inputs}": {json.dumps(entry)}')
        self._saved.write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")

    def _file(self, inputs: str) -> pathlib.Path:
        return self._folder / f"{inputs}.json"
