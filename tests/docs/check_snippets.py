#!/usr/bin/env python3
"""Checks that every ```cpp block of README.md and docs/ compiles without warnings. A block below <!-- examples/FILE --> must be a copy of the file.

    check_snippets.py                   runs the checks
    check_snippets.py --update          updates the copies of examples/ in the documents
    check_snippets.py --tests FILE      creates a program that runs each function `void test_NAME()` of the documents
"""

import concurrent.futures
import os
import pathlib
import re
import shutil
import subprocess
import sys

from documents import ROOT, SKIP, Report, read

BLOCK = re.compile(r"(?:<!-- (examples/\S+) -->\n)?```cpp\n(.*?)```", re.DOTALL)
FLAGS = ["-x", "c++", "-std=c++23", "-fsyntax-only", "-Wall", "-Wextra", "-Wpedantic", "-Wshadow", "-Wconversion", "-Werror", "-Iinclude", "-"]
compiler = os.environ.get("CXX", "g++").split()
paths = [ROOT / "README.md", *sorted((ROOT / "docs").rglob("*.md"))]

if "--update" in sys.argv[1:]:
    for path in paths:
        text = path.read_text(encoding="utf-8")
        path.write_text(BLOCK.sub(lambda match: f"<!-- {match[1]} -->\n```cpp\n{read(match[1])}```" if match[1] else match[0], text),
                        encoding="utf-8")


def test_program():
    """Returns all blocks with tests, each in its own namespace, after their includes."""
    includes, bodies, calls = {"#include <cassert>"}, [], []
    for path in paths:
        text = path.read_text(encoding="utf-8")
        for match in BLOCK.finditer(text):
            tests = re.findall(r"^void (test_\w+)\(\)", match[2], re.MULTILINE)
            if tests:
                space = f"block_{len(bodies)}"
                includes.update(re.findall(r"^#include .*$", match[2], re.MULTILINE))
                body = re.sub(r"^#include .*$", "", match[2], flags=re.MULTILINE)
                line = text.count("\n", 0, match.start(2)) + 1
                bodies.append(f'namespace {space} {{\n#line {line} "{path.relative_to(ROOT)}"\n{body}}}\n')
                calls += [f"    {space}::{test}();\n" for test in tests]
    return "\n".join(["#undef NDEBUG", *sorted(includes), *bodies, "int main() {\n" + "".join(calls) + "}\n"])


if "--tests" in sys.argv[1:]:
    pathlib.Path(sys.argv[2]).write_text(test_program(), encoding="utf-8")
    sys.exit()

report = Report("check_snippets")
blocks = []
for path in paths:
    text = path.read_text(encoding="utf-8")
    for match in BLOCK.finditer(text):
        place = f"{path.relative_to(ROOT)}:{text.count(chr(10), 0, match.start()) + 1}"
        blocks.append((place, match[2]))
        if match[1] and match[2] != read(match[1]):
            report.errors.append(f"{place} differs from {match[1]}. Run: check_snippets.py --update")
if not blocks:
    sys.exit("check_snippets: no ```cpp block found")
if report.errors:
    report.end()
if not shutil.which(compiler[0]):
    print(f"skipped: no compiler {compiler[0]}")
    sys.exit(SKIP)


def compiles(block):
    return subprocess.run([*compiler, *FLAGS], input=block[1], cwd=ROOT, capture_output=True, text=True, check=False)


with concurrent.futures.ThreadPoolExecutor(4) as pool:
    for (place, _), done in zip(blocks, pool.map(compiles, blocks)):
        if done.returncode:
            report.errors.append(f"{place} does not compile\n{done.stderr}")
report.end()
