#!/usr/bin/env python3
"""Checks that docs/reference/status.md has exactly the verdicts, roles and sources of the headers, and the kinds of src/ with their severities."""

import re
import sys

from documents import ROOT, Report, enumerators, read, rows, section

SOURCES = ["src/client/topology/**/*.cpp", "src/client/discovery/*.cpp", "src/client/sql_check/evidence.cpp", "src/client/codec/cluster*.cpp", "src/client/entry_points/partner_check.cpp"]
KIND = r'(?:"|problem_kind::)([a-z0-9_]+)"?\s*,'
REASON = re.compile(r"\badd_reason\(\s*" + KIND)
PROBLEM = re.compile(r"\b(?:(?:push_back|emplace_back|insert)\(\s*(?:[\w.>-]+begin\(\),\s*)?\{?|add_problem\(\s*cluster,|return (?:ClusterProblem)?\{\s*\{?)\s*" + KIND)
TABLE = read("src/client/topology/problem_kinds.cpp")
# A Problem that the patterns above do not find: it is a variable, or its kind is not a literal.
HIDDEN = re.compile(r"\b(?:Cluster)?Problem\b\s*\w*\s*\{\s*[\"{]|\.kind = \"")


def kinds_in_source(pattern):
    found = {}
    for path in (path for glob in SOURCES for path in sorted(ROOT.glob(glob))):
        for word in pattern.findall(path.read_text(encoding="utf-8")):
            found.setdefault(word, path.relative_to(ROOT))
    return found


document = read("docs/reference/status.md")
report = Report("check_status")

for what, header, name in (("verdict", "status.hpp", "Verdict"), ("role", "member_status.hpp", "Role")):
    report.same(what, enumerators(header, name), rows(section(document, what.capitalize() + "s")).keys()
                - {word for word in enumerators("discovery.hpp", "FactSource") if what == "role"})
sources = rows(section(document, "Roles")).keys() & set(enumerators("discovery.hpp", "FactSource"))
report.same("source", set(enumerators("discovery.hpp", "FactSource")) - {"none"}, sources)

reasons, problems, rated = kinds_in_source(REASON), kinds_in_source(PROBLEM), re.findall(r"ProblemKind\{\s*(\w+),", TABLE)
if len(reasons) < 5 or len(problems) < 5:
    sys.exit("check_status: too few kinds found in src/. Adapt the patterns to the code")
report.same("reason", reasons, rows(section(document, "Reasons")))
of_a_cluster = rows(section(document, "Problems of a cluster"))
report.same("problem", problems, of_a_cluster | rows(section(document, "Problems of a source")))
report.same("rated problem", rated, reasons | of_a_cluster)
report.same("constant", re.findall(r'(\w+) = "\1";', read("include/patroni/problem_kind.hpp")), reasons | of_a_cluster)

UNITS = {"s": " s", "min": " min", "h": " h"}
documented = rows(section(document, "Reasons")) | of_a_cluster
report.filled("problem", documented)
delays = re.findall(r'ProblemKind\{\s*(\w+),\s*"[^"]+",\s*(\w+),\s*\{(\d+)(s|min|h)(, k_plus_ttl)?\}', TABLE)
report.same("delay", [row[0] for row in delays], rated)
for kind, severity, number, unit, waits in delays:
    seconds = int(number) * (60 if unit == "min" else 1)
    delay = f"{seconds // 60} min" if unit != "h" and seconds >= 60 else f"{number}{UNITS[unit]}"
    parts = (["`ttl`"] if waits else []) + ([delay] if seconds else [])
    if documented.get(kind, [""])[-1] != ", ".join([severity, *([" + ".join(parts)] if parts else [])]):
        report.errors.append(f"the severity and delay of `{kind}` are not those of problem_kinds.cpp")
for path in (path for glob in SOURCES for path in sorted(ROOT.glob(glob))):
    for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), start=1):
        if HIDDEN.search(line):
            report.errors.append(f"{path.relative_to(ROOT)}:{number}: this check cannot find the kind. Use its constant in push_back")
report.end()
