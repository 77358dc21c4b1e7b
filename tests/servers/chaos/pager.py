"""Prometheus and Alertmanager on admin, and a webhook that records their notifications."""

import http.server
import json
import threading
import time

from hosts.machines import SWITCH_ADDRESS
from hosts.observer import History
from lab import parts
from lab.waiting import wait_until

from .clients import CONSOLE_PORT
from .record import Page

RULES = parts.REPOSITORY / "docs/monitoring/alerts.yml"
FOLDER = "/var/lib/postgresql/pager"
PROMETHEUS, ALERTMANAGER = "127.0.0.1:9090", "127.0.0.1:9093"
SCRAPE_INTERVAL = 2
DELIVERY = 2 * SCRAPE_INTERVAL + 2  # seconds from the console to the webhook: a scrape, an evaluation, and Alertmanager
SPLIT_BRAIN = ("two_primaries", "unfenced_leader", "writable_partner")


def programs():
    try:
        return parts.program("prometheus"), parts.program("prometheus-alertmanager")
    except parts.Missing:
        raise parts.Missing("no prometheus or prometheus-alertmanager on PATH (scripts/lab-install --pager installs them)") from None


class Webhook(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        for alert in json.loads(self.rfile.read(int(self.headers["Content-Length"])))["alerts"]:
            self.server.receive(alert)
        self.send_response(200)
        self.end_headers()

    def log_message(self, *_):
        pass


class Pager:
    """The webhook has the address of the test, so no cut link affects it."""

    def __init__(self, lab, timeline):
        self.lab, self.timeline = lab, timeline
        self.pages = History()  # each Page, at its first notification
        self.firing = History()  # a set of pages
        self._webhook = None

    def start(self):
        self._webhook = http.server.HTTPServer((SWITCH_ADDRESS, 0), Webhook)
        self._webhook.receive = self._receive
        threading.Thread(target=self._webhook.serve_forever, daemon=True).start()
        self._write_files()
        prometheus, alertmanager = programs()
        self.lab.start("admin", "alertmanager", f"{alertmanager} --config.file={FOLDER}/alertmanager.yml --storage.path={FOLDER}/alertmanager "
                                                f"--web.listen-address={ALERTMANAGER} --cluster.listen-address=")
        self.lab.start("admin", "prometheus", f"{prometheus} --config.file={FOLDER}/prometheus.yml --storage.tsdb.path={FOLDER}/prometheus "
                                              f"--web.listen-address={PROMETHEUS}")

    def end(self):
        """The programs end with their host."""
        if self._webhook:
            self._webhook.shutdown()
            self._webhook.server_close()

    def _write_files(self):
        prometheus = {
            "global": {"scrape_interval": f"{SCRAPE_INTERVAL}s", "evaluation_interval": f"{SCRAPE_INTERVAL}s"},
            "rule_files": ["alerts.yml"],
            "scrape_configs": [{"job_name": "patctl", "static_configs": [{"targets": [f"127.0.0.1:{CONSOLE_PORT}"]}]}],
            "alerting": {"alertmanagers": [{"static_configs": [{"targets": [ALERTMANAGER]}]}]}}
        alertmanager = {  # Each alert is its own group, so that grouping hides no page.
            "route": {"receiver": "test", "group_by": ["..."], "group_wait": "0s", "group_interval": "1s"},
            "receivers": [{"name": "test", "webhook_configs": [{"url": f"http://{SWITCH_ADDRESS}:{self._webhook.server_port}/", "send_resolved": True}]}]}
        self.lab.must("admin", f"mkdir {FOLDER}")
        self.lab.write("admin", f"{FOLDER}/alerts.yml", RULES.read_text())
        self.lab.write("admin", f"{FOLDER}/prometheus.yml", json.dumps(prometheus))
        self.lab.write("admin", f"{FOLDER}/alertmanager.yml", json.dumps(alertmanager))

    def wait_ready(self):
        wait_until("Prometheus scrapes the console and reaches Alertmanager", self._is_ready, 60, 1)

    def _is_ready(self):
        expected = {f"{PROMETHEUS}/api/v1/query?query=patctl_build_info": "patctl_build_info", f"{PROMETHEUS}/api/v1/alertmanagers": ALERTMANAGER,
                    f"{ALERTMANAGER}/-/ready": "OK"}
        return all(text in self.lab.run("admin", f"curl -sf -m 5 'http://{url}'").stdout for url, text in expected.items())

    def _receive(self, alert):
        labels = alert["labels"]
        page = Page(labels["alertname"], labels.get("problem", ""), labels.get("member", ""), alert["fingerprint"], alert["startsAt"], labels.get("scope", ""))
        self.timeline.add(f"pager: {labels['severity']} {page} is {alert['status']}", json.dumps(alert, indent=1) + "\n")
        if labels["severity"] != "critical":
            return
        before = self.firing.last(time.time())[1] or set()
        firing = {one for one in before if one.fingerprint != page.fingerprint}
        if alert["status"] == "firing":
            firing.add(page)
            if page not in before:
                self.pages.add(page)
        self.firing.add(firing)
