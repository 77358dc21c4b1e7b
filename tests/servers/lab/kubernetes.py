"""A Kubernetes API server with its own etcd, over https. Its pods are only objects: no containers run."""

import base64
import contextlib
import copy
import http.client
import json
import ssl
import subprocess
import urllib.parse
from collections.abc import Iterator

from . import certificates, http_client, parts, processes
from .etcd import Etcd
from .ports import free_port
from .waiting import wait_until

READ = ["get", "list", "watch"]
STATE = ["configmaps", "endpoints"]
# The rights of each user in the namespace: [(resources, verbs)]. The user admin has all rights.
RIGHTS = {
    "patroni": [(STATE, [*READ, "create", "patch", "update", "delete", "deletecollection"]), (["pods"], [*READ, "patch", "update"]),
                (["services"], ["create"])],
    "reader": [(STATE, READ), (["pods"], READ)],
    "remote": [(STATE, READ), (["pods"], READ), (["pods/proxy"], ["get", "create", "patch", "delete"])],
    "no-pods": [(STATE, READ)],
    "no-rights": [],
}
ROLES = "rbac.authorization.k8s.io"
LABELS = {"application": "patroni"}


class Kubernetes(processes.Server):
    """Has one namespace. `kubeconfig` has a context for each user, and the contexts of add_context.

    Another `host` than loopback must be an address in a network without a route to the outside.
    """

    def __init__(self, workspace, name_space="default", uses_endpoints=False, further_users=(), host="127.0.0.1"):
        self.workspace = workspace
        self.name_space = name_space
        self.uses_endpoints = uses_endpoints
        self.etcd = Etcd(workspace, version=parts.ETCD_OF_KUBERNETES)
        self.host, self.port = host, free_port()
        self.tokens = {user: f"{user}-s3cret" for user in ("admin", *RIGHTS, *further_users)}
        # kubectl accepts a token of OIDC only in this form, with {"exp": 99999999999} in the middle.
        self.tokens["reader"] = "reader-s3cret.eyJleHAiOjk5OTk5OTk5OTk5fQ.x"
        self.kubeconfig = workspace.path / ".kube/config"  # The members use this directory as their home and find the file there.
        self._contexts = {}
        self._pods = 0

    @property
    def address(self) -> str:
        return f"{self.host}:{self.port}"

    def start(self):
        if self.host == "127.0.0.1":
            parts.loopback_only()
        parts.kubernetes("kube-apiserver")
        authority = certificates.Authority(self.workspace, "kubernetes")
        self.authority = authority.certificate
        self._tls = authority.context()
        self._certificate, self._key = authority.issue("apiserver", address=self.host)
        self.server_files = self._certificate, self._key
        self.workspace.write("tokens.csv", "".join(
            f"{token},{user},{user}{',system:masters' if user == 'admin' else ''}\n" for user, token in self.tokens.items()), 0o600)
        self.workspace.folder(".kube")
        for user in self.tokens:
            self.add_context(user, user)
        self.etcd.start()
        self.again()
        if self.name_space != "default":
            self.call("POST", "/api/v1/namespaces", {"metadata": {"name": self.name_space}})
        for user in RIGHTS:
            self.allow(user)
        return self

    def again(self):
        """Restarts the server with its data. It has no history of earlier changes."""
        self._process = processes.start(
            [parts.kubernetes("kube-apiserver"), f"--etcd-servers={self.etcd.url}", f"--bind-address={self.host}", f"--secure-port={self.port}",
             f"--tls-cert-file={self._certificate}", f"--tls-private-key-file={self._key}", f"--token-auth-file={self.workspace.path}/tokens.csv",
             # The server does not start without a key for service accounts, even if there are none.
             "--service-account-issuer=https://kubernetes.default.svc", f"--service-account-signing-key-file={self._key}",
             f"--service-account-key-file={self._certificate}", "--disable-admission-plugins=ServiceAccount", "--authorization-mode=RBAC",
             "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none",
             "--feature-gates=TranslateStreamCloseWebsocketRequests=false"],  # The kubelet of the lab speaks WebSocket, not SPDY.
            self.workspace.path / "kube-apiserver.log", folder=self.workspace.path)
        wait_until("Kubernetes is ready", lambda: self._request("GET", "/readyz")[0] == 200, 120, 0.1)
        wait_until("Kubernetes has its namespace", lambda: self._request("GET", "/api/v1/namespaces/default")[0] == 200, 60, 0.1)

    def second_server(self) -> "Kubernetes":
        """Starts another API server with the same etcd. End it with `stop_server`."""
        second = copy.copy(self)
        second.port = free_port()
        second.again()
        return second

    def stop(self):
        self.stop_server()
        self.etcd.stop()

    def stop_server(self):
        """Its etcd continues. SIGTERM would wait for the clients with a watch."""
        self.kill()

    def relay_tls(self):
        """Returns the TLS contexts for a LosingRelay in front of it."""
        before = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        before.load_cert_chain(self._certificate, self._key)
        return before, self._tls

    # ---- access for clients

    def source(self, context):
        """Returns options for patctl, which also needs $KUBECONFIG."""
        return ["--kubernetes", self.name_space, "--context", context]

    def section(self, context="patroni"):
        """Returns the section for a Patroni configuration file."""
        return (f"kubernetes:\n  namespace: {self.name_space}\n  context: {context}\n  labels: {json.dumps(LABELS)}\n"
                f"  use_endpoints: {json.dumps(self.uses_endpoints)}\n")

    def add_context(self, name, user, address=None):
        """Adds a context to the kubeconfig with which `user` connects to this address."""
        self._contexts[name] = user, address or self.address
        self.workspace.write(".kube/config", self.kubeconfig_text())

    def kubeconfig_text(self, current=""):
        authority = base64.b64encode(self.authority.read_bytes()).decode()
        return json.dumps({  # JSON is YAML.
            "apiVersion": "v1", "kind": "Config", "current-context": current,
            "clusters": [{"name": name, "cluster": {"server": f"https://{address}", "certificate-authority-data": authority}}
                         for name, (_, address) in self._contexts.items()],
            "users": [{"name": user, "user": {"token": token}} for user, token in self.tokens.items()],
            "contexts": [{"name": name, "context": {"cluster": name, "user": user}} for name, (user, _) in self._contexts.items()],
        }, indent=1)

    # ---- its API

    def _request(self, method, path, body=None, user="admin", content_type="application/json"):
        text = body if body is None or isinstance(body, str) else json.dumps(body)
        return http_client.request(method, f"https://{self.address}{path}", text, context=self._tls,
                                   content_type=content_type, headers={"Authorization": f"Bearer {self.tokens[user]}"}, timeout=30)

    def call(self, method, path, body=None, missing=None, **options):
        """Returns the response, or `missing` for status 404 if it is given. Raises an exception for other error statuses."""
        status, text = self._request(method, path, body, **options)
        if status == 404 and missing is not None:
            return missing
        if status >= 300:
            raise RuntimeError(f"Kubernetes {method} {path}: {status} {text}")
        return json.loads(text)

    def path(self, resource, name="", labels=None):
        """Returns the path of an object, or of all objects with these labels."""
        query = "?labelSelector=" + urllib.parse.quote(",".join(f"{key}={value}" for key, value in labels.items())) if labels else ""
        return f"/api/v1/namespaces/{self.name_space}/{resource}{'/' + name if name else ''}{query}"

    def watch(self, resource: str) -> Iterator[tuple[str, dict]]:
        """Yields (type of the event, object) for each existing object, and then for each change. Ends with the connection."""
        link = http.client.HTTPSConnection(self.host, self.port, context=self._tls)
        with contextlib.closing(link), contextlib.suppress(OSError, http.client.HTTPException):
            link.request("GET", self.path(resource) + "?watch=1", headers={"Authorization": f"Bearer {self.tokens['admin']}"})
            response = link.getresponse()
            while response.status == 200 and (line := response.readline()).endswith(b"\n"):
                event = json.loads(line)
                if event["type"] != "ERROR":
                    yield event["type"], event["object"]

    def get(self, resource, name):
        """Returns an object, or {}."""
        return self.call("GET", self.path(resource, name), missing={})

    def patch(self, resource, name, change):
        """Returns the changed object, or {} if it does not exist. None removes a field."""
        return self.call("PATCH", self.path(resource, name), change, missing={}, content_type="application/merge-patch+json")

    def annotate(self, resource, name, labels, annotations):
        """Changes these annotations of an object, and creates the object if necessary."""
        metadata = {"name": name, "labels": labels, "annotations": annotations}
        if not self.patch(resource, name, {"metadata": metadata}):
            spec = {"containers": [{"name": "postgres", "image": "none"}], "nodeName": f"host-of-{name}"}
            content = {"spec": spec} if resource == "pods" else {}
            metadata["annotations"] = {key: value for key, value in annotations.items() if value is not None}
            self.call("POST", self.path(resource), {"metadata": metadata, **content})

    def make_pod(self, name, scope="demo"):
        """Creates a member's pod on its own node. Patroni writes the pod's address to Endpoints, where loopback addresses are invalid."""
        self.annotate("pods", name, {**LABELS, "cluster-name": scope}, {})
        self._pods += 1
        address = f"192.0.2.{self._pods}"
        self.patch("pods", f"{name}/status", {"status": {"phase": "Running", "podIP": address, "podIPs": [{"ip": address}]}})

    def delete(self, resource, name):
        self.call("DELETE", self.path(resource, name), {"gracePeriodSeconds": 0}, missing={})

    def delete_all(self, resource, labels):
        self.call("DELETE", self.path(resource, labels=labels), {"gracePeriodSeconds": 0})

    def start_controller(self, name: str, *options: str) -> subprocess.Popen:
        """Starts kube-controller-manager or kube-scheduler."""
        kubeconfig = self.workspace.write(f"{name}.json", self.kubeconfig_text("admin"))
        return processes.start([parts.kubernetes(name), f"--kubeconfig={kubeconfig}", "--leader-elect=false", "--secure-port=0", *options],
                               self.workspace.path / f"{name}.log", folder=self.workspace.path)

    def allow(self, user, rules=None):
        """Grants a user the rules of a Role in the current namespace, or else its RIGHTS."""
        rules = rules or [{"apiGroups": [""], "resources": resources, "verbs": verbs} for resources, verbs in RIGHTS[user]]
        path = f"/apis/{ROLES}/v1/namespaces/{self.name_space}"
        self.call("POST", path + "/roles", {"metadata": {"name": user}, "rules": rules})
        self.call("POST", path + "/rolebindings", {
            "metadata": {"name": user}, "roleRef": {"apiGroup": ROLES, "kind": "Role", "name": user},
            "subjects": [{"apiGroup": ROLES, "kind": "User", "name": user}]})
