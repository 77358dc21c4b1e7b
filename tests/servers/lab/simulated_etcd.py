"""The simulator's etcd in its own process, for comparison with a real one."""

import subprocess

from . import parts, processes


class SimulatedEtcd:
    """`simulated-etcd` reads commands from standard input: see tests/servers/programs/simulated_etcd.cpp."""

    def __init__(self):
        self.address = None
        self._process = None

    def start(self):
        self._process = subprocess.Popen([parts.built("simulated-etcd")], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        processes.adopt(self._process)
        self.address = self._process.stdout.readline().strip()
        return self

    def stop(self):
        if self._process:
            self._process.stdin.close()  # ends the program
            processes.stop(self._process)
            self._process.stdout.close()
            self._process = None

    def ask(self, command):
        self._process.stdin.write(command + "\n")
        self._process.stdin.flush()
        return self._process.stdout.readline().strip()

    def control(self, command):
        reply = self.ask(command)
        if reply != "ok":
            raise RuntimeError(f"simulated-etcd: {command}: {reply}")
