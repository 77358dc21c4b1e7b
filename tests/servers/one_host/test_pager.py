"""Incidents on real clusters, two consoles, and Prometheus with docs/monitoring/alerts.yml. Each cause must alert once. Only with --full."""

import json
import os
import pathlib
import signal
import time
import unittest
import urllib.parse

from lab import cluster, http_client, parts, processes
from lab.certificates import Authority
from lab.etcd import Etcd
from lab.member import ModernMember
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.waiting import wait_until

MONITORING = pathlib.Path(__file__).resolve().parents[3] / "docs/monitoring"
PROMETHEUS = """global: {{scrape_interval: 5s, evaluation_interval: 5s}}
rule_files: [{rules}]
scrape_configs:
  - job_name: patctl
    static_configs: [{{targets: ["127.0.0.1:{eu}"], labels: {{region: eu}}}}, {{targets: ["127.0.0.1:{us}"], labels: {{region: us}}}}]
"""
MAIN = ("reboot", "announced", "power", "frozen", "removed", "renamed", "retired")
OTHER = ("first", "second", "third")


@unittest.skipUnless(os.environ.get("LAB_EXTENT") == "full", "takes nine minutes: only with --full")
class Pager(LabTestCase):

    @classmethod
    def prepare(cls):
        prometheus = parts.program("prometheus")
        cls.main, cls.other, cls.remote = (cls.started(Etcd(cls.workspace, 1000)) for _ in range(3))
        cls.clusters = {scope: cls.start_cluster(scope, cls.main) for scope in MAIN}
        cls.clusters |= {scope: cls.start_cluster(scope, cls.other, size=1) for scope in OTHER}
        cls.authority = Authority(cls.workspace)
        cls.clusters["certificate"] = cls.start_cluster("certificate", cls.main, tls=cls.tls_files("valid", 2))
        cls.ports = {name: free_port() for name in ("eu", "us", "prometheus")}
        cls.consoles = {}
        cls.start_console("eu")
        cls.start_console("us")
        rules = cls.workspace.write("alerts.yml", (MONITORING / "alerts.yml").read_text())
        process = processes.start([prometheus, "--config.file", cls.workspace.write("prometheus.yml", PROMETHEUS.format(rules=rules, **cls.ports)),
                                   "--storage.tsdb.path", cls.workspace.folder("prometheus"),
                                   "--web.listen-address", f"127.0.0.1:{cls.ports['prometheus']}"], cls.workspace.path / "prometheus.log")
        cls.addClassCleanup(processes.kill, process)
        wait_until("Prometheus has scraped both consoles", lambda: "Ready" in cls.get("prometheus", "/-/ready") and len(cls.query("patctl_build_info")) == 2, 60)
        cls.sent = {}

    @classmethod
    def tls_files(cls, name, days):
        return "  certfile: {}\n  keyfile: {}\n".format(*cls.authority.issue(name, days))

    @classmethod
    def start_cluster(cls, scope, etcd, size=2, tls=""):
        members = [ModernMember(cls.workspace, scope, f"{scope}{number}", etcd, restapi_extra=tls) for number in range(1, size + 1)]
        for member in members:
            if tls:
                member.scheme, member.tls = "https", cls.authority.context()
        return cls.started(cluster.Cluster(cls.workspace, members, one_first=True))

    @classmethod
    def start_console(cls, region):
        stores = {"main": cls.main, "other": cls.other} if region == "eu" else {"remote": cls.remote}
        cls.consoles[region] = processes.start(
            [cls.patctl.program, "serve", *(f"--store={name}=etcd3://{etcd.address}" for name, etcd in stores.items()), "--cacert", cls.authority.certificate,
             "--listen", f"127.0.0.1:{cls.ports[region]}", "--history", cls.workspace.path / f"{region}.db"], cls.workspace.path / f"{region}.log")
        cls.addClassCleanup(processes.kill, cls.consoles[region])

    @classmethod
    def get(cls, server, path):
        return http_client.request("GET", f"http://127.0.0.1:{cls.ports[server]}{path}", timeout=10)[1]

    @classmethod
    def query(cls, expression):
        return json.loads(cls.get("prometheus", "/api/v1/query?" + urllib.parse.urlencode({"query": expression})))["data"]["result"]

    def post(self, path, **body):
        status, text = http_client.request("POST", f"http://127.0.0.1:{self.ports['eu']}/api/v1/{path}", json.dumps(body), content_type="application/json",
                                           headers={"X-Patctl": "1"})
        self.assertLess(status, 300, text)

    def watch_until(self, seconds):
        """Records each alert that fires. One that ends and fires again has another `activeAt`."""
        while time.monotonic() < self.begin + seconds:
            for alert in json.loads(self.get("prometheus", "/api/v1/alerts"))["data"]["alerts"]:
                if alert["state"] == "firing":
                    self.sent.setdefault((json.dumps(alert["labels"], sort_keys=True), alert["activeAt"]), alert)
            time.sleep(1)

    def begin_incidents(self):
        of = self.clusters
        processes.kill(self.consoles["us"])
        self.other.kill()
        of["reboot"]["reboot1"].kill()
        self.post("silences", scope="announced", seconds=300)
        of["announced"].stop()
        of["frozen"]["frozen1"].signal(signal.SIGSTOP)
        of["retired"]["retired2"].kill()
        for member in of["certificate"].members:
            member.config.write_text(member.config.read_text().replace(member.restapi_extra, self.tls_files(f"expired-{member.name}", -1)))
            member.signal(signal.SIGHUP)
        renamed = of["renamed"]["renamed2"]
        renamed.kill()
        renamed.config.write_text(renamed.config.read_text().replace("name: renamed2", "name: renamed3"))
        renamed.resume()
        of["removed"].stop()
        self.main.control("del", "--prefix", "/service/removed/")

    def repair(self):
        self.other.again()
        self.clusters["frozen"]["frozen1"].kill()
        for scope in ("frozen", "reboot", "announced", "power"):
            for member in self.clusters[scope].members:
                if member.ended():
                    member.resume()

    def assert_panels_have_data(self):
        for panel in json.loads((MONITORING / "grafana.json").read_text())["panels"]:
            for target in panel["targets"]:
                expression = target["expr"].replace("$store", ".*").replace("$scope", ".*").replace("$__range_s", "3600").replace("$__range", "1h")
                self.assertTrue(self.query(expression), f"{panel['title']}: {expression}")

    def test_each_cause_alerts_once(self):
        self.begin = time.monotonic()
        self.begin_incidents()
        self.watch_until(40)
        self.clusters["power"].stop()
        self.watch_until(140)
        self.assertIn("<h1>No cluster of other accepts writes: the DCS is down</h1>", self.get("eu", "/"))
        frozen = self.get("eu", "/c/main/frozen")
        self.assertIn("Stop PostgreSQL on frozen1", frozen)
        self.assertNotIn("frozen2 is running", frozen)
        self.assert_panels_have_data()
        processes.stop(self.consoles["eu"])
        self.watch_until(160)
        self.start_console("eu")
        self.watch_until(220)
        self.repair()
        self.watch_until(420)
        self.post("clusters/main/retired/forget", member="retired2")
        self.watch_until(435)

        def name(labels):
            return f"{labels['severity']} {labels.get('scope') or labels.get('store') or labels['region']}"

        report = "\n".join(f"{name(alert['labels'])}: {alert['annotations']}" for alert in self.sent.values())
        print("        " + report.replace("\n", "\n        "))
        self.assertEqual(sorted(name(alert["labels"]) for alert in self.sent.values()),
                         ["critical frozen", "critical other", "critical power", "critical us", "warning certificate", "warning retired"], report)
        self.assertTrue(all(alert["annotations"]["description"] for alert in self.sent.values()), report)
        self.assertEqual([name(series["metric"]) for series in self.query("patctl_alert")], ["warning certificate"], "the others are over")
