#!/usr/bin/env python3
"""Checks that every relative link has an existing target."""

import re

from documents import ROOT, Report, markdown_files

LINK = re.compile(r"\[[^\]]*\]\(([^)\s]+)\)")
CODE = re.compile(r"```.*?```|^    .*?$", re.DOTALL | re.MULTILINE)


def anchors(path):
    """Returns GitHub's anchors for the headings of a document."""
    found = set()
    for title in re.findall(r"^#+ (.*)$", CODE.sub("", path.read_text(encoding="utf-8")), re.MULTILINE):
        found.add(re.sub(r"[^\w\- ]", "", title.lower()).replace(" ", "-"))
    return found


report = Report("check_links")
for document in markdown_files():
    for target in LINK.findall(CODE.sub("", document.read_text(encoding="utf-8"))):
        name, _, anchor = target.partition("#")
        if "://" in target or target.startswith("mailto:"):
            continue
        path = (document.parent / name) if name else document
        if not path.exists():
            report.errors.append(f"{document.relative_to(ROOT)}: no file {target}")
        elif anchor and anchor not in anchors(path):
            report.errors.append(f"{document.relative_to(ROOT)}: no heading {target}")
report.end()
