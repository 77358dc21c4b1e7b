#!/usr/bin/env python3
"""Checks that every relative link has a target, as has each docs/NAME.md in a source, a message or a script.

    check_links.py [DIRECTORY]

With DIRECTORY, it checks the installed manual there, which must have all these targets too.
"""

import functools
import os
import pathlib
import re
import sys

from documents import ROOT, Report, markdown_files

LINK = re.compile(r"\[[^\]]*\]\(([^)\s]+)\)")
CODE = re.compile(r"```.*?```|^    .*?$", re.DOTALL | re.MULTILINE)
# Not the end of a URL or of another path, and not git's COMMIT:PATH.
REFERENCE = re.compile(r"(?:(?<![\w/:-])|(?<=\\n)|(?<=\.\./))docs/[a-z0-9_/-]+(?:README)?\.md(?:#[\w-]+)?")
SOURCE_DIRECTORIES = ("apps", "bench", "bindings", "cmake", "conformance", "docs", "examples", "include", "scripts", "simulator", "src", "tests")
IGNORED_DIRECTORIES = {"build", "__pycache__", "node_modules"}


@functools.cache
def anchors(path: pathlib.Path) -> set[str]:
    """Returns GitHub's anchors for the headings of a document."""
    found = set()
    for title in re.findall(r"^#+ (.*)$", CODE.sub("", path.read_text(encoding="utf-8")), re.MULTILINE):
        found.add(re.sub(r"[^\w\- ]", "", title.lower()).replace(" ", "-"))
    return found


def source_files() -> list[pathlib.Path]:
    files = [path for path in ROOT.iterdir() if path.is_file()]
    for top in SOURCE_DIRECTORIES:
        for parent, directories, names in os.walk(ROOT / top):
            directories[:] = [name for name in directories if name not in IGNORED_DIRECTORIES and not name.startswith(".")]
            files += [pathlib.Path(parent, name) for name in names]
    return sorted(path for path in files if path.is_file())


def check(place: str, target: str, path: pathlib.Path) -> None:
    anchor = target.partition("#")[2]
    if not path.exists() or not path.resolve().is_relative_to(manual):
        report.errors.append(f"{place}: no file {target}")
    elif anchor and anchor not in anchors(path):
        report.errors.append(f"{place}: no heading {target}")


report = Report("check_links")
if len(sys.argv) > 1:
    manual = pathlib.Path(sys.argv[1]).resolve()
    documents = sorted(manual.rglob("*.md"))
else:
    manual, documents = ROOT, markdown_files()

for document in documents:
    for target in LINK.findall(CODE.sub("", document.read_text(encoding="utf-8"))):
        if "://" not in target and not target.startswith("mailto:"):
            name = target.partition("#")[0]
            check(str(document.relative_to(manual)), target, document.parent / name if name else document)

for source in source_files():
    text = source.read_text(encoding="utf-8", errors="replace")
    if "docs/" not in text:
        continue
    if source.suffix == ".md":
        text = LINK.sub(lambda link: "\n" * link[0].count("\n"), text)  # checked above
    for number, line in enumerate(text.split("\n"), start=1):
        for target in REFERENCE.findall(line):
            check(f"{source.relative_to(ROOT)}:{number}", target, manual / target.partition("#")[0])
report.end()
