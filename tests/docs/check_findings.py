#!/usr/bin/env python3
"""Checks that docs/schema/doctor-1.json explains each kind of finding of `patctl doctor`."""

import json
import re
import sys

from documents import ROOT, Report, read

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

groups = json.loads(read("docs/schema/doctor-1.json"))["$defs"]["finding_kinds"]["anyOf"]
entries = [entry for group in groups for entry in group["anyOf"] if entry["description"]]
explained = {kind for entry in entries for kind in entry.get("enum") or [entry["const"]]}
report = Report("check_findings")
report.same("finding", found, explained)
report.end()
