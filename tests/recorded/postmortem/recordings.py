"""A recording is a directory with truth.json, and a directory of logs for each member."""

import json
import pathlib

import copies
import records
import truth
import zones

DATA = pathlib.Path(__file__).resolve().parents[2] / "data"


def directories():
    """Returns those of the repository, by name."""
    return {file.parent.name: file.parent for kind in ("failovers", "journals") for file in sorted((DATA / kind).glob("*/truth.json"))}


class Recording:
    def __init__(self, name):
        """`name` is that of a recording of the repository, or a path."""
        self.directory = directories().get(name) or pathlib.Path(name).resolve()
        self.members = sorted(path.name for path in self.directory.iterdir() if path.is_dir())
        document = json.loads((self.directory / "truth.json").read_text())
        self.incidents = truth.incidents_in(document)

        setup = document["setup"]
        self.loop_wait = setup.get("loop_wait", 10)
        zone_names = setup.get("time_zone", {}) | setup.get("patroni_time_zone", {})
        self.logs = []
        for member in self.members:
            self.logs += records.read_member(self.directory / member, zones.OF_RECORDED_HOSTS[zone_names.get(member, "UTC")])
        if setup.get("logs_in_data_directory"):
            self.logs = copies.removed(self.logs)
        self.first_time = min(record.time for log in self.logs for record in log.records)
