"""The procedures of docs/operations/two-sites.md, on a cluster and its standby cluster."""

import json
import re

from lab import http_client, parts, processes
from lab.cluster import Cluster
from lab.etcd import Etcd
from lab.member import ModernMember
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.waiting import wait_until


def kinds(cluster):
    return [problem["kind"] for problem in cluster["problems"]]


class SitesTestCase(LabTestCase):
    """Each site has one member."""
    VERSION = parts.MODERN
    HAS_ARCHIVE = False  # An archive would deliver the WAL that a cut link holds back.

    @classmethod
    def prepare(cls):
        etcd = cls.started(Etcd(cls.workspace))
        cls.dcs = f"etcd3://{etcd.address}"
        cls.east = ModernMember(cls.workspace, "east", "east1", etcd, cls.VERSION, has_archive=cls.HAS_ARCHIVE)
        cls.started_cluster(Cluster(cls.workspace, [cls.east]))
        upstream = f"    standby_cluster:\n      host: 127.0.0.1\n      port: {cls.east.postgres_port}"
        cls.west = ModernMember(cls.workspace, "west", "west1", etcd, cls.VERSION, dcs_extra=upstream, has_archive=cls.HAS_ARCHIVE)
        cls.addClassCleanup(cls.west.kill)
        cls.west.start()
        cls.wait_for_stream(cls.west)
        cls.east.sql("CREATE TABLE orders (id int)")
        cls.console_port = free_port()
        cls.start_console()

    @classmethod
    def start_console(cls):
        cls.console = processes.start([cls.patctl.program, "serve", cls.dcs, "--listen", f"127.0.0.1:{cls.console_port}",
                                       "--history", cls.workspace.path / "history.db"], cls.workspace.path / "serve.log")
        cls.addClassCleanup(processes.stop, cls.console)

    def metrics(self):
        return http_client.request("GET", f"http://127.0.0.1:{self.console_port}/metrics")[1]

    def alerts(self):
        """Returns (scope, problem) of each critical alert."""
        alerts = [dict(re.findall(r'(\w+)="([^"]*)"', line)) for line in self.metrics().splitlines() if line.startswith("patctl_alert{")]
        return [(alert["scope"], alert["problem"]) for alert in alerts if alert["severity"] == "critical"]

    def status(self, *arguments, cache="cache", code=0):
        """Returns the only cluster of the report."""
        result = self.patctl("status", *arguments, "--check", "-f", "json", "--timeout", "20",
                             environment={"XDG_CACHE_HOME": str(self.workspace.path / cache)})
        self.assert_exit(result, code)
        [cluster] = json.loads(result.out)["clusters"]
        return cluster

    @staticmethod
    def wait_for_stream(site):
        def streams():
            return site.status().get("replication_state") == "streaming" and site.get("/standby-leader")[0] == 200
        wait_until(f"{site.name} streams", streams, 120)

    @staticmethod
    def promote_again(site, until):
        """After a crash, Patroni starts its only member as a standby, and promotes it to the next timeline."""
        while (timeline := site.status()["timeline"]) < until:
            site.kill()
            site.resume()
            wait_until("the next timeline", lambda timeline=timeline: site.is_primary() and site.status().get("timeline", 0) > timeline, 120)
        wait_until("the history has it", lambda: len(site.get("/history")[1]) == timeline - 1, 60)

    def follow(self, site, port):
        site.request("PATCH", "/config", json.dumps({"standby_cluster": {"port": port}}))

    def cut_off(self, site):
        self.follow(site, free_port())
        wait_until(f"{site.name} has no stream", lambda: site.sql("SELECT count(*) FROM pg_stat_wal_receiver") == "0", 60)

    def change(self, command, site, *options, source=None):
        result = self.patctl(command, source or self.dcs, site.scope, "--yes", "-f", "json", *self.login_of_members(), *options, limit=120)
        self.show(command, result)
        return result

    def demote(self, site, upstream, *options):
        return self.change("demote-cluster", site, "--host", "127.0.0.1", "--port", str(upstream.postgres_port), *options)

    def assert_refused(self, result, reason):
        self.assert_exit(result, 1)
        self.assertIn(reason, result.out)


