"""With gevent, the threads of this package are greenlets. Unlike threads, those continue in a child process after a fork."""

from __future__ import annotations

import os
import sys
import threading

from .errors import ConfigurationError


def are_threads_greenlets() -> bool:
    """Whether gevent has patched the module `threading`."""
    monkey = sys.modules.get("gevent.monkey")
    return monkey is not None and bool(monkey.is_module_patched("threading"))


def refuse_eventlet() -> None:
    """Raises ConfigurationError if eventlet has patched this process."""
    patcher = sys.modules.get("eventlet.patcher")
    if patcher is not None and (patcher.is_monkey_patched("select") or patcher.is_monkey_patched("thread")):
        raise ConfigurationError("eventlet is not supported, because it has no select.poll. Use gevent, threads or asyncio", "config")


def halt_if_inherited(process: int) -> None:
    """Returns only in this process. An exception would run the cleanup of the greenlet, which ends the parent's patctl."""
    if process != os.getpid():
        threading.Event().wait()
