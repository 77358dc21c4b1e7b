"""Saves the logs of a run as recordings for tests/postmortem, and runs that test with them."""

import json
import os
import pathlib
import shutil
import subprocess

PROPERTY_TEST = pathlib.Path(__file__).resolve().parent.parent / "postmortem/run"
RECORDINGS = "recordings"  # in the directory of the lab
CASES = 40


def save(lab, hosts):
    """Copies the logs of one site, because a data directory ends with the lab. Returns the directory of the recording."""
    recording = lab.folder / RECORDINGS / "-".join(hosts)
    for host in hosts:
        (recording / host).mkdir(parents=True)
        for directory in ("/var/log/patroni", lab.setup.log_dir):
            for file in lab.path(host, directory).glob("*"):
                shutil.copyfile(file, recording / host / file.name)
    setup = {"loop_wait": lab.setup.dynamic_config()["loop_wait"], "logs_in_data_directory": lab.setup.logs_in_data_directory}
    (recording / "truth.json").write_text(json.dumps({"setup": setup}))  # Without incidents, the answer for these logs is the truth.
    return recording


def add_overlaps(lab_folder, overlaps):
    for file in (lab_folder / RECORDINGS).glob("*/truth.json"):
        file.write_text(json.dumps(json.loads(file.read_text()) | {"overlaps": overlaps}))


def failures_with_changes(lab_folder, seed, patctl):
    """Returns the output of the property test if it fails, or else an empty text."""
    recordings = sorted((lab_folder / RECORDINGS).iterdir())
    command = [PROPERTY_TEST, "--seed", str(seed * CASES), "--cases", str(CASES), *recordings]
    # Another seed may be running, and its servers need the processors.
    ended = subprocess.run(["nice", "-n", "19", *command], env=os.environ | {"PATCTL": str(patctl)}, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                           text=True, check=False)
    return ended.stdout.rstrip() if ended.returncode != 0 else ""
