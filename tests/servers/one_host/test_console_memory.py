"""The console's memory of the members, with a real cluster of Patroni 4.1."""

import json
import subprocess

from lab import cluster, http_client, processes
from lab.console_memory import Console, check_forget
from lab.etcd import Etcd
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.waiting import wait_until


class ConsoleMemory(LabTestCase):

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        # Without slots, no key of the DCS names a member that is gone.
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd, dcs_extra="    member_slots_ttl: 0"))
        made = subprocess.run([cls.patctl.program, "serve", "--new-token", "ben"], capture_output=True, text=True, check=True)
        cls.token, cls.url = max(made.stderr.split(), key=len), f"http://127.0.0.1:{free_port()}"
        tokens = cls.workspace.write("tokens", made.stdout.replace("viewer", "operator"), mode=0o600)
        process = processes.start([cls.patctl.program, "serve", "--etcd3", cls.etcd.address, "--listen", cls.url.removeprefix("http://"),
                                   "--history", cls.workspace.path / "history.db", "--tokens", tokens, "--allow", "restart", *cls.login_of_members()],
                                  cls.workspace.path / "serve.log", {"XDG_CACHE_HOME": str(cls.workspace.folder("cache"))})
        cls.addClassCleanup(processes.kill, process)
        cls.console = Console(cls.call, "etcd3", "demo")
        wait_until("three members", lambda: len(cls.console.roles()) == 3, 30)

    @classmethod
    def call(cls, path, body=None):
        status, text = http_client.request("GET" if body is None else "POST", cls.url + path, None if body is None else json.dumps(body),
                                           headers={"X-Patctl": "1", "Authorization": f"Bearer {cls.token}"}, timeout=60)
        if status >= 300:
            raise OSError(f"{path}: {status} {text}")
        return json.loads(text)

    def test_1_a_forgotten_member_does_not_block_a_restart(self):
        self.slow()
        removed = self.cluster.replicas()[0]
        removed.kill()
        check_forget(self.console, removed.name)

    def test_2_the_diagnosis_names_the_last_leader(self):
        self.slow()
        last = self.cluster.primary()
        last.request("PATCH", "/config", '{"pause": true}')
        wait_until("the console has seen the pause", lambda: self.call(self.console.path)["status"]["clusters"][0]["paused"], 30)
        self.cluster.stop()
        wait_until("all keys have expired", lambda: set(self.console.roles().values()) == {"gone"}, 60, 0.5)
        findings = self.console.findings()
        self.assertIn(f"start Patroni on {last.name} first", findings[0]["cause"], findings)
        self.assertEqual([one for one in findings if "may have been the primary" in one["cause"] and one["member"] != last.name], [])
