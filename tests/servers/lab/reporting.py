"""A plugin for pytest that ends the output with the lines that scripts/test reads."""

import pytest

CAUSE_LENGTH = 200  # characters of an exception in the line of a failure


class Findings(AssertionError):
    """The failure of a test that continues after a finding. The gate of a release judges each finding by itself."""

    def __init__(self, findings):
        super().__init__("\n".join(findings))
        self.findings = findings


def assert_no_findings(findings):
    if found := list(findings):
        raise Findings(found)


def causes_of(error):
    if isinstance(error, Findings):
        return [" ".join(finding.split()) for finding in error.findings]
    first_line = str(error).strip().partition("\n")[0]
    return [f"{type(error).__name__}: {first_line[:CAUSE_LENGTH]}"]


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(call):
    report = yield
    if report.failed and call.excinfo:
        report.causes = causes_of(call.excinfo.value)
    return report


def pytest_terminal_summary(terminalreporter):
    """A test counts once, however many of its phases and subtests have failed."""
    stats, write = terminalreporter.stats, terminalreporter.write_line
    reports = [one for group in stats.values() for one in group if isinstance(one, (pytest.TestReport, pytest.CollectReport))]
    passed, failed, skipped = set(), set(), set()
    terminalreporter.section("results")
    for report in reports:
        if report.failed:
            failed.add(report.nodeid)
            for cause in getattr(report, "causes", ["see above"]):
                write(f"FAIL    {report.nodeid}: {cause}")
        elif report.skipped:
            skipped.add(report.nodeid)
            _file, _line, reason = report.longrepr
            write(f"SKIP    {report.nodeid}: {reason.removeprefix('Skipped: ')}")
        elif report.when == "call":
            passed.add(report.nodeid)
        if report.when == "call":
            for name, value in report.user_properties:
                write(f"{name.upper():8}{value}")
    write(f"{len(passed - failed - skipped)} passed, {len(failed)} failed, {len(skipped - failed)} skipped")
