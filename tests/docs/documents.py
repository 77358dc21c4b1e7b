"""Functions for the checks: enumerators of a header, tables of a document, and the program under test."""

import os
import pathlib
import re
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
SKIP = 77  # CTest's SKIP_RETURN_CODE


def read(path):
    return (ROOT / path).read_text(encoding="utf-8")


def markdown_files():
    """Returns the pages of the project, without those of build directories."""
    folders = ("bench", "bindings", "conformance", "docs", "src", "tests")
    pages = [path for folder in folders for path in (ROOT / folder).rglob("*.md") if "build" not in path.relative_to(ROOT).parts]
    return sorted([*ROOT.glob("*.md"), *pages])


def enumerators(header, name):
    """Returns the enumerators of `enum class NAME` in a header of include/patroni/."""
    text = re.sub(r"//[^\n]*", "", read(f"include/patroni/{header}"))
    body = re.search(rf"enum class {name}\s*\{{(.*?)\}}", text, re.DOTALL)
    if not body:
        sys.exit(f"no enum class {name} in {header}")
    return [part.split("=")[0].strip() for part in body[1].split(",") if part.strip()]


def section(document, title):
    """Returns the text below a heading, up to the next heading of the same or a higher level."""
    match = re.search(rf"^(#+) {re.escape(title)}\s*$", document, re.MULTILINE)
    if not match:
        sys.exit(f"no section '{title}'")
    rest = document[match.end():]
    end = re.search(rf"^#{{1,{len(match[1])}}} ", rest, re.MULTILINE)
    return rest[:end.start()] if end else rest


def rows(text):
    """Returns {name: other cells} of each table row that starts with a name in backticks."""
    found = {}
    for line in text.splitlines():
        cells = [cell.strip() for cell in line.strip().strip("|").split("|")]
        name = re.fullmatch(r"`([a-z0-9_-]+(?: [a-z]+)?)`", cells[0])
        if line.startswith("|") and name:
            if name[1] in found:
                sys.exit(f"`{name[1]}` has two rows")
            found[name[1]] = cells[1:]
    return found


class Report:
    """Collects errors. `end` prints them and exits."""

    def __init__(self, name):
        self.name = name
        self.errors = []

    def same(self, what, code, document):
        """Checks that both have the same names."""
        for name in sorted(set(code) - set(document)):
            self.errors.append(f"{what} `{name}` is in the code, but not documented")
        for name in sorted(set(document) - set(code)):
            self.errors.append(f"{what} `{name}` is documented, but not in the code")

    def filled(self, what, table):
        """Checks that no row of a table has an empty cell."""
        for name, cells in table.items():
            if not cells or not all(cells):
                self.errors.append(f"{what} `{name}` has an empty cell")

    def end(self):
        for line in self.errors:
            print(f"{self.name}: {line}")
        print(f"{self.name}: {'FAILED' if self.errors else 'ok'}")
        sys.exit(1 if self.errors else 0)


def patctl(*arguments):
    """Runs $PATCTL without the configuration of the user. Skips the check if the variable is not set."""
    program = os.environ.get("PATCTL")
    if not program:
        print("skipped: $PATCTL is not set")
        sys.exit(SKIP)
    clean = {"PATH": os.environ.get("PATH", ""), "HOME": "/nonexistent", "XDG_CONFIG_HOME": "/nonexistent"}
    clean |= {name: os.environ[name] for name in ("ASAN_OPTIONS", "UBSAN_OPTIONS", "TSAN_OPTIONS") if name in os.environ}
    return subprocess.run([program, *arguments], env=clean, capture_output=True, text=True, timeout=30, check=False)
