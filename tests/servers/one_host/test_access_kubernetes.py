"""Access to a Kubernetes API server from a laptop: through proxies, with permission for some namespaces only, and by node name."""

import base64
import http.server
import json
import os
import threading
import unittest

from lab import http_client, parts, processes
from lab.kubernetes import LABELS, Kubernetes
from lab.ports import free_port
from lab.testcase import LabTestCase
from lab.tunnel import Tunnel
from lab.waiting import wait_until


@unittest.skipUnless(os.environ.get("LAB_EXTENT") == "full", "only with --full")
class AccessKubernetes(LabTestCase):
    """The clusters consist only of objects, in two namespaces and two layouts."""

    @classmethod
    def prepare(cls):
        cls.kubernetes = cls.started(Kubernetes(cls.workspace, "apps"))
        cls.make_cluster("acid", "endpoints")
        cls.kubernetes.name_space = "default"
        cls.kubernetes.allow("reader")
        cls.make_cluster("demo", "configmaps")
        cls.tunnel = Tunnel(cls.kubernetes.port)
        cls.addClassCleanup(cls.tunnel.stop)
        cls.patctl.variables["KUBECONFIG"] = str(cls.kubernetes.kubeconfig)

    @classmethod
    def make_cluster(cls, scope, resource):
        labels = {**LABELS, "cluster-name": scope}
        for member in (f"{scope}-0", f"{scope}-1"):
            cls.kubernetes.make_pod(member, scope)
            api = f"http://127.0.0.1:{int(member[-1]) + 1}/patroni"  # a port without a listener
            status = {"role": "replica", "state": "running", "api_url": api, "conn_url": "postgres://127.0.0.1:1/postgres"}
            cls.kubernetes.annotate("pods", member, labels, {"status": json.dumps(status)})
        cls.kubernetes.annotate(resource, f"{scope}-config", labels, {"config": "{}", "initialize": "7"})
        leader = scope if resource == "endpoints" else f"{scope}-leader"
        cls.kubernetes.annotate(resource, leader, labels, {"leader": f"{scope}-0", "optime": "1"})

    def clusters(self, *arguments, environment=None):
        result = self.patctl("status", "--all", *arguments, "-f", "json", environment=environment)
        return sorted(cluster["scope"] for cluster in result.json["clusters"])

    def with_cluster(self, **keys):
        """Returns a kubeconfig in which the cluster of the context `reader` has these additional keys."""
        document = json.loads(self.kubernetes.kubeconfig.read_text(encoding="utf-8"))
        for cluster in document["clusters"]:
            cluster["cluster"].update({key.replace("_", "-"): value for key, value in keys.items()})
        return {"KUBECONFIG": str(self.workspace.write("access.json", json.dumps(document)))}

    def test_proxies(self):
        reader = ["--kubernetes", "default", "--context", "reader"]
        by_name = {"server": "https://api.invalid", "tls_server_name": "127.0.0.1"}
        for host, keys, variables in ((self.kubernetes.address, {"proxy_url": f"http://{self.tunnel.address}"}, {}),
                                       (self.kubernetes.address, {"proxy_url": f"socks5://{self.tunnel.address}"}, {}),
                                       ("api.invalid:443", by_name, {"HTTPS_PROXY": self.tunnel.address})):
            self.tunnel.hosts.clear()
            self.assertEqual(self.clusters(*reader, environment={**variables, **self.with_cluster(**keys)}), ["demo"])
            self.assertEqual(set(self.tunnel.hosts), {host})

    def with_user(self, user):
        document = json.loads(self.kubernetes.kubeconfig.read_text(encoding="utf-8"))
        document["users"].append({"name": "other", "user": user})
        document["contexts"].append({"name": "other", "context": {"cluster": "reader", "user": "other"}})
        document["current-context"] = "other"
        return {"KUBECONFIG": str(self.workspace.write("user.json", json.dumps(document))), "PATH": f"{parts.kubernetes('kubectl').parent}:{os.environ['PATH']}"}

    def test_impersonation(self):
        admin = self.kubernetes.tokens["admin"]
        self.assertEqual(self.clusters(environment=self.with_user({"token": admin, "as": "reader"})), ["demo"])
        refused = self.patctl("status", "-n", "apps", environment=self.with_user({"token": admin, "as": "no-pods"}))
        self.assertIn("not allowed to list pods in apps", refused.err, refused)

    def test_kubectl_renews_a_token_of_oidc(self):
        def token(expires):
            return "a." + base64.urlsafe_b64encode(json.dumps({"exp": expires}).encode()).decode().rstrip("=") + ".c"

        class Issuer(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                self.send_response(200)
                self.send_header("Content-Type", "application/json")
                self.end_headers()
                self.wfile.write(json.dumps({"token_endpoint": url, "access_token": "a", "id_token": fresh}).encode())

            def do_POST(self):
                self.rfile.read(int(self.headers["Content-Length"]))
                self.do_GET()

            def log_message(self, *_):
                pass

        issuer = http.server.HTTPServer(("127.0.0.1", 0), Issuer)
        threading.Thread(target=issuer.serve_forever, daemon=True).start()
        self.addCleanup(issuer.server_close)
        self.addCleanup(issuer.shutdown)
        url, fresh = f"http://127.0.0.1:{issuer.server_port}", self.kubernetes.tokens["reader"]
        config = {"idp-issuer-url": url, "client-id": "lab", "id-token": token(1), "refresh-token": "r"}
        self.assertEqual(self.clusters(environment=self.with_user({"auth-provider": {"name": "oidc", "config": config}})), ["demo"])

    def test_a_watch_follows_a_move_to_config_maps(self):
        self.make_cluster("moved", "endpoints")
        labels = {**LABELS, "cluster-name": "moved"}
        for resource in ("pods", "endpoints", "configmaps"):
            self.addCleanup(self.kubernetes.delete_all, resource, labels)
        log = self.workspace.path / "watch.log"
        watch = processes.start([self.patctl.program, "watch", "kubernetes://reader/default", "moved", "-f", "json"], log, environment=self.patctl.variables)
        self.addCleanup(processes.kill, watch)

        def leaders():
            return [json.loads(line)["cluster"]["leader"] for line in log.read_text().split("\n")[:-1] if json.loads(line).get("cluster")]
        wait_until("the first leader", lambda: leaders() == ["moved-0"], 30)
        self.kubernetes.annotate("configmaps", "moved-leader", labels, {"leader": "moved-1", "renewTime": "2099-01-01T00:00:00+00:00"})
        wait_until("the leader in the ConfigMap", lambda: leaders()[-1] == "moved-1", 30)

    def test_a_proxy_that_refuses(self):
        self.tunnel.refusal = "HTTP/1.1 407 Who are you?"
        self.addCleanup(setattr, self.tunnel, "refusal", None)
        variables = self.with_cluster(proxy_url=f"http://anna:s3cret@{self.tunnel.address}")
        for command in ("status", "doctor"):
            result = self.patctl(command, "--kubernetes", "default", "--context", "reader", "-v", "-v", environment=variables)
            self.show(command, result)
            output = result.out + result.err
            self.assertIn(f"the proxy http://{self.tunnel.address}: it responded with HTTP 407: the user or password", output)
            self.assertIn("Who are you?", output)
            self.assertNotIn("s3cret", output)

    def test_namespaces(self):
        """Users who cannot list all namespaces specify theirs."""
        reader = ["--context", "reader"]
        self.assertEqual(self.clusters("-A", "--context", "admin"), ["acid@apps", "demo@default"])
        self.assertEqual(self.clusters("-n", "default,apps", *reader), ["acid@apps", "demo@default"])
        self.assertEqual(self.clusters("kubernetes://reader/apps,default"), ["acid@apps", "demo@default"])
        one = self.patctl("status", "--kubernetes", "apps,default", *reader, "demo@default", "-f", "json")
        self.assertEqual(one.cluster()["scope"], "demo@default", one)
        refused = self.patctl("status", "--all", "-n", "default,kube-system", *reader)
        self.assertIn("kube-system", refused.err, refused)

    def test_a_console_for_namespaces(self):
        source, expected = "kubernetes://reader/apps,default", ["acid@apps", "demo@default"]
        port = free_port()
        serve = processes.start([self.patctl.program, "serve", source, "--listen", f"127.0.0.1:{port}"],
                                self.workspace.path / "serve.log", environment=self.patctl.variables)
        self.addCleanup(processes.kill, serve)

        def seen():
            _, fleet = http_client.get_json(f"http://127.0.0.1:{port}/api/v1/fleet")
            return sorted(cluster["scope"] for cluster in fleet["clusters"]) == expected
        wait_until(f"the clusters {' '.join(expected)}", seen, 30)

    def test_nodes(self):
        """A node with replicas only, a node without members, and an unknown node. Only some users can check whether a node exists."""
        self.kubernetes.call("POST", "/api/v1/nodes", {"metadata": {"name": "idle"}})
        for user, node, code, message in (("reader", "host-of-demo-1", 0, "host-of-demo-1 hosts no leader, and only replicas of 1 cluster"),
                                       ("admin", "idle", 0, "idle hosts no leader"),
                                       ("admin", "nosuch", 2, 'Kubernetes has no node "nosuch"'),
                                       ("reader", "idle", 2, "not allowed to check whether the node exists")):
            with self.subTest(node, user=user):
                result = self.patctl("drain", node, "--kubernetes", "default", "--context", user, "--dry-run", "-f", "pretty")
                self.assertIn(message, result.out + result.err, result)
                self.assert_exit(result, code)
