"""pg_upgrade gives a cluster a new system identifier, under a client with member URLs."""

import json
import pathlib
import shutil
import signal
import subprocess

from lab import cluster, parts, processes
from lab.etcd import Etcd
from lab.testcase import LabTestCase
from lab.waiting import wait_until


class Upgrade(LabTestCase):
    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd, size=2))

    def run_program(self, name, *arguments):
        process = processes.start([pathlib.Path(parts.system_postgres()) / name, *arguments], self.workspace.path / f"{name}.log", folder=self.workspace.path)
        self.assertEqual(process.wait(300), 0, self.workspace.logs())

    def upgrade(self, member, initdb_options):
        """The version stays, because the lab may have only one."""
        new = self.workspace.folder("upgraded")
        self.run_program("initdb", "--no-sync", "-U", "postgres", "-D", new, *initdb_options)
        self.run_program("pg_upgrade", "--no-sync", "-U", "postgres", "-b", parts.system_postgres(), "-d", member.data, "-D", new)
        shutil.copy(member.data / "pg_hba.conf", new)
        shutil.rmtree(member.data)
        new.rename(member.data)

    def test_a_selection_waits_for_the_upgraded_primary(self):
        primary, replica = self.cluster.primary(), self.cluster.replicas()[0]
        initdb_options = [f"--encoding={primary.sql('SHOW server_encoding')}", f"--wal-segsize={primary.sql('SHOW wal_segment_size').removesuffix('MB')}",
                          f"--locale={primary.sql('SELECT datcollate FROM pg_database LIMIT 1')}"]
        if primary.sql("SHOW data_checksums") == "on":
            initdb_options.append("--data-checksums")
        follow = subprocess.Popen([self.patctl.program, "follow", f"{primary.api_url},{replica.api_url}", "demo"], env=self.patctl.environment(),
                                  stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        processes.adopt(follow)
        self.addCleanup(processes.stop, follow)

        def select(wait):
            print(json.dumps({"id": 1, "ask": "select", "wait": wait}), file=follow.stdin, flush=True)
            return next(line for line in map(json.loads, follow.stdout) if line["event"] == "answer")

        self.assertIsNone(select(30)["error"])
        for member in (replica, primary):
            member.signal(signal.SIGTERM)
            wait_until(f"{member.name} has stopped", member.ended, 60)
        wait_until("the client has no primary", lambda: select(0.2)["error"], 60)
        self.upgrade(primary, initdb_options)
        self.etcd.control("del", "--prefix", "/service/demo/")
        primary.resume()
        selected = select(120)
        self.assertIsNone(selected["error"])
        self.assertEqual(selected["answer"]["member"]["name"], primary.name)
