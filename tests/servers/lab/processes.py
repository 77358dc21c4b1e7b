"""Processes of the lab. They run as a user other than root.

All processes of `start`, and each PostgreSQL of `watch_postgres`, are killed when the interpreter exits: after the last test, after an
exception, and on SIGINT, SIGTERM and SIGHUP.
"""

import atexit
import contextlib
import os
import pathlib
import pwd
import signal
import subprocess
import sys
import time

_children = []
_data_folders = set()
_afterwards = []


def server_user():
    """PostgreSQL does not run as root. For root, the servers run as the user postgres, or as nobody on a system without that user."""
    if os.geteuid() != 0:
        return pwd.getpwuid(os.geteuid())
    try:
        return pwd.getpwnam("postgres")
    except KeyError:
        return pwd.getpwnam("nobody")


def start(arguments, log, environment=None, folder=None):
    """Starts a server in its own session. Its output is written to the file `log`.

    Each start has a new state directory beside the log, so a console has no history unless `environment` or an option names one.
    """
    user = server_user()
    state = pathlib.Path(log).parent / f"state-{time.monotonic_ns()}"
    identity = {}
    if os.geteuid() == 0:
        groups = os.getgrouplist(user.pw_name, user.pw_gid)
        identity = {"user": user.pw_uid, "group": user.pw_gid, "extra_groups": groups}
    with open(log, "ab") as output:
        child = subprocess.Popen(
            [str(argument) for argument in arguments], stdin=subprocess.DEVNULL, stdout=output, stderr=output,
            env={"PATH": os.environ["PATH"], "HOME": str(folder or "/"), "XDG_STATE_HOME": str(state), "LANG": "C.UTF-8", **(environment or {})},
            cwd=folder or "/", start_new_session=True, **identity)
    _children.append(child)
    return child


@contextlib.contextmanager
def frozen(child):
    """Within the context the process is stopped and its connections stay open."""
    os.kill(child.pid, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(child.pid, signal.SIGCONT)


def adopt(child):
    """Ends this process, which was not started by `start`, with the others."""
    _children.append(child)


def kill(child):
    """Sends SIGKILL and waits for the end."""
    if child.poll() is None:
        child.kill()
    child.wait(timeout=10)
    if child in _children:
        _children.remove(child)


def stop(child, limit=10):
    """Sends SIGTERM, and SIGKILL after `limit` seconds."""
    if child.poll() is None:
        child.terminate()
        try:
            child.wait(timeout=limit)
        except subprocess.TimeoutExpired:
            pass
    kill(child)


class Server:
    """A server with one process, `_process`, which is None while it is stopped."""

    _process = None

    def kill(self):
        """Sends SIGKILL."""
        if self._process:
            kill(self._process)
            self._process = None

    stop = kill

    def frozen(self):
        return frozen(self._process)


# ---- PostgreSQL: Patroni's postmaster has its own session and outlives Patroni

def watch_postgres(data_folder):
    """The PostgreSQL in this data directory ends with the lab."""
    _data_folders.add(pathlib.Path(data_folder))


def postmaster(data_folder):
    """Returns the pid of the postmaster, or None."""
    try:
        pid = int((pathlib.Path(data_folder) / "postmaster.pid").read_text().split("\n")[0])
        running_in = os.readlink(f"/proc/{pid}/cwd")
    except (OSError, ValueError):
        return None
    return pid if running_in == str(pathlib.Path(data_folder).resolve()) else None


def descendants(pid):
    """Returns the pids of all child processes, recursively."""
    parents = {}
    for entry in os.scandir("/proc"):
        if entry.name.isdigit():
            fields = _stat(int(entry.name))
            if fields:
                parents[int(entry.name)] = fields[1]
    found = [pid]
    for parent in found:
        found.extend(child for child, its_parent in parents.items() if its_parent == parent)
    return found[1:]


def command_line(pid):
    try:
        return pathlib.Path(f"/proc/{pid}/cmdline").read_bytes().replace(b"\0", b" ").decode(errors="replace").strip()
    except OSError:
        return ""


def end_postgres(data_folder, how=signal.SIGQUIT):
    """Kills a PostgreSQL and waits until all of its processes have ended."""
    pid = postmaster(data_folder)
    if pid is None:
        return
    segment = _shared_memory(data_folder)
    family = {one: _started(one) for one in [pid, *descendants(pid)]}
    _signal(pid, how)
    if how == signal.SIGQUIT:
        _wait_gone(family, 3)
    for one, started in family.items():  # stopped or hung backends, and those of a killed postmaster
        if _started(one) == started:
            _signal(one, signal.SIGKILL)
    left = _wait_gone(family, 10)
    if left:
        raise RuntimeError(f"PostgreSQL in {data_folder} survived SIGKILL: {sorted(left)}")
    if segment:  # shared memory of a killed PostgreSQL
        subprocess.run(["ipcrm", "-m", segment], stderr=subprocess.DEVNULL, check=False)


def _shared_memory(data_folder):
    try:
        lines = (pathlib.Path(data_folder) / "postmaster.pid").read_text().split("\n")
        return lines[6].split()[1]
    except (OSError, IndexError):
        return None


def _stat(pid):
    """Returns (state, parent, start time), or None."""
    try:
        fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    except OSError:
        return None
    return fields[0], int(fields[1]), fields[19]


def _started(pid):
    fields = _stat(pid)
    return fields[2] if fields and fields[0] not in "ZX" else None


def _signal(pid, number):
    try:
        os.kill(pid, number)
    except ProcessLookupError:
        pass


def _wait_gone(family, limit):
    end = time.monotonic() + limit
    while True:
        left = {pid for pid, started in family.items() if started is not None and _started(pid) == started}
        if not left or time.monotonic() > end:
            return left
        time.sleep(0.02)


# ---- the end

def at_end(action):
    """Calls `action` after all processes have ended."""
    _afterwards.append(action)


def end_all():
    """Ends Patroni first, because it would restart PostgreSQL."""
    for child in _children.copy():
        try:
            kill(child)
        except subprocess.TimeoutExpired:
            print(f"could not end pid {child.pid}", file=sys.stderr)
    for folder in list(_data_folders):
        try:
            end_postgres(folder)
        except RuntimeError as error:
            print(error, file=sys.stderr)
    _data_folders.clear()
    while _afterwards:
        _afterwards.pop()()


def on_ending_signals(handler):
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, handler)


def end_on_signal(number, _frame):
    on_ending_signals(signal.SIG_IGN)
    end_all()
    signal.signal(number, signal.SIG_DFL)
    os.kill(os.getpid(), number)


atexit.register(end_all)
on_ending_signals(end_on_signal)
