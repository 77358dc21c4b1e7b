"""Collects every second what each program reports about the cluster."""

import concurrent.futures
import ctypes
import json
import re
import shlex
import subprocess
import time
import urllib.request
from typing import NamedTuple

from hosts.layout import CA, PATRONICTL_FILE, REST_PORT, ROUTER_FILE, as_yaml
from hosts.machines import CLONE_NEWNET, DOMAIN
from hosts.observer import Threads
from lab import parts
from lab.waiting import wait_until

CONSOLE, ROUTER = "127.0.0.1:8010", "127.0.0.1:8012"  # on admin
VERDICTS = ["ok", "degraded", "no_leader", "split", "unknown"]  # in the order of the values in the metrics
UNHEALTHY = {"not_streaming", "not_running", "demoted"}


class Report(NamedTuple):
    at: float
    source: str
    verdict: str
    critical: list  # the problems that cause an alert
    claims: tuple = ()  # (kind, member, detail)


class Reports(Threads):
    """Runs the programs on admin. `received` has the reports of all sources. `usable_members` returns the members whose URL can be used."""

    def __init__(self, lab, usable_members, target="primary"):
        super().__init__()
        self.lab, self.usable_members = lab, usable_members
        self.dcs, self.scope = lab.setup.dcs_url, lab.setup.scope
        self.received = []
        self.open_at = 0  # when the port of the router was last open
        self._on_admin = concurrent.futures.ThreadPoolExecutor(4, initializer=self._join_network_of_admin)
        ports = {"leader": {"listen": "127.0.0.1:5000", "role": target}}
        lab.write("admin", ROUTER_FILE, as_yaml(lab.setup.router_config() | {
            "clusters": {self.scope: {"patroni": PATRONICTL_FILE, "ports": ports}}, "status_listen": ROUTER}))
        lab.start("admin", "console", f"env STATE_DIRECTORY=$HOME patctl serve --store lab={self.dcs} --cacert {CA} --listen {CONSOLE}")
        lab.start("admin", "router")
        for address in (CONSOLE, ROUTER):
            wait_until("the programs respond", lambda address=address: self._page(address, "/metrics"), 20)
        self.sources = {read.__name__.removeprefix("from_"): read for read in (
            self.from_dcs, self.from_url, self.from_fleet, self.from_dsn, self.from_console, self.from_metrics, self.from_check, self.from_router)}
        for source, read in self.sources.items():
            self.repeat(1, self._collect, source, read)

    def _collect(self, source, read):
        start = time.time()
        try:
            self.received.append(Report(start, source, *read()))
        except (OSError, ValueError, LookupError, RuntimeError, subprocess.SubprocessError) as error:  # A missing report is not a false one.
            self.received.append(Report(start, source, "unknown", [repr(error)[:90]]))

    def without_verdict(self, since):
        """Returns {source: its last report or None} for each source that has reported no verdict since this time.

        A replica with Patroni 0.90 does not list the other members, so its URL cannot give a verdict.
        """
        recent = [report for report in list(self.received) if report.at >= since]
        last = {report.source: report for report in recent}
        working = {report.source for report in recent if report.verdict != "unknown"}
        if self.lab.setup.patroni == parts.OLD and "url" in last and last["url"].critical == ["leader_unseen"]:
            working.add("url")
        return {source: last.get(source) for source in self.sources.keys() - working}

    # ---- patctl status

    def _run(self, *arguments):
        command = self.lab.command("admin", shlex.join(["patctl", *arguments]))
        return subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=9, check=False)

    def _status(self, *source):
        clusters = json.loads(self._run("status", *source, "--cacert", CA, "-f", "json").stdout)["clusters"]
        [found] = [one for one in clusters if one["scope"] == self.scope]
        return found

    def _with_claims(self, status):
        """Returns (verdict, critical problems, claims) of a cluster."""
        critical = [problem["kind"] for problem in status["problems"] if problem["severity"] == "critical"]
        claims = [("leader", leader, "") for leader in (status["primary"], status["standby_leader"]) if leader]
        claims += [("healthy", row["name"], "") for row in status["members"] if row["healthy"]]
        for problem in status["problems"]:
            if problem["kind"] in UNHEALTHY:
                claims.append(("unhealthy", problem["member"], problem["message"]))
            if problem["kind"] in ("unfenced_leader", "former_leader_unseen"):
                claims.append(("former leader", problem["member"], problem["kind"]))
        names = {f"{host}.{DOMAIN}:{REST_PORT}": host for host in self.lab.members}  # Patroni 0.90 does not report its name.
        return status["verdict"], critical, [(kind, names.get(member, member), detail) for kind, member, detail in claims]

    def from_dcs(self):
        return self._with_claims(self._status(self.dcs, self.scope))

    def from_url(self):
        return self._with_claims(self._status(f"{self.lab.setup.rest_scheme}://{self.usable_members()[-1]}.{DOMAIN}:{REST_PORT}"))

    def from_fleet(self):
        return self._status(self.dcs, "--all")["verdict"], []

    def from_dsn(self):
        """`patctl dsn` ends with 1 if there is no primary. Its message mentions a member that did not respond or may still be the primary."""
        done = self._run("dsn", self.dcs, self.scope, "--cacert", CA)
        if done.returncode:
            is_certain = done.returncode == 1 and not re.search(" may |status is unknown| no answer|does not answer|not responding|not responded yet|cannot be read", done.stderr)
            return "no_leader" if is_certain else "unknown", [done.stderr.strip()]
        address = dict(word.split("=") for word in done.stdout.split())
        return "ok", [], [("routed to", address["host"].removesuffix(f".{DOMAIN}"), "")]

    # ---- patctl serve and its clients

    def _join_network_of_admin(self):
        """Moves the calling thread, because the console and the router listen on the loopback address of admin."""
        with open(f"/proc/{self.lab.pid('admin')}/ns/net") as network:
            if ctypes.CDLL(None, use_errno=True).setns(network.fileno(), CLONE_NEWNET) != 0:
                raise OSError(ctypes.get_errno(), "cannot join the network of admin")

    def _page(self, address, path):
        def read():
            with urllib.request.urlopen(f"http://{address}{path}", timeout=3) as response:
                return response.read().decode()
        return self._on_admin.submit(read).result()

    def from_console(self):
        status = json.loads(self._page(CONSOLE, f"/api/v1/clusters/lab/{self.scope}"))
        return status["verdict"] or "unknown", [problem["text"] for problem in status["problems"]] if status["needs_somebody"] else []

    def from_metrics(self):
        lines = [line for line in self._page(CONSOLE, "/metrics").splitlines() if f'scope="{self.scope}"' in line]
        [verdict] = [line for line in lines if line.startswith("patroni_cluster_verdict{")]
        critical = [re.search(r'problem="(\w+)"', line)[1] for line in lines if line.startswith("patroni_cluster_problem{") and 'severity="critical"' in line]
        return VERDICTS[int(verdict.split()[-1])], critical

    def from_check(self):
        done = self._run("check", "fleet", self.scope, "--server", f"http://{CONSOLE}")
        return ["ok", "degraded", "no_leader", "unknown"][done.returncode], [done.stdout.strip()] if done.returncode == 2 else []

    def leader_events(self):
        """Returns (id, text) of each leader change, newest first."""
        events = json.loads(self._page(CONSOLE, "/api/v1/events"))["events"]
        return [(event["id"], event["detail"]) for event in events if event["kind"] == "leader" and event["scope"] == self.scope]

    # ---- patroni-router

    def from_router(self):
        port = json.loads(self._page(ROUTER, "/routes"))["ports"][0]
        if port["state"] == "open":
            self.open_at = time.time()
            return "ok", [], [("routed to", port["members"][0]["name"], "")]
        # The router holds new clients for a short time before it rejects them.
        is_holding = port["state"] == "hold" and time.time() - self.open_at < 3
        return "unknown" if is_holding else "no_leader", [port["why"]]
