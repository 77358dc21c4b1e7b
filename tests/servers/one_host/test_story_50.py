"""Patroni 5.0: the story of 4.1, and a cluster whose members are in two sites."""

import datetime
import json
import subprocess

import test_story_41
from lab import cluster, parts
from lab.etcd import Etcd
from lab.status_checks import caught_up, status_until
from lab.testcase import LabTestCase
from lab.waiting import wait_until


class Story50(test_story_41.Story41):
    version = parts.NEWEST


class Sites(LabTestCase):
    """node1 and node2 are in the east. node3 is in the west, and has the highest priority."""

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.cluster = cluster.modern_cluster(cls.workspace, cls.etcd, version=parts.NEWEST)
        cls.cluster.one_first = True
        for member, extra in zip(cls.cluster.members, ("site: east\n", "site: east\n", "site: west\ntags: {failover_priority: 2}\n"), strict=True):
            member.extra = extra
        cls.started_cluster(cls.cluster)
        cls.source = ["--etcd3", cls.etcd.address, "demo"]
        cls.sources = (cls.source, ["--api", cls.cluster["node3"].api_url])

    def change(self, command, *arguments):
        result = self.patctl(command, *self.source, *self.login_of_members(), *arguments)
        self.show(command, result)
        return result

    def edit(self, *settings):
        result = self.change("edit-config", *settings, "--yes")
        self.assert_exit(result, 0)
        return result

    def wait_for_next(self, name):
        def is_next(result):
            return caught_up(result) and [one for one, row in result.members().items() if row["takes_over"]] == [name]

        for source in self.sources:
            status_until(self.patctl, source, is_next, f"only {name} takes over", 30)

    def wait_for_standbys(self, *names):
        status_until(self.patctl, self.source, lambda one: sorted((one.cluster()["sync"] or {}).get("standbys", [])) == list(names), f"standbys {names}")

    def test_1_a_switchover_stays_in_the_site(self):
        self.wait_for_next("node2")
        result = self.change("switchover", "--yes")
        self.assert_exit(result, 0)
        self.assertNotIn("newer than", result.out + result.err)
        self.assertEqual(self.cluster.primary().name, "node2")
        self.wait_for_next("node1")

    def test_2_a_scheduled_switchover_to_a_site(self):
        leader = self.cluster.primary()
        at = datetime.datetime.now(datetime.UTC) + datetime.timedelta(hours=1)
        status, text = leader.request("POST", "/switchover", json.dumps({"leader": leader.name, "site": "west", "scheduled_at": at.isoformat()}))
        self.assertEqual(status, 202, text)
        for source in self.sources:
            result = status_until(self.patctl, source, lambda one: one.cluster()["scheduled_switchover"], "the switchover")
            self.assertIsNone(result.cluster()["scheduled_switchover"]["to"])
            self.assertIn("switchover to site west", self.patctl("status", *source, "-f", "pretty").out)

        arguments = ["-c", leader.config, "list"]
        original = [parts.venv(parts.NEWEST) / "bin/patronictl", *arguments]
        wait_until("the list of patronictl",
                   lambda: subprocess.run(original, capture_output=True, text=True, check=True).stdout == self.patctl("--compat", *arguments).out, 20)

        self.assert_exit(self.change("flush", "switchover", "--yes"), 0)
        self.assertEqual(json.loads(self.etcd.get("/service/demo/failover") or "{}"), {})

    def test_3_an_edit_can_exclude_every_standby(self):
        self.assert_exit(self.change("switchover", "--candidate", "node3", "--yes"), 0)
        self.edit("synchronous_mode=quorum")
        self.wait_for_standbys("node1", "node2")
        self.edit("synchronous_mode_strict=true")
        for mode, blocks in (("local_only", True), ("prefer_local", False)):
            result = self.change("edit-config", f"synchronous_cross_site={mode}", "--dry-run")
            self.assertEqual("would block all commits" in result.out + result.err, blocks, mode)
        self.assert_exit(self.change("switchover", "--candidate", "node2", "--yes"), 0)

    def test_4_strict_mode_needs_a_standby_in_an_accepted_site(self):
        self.edit("synchronous_cross_site=local_only")
        self.wait_for_standbys("node1")
        result = self.change("restart", "node1", "--dry-run")
        self.assertIn("blocks all commits", result.out + result.err)

        self.cluster["node1"].kill()
        status_until(self.patctl, self.source, lambda one: one.cluster()["accepts_writes"] is False, "commits are blocked")
        self.edit("synchronous_mode_strict=false")
        self.cluster.primary().sql("CREATE TABLE released ()")
