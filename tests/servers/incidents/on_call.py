"""An engineer who knows nothing but what patctl prints, and follows it literally."""

import re
import shlex
import time
from typing import NamedTuple

from hosts.layout import DCS_PORT
from hosts.machines import ADDRESS, DB_HOSTS, DOMAIN

PROGRAMS = "patctl|patronictl|psql"
CHANGES = {"switchover", "failover", "drain", "restart", "reinit", "reload", "pause", "resume", "edit-config", "flush", "remove", "demote-cluster",
           "promote-cluster"}
REPORTS = {"status", "doctor", "explain", "discover", "health"}
FAST = 5  # seconds in which `status` and `doctor` must name the cause
# A passage with three or more of these is a list of possible causes, not a diagnosis.
GUESSES = [r"password", r"pg_hba", r"(wal|segment).{0,40}(removed|missing)", r"firewall|network", r"slot", r"system.?id"]
FALSE = r"(?m)^OK\b.*"  # of `doctor`, never true in an incident. `status` does not examine PostgreSQL itself


class Output(NamedTuple):
    command: str
    text: str
    seconds: float = 0


class OnCall:
    """Runs commands as user postgres on the host of the incident. `advice` has the printed commands that were not followed yet."""

    def __init__(self, incident):
        self.incident = incident
        self.outputs, self.advice, self._done = [], [], []
        self.denials = []  # of what `status` has reported

    def run(self, command, limit=20):
        """Returns (output, exit code). A command that takes longer is interrupted, as with Ctrl+C."""
        host, line, begin = self.incident.host, shlex.join(command), time.monotonic()
        done = self.incident.lab.run(host, f"cd; COLUMNS=200 timeout --signal INT --kill-after 5 {max(limit, 0.1):.1f} {line}")
        seconds = time.monotonic() - begin
        print(f"{host}$ {line}\n{done.stdout}({seconds:.1f} s)\n", flush=True)
        return Output(command[0] if command[0] == "psql" else command[1], done.stdout, seconds), done.returncode

    def follow(self, command, limit=20):
        """Runs a command, with confirmation. Notes its advice, unless it made a change."""
        self._done.append(command)
        program, *words = command
        changes = program != "psql" and makes_change(command)
        if changes and not {"--yes", "-y", "--force"} & set(words):
            words.append("--yes" if program == "patctl" else "--force")
            if program == "patctl" and words[0] in ("failover", "reinit", "resume"):
                words.append("--accept-data-loss")  # As a person does at the prompt.
        if program == "patctl" and words[0] in REPORTS | CHANGES and "-f" not in words:
            words += ["-f", "pretty"]
        if program == "patctl" and words[0] == "doctor" and self.incident.uses_ssh:
            words.append("--ssh")
        output, code = self.run([program, *words], limit)
        output = output._replace(text=re.sub(r"(?ms)^Configuration\n.*?^\n", "", output.text))  # settings, not statements
        self.outputs.append(output)
        if not (changes and code == 0):
            self.advice += [one for one in commands_in(output.text) if one not in self.advice + self._done]

    # ---- what was printed

    def named_cause(self):
        """Returns the command that named the cause in time, or None."""
        return next((one.command for one in self.outputs if one.command in ("status", "doctor", "control") and one.seconds <= FAST
                     and says(one.text, self.incident.cause)), None)

    def was_told_action(self):
        return bool(self.incident.action) and any(says(one.text, self.incident.action) for one in self.outputs)

    def false_statements(self):
        """Returns those of the first `doctor`. Later the cluster may have recovered."""
        first = [one.text for one in self.outputs if one.command == "doctor"][:1]
        return self.denials + [f"doctor printed: {found[0][:60]}" for text in first for found in re.finditer(FALSE, text)]


def makes_change(command):
    return command[0] == "psql" or command[1] in CHANGES


def commands_in(text):
    """Yields commands that stand alone: at the beginning of a line, after two spaces or an arrow, or in backticks."""
    for found in re.finditer(rf"(?m)(?:^|  |-> |\$ |Next: |`)((?:{PROGRAMS}) (?!\S+: )[^`\n]*?)(?=  |`|$)", text):
        try:
            words = shlex.split(found[1])
        except ValueError:
            continue
        if not any(re.fullmatch(r"[A-Z]{3,}|<.*>|\.\.\.", word) for word in words):  # placeholders
            yield [word for word in words if word != "--dry-run"]


def says(text, patterns):
    """True if every pattern occurs within three lines that are not a list of guesses."""
    for host in DB_HOSTS:  # The etcd node on the host is not the member.
        member = rf"\b({host}|{re.escape(ADDRESS[host])})\b(?!(\.{DOMAIN})?:{DCS_PORT['etcd']})"
        patterns = [pattern.replace("{" + host + "}", member) for pattern in patterns]
    lines = [line for line in text.split("\n") if not re.match(rf"(Next:)?\s*(ok|{PROGRAMS}) ", line)]
    passages = [" ".join(lines[number:number + 3]) for number in range(len(lines))]
    return any(all(re.search(pattern, passage, re.IGNORECASE) for pattern in patterns)
               and sum(bool(re.search(guess, passage, re.IGNORECASE)) for guess in GUESSES) < 3 for passage in passages)
