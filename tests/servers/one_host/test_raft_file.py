"""The drop-in and the console with a `raft` section. They use only the REST API, so the members can have any DCS."""

import json

from lab import cluster, http_client, patctl, processes
from lab.etcd import Etcd
from lab.member import AUTHENTICATION
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.waiting import wait_until


class RaftFile(LabTestCase):

    @classmethod
    def prepare(cls):
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.started(Etcd(cls.workspace)), size=2))
        cls.file = cls.workspace.write("raft.yml", "scope: demo\nraft:\n  self_addr: 127.0.0.1:1\nrestapi:\n"
                                       f"  connect_address: {cls.cluster['node1'].rest_address}\n{AUTHENTICATION}\n")
        link = cls.workspace.path / "patronictl"
        link.symlink_to(cls.patctl.program)
        cls.drop_in = patctl.Patctl(link, cls.patctl.folder)

    def patronictl(self, *words, code=0):
        result = self.drop_in("-c", self.file, *words)
        self.show(words[0], result)
        self.assert_exit(result, code)
        return result

    def test_commands(self):
        self.assertEqual([row["Member"] for row in self.patronictl("list", "-f", "json").json], self.cluster.names)
        self.patronictl("edit-config", "--force", "-p", "work_mem=7MB")
        wait_until("the new setting", lambda: "7MB" in self.patronictl("show-config").out, 30)
        self.assertIn("cannot remove", self.patronictl("remove", "demo", code=1).err)
        self.patronictl("restart", "other", "node1", "--force", code=1)

    def test_console_follows_a_switchover(self):
        address = f"127.0.0.1:{free_port()}"
        console = processes.start([self.patctl.program, "serve", "-c", self.file, "--listen", address], self.workspace.path / "serve.log")
        self.addCleanup(processes.kill, console)

        def shows(leader):
            rows = json.loads(http_client.request("GET", f"http://{address}/api/v1/fleet")[1])["clusters"]
            return [(row["leader"], row["verdict"]) for row in rows] == [(leader.name, "ok")]

        wait_until("the first leader", lambda: shows(self.cluster.primary()), 60)
        candidate = self.cluster.replicas()[0]
        self.patronictl("switchover", "--force", "--candidate", candidate.name)
        wait_until("the new leader", lambda: shows(candidate), 60)
        self.assertNotIn("Failover", http_client.request("GET", f"http://{address}/api/v1/events")[1])
