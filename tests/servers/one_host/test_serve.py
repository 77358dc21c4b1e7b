"""patctl serve with a real cluster of Patroni 4.1: it must show the actual state quickly, without false alerts."""

import collections
import datetime
import json
import pathlib
import re
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "docs"))
from json_schema import errors
from lab import cluster, http_client, processes, psql
from lab.certificates import Authority
from lab.etcd import Etcd
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.waiting import wait_until
from lab.writer import Writer

SCHEMAS = pathlib.Path(__file__).resolve().parents[3] / "docs/schema"
Attempt = collections.namedtuple("Attempt", "begin end is_committed")


class Serve(LabTestCase):

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd))
        cls.login, cls.attempts = cls.login_of_members(), []
        cls.port, cls.token = free_port(), ""
        cls.serve()

    @classmethod
    def serve(cls):
        cls.process = processes.start([cls.patctl.program, "serve", "--etcd3", cls.etcd.address, "--listen", f"127.0.0.1:{cls.port}",
                                       "--allow", "switchover,pause,restart", *cls.login], cls.workspace.path / "serve.log",
                                      {"PGUSER": "postgres", "PGPASSWORD": "super-pass", "XDG_STATE_HOME": str(cls.workspace.path / "state")})
        wait_until("every cluster is known", lambda: cls.get("/readyz")[0] == 200, 30)
        cls.token = re.findall(r"/\?token=(\w+)", (cls.workspace.path / "serve.log").read_text())[-1]

    @classmethod
    def login_header(cls):
        return {"Authorization": f"Bearer {cls.token}"}

    @classmethod
    def get(cls, path, **headers):
        try:
            return http_client.request("GET", f"http://127.0.0.1:{cls.port}{path}", headers=cls.login_header() | headers, timeout=10)
        except OSError:
            return 0, ""

    @classmethod
    def post(cls, path, body, **headers):
        content_type = headers.pop("Content-Type", "application/json")
        status, text = http_client.request("POST", f"http://127.0.0.1:{cls.port}{path}", json.dumps(body), content_type=content_type,
                                           headers={"X-Patctl": "1"} | cls.login_header() | headers, timeout=20)
        return status, json.loads(text) if status < 300 else text

    def make_plan(self, action, **further):
        return self.post("/api/v1/plans", {"store": "etcd3", "scope": "demo", "action": action} | further)[1]

    def ended(self, change):
        return wait_until("the change has ended", lambda: (now := json.loads(self.get(f"/api/v1/operations/{change['id']}")[1])["operation"])["ended"] and now, 60)

    def write(self, _):
        """Writes to the primary and records the attempt."""
        begin = time.monotonic()
        ports = ",".join(str(member.postgres_port) for member in self.cluster.members)
        done = psql.ask(ports, "select txid_current()", ",".join(["127.0.0.1"] * len(self.cluster.members)), database="dbname=postgres target_session_attrs=read-write")
        self.attempts.append(Attempt(begin, time.monotonic(), done.returncode == 0))
        if done.returncode != 0:
            raise RuntimeError(done.stderr)

    def limits_of_outage(self):
        """Returns the shortest and the longest outage that fits the attempts, however long each of them took."""
        failed = [index for index, attempt in enumerate(self.attempts) if not attempt.is_committed]
        first, last = failed[0], failed[-1]
        return self.attempts[last].begin - self.attempts[first].end, self.attempts[last + 1].end - self.attempts[first - 1].begin

    @classmethod
    def seen(cls):
        return json.loads(cls.get("/api/v1/clusters/etcd3/demo")[1])

    def events(self):
        return json.loads(self.get("/api/v1/events")[1])["events"]

    def test_1_shows_the_cluster(self):
        leader = self.cluster.primary().name
        wait_until("the verdict ok", lambda: self.seen()["verdict"] == "ok", 40)
        self.assertEqual(self.seen()["leader"], leader)
        self.assertIn(f"Primary {leader} is running.", self.get("/c/etcd3/demo")[1])
        self.assertIn("<h1>No action needed</h1>", self.get("/")[1])
        self.assertIn("Unknown filter “from:yesterday”", self.get("/events?q=from:yesterday")[1])
        self.assertIn('patroni_cluster_has_leader{scope="demo",store="etcd3"} 1\n', self.get("/metrics")[1])
        targets = json.loads(self.get("/api/v1/targets")[1])
        self.assertEqual(sorted(targets[0]["targets"]), sorted(f"127.0.0.1:{member.rest_port}" for member in self.cluster.members))

    def test_1_documents_match_their_schemas(self):
        for path, schema in (("/api/v1/fleet", "fleet-2"), ("/api/v1/clusters/etcd3/demo", "cluster-1"), ("/api/v1/events", "events-1"),
                             ("/api/v1/clusters/etcd3/demo/outages", "outages-1"), ("/api/v1/silences", "silences-1")):
            document = json.loads(self.get(path)[1])
            self.assertEqual(errors(document, json.loads((SCHEMAS / f"{schema}.json").read_text())), [], path)

    def test_1_behind_a_proxy_with_a_certificate_and_two_stores(self):
        """--path, --tls-cert with a file that is renewed during the run, and --store in addition to -c."""
        authority, other, port = Authority(self.workspace), Authority(self.workspace, "other"), free_port()
        shown = self.workspace.write("shown.pem", "")
        file = self.workspace.write("patroni-of-console.yml", f"scope: demo\nname: x\netcd3: {{hosts: '{self.etcd.address}'}}\n")

        def show(issuer):
            certificate, key = issuer.issue("console")
            shown.write_text(certificate.read_text() + key.read_text())

        def get(path, issuer=authority):
            return http_client.request("GET", f"https://127.0.0.1:{port}{path}", context=issuer.context(), timeout=10)[1]

        show(authority)
        serve = processes.start([self.patctl.program, "serve", "-c", file, "--store", f"eu1=etcd3://{self.etcd.address}", "--path", "/patroni/",
                                 "--listen", f"127.0.0.1:{port}", "--tls-cert", shown], self.workspace.path / "tls.log")
        try:
            wait_until("the console responds", lambda: "https://" in (self.workspace.path / "tls.log").read_text())
            wait_until("both stores", lambda: [one["name"] for one in json.loads(get("/patroni/api/v1/fleet"))["stores"] if one["current"]] == ["eu1", "etcd3"], 20)
            page = get("/patroni/")
            self.assertIn('href="/patroni/c/eu1/demo"', page)
            self.assertNotRegex(page, '="/(?!patroni/)')
            self.assertIn('href="/patroni/c/eu1/demo"', get("/"), "a proxy can remove the path")
            show(other)
            self.assertEqual(get("/healthz", other), "ok\n")
        finally:
            processes.kill(serve)

    def test_2_a_switchover_is_shown_immediately_without_an_alert(self):
        old = self.cluster.primary()
        with Writer(self.write, RuntimeError) as writer:
            wait_until("a commit", lambda: writer.written)
            at = datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=8)
            candidate = next(member.name for member in self.cluster.members if member is not old)
            old.request("POST", "/switchover", json.dumps({"leader": old.name, "candidate": candidate, "scheduled_at": at.isoformat()}))
            time.sleep(8)  # No page is requested in this time.
            start = time.monotonic()
            wait_until("another leader", lambda: self.seen()["leader"] not in (None, old.name), 30)
            new = self.seen()["leader"]
            wait_until("the new primary accepts writes", lambda: f"Primary {new} is running." in self.get("/c/etcd3/demo")[1])
            self.assertLess(time.monotonic() - start, 10)
            wait_until("a commit on the new primary", lambda: self.attempts[-1].is_committed)
        event = wait_until("the event", lambda: next((event for event in self.events() if event["kind"] == "leader"), None))
        self.assertIn(f"Switchover from {old.name} to {new}; no writes for ", event["detail"])
        [outage] = json.loads(self.get("/api/v1/clusters/etcd3/demo/outages")[1])["outages"]
        at_least, at_most = self.limits_of_outage()
        self.assertGreaterEqual(outage["at_most_seconds"], at_least, outage)
        self.assertLess(outage["at_most_seconds"], at_most + 1, outage)
        self.assertFalse([one for one in self.events() if one["severity"] == "critical"], "no alert for a problem that ends on its own")
        wait_until("the verdict ok", lambda: self.seen()["verdict"] == "ok", 60)

    def test_3_a_killed_primary_causes_no_immediate_alert(self):
        self.cluster.wait_until_healthy()
        dead = self.cluster.primary()
        dead.kill()
        try:
            wait_until("a problem without an alert", lambda: any(not one["open"] for one in self.seen()["problems"]), 40)
            self.assertFalse(self.seen()["needs_somebody"])
            wait_until("another leader", lambda: self.seen()["leader"] not in (None, dead.name), 90)
            wait_until("it is reported", lambda: any(f"Failover from {dead.name}" in event["detail"] for event in self.events()))
        finally:
            dead.resume()
        self.cluster.wait_until_healthy()
        wait_until("no more alerts", lambda: not self.seen()["needs_somebody"], 60)

    def test_4_changes_are_made_from_the_pages(self):
        wait_until("the verdict ok", lambda: self.seen()["verdict"] == "ok", 60)
        old = self.cluster.primary()
        new = next(member.name for member in self.cluster.members if member is not old)
        plan = self.make_plan("switchover", candidate=new)
        self.assertIsNone(plan["refusal"])
        self.assertRegex(plan["command"], f"demo --candidate {new}$")
        address = f"/c/etcd3/demo/switchover?member={new}"
        for page, announced in ((address, " --announce"), (address + "&at=once", "")):
            self.assertIn(f"demo --candidate {new}{announced}</code>", self.get(page)[1])
        self.assertEqual(errors(plan, json.loads((SCHEMAS / "plan-1.json").read_text())), [])
        self.assertEqual(self.post(f"/api/v1/plans/{plan['id']}/execute", {})[0], 202)
        self.assertEqual(self.post(f"/api/v1/plans/{plan['id']}/execute", {})[0], 202, "the second call has no effect")
        ended = self.ended(plan)
        self.assertEqual(ended["outcome"], "done", ended)
        self.assertEqual(self.cluster.primary().name, new)
        done = json.loads(self.get(f"/api/v1/operations/{plan['id']}")[1])
        self.assertEqual(errors(done, json.loads((SCHEMAS / "plan-1.json").read_text())), [])
        changes = [one for one in self.events() if one["kind"] == "change"]
        self.assertEqual(len(changes), 1)
        self.assertRegex(changes[0]["detail"], "^owner .*: switch over .*; done after ")
        self.assertEqual(self.get("/metrics")[1].count('patctl_actions_total{call="switchover",outcome="done"} 1\n'), 1)

    def test_4_a_diagnosis_finds_the_cause(self):
        """A paused replay: Patroni reports only the lag, and only PostgreSQL knows the cause."""
        self.cluster.wait_until_healthy()
        replica = self.cluster.replicas()[0]
        page, path = "/c/etcd3/demo/doctor", "/api/v1/clusters/etcd3/demo/doctor"
        self.get(page)
        self.assertIsNone(json.loads(self.get(path)[1])["began"], "opening a page starts no diagnosis")
        # Patroni resumes a paused replay in each HA loop, unless the cluster is paused.
        replica.request("PATCH", "/config", '{"pause": true}')
        try:
            wait_until("the replica's Patroni is paused", lambda: replica.status().get("pause"), 20)
            time.sleep(1.5)  # its next HA loop
            replica.sql("select pg_wal_replay_pause()")
            begin = time.monotonic()
            self.assertEqual(self.post(path, {})[0], 202)
            self.assertIn("Examining PostgreSQL", self.get(page)[1])
            self.assertLess(time.monotonic() - begin, 1, "no response waits for the diagnosis")
            found = wait_until("the diagnosis has ended", lambda: (now := json.loads(self.get(path)[1]))["ended"] and now)
        finally:
            replica.sql("select pg_wal_replay_resume()")
            replica.request("PATCH", "/config", '{"pause": null}')
            wait_until("the pause has ended", lambda: not any(member.status().get("pause") for member in self.cluster.members), 20)
            wait_until("the console has seen that", lambda: not self.seen()["status"]["clusters"][0]["paused"], 60)
        self.assertEqual(errors(found, json.loads((SCHEMAS / "diagnosis-1.json").read_text())), [])
        self.assertEqual([(one["kind"], one["member"], one["evidence"]) for one in found["findings"] if one["member"]],
                         [("replay_paused", replica.name, "pg_is_wal_replay_paused() is true")], found)
        self.assertIn(f"{replica.name} does not replay WAL", self.get(page)[1])

    def test_4_changes_that_are_rejected(self):
        leader = self.cluster.primary().name
        plan = self.make_plan("switchover", candidate=leader)
        self.assertIn("leader", plan["refusal"])
        self.assertEqual(self.post(f"/api/v1/plans/{plan['id']}/execute", {})[0], 409)
        plan = self.make_plan("reload")
        self.assertIn("a command such as", plan, "--allow does not include reload")
        for wrong in ({"candidate": leader}, {"members": [leader]}):
            self.assertIn("is not a valid field", self.make_plan("restart", **wrong), "and is not a request for all members")
        for wrong in ([leader], ""):
            self.assertIn("member: expected a name", self.make_plan("restart", member=wrong))
        self.assertIn("there is no member", self.make_plan("restart", member="http://127.0.0.1:1/")["refusal"])
        plan = self.make_plan("failover", candidate=next(member.name for member in self.cluster.members if member.name != leader))
        self.assertEqual(self.post(f"/api/v1/plans/{plan['id']}/execute", {"confirm": "demo"})[0], 403, "--allow does not include failover")
        plan = self.make_plan("pause")
        for headers in ({"X-Patctl": ""}, {"Content-Type": "text/plain"}, {"Sec-Fetch-Site": "cross-site"}):
            self.assertEqual(self.post(f"/api/v1/plans/{plan['id']}/execute", {}, **headers)[0], 403, headers)
        self.assertEqual(self.post(f"/api/v1/plans/{plan['id']}/execute", {}, Authorization="")[0], 403, "localhost is no login")
        self.assertRegex(self.events()[0]["detail"], "^local user .*: pause; refused: ")
        self.assertEqual(self.post("/api/v1/plans/0/execute", {})[0], 404)
        self.assertFalse(self.seen()["status"]["clusters"][0]["paused"])

    def test_4_interrupted_changes_are_reported_after_a_crash(self):
        self.cluster.wait_until_healthy()
        plan = self.make_plan("restart")
        self.assertIsNone(plan["refusal"])
        self.assertEqual(self.post(f"/api/v1/plans/{plan['id']}/execute", {})[0], 202)
        wait_until("the restart has started", lambda: "restart" in json.dumps(self.events()[:2]))
        time.sleep(0.3)
        self.process.kill()
        self.process.wait()
        self.serve()
        change = next(one for one in self.events() if one["kind"] == "change")
        self.assertIn("ended before the result was known", change["detail"])
        self.cluster.wait_until_healthy()

    def test_4_interrupted_changes_are_reported_after_a_clean_stop(self):
        self.cluster.wait_until_healthy()
        plan = self.make_plan("restart")
        self.assertIsNone(plan["refusal"])
        self.assertEqual(self.post(f"/api/v1/plans/{plan['id']}/execute", {})[0], 202)
        wait_until("the restart has started", lambda: "in progress" in self.get("/audit")[1])
        self.assertIn("is changing this cluster now", self.get("/c/etcd3/demo")[1])
        self.process.terminate()
        self.assertEqual(self.process.wait(10), 0)
        self.serve()
        change = next(one for one in self.events() if one["kind"] == "change")
        self.assertRegex(change["detail"], "; (failed|unknown): ")
        self.cluster.wait_until_healthy()

    def test_5_events_survive_a_crash(self):
        before = [event["id"] for event in self.events() if event["kind"] == "leader"]
        self.assertTrue(before)
        time.sleep(1.5)  # A crash may lose the last second.
        self.process.kill()
        self.process.wait()
        self.serve()
        self.assertEqual([event["id"] for event in self.events() if event["kind"] == "leader"], before)

    def check_fleet(self, *search):
        return self.patctl("check", "fleet", *search, "--server", f"http://127.0.0.1:{self.port}").out

    def test_6_check_fleet(self):
        for search, answer in ((["demo"], r"^FLEET (OK|WARNING) - .* \| clusters=1 critical=0"), (["leads other"], "^FLEET UNKNOWN - no cluster matches"), ([], "clusters=1 ")):
            self.assertRegex(self.check_fleet(*search), answer)

    def test_6_another_console_shows_the_same_clusters(self):
        own, port = self.port, free_port()
        process = processes.start([self.patctl.program, "serve", "--peer", f"http://127.0.0.1:{own}", "--listen", f"127.0.0.1:{port}"],
                                  self.workspace.path / "peer.log")
        type(self).port = port
        try:
            wait_until("the console responds", lambda: self.get("/readyz")[0] == 200, 20)
            document = json.loads(self.get("/api/v1/fleet")[1])
            self.assertEqual(errors(document, json.loads((SCHEMAS / "fleet-2.json").read_text())), [])
            self.assertEqual([one["scope"] for one in document["clusters"]], ["demo"])
            self.assertEqual(document["clusters"][0]["url"], f"http://127.0.0.1:{own}/c/etcd3/demo")
            self.assertIn(f'href="http://127.0.0.1:{own}/c/etcd3/demo"', self.get("/?q=demo")[1])
            self.assertIn("No cluster matches", self.get("/?q=another")[1])
            self.assertIn("Switchover from", self.get("/events")[1])
            with processes.frozen(self.process):
                self.assertIn("One console is unreachable", self.get("/")[1])
        finally:
            type(self).port = own
            process.kill()
            process.wait()

    def test_6_silence_suppresses_alerts(self):
        server = ["--server", f"http://127.0.0.1:{self.port}"]
        self.assertIn("not an operator", self.patctl("silence", "demo", "10min", *server).err)
        server += ["--token-file", self.workspace.write("token", self.token)]
        self.assertIn("has no member", self.patctl("silence", "demo", "10min", self.cluster.members[0].name, "nosuch", *server).err)
        self.assertEqual(json.loads(self.get("/api/v1/silences")[1])["silences"], [])
        result = self.patctl("silence", "demo", "10min", *server)
        self.assert_exit(result, 0)
        self.assertIn("alerts are suppressed until", result.out)
        self.assertIn("silences demo until", self.events()[0]["detail"])
        self.assert_exit(self.patctl("silence", "demo", "1s", *server), 0)
        self.assertIn("there is no cluster", self.patctl("silence", "nosuch", "1min", *server).err)

    def test_7_an_unreachable_dcs_is_one_problem(self):
        with self.etcd.frozen():
            wait_until("it is reported", lambda: "One DCS is unreachable" in self.get("/")[1], 60)
            self.assertEqual([one["kind"] for one in self.events() if not one["ended"] and one["severity"] == "critical"], ["store_lost"])
            self.assertRegex(self.check_fleet(), "^FLEET (WARNING|CRITICAL) - (.*; )?etcd3 is unreachable")
        wait_until("the DCS responds again", lambda: "One DCS is unreachable" not in self.get("/")[1], 60)

    def test_8_an_unknown_host_name_is_rejected(self):
        self.assertEqual(self.get("/", Host="evil.example")[0], 421)
        self.assertEqual(self.get("/healthz", Host="evil.example")[0], 200)
