#!/usr/bin/env python3
"""Checks that docs/reference/rest-api.md and docs/openapi.json are up to date. capability_table must be next to $PATCTL."""

import json
import os
import pathlib
import re
import subprocess
import sys

from documents import ROOT, SKIP, Report, read

report = Report("check_rest_api")
document = json.loads(read("docs/openapi.json"))
ids = [operation["operationId"] for item in document["paths"].values() for operation in item.values()]
for name in sorted({name for name in ids if ids.count(name) > 1}):
    report.errors.append(f"openapi.json: operationId {name} is not unique")
for reference in set(re.findall(r'"#/([^"]+)"', read("docs/openapi.json"))):
    found = document
    for part in reference.split("/"):
        found = found.get(part, {})
    if not found:
        report.errors.append(f"openapi.json: #/{reference} has no target")

program = pathlib.Path(os.environ.get("PATCTL", "patctl")).parent / "capability_table"
if not program.exists():
    if report.errors:
        report.end()
    print("skipped: no capability_table next to $PATCTL")
    sys.exit(SKIP)
done = subprocess.run([ROOT / "scripts/generate/rest_api", "--check", program], capture_output=True, text=True, check=False)
if done.returncode:
    report.errors.append((done.stdout + done.stderr).strip())
report.end()
