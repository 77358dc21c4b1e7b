"""The project's manifests with a real API server, and their programs beside real Patroni. No kubelet and no image runs."""

import json
import os
import subprocess
import unittest

from lab import certificates, http_client, parts, psql
from lab.cluster import Cluster
from lab.container import Container
from lab.kubernetes import Kubernetes
from lab.member import ModernMember
from lab.network import Network
from lab.parts import REPOSITORY
from lab.testcase import LabTestCase
from lab.waiting import wait_until
from lab.workspace import Workspace

CONSOLE = "apps/console/patctl-serve.yaml"
ROUTER = "apps/patroni-router/patroni-router.yaml"
SIDECAR = "apps/patroni-router/patroni-router-sidecar.yaml"
SIDECAR_SETTINGS = "etc/patroni-router/patroni-router.yml"
MEMBER_ADDRESSES = ["192.0.2.1", "192.0.2.2"]
POD_ADDRESS = "192.0.2.100"
PGO = "postgres-operator.crunchydata.com"


@unittest.skipUnless(os.environ.get("LAB_EXTENT") == "full", "only with --full")
class Manifests(LabTestCase):
    """The manifests have fixed ports, so everything runs in a network of its own."""

    @classmethod
    def prepare(cls):
        cls.network = cls.started(Network([*MEMBER_ADDRESSES, POD_ADDRESS]))
        cls.enterClassContext(cls.network)
        cls.kubernetes = cls.started(Kubernetes(cls.workspace, "apps"))

    def kubectl(self, *arguments, text=None):
        command = [parts.kubernetes("kubectl"), f"--kubeconfig={self.kubernetes.kubeconfig}", f"--cache-dir={self.workspace.path}/kubectl", "--context=admin",
                   "--warnings-as-errors", *arguments]
        return subprocess.run(command, input=text, capture_output=True, text=True, timeout=120, check=False)

    def apply(self, manifest):
        """Returns the container of its Deployment. Each field must be known, and the pod must have the Pod Security level `restricted`."""
        applied = self.kubectl("apply", "--validate=strict", "-o", "json", "-f", REPOSITORY / manifest)
        self.assertEqual(applied.returncode, 0, applied.stderr)
        deployment = next(one for one in json.loads(applied.stdout)["items"] if one["kind"] == "Deployment")
        name_space = deployment["metadata"]["namespace"]
        self.kubernetes.call("PATCH", f"/api/v1/namespaces/{name_space}", {"metadata": {"labels": {"pod-security.kubernetes.io/enforce": "restricted"}}},
                             content_type="application/merge-patch+json")
        self.addCleanup(self.kubectl, "label", "namespace", name_space, "pod-security.kubernetes.io/enforce-")  # for the pods of the members
        pod = deployment["spec"]["template"]["spec"]
        pods = f"/api/v1/namespaces/{name_space}/pods?dryRun=All"
        self.kubernetes.call("POST", pods, {"metadata": {"name": "checked"}, "spec": pod})
        with self.assertRaisesRegex(RuntimeError, "violates PodSecurity"):
            self.kubernetes.call("POST", pods, {"metadata": {"name": "control"}, "spec": {**pod, "securityContext": {}}})
        return Container(self.kubernetes, name_space, pod, POD_ADDRESS)

    def start(self, server):
        self.addCleanup(server.stop)
        return server.start()

    def make_secret(self, name_space, name, files):
        self.kubernetes.call("POST", f"/api/v1/namespaces/{name_space}/secrets", {"metadata": {"name": name}, "stringData": files})
        self.addCleanup(self.kubernetes.call, "DELETE", f"/api/v1/namespaces/{name_space}/secrets/{name}")

    def make_cluster(self, scope, names, settings, authority=None):
        """Returns a cluster that has not been started. `settings` is Patroni's section `kubernetes`. With an authority, the REST API uses HTTPS."""
        labels = {**settings["labels"], settings["scope_label"]: scope}
        members = []
        for name, address in zip(names, MEMBER_ADDRESSES):
            self.kubernetes.annotate("pods", name, labels, {})
            self.kubernetes.patch("pods", f"{name}/status", {"status": {"phase": "Running", "podIP": address, "podIPs": [{"ip": address}]}})
            section = {"namespace": "apps", "context": "patroni", "pod_ip": address, "ports": [{"name": "postgres", "port": 5432}], **settings}
            workspace = Workspace(name)  # The Unix sockets of the members have the same name.
            self.addCleanup(workspace.remove)
            member = ModernMember(workspace, scope, name, self, store_extra=f"kubernetes: {json.dumps(section)}", has_archive=False,
                                  dcs_extra="    failsafe_mode: true")
            member.variables["KUBECONFIG"] = str(self.kubernetes.kubeconfig)
            member.rest_address, member.postgres_address, member.postgres_port = f"{address}:8008", f"{address}:5432", 5432
            if authority:
                certificate, key = authority.issue(name, address=address)
                member.scheme, member.tls, member.restapi_extra = "https", authority.context(), f"  certfile: {certificate}\n  keyfile: {key}"
                member.extra = f"ctl:\n  cacert: {authority.certificate}\n"
            members.append(member)
        for resource in ("pods", "endpoints", "configmaps"):
            self.addCleanup(self.kubernetes.delete_all, resource, labels)
        return Cluster(members[0].workspace, members)

    def section(self):
        """For ModernMember, which gets the whole section as `store_extra`."""
        return ""

    def check_routes(self, cluster):
        for port, member in ((5000, cluster.primary()), (5001, cluster.replicas()[0])):
            wait_until(f"port {port} routes to {member.name}",
                       lambda port=port, member=member: psql.ask(port, "SELECT inet_server_addr()").stdout.strip() + ":5432" == member.postgres_address, 60)

    def test_the_console(self):
        cluster = self.make_cluster("demo", ["demo-0"], {"labels": {"application": "spilo"}, "scope_label": "cluster-name"})
        console = self.apply(CONSOLE)
        made = self.patctl("serve", "--new-token", "test")
        self.make_secret("patctl", "patctl-tokens", {"tokens": made.out})
        self.start(cluster)
        self.start(console).wait_until_ready()
        token = max(made.err.split(), key=len)

        def scopes():
            _, fleet = http_client.get_json(f"http://{POD_ADDRESS}:{console.port('http')}/api/v1/fleet", headers={"Authorization": f"Bearer {token}"})
            return [one["scope"] for one in fleet["clusters"]]
        wait_until("the console has the cluster", lambda: scopes() == ["demo@apps"], 60)

    def test_the_router(self):
        """The layout of Zalando's operator."""
        cluster = self.make_cluster("demo", ["demo-0", "demo-1"], {"labels": {"application": "spilo"}, "scope_label": "cluster-name"})
        router = self.start(self.apply(ROUTER))
        wait_until("the router is running", lambda: router.probe("livenessProbe") == 200, 60)
        self.assertEqual(router.probe("readinessProbe"), 503)
        self.start(cluster)
        router.wait_until_ready()
        self.check_routes(cluster)
        self.assertIn('patroni_router_source_up{cluster="demo"} 1', http_client.request("GET", f"http://{POD_ADDRESS}:8012/metrics")[1])

        cluster.primary().kill()
        self.assertEqual(router.probe("readinessProbe"), 200)
        router.restart()
        router.wait_until_ready()

    def test_the_sidecar(self):
        """The layout of PGO, with the commands of docs/guides/kubernetes.md."""
        authority = certificates.Authority(self.workspace, "operator")
        self.make_secret("apps", "batman-cluster-cert", {"ca.crt": authority.certificate.read_text()})
        settings = {"labels": {f"{PGO}/cluster": "batman"}, "scope_label": f"{PGO}/patroni", "use_endpoints": True}
        cluster = self.start(self.make_cluster("batman-ha", ["batman-a-0", "batman-b-0"], settings, authority))
        router = self.start(self.apply(SIDECAR))
        router.wait_until_ready()
        self.check_routes(cluster)
        routes = router.run("patroni-router", "status", "--control", "/tmp/control")
        self.assertRegex(routes.stdout, f"batman/primary .* {cluster.primary().name} ", routes.stderr)
        status = ["patctl", "status", "batman-ha", "-n", "apps", "--cacert", "/etc/operator-ca/ca.crt", "-f", "pretty"]
        wait_until("the cluster is healthy", lambda: router.run(*status).returncode == 0, 60)

        # Without the API server, a restarted router needs its cache of the members, and the CA for their REST API.
        wait_until("failsafe mode has both members", lambda: sorted(cluster.primary().get("/failsafe")[1] or {}) == cluster.names, 60)
        self.kubernetes.stop_server()
        self.addCleanup(self.kubernetes.again)
        router.restart()
        router.wait_until_ready()
        self.check_routes(cluster)

    def restart_with(self, router, settings):
        (router.root / SIDECAR_SETTINGS).write_text(settings)
        router.log.write_text("")
        router.restart()

    def check_not_ready(self, router, reason):
        def body():
            return http_client.request("GET", f"http://{POD_ADDRESS}:8012/ready")[1] if router.probe("livenessProbe") == 200 else ""
        wait_until(f"/ready reports {reason}", lambda: reason in body(), 30)
        self.assertEqual(router.probe("readinessProbe"), 503)
        self.assertIn(reason, router.run("patroni-router", "status", "--control", "/tmp/control").stdout)
        self.assertIn(reason, router.log.read_text())

    def test_mistakes_with_the_sidecar(self):
        authority = certificates.Authority(self.workspace, "mistakes")
        self.make_secret("apps", "batman-cluster-cert", {"ca.crt": authority.certificate.read_text()})
        settings = {"labels": {f"{PGO}/cluster": "batman"}, "scope_label": f"{PGO}/patroni", "use_endpoints": True}
        cluster = self.start(self.make_cluster("batman-ha", ["batman-a-0", "batman-b-0"], settings, authority))
        router = self.start(self.apply(SIDECAR))
        right = (router.root / SIDECAR_SETTINGS).read_text()
        self.check_routes(cluster)
        self.assertNotIn("no REST API", router.log.read_text())

        with self.subTest("use_endpoints"):
            self.restart_with(router, right.replace("use_endpoints: true", ""))
            wait_until("a replica serves reads", lambda: psql.ask(5001, "SELECT 1").returncode == 0, 60)
            self.check_not_ready(router, "set use_endpoints: true")
        with self.subTest("labels"):
            self.restart_with(router, right.replace("cluster: batman}", "cluster: robin}"))
            self.check_not_ready(router, f"labels {PGO}/cluster=robin and scope_label {PGO}/patroni")
        with self.subTest("no Role in the namespace"):
            self.restart_with(router, right.replace("namespace: apps", "namespace: default"))
            self.check_not_ready(router, "not allowed to list")
        with self.subTest("wrong CA"):
            other = "/var/run/secrets/kubernetes.io/serviceaccount/ca.crt"
            self.restart_with(router, right.replace("/etc/operator-ca/ca.crt", other))
            wait_until("the router warns", lambda: "no REST API of batman-ha" in router.log.read_text(), 30)
            self.check_routes(cluster)
            self.assertEqual(router.log.read_text().count("no REST API"), 1)
            self.assertIn("certificate", router.run("patctl", "status", "batman-ha", "-n", "apps", "--cacert", other, "-f", "pretty").stdout)
