#!/usr/bin/env python3
"""Times each main feature through C++, patctl, Python and Go, beside its peer:  bench/compare.py [--build DIRECTORY] [WORD...]

Prints one Markdown table, with the worst ratio first. Fails if a result is wrong, or if a target is missed. bench/README.md has the method.
Needs Go, bench/install-dependencies and scripts/lab-install --consul.
"""

import argparse
import os
import pathlib
import sys
import time

sys.dont_write_bytecode = True
from features import check_rows, read_rows, real_rows
from features.inputs import Lab
from features.programs import PYTHON_DIRECTORY
from features.sides import WrongResult
from features.table import Result, Row, failure, measure, table
from measuring import ROOT, build, build_step, fail, use_separate_core


def build_programs(directory: pathlib.Path) -> None:
    build(directory, "bench_compare")
    for name in ("calls_go", "pool_pgx"):
        build_step("go", "build", "-C", f"bench/{name}", "-buildvcs=false", "-o", directory / f"bin/bench_{name}")
    build_step("scripts/lib/python_tools", PYTHON_DIRECTORY, "bindings/python/tests/requirements.txt")


def try_to_measure(row: Row, rounds: int) -> Result:
    try:
        result = measure(row, rounds)
    except WrongResult as error:
        print(error, file=sys.stderr)
        result = failure(row)
    print(result.line, file=sys.stderr)
    return result


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--build", metavar="DIRECTORY", type=pathlib.Path, default=ROOT / "build/bench", help="build directory (default: build/bench)")
    parser.add_argument("--rounds", type=int, default=5, help="the most rounds for a row without a target (default: 5)")
    parser.add_argument("--skip", metavar="WORD", action="append", default=[], help="leave out the rows with this word, such as: real")
    parser.add_argument("words", nargs="*", metavar="WORD", help="only the rows with all of these words, such as: status TLS")
    options = parser.parse_args()

    def is_selected(row: Row) -> bool:
        text = str(row).lower()
        return all(word.lower() in text for word in options.words) and not any(word.lower() in text for word in options.skip)

    directory = options.build.resolve()
    with Lab(directory) as lab:
        # The real cluster is last, because its members keep working.
        rows = [row for part in (read_rows, check_rows, real_rows) for row in part.rows(lab) if is_selected(row)]
        if not rows:
            fail("no row has these words")
        build_programs(directory)
        use_separate_core()
        begin, load = time.monotonic(), os.getloadavg()[0]
        results = [try_to_measure(row, options.rounds) for row in rows]
    print(table(results))
    print(f"\n{os.cpu_count()} cores, load {load:.1f} before and {os.getloadavg()[0]:.1f} after; {time.monotonic() - begin:.0f} s")
    return 0 if all(result.is_acceptable for result in results) else 1


if __name__ == "__main__":
    sys.exit(main())
