#!/usr/bin/env python3
"""Checks that docs/operations/cli.md has every command of patctl, and docs/reference/output-formats.md every tsv column in order."""

import re

from documents import Report, patctl, read, rows, section

document = read("docs/operations/cli.md")
formats = read("docs/reference/output-formats.md")
report = Report("check_cli")


def documented_columns(command):
    """Returns {column: [explanation]}. Without a table for the command, its row or its schema must name each column."""
    others = rows(section(formats, "Columns of other commands"))
    if command not in others:
        return rows(section(formats, f"Columns of `{command} -f tsv`"))
    remark, names, link = others[command]
    schema = read("docs/" + re.search(r"schema/[\w-]+\.json", link)[0])
    return {name: [link] if f'"{name}": {{' in schema or f"`{name}`" in remark else [] for name in re.findall(r"`(\w+)`", names)}


overview, _, of_patronictl = patctl("-h").stdout.partition("\nThe commands of patronictl")
commands = re.findall(r"^  ([a-z-]+(?: [a-z]+)?) {2,}", overview, re.MULTILINE)
for title, names, text in (("the first section", commands, document.split("\n## ")[0]),
                           ("As `patronictl`", re.findall(r"^  ([a-z-]+) {2,}", of_patronictl, re.MULTILINE),
                            section(document, "As `patronictl`"))):
    missing = [name for name in names if not re.search(f"`{name}[` ]", text)]
    if missing or not names:
        report.errors.append(f"{title} is missing the commands {' '.join(missing)}")
LINES = {"watch": ["at", "event", "scope", "revision", "what"], "dcs dump": ["key", "revision", "value"]}  # need a DCS, so tests/servers/one_host checks them
for command in commands:
    if command != "switchover" and "--dry-run" in patctl(command, "-h").stdout:
        continue  # the columns of all changes are the same
    if command in ("api", "dsn", "wait", "serve", "follow", "silence", "psql", "logs", "check", "check fleet"):
        continue  # they print no table
    if command == "health":  # needs a member
        continue
    source = ["--logs", "/dev/null"] if command == "postmortem" else ["--members", "127.0.0.1:1"]
    columns = LINES.get(command) or patctl(command, *source, "-f", "tsv").stdout.split("\n")[0].split("\t")
    table = documented_columns(command)
    report.filled(f"column of {command}", table)
    if list(table) != columns:
        report.errors.append(f"{command} -f tsv has the columns {' '.join(columns)}, but these are documented: {' '.join(table)}")
report.end()
