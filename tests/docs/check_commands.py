#!/usr/bin/env python3
"""Checks that docs/reference/commands.md is up to date, and has every command and option of patctl's tables."""

import pathlib
import re
import subprocess
import sys

from documents import ROOT, Report, patctl, read, section

report = Report("check_commands")
programs = pathlib.Path(patctl("--version").args[0]).parent
done = subprocess.run([sys.executable, ROOT / "scripts/generate/commands", "--check", programs], capture_output=True, text=True, check=False)
if done.returncode:
    report.errors.append(done.stderr.strip())

in_table = set(re.findall(r'\{"[a-z0-9-]+",\s+"(--[a-z0-9-]+)', read("apps/patctl/options/option_rows.cpp")))
if "--dry-run" not in in_table:
    report.errors.append("the rows of option_rows.cpp were not recognized")
page = read("docs/reference/commands.md")
on_page = set(re.findall(r"^ +(?:-\w, )?(--[a-z0-9-]+)", page, re.MULTILINE))
report.same("option", in_table, on_page & in_table)

# A command that is in no group is missing from the overview, and so from the page.
sources = "".join(path.read_text(encoding="utf-8") for path in (ROOT / "apps").rglob("*.cpp"))
commands = set(re.findall(r'CommandRow(?: k_\w+)?\{\s*"([a-z -]+)"', sources))
if not {"status", "serve"} <= commands:
    report.errors.append("the rows of the commands were not recognized")
headings = set(re.findall(r"^## `([a-z -]+)`$", page, re.MULTILINE))
report.same("command", commands, headings & commands)
for command in sorted(commands & headings):
    for part in ("examples", "exit codes"):
        if part not in section(page, f"`{command}`").lower():
            report.errors.append(f"the section of `{command}` has no {part}")
report.end()
