"""psql as the superuser of the lab's members, for one statement or a session."""

import os
import subprocess

from . import parts


def _call(port, options, host, password, user="postgres", database="postgres"):
    return {"args": [parts.system_postgres() / "psql", "-X", "-A", "-t", "-q", "-h", host, "-p", str(port), "-U", user, "-d", database, *options],
            "env": {**os.environ, "PGPASSWORD": password, "PGCONNECT_TIMEOUT": "40"}, "text": True}


def ask(port, text, host="127.0.0.1", password="super-pass", timeout=60, user="postgres", database="postgres", **more):
    """Executes one statement. Returns the completed process."""
    return subprocess.run(**_call(port, ["-c", text], host, password, user, database), capture_output=True, check=False, timeout=timeout, **more)


def session(port, *options):
    """Returns a process that reads statements, unless `options` contain one."""
    return subprocess.Popen(**_call(port, options, "127.0.0.1", "super-pass"), stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
