#!/usr/bin/env python3
"""A faulty replacement for patctl. The name of the program selects the fault. $FAKE_LOG has a line for each start."""

import json
import os
import pathlib
import sys
import time

KIND = pathlib.Path(sys.argv[0]).name
EMPTY = dict.fromkeys(("id", "scope", "group", "member", "why", "cluster", "clear", "answer", "error"))


def send(**fields):
    print(json.dumps({"format": "patroni.follow/1", "at": "2030-01-31T03:00:00.000Z", **EMPTY, **fields}), flush=True)


with open(os.environ["FAKE_LOG"], "a") as log:
    log.write(f"{os.getpid()}\n")
STARTS = len(pathlib.Path(os.environ["FAKE_LOG"]).read_text().split())

if KIND == "rejects_arguments":
    print("patctl: config: no such scheme", file=sys.stderr)
    sys.exit(2)
if KIND == "older" or (KIND == "downgraded" and STARTS > 1):
    os.set_blocking(0, False)
    time.sleep(0.2)
    pathlib.Path(os.environ["FAKE_LOG"] + ".input").write_bytes(sys.stdin.buffer.read() or b"")
else:
    EMPTY["revision"] = 1000
if KIND == "never_starts":
    sys.exit(3)
if KIND.startswith("format_"):
    EMPTY["format"] = "patroni.follow/" + KIND.removeprefix("format_")
if KIND == "invalid_output":
    print("Hello!", flush=True)
    time.sleep(60)
send(event="alive")
if KIND == "hangs":
    time.sleep(60)
postgres = {"host": "127.0.0.1", "port": int(os.environ.get("FAKE_PORT", "5432"))}
if "FAKE_POD" in os.environ:
    postgres |= {"host": os.environ["FAKE_POD"], "ip": "127.0.0.1"}
member = {"name": f"pg{STARTS}", "postgres": postgres, "writable": True, "new_field": 1}
cluster = {"kind": "with_leader", "writable": member["name"], "members": [member], "new_field": [1]}
send(event="current", scope="demo", cluster=cluster, new_field={})
send(event="unknown_event", scope="demo")
observed = []
for line in sys.stdin:
    request = json.loads(line)
    if request["ask"] == "observe":
        observed.append(request["replicas"])
        send(event="answer", id=request["id"], answer={})
        if KIND == "always_crashes":
            os._exit(3)
        continue
    if KIND in ("crashes", "downgraded") and STARTS == 1:
        os._exit(3)
    if request["ask"] == "select" and KIND == "finds_nothing":
        time.sleep(request["wait"])
        send(event="answer", id=request["id"], error={"kind": "timeout", "message": "pg1 is a replica", "delivery": "answered"})
    elif request["ask"] == "select":
        answer = {"scope": "demo", "group": None, "postgres": postgres, "generation": 1, "member": member, "new_field": 1}
        answer["address"] = {**postgres, "port": request.get("backend_port", postgres["port"])}
        send(event="answer", id=request["id"], answer=answer)
    if request["ask"] == "status":
        send(event="answer", id=request["id"], answer={"clusters": [], "observed": observed})
    if request["ask"] == "execute" and KIND == "lacks_result":
        send(event="answer", id=request["id"], answer={"exit_code": 0, "steps": []})
    if request["ask"] == "known":
        send(event="answer", id=request["id"], answer={"known": '"ü"\n' * 300_000})
    if request["ask"] == "report":
        in_use = request["sqlstate"] == "57P01"
        send(event="clear", scope="demo", clear={"target": "primary", "postgres": request["postgres"], "generation": request["generation"],
                                  "cut_in_use": in_use})
