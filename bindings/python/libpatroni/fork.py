"""Detects a fork by the process ID. uWSGI forks in C, and by default does not run the hooks of `os.register_at_fork`."""

from __future__ import annotations

import os
import sys
import threading
import weakref
from typing import Protocol


class Inheritable(Protocol):
    """An object with threads or descriptors, which a child process must not use."""

    def forget_parent(self) -> None:
        """Called once in the child, before the first use."""


#: Each object with the process that its state belongs to.
_objects: weakref.WeakKeyDictionary[Inheritable, int] = weakref.WeakKeyDictionary()
_process = os.getpid()
#: By process ID, because a thread of the parent may have held its lock during the fork.
_locks: dict[int, threading.RLock] = {}


def register(inheritable: Inheritable) -> None:
    """Adds an object of this process. Keeps no reference to it."""
    notice_fork()
    with _lock():
        _objects[inheritable] = os.getpid()


def registered() -> list[Inheritable]:
    """Returns the objects that still exist."""
    with _lock():
        return list(_objects)


def notice_fork() -> None:
    """Resets all objects if this is a new process. Call it before you use the state or the lock of one."""
    global _process
    if _process == os.getpid():
        return
    with _lock():
        for inheritable in list(_objects):
            # Another thread may have reset it, or the garbage collector within this loop.
            if _objects[inheritable] != os.getpid():
                _objects[inheritable] = os.getpid()
                inheritable.forget_parent()
        _process = os.getpid()


def is_before_fork_of_uwsgi() -> bool:
    """Whether uWSGI is loading the application. A worker hangs if another thread has the interpreter lock when it is forked."""
    worker_id = getattr(sys.modules.get("uwsgi"), "worker_id", None)
    return worker_id is not None and worker_id() == 0


def _lock() -> threading.RLock:
    return _locks.setdefault(os.getpid(), threading.RLock())


# Where the hook runs, the child closes its parent's pipes to patctl even if it never uses a Monitor.
os.register_at_fork(after_in_child=notice_fork)
