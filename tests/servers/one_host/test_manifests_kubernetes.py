"""The project's manifests with a real API server, and their programs beside real Patroni. No kubelet and no image runs: see Container."""

import base64
import json
import os
import pathlib
import re
import shutil
import subprocess
import unittest

from lab import certificates, http_client, parts, processes, psql
from lab.cluster import Cluster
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
MEMBER_ADDRESSES = ["192.0.2.1", "192.0.2.2"]
POD_ADDRESS = "192.0.2.100"
PGO = "postgres-operator.crunchydata.com"


class Container:
    """Runs the first container of a pod's specification. Its root directory has only our programs, its volumes and its service account."""

    def __init__(self, site, name_space, pod):
        self.site, self.name_space, self.pod = site, name_space, pod
        self.spec = [*pod.get("initContainers", []), *pod["containers"]][0]
        self.root = site.workspace.path / "root"
        self.log = site.workspace.path / f"{pod['serviceAccountName']}.log"
        self._process = None

    def start(self):
        for name in ("patctl", "patroni-router"):
            self._install(parts.built(name))
        self._write("/dev", {"null": ""})  # It is only read. The file system may not allow devices.
        volumes = {volume["name"]: volume for volume in self.pod["volumes"]}
        for mount in self.spec["volumeMounts"]:
            self._mount(mount["mountPath"], volumes[mount["name"]])
        account = self._call("POST", f"serviceaccounts/{self.pod['serviceAccountName']}/token", {"spec": {}})
        self._write("/var/run/secrets/kubernetes.io/serviceaccount", {
            "token": account["status"]["token"], "ca.crt": self.site.kubernetes.authority.read_text(), "namespace": self.name_space})
        self.restart()
        return self

    def restart(self):
        """The volumes stay, as in a pod."""
        self._kill()
        command = [*self.spec.get("command", ["patctl"]), *self.spec.get("args", [])]  # patctl is the entry point of the image.
        with self.log.open("ab") as log:
            self._process = subprocess.Popen(**self._inside(command), stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        processes.adopt(self._process)

    def stop(self):
        self._kill()
        shutil.rmtree(self.root)

    def run(self, *command):
        """Like `kubectl exec`."""
        return subprocess.run(**self._inside(command), capture_output=True, text=True, timeout=60, check=False)

    def port(self, name):
        return next(port["containerPort"] for port in self.spec["ports"] if port["name"] == name)

    def probe(self, kind):
        """Returns the HTTP status, or None without a response."""
        request = self.spec[kind]["httpGet"]
        try:
            return http_client.request("GET", f"http://{POD_ADDRESS}:{self.port(request['port'])}{request['path']}")[0]
        except OSError:
            return None

    def wait_until_ready(self):
        for kind in sorted({"startupProbe", "livenessProbe", "readinessProbe"} & self.spec.keys()):
            wait_until(f"the {kind} succeeds", lambda kind=kind: self.probe(kind) == 200, 60)

    def _kill(self):
        if self._process:
            processes.kill(self._process)

    def _inside(self, command):
        user = self.pod["securityContext"]["runAsUser"]
        variables = {"PATH": "/bin", "HOME": "/nonexistent", "KUBERNETES_SERVICE_HOST": "127.0.0.1", "KUBERNETES_SERVICE_PORT": str(self.site.kubernetes.port),
                     **{variable["name"]: variable["value"] for variable in self.spec.get("env", [])}}
        return {"args": [parts.program("chroot"), f"--userspec={user}:{user}", self.root, *command], "env": variables}

    def _call(self, method, path, body=None, **options):
        return self.site.kubernetes.call(method, f"/api/v1/namespaces/{self.name_space}/{path}", body, **options)

    def _directory(self, path):
        directory = self.root / str(path).lstrip("/")
        directory.mkdir(parents=True, exist_ok=True)
        return directory

    def _install(self, program):
        shutil.copy(program, self._directory("/bin"))
        libraries = subprocess.run(["ldd", program], capture_output=True, text=True, check=True).stdout
        for library in map(pathlib.Path, re.findall(r"(/\S+) \(", libraries)):
            shutil.copy(library, self._directory(library.parent))

    def _write(self, path, files):
        directory = self._directory(path)
        for name, text in files.items():
            (directory / name).write_text(text)

    def _mount(self, path, volume):
        if "configMap" in volume:
            self._write(path, self._call("GET", f"configmaps/{volume['configMap']['name']}")["data"])
        elif "secret" in volume:
            self._write(path, self._files_of(volume["secret"]))
        else:
            self._directory(path).chmod(0o777)

    def _files_of(self, volume):
        secret = self._call("GET", f"secrets/{volume['secretName']}", missing={} if volume.get("optional") else None)
        files = {key: base64.b64decode(value).decode() for key, value in secret.get("data", {}).items()}
        return {item["path"]: files[item["key"]] for item in volume["items"]} if files and "items" in volume else files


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
        self.objects = {one["kind"]: one for one in json.loads(applied.stdout)["items"]}
        name_space = self.objects["Deployment"]["metadata"]["namespace"]
        self.kubernetes.call("PATCH", f"/api/v1/namespaces/{name_space}", {"metadata": {"labels": {"pod-security.kubernetes.io/enforce": "restricted"}}},
                             content_type="application/merge-patch+json")
        self.addCleanup(self.kubectl, "label", "namespace", name_space, "pod-security.kubernetes.io/enforce-")  # for the pods of the members
        pod = self.objects["Deployment"]["spec"]["template"]["spec"]
        pods = f"/api/v1/namespaces/{name_space}/pods?dryRun=All"
        self.kubernetes.call("POST", pods, {"metadata": {"name": "checked"}, "spec": pod})
        with self.assertRaisesRegex(RuntimeError, "violates PodSecurity"):
            self.kubernetes.call("POST", pods, {"metadata": {"name": "control"}, "spec": {**pod, "securityContext": {}}})
        return Container(self, name_space, pod)

    def start(self, server):
        self.addCleanup(server.stop)
        return server.start()

    def make_secret(self, name_space, name, files):
        self.kubernetes.call("POST", f"/api/v1/namespaces/{name_space}/secrets", {"metadata": {"name": name}, "stringData": files})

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
        labels = self.objects["Deployment"]["spec"]["template"]["metadata"]["labels"]
        self.assertEqual(self.objects["PodDisruptionBudget"]["spec"]["selector"]["matchLabels"], labels)
        allowed = [port["port"] for rule in self.objects["NetworkPolicy"]["spec"]["ingress"] for port in rule["ports"]]
        self.assertEqual([router.port(name) for name in allowed], [5000, 5001, 8012])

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
        self.make_secret("apps", "batman-cluster-cert", {"ca.crt": authority.certificate.read_text(), "tls.key": "s3cret"})
        settings = {"labels": {f"{PGO}/cluster": "batman"}, "scope_label": f"{PGO}/patroni", "use_endpoints": True}
        cluster = self.start(self.make_cluster("batman-ha", ["batman-a-0", "batman-b-0"], settings, authority))
        router = self.start(self.apply(SIDECAR))
        router.wait_until_ready()
        self.assertEqual(os.listdir(router.root / "etc/operator-ca"), ["ca.crt"])
        self.check_routes(cluster)
        routes = router.run("patroni-router", "status", "--control", "/tmp/control")
        self.assertRegex(routes.stdout, f"batman/primary .* {cluster.primary().name} ", routes.stderr)
        status = ["patctl", "status", "batman-ha", "-n", "apps", "--cacert", "/etc/operator-ca/ca.crt"]
        wait_until("the cluster is healthy", lambda: router.run(*status).returncode == 0, 60)
        print(routes.stdout, router.run(*status, "-f", "pretty").stdout, sep="\n")

        # Without the API server, a restarted router needs its cache of the members, and the CA for their REST API.
        wait_until("failsafe mode has both members", lambda: sorted(cluster.primary().get("/failsafe")[1] or {}) == cluster.names, 60)
        self.kubernetes.stop_server()
        self.addCleanup(self.kubernetes.again)
        router.restart()
        router.wait_until_ready()
        self.check_routes(cluster)
