#!/usr/bin/env python3
"""Checks the width of the manual's prose, and that its index lists every page."""

import re

from documents import ROOT, Report, read

MOST_COLUMNS = 100
NOT_PROSE = re.compile(r" {4}|\s*\||\s*(?:[-\d.]+ )?\S*!?\[[^\]]*\]\S+$")  # code, tables, and one long link

report = Report("check_form")
manual = ROOT / "docs"
pages = sorted([*manual.glob("*.md"), *manual.glob("*/*.md")])  # without the records of decisions

index = read("docs/README.md")
for name in (page.relative_to(manual).as_posix() for page in pages):
    if name != "README.md" and f"]({name})" not in index:
        report.errors.append(f"docs/README.md does not list {name}")

for page in [*ROOT.glob("*.md"), *manual.rglob("*.md")]:
    is_code = False
    for number, line in enumerate(read(page).splitlines(), start=1):
        is_code ^= line.startswith("```")
        if len(line) > MOST_COLUMNS and not is_code and not NOT_PROSE.match(line):
            report.errors.append(f"{page.relative_to(ROOT)}:{number}: wrap this line at {MOST_COLUMNS} columns")
report.end()
