#!/usr/bin/env python3
"""Checks that docs/operations/doctor.md explains each kind of finding of `patctl doctor`."""

import re
import sys

from documents import ROOT, Report, read, section

found = {"certificate_expires"}  # a problem of `status`
found |= set(re.findall(r'k_quorum_lost = "([a-z_]+)"', read("src/diagnostics/doctor/doctor.hpp")))
for path in sorted(ROOT.glob("src/diagnostics/doctor/*.cpp")):
    text = path.read_text(encoding="utf-8")
    found |= set(re.findall(r'\bKnownError\{\s*"([a-z_]+)"', text))
    for expression in re.findall(r"\.kind = ([^,]+),", text):
        found |= set(re.findall(r'"([a-z_]+)"', expression))
    found |= set(re.findall(r'stopped_server\(\s*host, "([a-z_]+)"', text))
if len(found) < 20:
    sys.exit("check_findings: too few kinds found in src/diagnostics/doctor. Adapt the patterns to the code")

document = section(read("docs/operations/doctor.md"), "Causes")
explained = {kind for line in document.splitlines() if line.startswith("| `") for kind in re.findall(r"`([a-z_]+)`", line.split("|")[1])}
report = Report("check_findings")
report.same("finding", found, explained)
report.end()
