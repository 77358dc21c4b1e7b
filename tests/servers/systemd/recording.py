"""Records what `doctor` reads from the hosts, for tests/unit/faults/failed_reads_test.cpp."""

import json
import re

from .cluster import SCOPE
from .machines import ADDRESS, DATABASES

# ssh makes its standard error non-blocking. That is the same socket as the input of tee.
TEE = """#!/bin/sh
for word; do [ "$before" = -- ] && host=$word; before=$word; done
tee ~/recorded/$host.in | /usr/bin/ssh "$@" 2>/dev/null | tee ~/recorded/$host.out
"""
MEMBER_FIELDS = ("name", "host", "role", "state", "healthy", "reasons", "timeline", "observed_at", "postgres_listens", "error")


def exchanges_in(sent, received):
    """Returns the last line of each call of a script, or each statement, with its output and its status."""
    mark = re.search(r"mark[0-9a-f]{32}", sent)[0]
    sent, received = sent.replace(mark, "MARK"), received.replace(mark, "MARK")
    scripts, session, statements = re.fullmatch(r"(?s)(.*?)(\nconverse [^\n]*\n|\Z)(.*)", sent).groups()
    requests = re.findall(r"\nrun \w+[^\n]*\n", scripts) + [session] * bool(session) + statements.split("\\echo\n\\echo MARK :SQLSTATE\n")[:-1]
    replies = re.findall(r"(?s)(.*?)\nMARK (\w+)\n", received)[2:]  # After the greetings of ssh and sudo.
    return [{"request": request, "text": text, "status": status} for request, (text, status) in zip(requests, replies, strict=False)]


def record(lab, file):
    lab.write("admin", "/opt/recorder/ssh", TEE, 0o755)
    cluster = json.loads(lab.run("admin", f"patctl status {SCOPE} -f json 2>/dev/null", "ben").stdout)["clusters"][0]
    report = json.loads(lab.run("admin", f"rm -rf recorded; mkdir recorded; PATH=/opt/recorder:$PATH patctl doctor {SCOPE} --ssh --sudo --timeout 10 -f json",
                                "ben").stdout)
    hosts = {}
    for host in DATABASES:
        streams = [lab.file("admin", f"/home/ben/recorded/{ADDRESS[host]}.{end}") for end in ("in", "out")]
        hosts[host] = exchanges_in(*(stream.read_text(errors="replace") for stream in streams))
    status = {key: cluster[key] for key in ("scope", "system_identifier", "verdict", "primary", "lock_holder", "problems")}
    status["members"] = [{key: member[key] for key in MEMBER_FIELDS} for member in cluster["members"]]
    cause = next(finding["kind"] for finding in report["findings"] if finding["severity"] or finding["risk"])
    file.write_text(json.dumps({"cause": cause, "status": status, "hosts": hosts}, indent=1) + "\n")
