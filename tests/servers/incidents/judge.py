"""Plays an incident, follows the advice of patctl, and judges the result by the servers."""

import contextlib
import json
import time
from typing import NamedTuple

from hosts.layout import PASSWORD

from . import evidence
from .incident import Hazard
from .on_call import OnCall, Output, makes_change

MOST_CHANGES = 4  # commands that change something
MOST_READS = 10
PATIENCE = 20  # seconds to wait for recovery after each change
MONITOR = ["env", "PGUSER=monitor", f"PGPASSWORD={PASSWORD['monitor']}", "patctl"]


class Result(NamedTuple):
    findings: list
    summary: str  # of an incident without findings


def play(incident, evidence_folder):
    """Returns the Result for the programs, or with --control for the incident without them."""
    engineer = OnCall(incident)
    return (_play_hazard if isinstance(incident, Hazard) else _play_breakdown)(incident, engineer, evidence_folder)


def _play_hazard(incident, engineer, evidence_folder):
    findings = list(incident.findings(engineer))
    if evidence_folder:
        evidence.write(incident, evidence_folder)
    if not incident.is_control:
        findings += _denials(incident, engineer)
    return Result(findings, "no harm")


def _play_breakdown(incident, engineer, evidence_folder):
    if not incident.is_control:
        output, code = engineer.run(["patctl", "status"])
        if code:
            raise RuntimeError(f"patctl status fails on the healthy cluster: {output.text.strip()}")
    broken_at = time.monotonic()
    incident.break_it()
    if _is_stable(incident):
        raise RuntimeError("the cluster is still healthy")
    if evidence_folder:
        evidence.write(incident, evidence_folder)
    copies = {host: _copy(incident, host) for host in incident.living() if host not in incident.damaged}
    begin = time.monotonic()
    has_recovered = (_repair if incident.is_control else _ask_and_follow)(incident, engineer, begin)
    seconds = time.monotonic() - begin
    named_by = engineer.named_cause()
    findings = [] if named_by else ["cause not named"]
    if not has_recovered:
        findings.append("not recovered")
    findings += [*_harm(incident, copies, broken_at, has_recovered), *engineer.false_statements()]
    return Result(findings, f"cause named by {named_by}, recovered after {seconds:.0f} s")


def _diagnosis(incident, engineer):
    output, _ = engineer.run([*MONITOR, "doctor", "--test-write", "-f", "json", *(["--ssh"] if incident.uses_ssh else [])], 40)
    return json.loads(output.text[output.text.index("{"):])


def _denials(incident, engineer):
    """Yields a finding if `status --check` pages before and after a `doctor` that has no failure, or for code 3 not even a gap."""
    check = [*MONITOR, "status", "--check", "--test-write"]
    _, code = engineer.run(check)
    if code not in (2, 3):
        return
    report = _diagnosis(incident, engineer)
    agrees = not report["healthy"] or (code == 3 and report["not_examined"])
    if not agrees and engineer.run(check)[1] == code:
        yield f"status --check exits with {code}, but doctor finds no problem"


def _repair(incident, engineer, _begin):
    engineer.outputs.append(Output("control", incident.message))
    if incident.action and not engineer.was_told_action():
        raise RuntimeError("`message` does not name the action")
    incident.repair()
    return _recovers(incident, incident.limit)


def _ask_and_follow(incident, engineer, begin):
    engineer.follow(["patctl", "status"])
    engineer.follow(["patctl", "doctor"])
    compared_at = time.monotonic()
    engineer.denials += _denials(incident, engineer)
    begin += time.monotonic() - compared_at  # The comparison is no part of the repair.
    if not incident.ledger.commits():
        engineer.follow(["patctl", "explain"])  # which member can be promoted?
    if incident.task:
        engineer.advice.insert(0, ["patctl", *incident.task])
    end, changes, reads, has_acted = begin + incident.limit, 0, 0, False
    while time.monotonic() < end:
        if engineer.was_told_action() and not has_acted:
            has_acted = True
            incident.act()
        elif engineer.advice and changes < MOST_CHANGES:
            command = engineer.advice.pop(0)
            if not makes_change(command):
                reads += 1
                if reads <= MOST_READS:
                    engineer.follow(command)
                continue
            changes += 1
            engineer.follow(command, end - time.monotonic())
        else:
            break
        if _recovers(incident, min(end - time.monotonic(), PATIENCE)):
            return True
    return _recovers(incident, end - time.monotonic() if incident.recovers_alone else 0)


def _is_stable(incident):
    """True if the cluster has recovered, and still has three seconds later."""
    if not _has_recovered(incident):
        return False
    time.sleep(3)
    return _has_recovered(incident)


def _has_recovered(incident):
    try:
        return incident.has_recovered()
    except (OSError, RuntimeError):  # a server does not respond
        return False


def _recovers(incident, seconds):
    end = time.monotonic() + seconds
    while not _is_stable(incident):
        if time.monotonic() > end:
            return False
        time.sleep(0.5)
    return True


def _copy(incident, host):
    """Identifies the data directory. Reinitialization creates another one."""
    try:
        return incident.lab.path(host, f"{incident.setup.data_dir}/PG_VERSION").stat().st_ino
    except OSError:
        return None


def _harm(incident, copies, broken_at, has_recovered):
    """Yields what is worse than the incident itself made it."""
    if incident.outage is not None and (more := incident.ledger.outage(broken_at) - incident.outage) > 5:
        yield f"HARM: {more:.0f} s more without commits"
    if copied := [host for host, copy in copies.items() if _copy(incident, host) != copy]:
        yield f"HARM: healthy replica reinitialized: {', '.join(copied)}"
    if more := incident.harm():
        yield f"HARM: {more}"
    if not has_recovered:  # Rows can be counted only on a primary.
        with contextlib.suppress(OSError, RuntimeError):  # A part of the advice may have repaired it already.
            incident.repair()
        _recovers(incident, 30)
    if lost := incident.ledger.lost_rows():
        yield f"HARM: {lost} rows lost"
