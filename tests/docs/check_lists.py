#!/usr/bin/env python3
"""Checks that the schemas describe exactly the kinds in the code, and that the pages of scripts/generate/lists are up to date."""

import json
import os
import pathlib
import re
import subprocess
import sys

from documents import ROOT, Report, enumerators, patctl, read, rows, section

STATUS = ["src/client/report/**/*.cpp", "src/client/observe/*.cpp", "src/client/discovery/*.cpp", "src/client/status/seed_members.cpp",
          "src/client/status/status_round.cpp", "src/client/sql_check/evidence.cpp", "src/client/codec/cluster*.cpp",
          "src/client/entry_points/partner_check.cpp"]
KIND = r'(?:"|problem_kind::)([a-z0-9_]+)"?\s*,'
REASON = r"\badd_reason\(\s*" + KIND
PROBLEM = r"\b(?:(?:push_back|emplace_back|insert)\(\s*(?:[\w.>-]+begin\(\),\s*)?\{?|add_problem\(\s*cluster,|return (?:ClusterProblem)?\{\s*\{?)\s*" + KIND
# A Problem that the patterns above do not find: it is a variable, or its kind is not a literal.
HIDDEN = r'\b(?:Cluster)?Problem\b *\w* *\{ *["{].*|\.kind = ".*'

report = Report("check_lists")


def in_code(globs, *patterns):
    texts = [path.read_text(encoding="utf-8") for glob in globs for path in ROOT.glob(glob)]
    return {match for text in texts for pattern in patterns for match in re.findall(pattern, text)}


def kinds_of(node):
    if "anyOf" in node:
        return {kind for inner in node["anyOf"] for kind in kinds_of(inner)}
    return set(node.get("enum") or [node["const"]])


def in_schema(name, definition):
    return kinds_of(json.loads(read(f"docs/schema/{name}.json"))["$defs"][definition])


def check_problems():
    of_clusters = in_schema("status-1", "problem_kinds")
    report.same("problem", in_code(STATUS, REASON, PROBLEM), of_clusters | in_schema("status-1", "source_problem_kinds"))
    report.same("constant", in_code(["include/patroni/types/problem_kind.hpp"], r'(\w+) = "\1";'), of_clusters)
    for line in in_code(STATUS, HIDDEN):
        report.errors.append(f"this check cannot find the kind in `{line}`. Use its constant in push_back")

    only_events = {"change", "work", "login_failed", "console_unseen", "leader", "leader_change", "outage", "vanished"}
    of_console = in_code(["apps/console/text/kinds.hpp", "apps/console/fleet/alerts.hpp", "src/client/report/without_keys.hpp"], r'k_(\w+) = "\1"')
    of_console |= in_code(["apps/console/fleet/fleet_monitor.cpp"], r'push_back\(\{"(\w+)",')
    report.same("problem of the console", of_console - only_events, in_schema("fleet-2", "console_problem_kinds"))


def check_findings():
    doctor = ["src/diagnostics/doctor/*.[ch]pp"]
    found = in_code(doctor, r'k_quorum_lost = "(\w+)"', r'\bKnownError\{\s*"(\w+)"', r'stopped_server\(\s*host, "(\w+)"')
    for expression in in_code(doctor, r"\.kind = ([^,]+),"):
        found |= set(re.findall(r'"([a-z_]+)"', expression))
    found.add("certificate_expires")  # It is the constant of a problem.
    report.same("finding", found, in_schema("doctor-1", "finding_kinds"))


def check_written_tables():
    status, errors = read("docs/reference/status.md"), read("docs/reference/errors.md")
    for header, name, text in (("status.hpp", "Verdict", section(status, "What does the verdict mean?")),
                               ("types/member_status.hpp", "Role", section(status, "What do the roles mean?")),
                               ("error.hpp", "Delivery", section(errors, "Can I repeat a failed request?"))):
        report.same(name, enumerators(header, name), rows(text))
        report.filled(name, rows(text))


check_problems()
check_findings()
check_written_tables()
report.same("error kind", enumerators("error.hpp", "ErrorKind"), in_schema("status-1", "error_kinds"))
causes = in_code(["src/diagnostics/postmortem/*.cpp", "include/patroni/postmortem.hpp"], r'\{Cause::\w+,\s*"(\w+)"', r'\bcause = "(\w+)"')
report.same("cause", causes, in_schema("postmortem-1", "causes"))

programs = [pathlib.Path(os.environ["PATCTL"]).parent] if os.environ.get("PATCTL") else []
done = subprocess.run([sys.executable, ROOT / "scripts/generate/lists", "--check", *programs], capture_output=True, text=True, check=False)
if done.returncode:
    report.errors.append(done.stderr.strip())
if not report.errors:
    patctl("--version")  # Without the program, metrics.md was not checked, and this reports a skip.
report.end()
