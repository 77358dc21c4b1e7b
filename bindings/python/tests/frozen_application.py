"""The program that test_freeze.py freezes:  frozen_application.py SOURCE PATCTL NAME WAY KIND...

Each adapter inserts a row. The program prints "inside" when all are about to commit, and continues after a line on its input.
"""

import concurrent.futures
import contextlib
import json
import sys
import threading

from adapters import Adapter, configure_django

source, patctl, name, way, *kinds = sys.argv[1:]
are_inside, may_continue = threading.Barrier(len(kinds) + 1, timeout=120), threading.Event()


def write(kind):
    def work(execute):
        execute(f"INSERT INTO written VALUES ('{name} {kind}')")
        if not may_continue.is_set():
            are_inside.wait()
            may_continue.wait()

    with contextlib.closing(Adapter(kind, source, patctl)) as adapter:
        getattr(adapter, way)(work)


configure_django()
with concurrent.futures.ThreadPoolExecutor(len(kinds)) as threads:
    runs = {kind: threads.submit(write, kind) for kind in kinds}
    are_inside.wait()
    print("inside", flush=True)
    sys.stdin.readline()
    may_continue.set()
print(json.dumps({kind: repr(run.exception()) for kind, run in runs.items() if run.exception()}))
