"""The password or token of the DCS changes, first on the server and then in the file of a running client."""

import json
import uuid

from lab import parts, processes
from lab.consul import Consul
from lab.etcd import Etcd
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.waiting import wait_until
from lab.watcher import Watcher
from lab.zookeeper import Zookeeper, client_library

MEMBER = "/service/demo/members/"
VALUE = json.dumps({"conn_url": "postgres://127.0.0.1:1/postgres", "api_url": "http://127.0.0.1:1/patroni", "state": "running", "role": "replica"})


class ChangedCredentials(LabTestCase):
    def follow(self, *arguments):
        watcher = Watcher(self.patctl, *arguments, command=("follow",))
        self.addCleanup(watcher.stop)
        return watcher.wait_current()

    def assert_return(self, watcher, reason, update_file, add_member):
        def warnings():
            return {event["why"] for event in watcher.of("alive") if event["why"] and reason in event["why"]}

        watcher.wait("the warning has the reason", lambda _: warnings(), 60)
        update_file()
        add_member(MEMBER + "later", VALUE)
        watcher.wait("the new member", lambda one: "later" in [event["member"] for event in one.of("member_joined")], 60)
        watcher.wait("the warning ends", lambda one: not one.of("alive")[-1]["why"])
        self.assertEqual(len(warnings()), 1)

    def test_etcd3_with_a_password_file(self):
        etcd = self.started(Etcd(self.workspace))
        etcd.require_login_v3("root-pass", "app", "first", "/service/")
        etcd.control("put", MEMBER + "pg1", VALUE)
        watcher = self.follow("--etcd3", etcd.address, "demo", "--user", "app", "--password-file", self.workspace.write("password", "first"))
        etcd.control("user", "delete", "app")
        etcd.control("user", "add", "app:second")
        etcd.control("user", "grant-role", "app", "patroni")
        self.assert_return(watcher, "password is wrong", lambda: self.workspace.write("password", "second"),
                           lambda key, value: etcd.control("put", key, value))

    def test_etcd3_in_the_file_of_the_router(self):
        def write(password):
            return self.workspace.write("router.yml", f"""
clusters:
  demo:
    etcd3: {{host: "{etcd.address}", username: app, password: {password}}}
    ports: {{primary: {{listen: "127.0.0.1:{port}", role: primary}}}}
status_listen: "127.0.0.1:{status_port}"
control: {self.workspace.path}/control
""")

        etcd, port, status_port, log = self.started(Etcd(self.workspace)), free_port(), free_port(), self.workspace.path / "router.log"
        etcd.require_login_v3("root-pass", "app", "first", "/service/")
        etcd.control("put", MEMBER + "pg1", VALUE)
        self.addCleanup(processes.stop, processes.start([parts.built("patroni-router"), "-c", write("first")], log))

        def has_seen_a_leader_change():
            etcd.delete("/service/demo/leader")
            etcd.control("put", "/service/demo/leader", "pg1")
            return "holds the leader lock" in log.read_text()

        wait_until("the router is watching", has_seen_a_leader_change, 60)
        etcd.control("user", "delete", "app")
        etcd.control("user", "add", "app:second")
        etcd.control("user", "grant-role", "app", "patroni")
        wait_until("the router logs the reason", lambda: "password is wrong" in log.read_text(), 60)
        write("second")
        wait_until("the router logs in", lambda: "can be read again" in log.read_text(), 60)

    def test_etcd2_with_a_configuration_file(self):
        def write(password):
            return self.workspace.write("etcd2.yml", f"scope: demo\netcd: {{host: '{etcd.address}', username: app, password: {password}}}\n")

        etcd = self.started(Etcd(self.workspace))
        etcd.v2_set(MEMBER + "pg1", VALUE)
        etcd.require_login_v2("root-pass", "app", "first")
        etcd.login = ("root", "root-pass")
        watcher = self.follow("-c", write("first"))
        etcd.v2("PUT", "/auth/users/app", json.dumps({"user": "app", "password": "second"}), "application/json")
        self.assert_return(watcher, "password", lambda: write("second"), etcd.v2_set)

    def test_consul_with_a_token_file(self):
        consul = self.started(Consul(self.workspace, management=str(uuid.uuid4())))
        consul.put(MEMBER + "pg1", VALUE)
        first, second = (consul.make_token(name, 'key_prefix "service/" { policy = "read" }') for name in ("first", "second"))
        watcher = self.follow("--consul", consul.address, "demo", "--token-file", self.workspace.write("token", first))
        accessor = next(token["AccessorID"] for token in json.loads(consul.call("GET", "/v1/acl/tokens")) if token["SecretID"] == first)
        consul.call("DELETE", f"/v1/acl/token/{accessor}")
        self.assert_return(watcher, "token", lambda: self.workspace.write("token", second), consul.put)

    def test_zookeeper_with_a_configuration_file(self):
        def write(password):
            zookeeper.login = f"app:{password}"
            return self.workspace.write("zookeeper.yml", "scope: demo\n" + zookeeper.section())

        def allow(password):
            make_acl = client_library().security.make_digest_acl
            zookeeper.client.set_acls(MEMBER + "pg1", [make_acl("app", password, read=True), make_acl("root", "root-pass", all=True)])

        zookeeper = self.started(Zookeeper(self.workspace))
        zookeeper.client.add_auth("digest", "root:root-pass")
        zookeeper.put(MEMBER + "pg1", VALUE)
        allow("first")
        watcher = self.follow("-c", write("first"))
        allow("second")
        zookeeper.stop()  # An open session is not notified of changes that it may not read.
        zookeeper.start()
        self.assert_return(watcher, "NoAuth", lambda: write("second"), zookeeper.put)