class WithImmediateShutdown(SitesTestCase):
    VERSION = "3.3.11"

    def test_a_move_can_lose_commits_that_are_not_flushed(self):
        self.status(self.dcs, "west")  # It stores which site follows the other.
        self.assert_exit(self.change("edit-config", self.east, "postgresql.parameters.synchronous_commit=off"), 0)
        self.assert_refused(self.demote(self.east, self.west), "immediate mode")
        self.assert_exit(self.change("edit-config", self.east, "postgresql.parameters.synchronous_commit=on"), 0)
        self.assert_exit(self.demote(self.east, self.west), 0)
        self.assertNotIn("promote-cluster --dry-run", self.status(self.dcs, "east", code=2)["next_commands"])
        self.assertIn("promote-cluster --dry-run", self.status(self.dcs, "west", code=2)["next_commands"])
        report = self.patctl("doctor", self.dcs, "west", "-f", "json", "--timeout", "20").json
        self.assertEqual(report["findings"][0]["kind"], "no_writable_site")
        result = self.change("promote-cluster", self.west)
        self.assert_exit(result, 0)
        self.assertIn("has all WAL", result.out)
        self.assertIsNone(json.loads(result.out)["data_lost"])


class WithArchive(SitesTestCase):
    HAS_ARCHIVE = True

    def test_a_site_that_has_lost_its_stream_is_no_target(self):
        self.cut_off(self.west)
        wait_until("west reads the archive", lambda: self.west.status().get("replication_state") == "in archive recovery", 60)
        self.east.sql("INSERT INTO orders VALUES (1)")
        self.assert_refused(self.demote(self.east, self.west), "lacks")


