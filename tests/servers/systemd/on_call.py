"""A DBA with a personal account, who runs each printed command exactly as it is printed."""

import json
import re

from lab.waiting import wait_until

from . import recording
from .cluster import SCOPE
from .machines import DATABASES

# Each kind of command that the advice can print for a host: src/diagnostics/doctor/host_commands.hpp
HOST_COMMANDS = (r"systemctl start patroni@", r"systemctl reload patroni@", r"systemctl disable ", r"journalctl ", r"/pg_ctl stop ", r"/pg_ctl reload ",
                 r"chmod ", r"/psql ")


class OnCall:
    def __init__(self, lab):
        self.lab = lab
        self.has_recovered = True  # The cluster, after the last incident.
        self.recording = None  # The file for the present incident.
        self.commands = []  # Those that have worked on a host.

    def run(self, host, command, user="ben"):
        ended = self.lab.run(host, command, user)
        print(f"{user}@{host}$ {command}\n{ended.stdout}", flush=True)
        return ended

    def patctl(self, words):
        return self.run("admin", f"patctl {words}")

    def doctor(self, access="--sudo"):
        """Returns the report. Each patctl command in it only shows something, so it is run too."""
        words = f"doctor {SCOPE} --ssh {access}"
        report = json.loads(self.patctl(f"{words} -f json").stdout)
        for command in {finding["command"] for finding in report["findings"] if (finding["command"] or "").startswith("patctl ")}:
            ended = self.lab.run("admin", command, "ben")
            assert ended.returncode not in (2, 126, 127), f"{command}: {ended.stdout}"
        return report

    def finding(self, member, pattern, access="--sudo"):
        """Returns the first finding of the member whose kind and cause match."""
        report = self.doctor(access)
        found = [one for one in report["findings"] if (one["member"] or "") == member and re.search(pattern, f"{one['kind']} {one['cause']}")]
        assert found, f"no finding of {member} has {pattern}: {[(one['member'], one['cause']) for one in report['findings']]} {report['not_examined']}"
        return found[0]

    def follow(self, host, command, user="ben"):
        """Returns the output."""
        assert command, "no command was printed"
        ended = self.run(host, command, user)
        assert ended.returncode == 0, f"{command}: {ended.stdout}"
        self.commands.append(command)
        return ended.stdout

    def record(self):
        if self.recording:
            recording.record(self.lab, self.recording)

    def unused_commands(self):
        return [kind for kind in HOST_COMMANDS if not any(re.search(kind, command) for command in self.commands)]

    def settle(self):
        """Returns the leader and the replicas as soon as status is OK."""
        self.lab.run("admin", "rm -f .ssh/config", "ben", check=True)
        leader = self.lab.wait_healthy()
        wait_until("status OK", lambda: self.lab.run("admin", "patctl status --check", "ben").returncode == 0, 120, 1)
        return leader, [host for host in DATABASES if host != leader]
