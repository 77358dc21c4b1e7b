"""The calls of bench/compare.py in Python:  python -m calls_python.MODULE"""

import os
import sys
from collections.abc import Callable

type Call = Callable[[], object]


def setting(name: str) -> str:
    """See `Input.settings` in bench/features/inputs.py."""
    return os.environ.get(f"BENCH_{name}", "")


def serve(*calls: Callable[[], Call]) -> None:
    """The whole program; see `Calls` in bench/features/sides.py. Each argument prepares the call with its name."""
    call = {prepare.__name__: prepare for prepare in calls}[setting("CALL")]()
    expected = setting("EXPECTED")
    for line in sys.stdin:
        for _ in range(int(line)):
            if (result := str(call())) != expected:
                sys.exit(f"unexpected result: {result}")
        print("done", flush=True)
