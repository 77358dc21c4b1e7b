"""The temporary directory for the servers of a test."""

import os
import pathlib
import shutil
import tempfile

from . import processes


def ends_of_logs(files, lines):
    text = []
    for log in files:
        text += [f"--- {log}", *log.read_text(errors="replace").splitlines()[-lines:]]
    return "\n".join(text)


class Workspace:
    """A directory of the servers' user. `remove` deletes it, unless LAB_KEEP=1 keeps it with its logs."""

    def __init__(self, name):
        self.path = pathlib.Path(tempfile.mkdtemp(prefix=f"lab-{name}-"))
        self._in_memory = []
        processes.at_end(self.remove)
        self.give(self.path, 0o755)
        self.archive = self.folder("wal-archive")

    def folder(self, name):
        """Creates a subdirectory of the servers' user."""
        path = self.path / name
        path.mkdir()
        self.give(path, 0o700)
        return path

    def folder_in_memory(self, name):
        """Creates a directory on tmpfs, if available, for servers that wait for the disk."""
        if not os.access("/dev/shm", os.W_OK):
            return self.folder(name)
        path = pathlib.Path(tempfile.mkdtemp(prefix=f"lab-{name}-", dir="/dev/shm"))
        self._in_memory.append(path)
        self.give(path, 0o700)
        return path

    def write(self, name, text, mode=0o644):
        """Creates a file of the servers' user."""
        path = self.path / name
        path.write_text(text)
        self.give(path, mode)
        return path

    def give(self, path, mode):
        """Changes the owner of a file to the servers' user."""
        user = processes.server_user()
        os.chmod(path, mode)
        if os.geteuid() == 0:
            os.chown(path, user.pw_uid, user.pw_gid)

    def logs(self, lines=15):
        """Returns the end of every log, for the message of a failed start."""
        return ends_of_logs(sorted(self.path.glob("*.log")), lines)

    def remove(self):
        if os.environ.get("LAB_KEEP"):
            print(f"kept: {self.path}")
        else:
            for path in [self.path, *self._in_memory]:
                shutil.rmtree(path, ignore_errors=True)
