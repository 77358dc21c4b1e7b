#!/usr/bin/env python3
"""Compares `patctl postmortem` with `grep -E` for the same messages:  bench/postmortem.py PATCTL [MEGABYTES]

Each log has 1 GB by default, and is in the page cache. The programs run alternately, three times. The figures are medians.
"""

import os
import pathlib
import re
import statistics
import subprocess
import sys
import tempfile

SOURCE = pathlib.Path(__file__).resolve().parents[1] / "src/diagnostics/postmortem/messages.cpp"
TIME = "2030-01-31 03:12:09"
STATEMENT = "duration: 12.345 ms  statement: SELECT o.id, o.total FROM orders o JOIN customers c ON c.id = o.customer WHERE c.id = "
LINES = {
    "heartbeats": TIME + ",{n:03} INFO: no action. I am (db1), the leader with the lock\n",
    "statements": TIME + ".{n:03} UTC [4{n}] app@shop LOG:  " + STATEMENT + "{n}\n",
    "statements in csvlog": TIME + '.{n:03} UTC,"app","shop",4{n},"10.0.0.9:5{n}",6b2f60ec.10d,{n},"SELECT",' + TIME + ' UTC,3/0,0,LOG,00000,"'
                            + STATEMENT + '{n}",,,,,,,,,"psql","client backend",,0\n',
}


def measure(command: list[str], output: pathlib.Path) -> tuple[float, float]:
    """Returns seconds and megabytes. The output goes to a file, because grep stops early for /dev/null."""
    with open(output, "w") as file:
        done = subprocess.run(["/usr/bin/time", "-f", "%e %M", *command], stdout=file, stderr=subprocess.PIPE, text=True, check=False,
                              env=os.environ | {"LC_ALL": "C"})
    seconds, kilobytes = done.stderr.split()[-2:]
    return float(seconds), int(kilobytes) / 1000


def main(patctl: str, megabytes: str = "1000") -> None:
    messages = re.findall(r'\{"([^"\\]+).*", [kW]', SOURCE.read_text())
    pattern = "|".join(re.sub(r"[.()[\]]", r"\\\g<0>", message) for message in messages)
    print("| log | `patctl postmortem` | `grep -E` | ratio | peak memory |\n|---|---|---|---|---|")
    with tempfile.TemporaryDirectory() as name:
        log, output = pathlib.Path(name, "log"), pathlib.Path(name, "output")
        for title, line in LINES.items():
            block = "".join(line.format(n=n) for n in range(1000))
            with open(log, "w") as file:
                file.writelines(block for _ in range(int(megabytes) * 1_000_000 // len(block)))
            runs = [(*measure([patctl, "postmortem", "--logs", str(log)], output), measure(["grep", "-E", pattern, str(log)], output)[0]) for _ in range(3)]
            own, memory, grep = map(statistics.median, zip(*runs, strict=True))
            print(f"| {title} | {own:.2f} s | {grep:.2f} s | {own / grep:.2f} | {memory:.0f} MB |", flush=True)


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    main(*sys.argv[1:])
