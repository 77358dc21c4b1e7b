#!/usr/bin/env python3
"""Checks that docs/reference/errors.md has exactly one row for each ErrorKind and each Delivery."""

from documents import Report, enumerators, read, rows, section

document = read("docs/reference/errors.md")
report = Report("check_errors")
for title, name in (("Kinds", "ErrorKind"), ("Delivery", "Delivery")):
    table = rows(section(document, title))
    report.same(name, enumerators("error.hpp", name), table)
    report.filled(name, table)
report.end()
