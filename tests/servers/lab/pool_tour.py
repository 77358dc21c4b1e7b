"""Drives the C++ pool through the program pool_tour."""

import os
import subprocess
import tempfile

from . import parts

LOGIN = "dbname=postgres user=app password=app-pass"


class PoolTour:
    """A running pool_tour. A timeout of 0 is that of the pool."""

    def __init__(self, driver, source, login=LOGIN, environment=None, scope="demo", pooler=False):
        program = os.environ.get("POOL_TOUR") or parts.built("pool_tour")
        self._errors = tempfile.TemporaryFile("a+")  # noqa: SIM115 (close ends it)
        self.process = subprocess.Popen([program, driver, source, scope, login, *(["pooler"] if pooler else [])], stdin=subprocess.PIPE,
                                        stdout=subprocess.PIPE, stderr=self._errors, text=True, env=os.environ | (environment or {}))

    def __call__(self, command, text="", timeout_ms=0):
        self.send(command, text, timeout_ms)
        return self.receive()

    def send(self, command, text="", timeout_ms=0):
        print(command, timeout_ms, text, file=self.process.stdin, flush=True)

    def receive(self):
        line = self.process.stdout.readline().rstrip("\n")
        if not line:
            raise AssertionError(f"pool_tour has ended with {self.process.wait()}")
        return dict(field.split("=", 1) for field in line.split("\t"))

    def write(self, n):
        return self("write", f"INSERT INTO written VALUES ({n})")["position"]

    def read(self, position, n, timeout_ms=0):
        return self("read", f"{position} SELECT count(*) FROM written WHERE n = {n}", timeout_ms)

    def errors(self) -> list[str]:
        """Returns the lines of standard error, which has the log as "LEVEL: MESSAGE"."""
        return os.pread(self._errors.fileno(), 1 << 24, 0).decode().splitlines()

    def close(self):
        self.process.kill()
        self.process.communicate()
        self._errors.close()
