"""Runs `patctl postmortem`."""

import json
import os
import subprocess

TIMEOUT = 60  # seconds; enough for a build with sanitizers on a busy machine
WITH_ANSWER, WITHOUT_ANSWER = (0, 3), (2, 5)  # exit codes
REFUSAL = {"incidents": [], "utc": False}  # It states nothing.


class Failure(Exception):
    """The program has crashed or is hung."""


def arguments(paths):
    return ["postmortem", *(f"--logs={path}" for path in paths), "-f", "json"]


def answer(patctl, directory, paths):
    """Returns the document for these logs. The paths are relative to the directory."""
    if not paths:
        raise Failure(f"{directory} has no logs")  # Without --logs, the program would look for a cluster.
    try:
        ended = subprocess.run([patctl, *arguments(paths)], cwd=directory, env=os.environ | {"TZ": "UTC"}, stdin=subprocess.DEVNULL,
                               capture_output=True, text=True, errors="replace", timeout=TIMEOUT, check=False)
    except subprocess.TimeoutExpired:
        raise Failure(f"no answer within {TIMEOUT} s") from None
    if ended.returncode < 0:
        raise Failure(f"ended by signal {-ended.returncode}: {ended.stderr[-1000:]}")
    if ended.returncode not in WITH_ANSWER + WITHOUT_ANSWER:
        raise Failure(f"exit code {ended.returncode}: {ended.stderr[-1000:]}")
    try:
        document = json.loads(ended.stdout)
    except ValueError:
        document = {}
    if "incidents" in document:
        return document
    if ended.returncode in WITHOUT_ANSWER:
        return REFUSAL
    raise Failure(f"exit code {ended.returncode} without a document: {ended.stdout[:300]}")
