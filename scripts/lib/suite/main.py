"""Runs the tests. Without a part it runs the default ones, which take less than ten minutes.

`ci` stands for the parts of CI, with --sanitize. A name such as incidents/dcs_down selects one step of a part.
Missing packages and servers are installed first. The logs are in build/test-results/logs. The last line is:
    N passed, N failed, N skipped
"""

import argparse
import os
import pathlib
import subprocess
import sys

import parts
from inputs import SAVED_RESULTS, has_uncommitted_changes
from jobs import Step
from options import Options
from session import Session

NO_WAY_TO_INSTALL = 3  # exit code of scripts/install-dependencies
PARTS = {part.__name__: part for part in [*parts.CI, *parts.FULL]}


def help_for_parts() -> str:
    groups = {"default parts": parts.DEFAULT,
              "further parts of CI": [part for part in parts.CI if part not in parts.DEFAULT],
              "only with --full, or by name": [part for part in parts.FULL if part not in parts.CI]}
    lines = []
    for title, group in groups.items():
        lines += [f"{title}:", *(f"  {part.__name__:15}{part.__doc__}" for part in group), ""]
    return "\n".join(lines)


def argument_parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser("scripts/test", description=__doc__, epilog=help_for_parts(), formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--full", action="store_true", help="run what a release needs on the current commit, except the steps whose results still count")
    parser.add_argument("--status", action="store_true", help="list what --full would run, and exit with 1 if anything is missing")
    parser.add_argument("--save", action="store_true", help=f"write the results of --full to {SAVED_RESULTS}, so that another checkout can continue")
    parser.add_argument("--sanitize", action="store_true", help="test the build with the address and undefined behaviour sanitizers")
    parser.add_argument("--no-install", action="store_true", help="install nothing. A test without its servers is skipped")
    parser.add_argument("names", nargs="*", metavar="PART", help="run only these parts or steps")
    return parser


def steps_named(name: str, options: Options) -> list[Step]:
    """Returns no step for an unknown name."""
    if name == "ci":
        return [step for part in parts.CI for step in part(options)]
    if name in PARTS:
        return PARTS[name](options)
    part = PARTS.get(name.partition("/")[0])
    return [step for step in part(options) if step.name == name] if part else []


def install_further_packages(names: list[str], sanitizes: bool) -> bool:
    """scripts/test has installed what the default parts need. On a system without these packages, each step reports what it lacks."""
    further_parts = {name.partition("/")[0] for name in names} - {part.__name__ for part in parts.DEFAULT}
    if not further_parts and not sanitizes:
        return True
    ended = subprocess.run(["scripts/install-dependencies", "full", "docs"], stdin=subprocess.DEVNULL, check=False)
    return ended.returncode in (0, NO_WAY_TO_INSTALL)


def main() -> int:
    parser = argument_parser()
    arguments = parser.parse_intermixed_args()
    if arguments.save and (arguments.names or arguments.full):
        parser.error("--save runs nothing, and writes the results of all parts. Use it alone")
    only_reports = arguments.status or arguments.save
    is_full = arguments.full or only_reports
    names = arguments.names or [part.__name__ for part in (parts.FULL if is_full else parts.DEFAULT)]
    sanitizes = is_full or arguments.sanitize or "ci" in names
    options = Options("asan" if sanitizes else "dev", is_full)
    if unknown := [name for name in names if name != "ci" and name.partition("/")[0] not in PARTS]:
        parser.error(f"{unknown[0]} is not a part. scripts/test --help lists them")

    if arguments.full and not only_reports and has_uncommitted_changes(pathlib.Path.cwd()):
        parser.error("--full tests a commit, but there are uncommitted changes. Commit or remove them")

    session = Session()
    can_install = not arguments.no_install and not only_reports
    if can_install and not install_further_packages(names, sanitizes):
        session.note_failure("packages", "scripts/install-dependencies failed")
        session.print_summary()
        return 1
    steps: list[Step] = []
    for name in names:
        found = steps_named(name, options)
        if not found:
            parser.error(f"{name} is not a step")
        steps += [step for step in found if step not in steps]

    if arguments.save:
        session.save(steps)
        session.print_status(steps)
        return 0
    if arguments.status:
        return 0 if session.print_status(steps) else 1
    processors = int(os.environ["CMAKE_BUILD_PARALLEL_LEVEL"])
    if not arguments.full:
        session.run(steps, can_install, processors)
        return 0 if session.print_summary() else 1
    session.run_missing(steps, can_install, processors)
    is_complete = Session().print_status(steps)  # The sources may have changed during the run.
    session.print_summary()
    return 0 if is_complete else 1


if __name__ == "__main__":
    sys.exit(main())
