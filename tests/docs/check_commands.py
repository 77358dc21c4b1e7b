#!/usr/bin/env python3
"""Checks that docs/reference/commands.md is up to date, and has every option of patctl's table."""

import pathlib
import re
import subprocess
import sys

from documents import ROOT, Report, patctl, read

report = Report("check_commands")
programs = pathlib.Path(patctl("--version").args[0]).parent
done = subprocess.run([sys.executable, ROOT / "scripts/generate/commands", "--check", programs], capture_output=True, text=True, check=False)
if done.returncode:
    report.errors.append(done.stderr.strip())

in_table = set(re.findall(r'\{"[a-z0-9-]+",\s+"(--[a-z0-9-]+)', read("apps/patctl/options/option_rows.cpp")))
if "--dry-run" not in in_table:
    report.errors.append("the rows of option_rows.cpp were not recognized")
on_page = set(re.findall(r"^ +(?:-\w, )?(--[a-z0-9-]+)", read("docs/reference/commands.md"), re.MULTILINE))
report.same("option", in_table, on_page & in_table)
report.end()