class TwoSites(SitesTestCase):
    """The tests run in the order of their names."""

    def test_0_the_standby_cluster_has_its_lag(self):
        [partner] = self.status(self.dcs, "west")["partners"]
        self.assertEqual((partner["scope"], partner["is_upstream"], partner["has_primary"]), ("east", True, True))
        self.assertIsNotNone(partner["lag_bytes"])
        self.status(self.dcs, "west", "--partner", "misspelt", code=3)
        wait_until("the console has the lag", lambda: re.search(r'patroni_cluster_upstream_lag_bytes\{[^}]*"west"', self.metrics()), 90)

    def test_1_nothing_is_promoted_beside_a_primary(self):
        self.assert_refused(self.change("promote-cluster", self.west), "still accepts writes")
        self.assert_refused(self.change("promote-cluster", self.west, "--partner", self.east.api_url, source=self.west.api_url), "still accepts writes")
        self.assert_refused(self.demote(self.east, self.east), "of this cluster")
        self.assert_refused(self.change("edit-config", self.west, "standby_cluster=null"), "still accepts writes")

    def test_1_the_plan_has_what_would_stop_the_writes(self):
        elsewhere = self.change("demote-cluster", self.east, "--host", "127.0.0.1", "--port", str(free_port()), "--dry-run")
        self.assertIn("publishes the address", elsewhere.out)
        strict = self.change("edit-config", self.west, "standby_cluster=null", "synchronous_mode=true", "synchronous_mode_strict=true",
                             "--anyway", "--dry-run")
        self.assertIn("blocks all commits", strict.out)
        self.assert_exit(self.change("pause", self.east), 0)
        self.assert_refused(self.demote(self.east, self.west), "is paused")
        self.assert_exit(self.change("resume", self.east), 0)

    def test_2_a_move_over_a_cut_link_is_refused(self):
        self.cut_off(self.west)
        self.east.sql("INSERT INTO orders VALUES (1)")
        self.assert_refused(self.demote(self.east, self.west), "lacks")
        self.assert_exit(self.demote(self.east, self.west, "--anyway"), 0)
        self.assert_refused(self.change("promote-cluster", self.west), "lacks")

    def test_3_after_the_repair_the_move_loses_nothing(self):
        self.follow(self.west, self.east.postgres_port)
        self.wait_for_stream(self.west)
        self.assertIn("no_writable_site", kinds(self.status(self.dcs, "west", code=2)))
        wait_until("one alert", lambda: [problem for _, problem in self.alerts()] == ["no_writable_site"], 120)
        result = self.change("promote-cluster", self.west)
        self.assert_exit(result, 0)
        self.assertIs(json.loads(result.out)["data_lost"], False, result.out)
        self.assertEqual(self.west.sql("SELECT count(*) FROM orders"), "1")

    def test_4_a_planned_move_back(self):
        self.wait_for_stream(self.east)
        self.west.sql("INSERT INTO orders VALUES (2)")
        self.assert_exit(self.demote(self.west, self.east), 0)
        result = self.change("promote-cluster", self.east)
        self.assert_exit(result, 0)
        self.assertIs(json.loads(result.out)["data_lost"], False, result.out)
        self.assertEqual(self.east.sql("SELECT count(*) FROM orders"), "2")

    def test_5_after_a_disaster_the_loss_is_unknown(self):
        self.wait_for_stream(self.west)
        self.east.kill()
        result = self.change("promote-cluster", self.west)
        self.assert_exit(result, 0)
        self.assertIsNone(json.loads(result.out)["data_lost"])
        self.assertIn("it is unknown whether commits are lost", result.out)

    def test_6_the_failed_site_returns(self):
        self.assertIsNone(self.status(self.dcs, "west")["partners"][0]["has_primary"])
        processes.stop(self.console)
        self.east.resume()
        wait_until("it is a second primary", self.east.is_primary, 120)
        self.start_console()
        wait_until("one alert", lambda: self.alerts() == [("east", "writable_partner")], 120)
        for source in ([self.dcs, "east"], [self.dcs, "west"], [self.west.api_url]):
            self.assertEqual(kinds(self.status(*source, code=2)), ["writable_partner"])

    def test_6_then_a_partner_is_found_without_its_dcs(self):
        dead = f"etcd3://127.0.0.1:{free_port()}"
        self.assertEqual(kinds(self.status(self.west.api_url, "--partner", dead, code=2)), ["writable_partner"])

    def test_7_without_a_memory_it_can_be_a_copy(self):
        self.assertEqual(self.status(self.dcs, "west", cache="new")["partners"], [])
        self.status(self.dcs, "west", "--partner", self.east.api_url, cache="new", code=2)
        self.status(self.dcs, "east", cache="new", code=2)
        self.assertEqual(self.status(self.dcs, "east", "--forget", "west", cache="new")["partners"], [])
        url = f"http://127.0.0.1:{self.console_port}/api/v1/clusters/etcd3/east/forget"
        self.assertEqual(http_client.request("POST", url, json.dumps({"partner": "west"}), headers={"X-Patctl": "1"})[0], 200)
        wait_until("no alert", lambda: not self.alerts(), 120)

    def test_8_it_is_not_demoted_with_the_same_timeline_number(self):
        self.promote_again(self.east, until=self.west.status()["timeline"])
        self.assert_refused(self.demote(self.east, self.west), "would not rewind")
        self.promote_again(self.west, until=self.east.status()["timeline"] + 1)
        self.assert_refused(self.demote(self.east, self.west, "--accept-data-loss"), "would not rewind")

    def test_9_with_a_higher_timeline_it_is_rewound(self):
        self.east.sql("INSERT INTO orders VALUES (3)")
        self.west.sql("INSERT INTO orders VALUES (4)")
        self.promote_again(self.east, until=self.west.status()["timeline"] + 1)
        self.assert_refused(self.demote(self.east, self.west), "--accept-data-loss")
        result = self.demote(self.east, self.west, "--accept-data-loss")
        self.assert_exit(result, 0)
        self.assertIn("accepts writes too", result.out)
        self.wait_for_stream(self.east)
        wait_until("it has the rows of west", lambda: self.east.sql("SELECT sum(id) FROM orders") == "7", 60)
