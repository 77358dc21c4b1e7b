"""Patroni 4.1 on Consul: discover and status with Patroni's configuration file, before, during and after kill -9. Also ACLs and a frozen agent."""

import json

from lab import registrator
from lab.consul import Consul
from lab.status_checks import caught_up, status_until
from lab.story import Story
from lab.testcase import LabTestCase
from lab.waiting import wait_until

MANAGEMENT = "5f0c6e53-7a1f-4d53-9d1c-5ad6a8b1c001"


class StoryConsul(Story, LabTestCase):
    """Consul denies all tokens except that of the members, which is in the file. An option has a weaker one."""

    source = "consul"

    @classmethod
    def make_store(cls):
        return Consul(cls.workspace, MANAGEMENT)

    @classmethod
    def prepare(cls):
        super().prepare()
        cls.reader = cls.workspace.write(
            "reader.token", cls.store.make_token("reader", 'key_prefix "service/demo/" { policy = "read" }') + "\n")
        cls.option = ["--consul", cls.store.address, "--token-file", cls.reader, "demo"]

    def test_3_missing_permission(self):
        wrong = self.workspace.write("wrong.token", "11111111-1111-1111-1111-111111111111\n")
        nothing = self.workspace.write("nothing.token", self.store.make_token("nothing", 'node_prefix "" { policy = "read" }'))
        for token in ([], ["--token-file", wrong], ["--token-file", nothing]):
            with self.subTest(token=token):
                result = self.patctl("status", "--consul", self.store.address, *token, "demo", "-f", "json")
                self.assert_exit(result, 5)
                self.assert_kind(result, "unauthorized")
                self.assertNotIn("11111111-1111", result.out + result.err)
        whole = self.patctl("status", "--consul", self.store.address, "--token-file", self.reader, "-f", "json")
        self.assert_exit(whole, 0)  # Consul lists only the keys that the token can read
        self.assertEqual(whole.cluster()["scope"], "demo")

    def test_3_entries_of_registrator(self):
        registered = {}
        for number, member in enumerate(self.cluster.members, start=1):
            registered[member.name] = registrator.Registration(number, member)
            registered[member.name].write_to_consul(self.store, "/registry")
        token = self.workspace.write("registry.token", self.store.make_token(
            "registry", 'key_prefix "registry/" { policy = "read" } service_prefix "" { policy = "read" } node_prefix "" { policy = "read" }'))
        service, leader = f"{registrator.SERVICE}-8008", registered[self.cluster.primary().name]
        for url in (f"consul://{self.store.address}/{service}", f"consulkv://{self.store.address}/registry/{service}"):
            with self.subTest(url):
                source = ["--registrator", url, "--token-file", token]
                found = self.patctl("discover", *source, "-f", "json")
                self.assert_exit(found, 0)
                self.assertEqual(
                    sorted((row["name"], row["port"], row["postgres"]["port"]) for row in found.json["members"]),
                    sorted((one.container, one.member.rest_port, one.member.postgres_port) for one in registered.values()))
                result = status_until(self.patctl, source, caught_up, "verdict ok and no lag")
                self.assertEqual(result.cluster()["primary"], leader.container)
                denied = self.patctl("discover", "--registrator", url, "-f", "json")
                self.assert_exit(denied, 5)
                self.assert_kind(denied, "unauthorized")
                weak = self.patctl("discover", "--registrator", url, "--token-file", self.reader, "-f", "json")
                self.assert_exit(weak, 5)
                self.assert_kind(weak, "unauthorized")
                missing = self.patctl("discover", "--registrator", url.replace("-8008", "-8009"), "--token-file", token, "-f", "json")
                self.assert_exit(missing, 5)
                self.assert_problem(missing, "empty_directory")

    def test_3_no_secret_in_a_trace(self):
        result = self.patctl("status", *self.file, "-vv")
        self.assert_exit(result, 0)
        self.assertIn("trace:", result.err)
        self.assertNotIn(MANAGEMENT, result.out + result.err)

    def test_4_a_frozen_agent(self):
        with self.store.frozen():
            result = self.patctl("status", *self.file, "-f", "json")
            # The members are known from earlier tests and still respond. 3: the list of members may be outdated.
            self.assert_exit(result, 3)
            self.assertIn("store_silent", [problem["kind"] for problem in result.cluster()["problems"]])
        wait_until("the agent is back", lambda: self.patctl("status", *self.file, "-f", "json").exit == 0, 60)

    def test_5_kill(self):
        super().test_5_kill()
        history = json.loads(self.store.get("/service/demo/history"))
        self.assertEqual(history[-1][-1], self.cluster.primary().name)
