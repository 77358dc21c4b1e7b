"""A cluster as an operator lays it out, seen from a laptop without a route to the pods.

The API server, its controllers, the scheduler, kubectl, Patroni and PostgreSQL are real. No operator and no container runs: this module writes
the status of nodes and pods, as a kubelet would.
"""

import contextlib
import datetime
import os
import threading

from . import certificates, cluster, parts, processes
from .kubelet import Kubelet
from .kubernetes import ROLES, Kubernetes
from .member import ModernMember
from .network import Network, PortForward
from .waiting import wait_until

ZALANDO = {"labels": {"application": "spilo", "team": "acid"}, "scope_label": "cluster-name", "role_label": "spilo-role",
           "container": "postgres", "uses_endpoints": False}
PGO = {"labels": {"postgres-operator.crunchydata.com/cluster": "demo"}, "scope_label": "postgres-operator.crunchydata.com/patroni",
       "role_label": "postgres-operator.crunchydata.com/role", "container": "database", "uses_endpoints": True}
USERS = ("edit", "view", "exec")  # The roles of Kubernetes, and `view` with pods/exec.


def now():
    return datetime.datetime.now(datetime.UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")


class Site:
    """Has the cluster demo with the pods demo-0 to demo-2, each on its own node. The kubeconfig has a context for each of USERS."""

    def __init__(self, workspace, layout):
        self.workspace, self.layout = workspace, layout
        self.labels = {**layout["labels"], layout["scope_label"]: "demo"}
        self.addresses = {f"demo-{number}": f"192.0.2.{number + 1}" for number in range(3)}
        self.kubelets = {}
        self._stack = contextlib.ExitStack()
        self._stopped = threading.Event()

    def _started(self, server):
        self._stack.callback(server.stop)
        return server.start()

    def start(self):
        self.network = self._started(Network(list(self.addresses.values())))
        with self.network:
            self.kubernetes = Kubernetes(self.workspace, uses_endpoints=self.layout["uses_endpoints"], further_users=USERS)
            self._started(self.kubernetes)
            self._start_controllers()
            self.cluster = cluster.Cluster(self.workspace, [self._make_member(name) for name in self.addresses])
            heart = threading.Thread(target=self._renew_nodes, daemon=True)
            heart.start()
            self._stack.callback(heart.join)
            self._stack.callback(self._stopped.set)
            for name in self.addresses:
                self.set_running(name)
            self._started(self.cluster)
        self.forward = PortForward(self.network, self.kubernetes.port)
        self._stack.callback(self.forward.stop)
        for user in USERS:
            self.kubernetes.add_context(user, user, self.forward.address)
        self.variables = {"KUBECONFIG": str(self.kubernetes.kubeconfig), "PATH": f"{parts.kubernetes('kubectl').parent}:{os.environ['PATH']}"}
        return self

    def stop(self):
        self._stack.close()

    def _start_controllers(self):
        for name, options in (("kube-controller-manager", ["--controllers=endpoints-controller,node-lifecycle-controller,clusterrole-aggregation-controller",
                                                           "--node-monitor-grace-period=10s", "--node-monitor-period=1s"]), ("kube-scheduler", [])):
            self._stack.callback(processes.kill, self.kubernetes.start_controller(name, *options))
        path = f"/apis/{ROLES}/v1/namespaces/default"
        self.kubernetes.call("POST", path + "/roles", {
            "metadata": {"name": "exec"}, "rules": [{"apiGroups": [""], "resources": ["pods/exec"], "verbs": ["get", "create"]}]})
        for user, kind, role in (("edit", "ClusterRole", "edit"), ("view", "ClusterRole", "view"), ("exec", "ClusterRole", "view"), ("exec", "Role", "exec")):
            self.kubernetes.call("POST", path + "/rolebindings", {
                "metadata": {"name": f"{user}-{role}"}, "roleRef": {"apiGroup": ROLES, "kind": kind, "name": role},
                "subjects": [{"apiGroup": ROLES, "kind": "User", "name": user}]})

    def _make_member(self, name):
        address, layout = self.addresses[name], self.layout
        member = ModernMember(self.workspace, "demo", name, self, store_extra=f"  pod_ip: {address}\n", dcs_extra="    member_slots_ttl: 0")
        member.rest_address, member.postgres_address = f"{address}:{member.rest_port}", f"{address}:{member.postgres_port}"
        if layout is PGO:  # Changes need a client certificate instead of a password.
            self._authority = authority = getattr(self, "_authority", None) or certificates.Authority(self.workspace, "operator")
            certificate, key = authority.issue(name, address=address)
            files = f"  certfile: {certificate}\n  keyfile: {key}\n"
            member.wants_password, member.scheme, member.tls = False, "https", authority.context()
            member.restapi_extra = f"{files}  cafile: {authority.certificate}\n  verify_client: optional"
            member.extra = f"ctl:\n{files}  cacert: {authority.certificate}\n"
        kubelet = self.kubelets[name] = Kubelet(member, *self.kubernetes.server_files)
        self._stack.callback(kubelet.stop)
        self.kubernetes.call("POST", "/api/v1/nodes", {"metadata": {"name": f"node-{name}"}})
        self.set_node_ready(name)
        self.make_pod(name, {"nodeName": f"node-{name}"})
        return member

    def section(self):
        layout = self.layout
        return (f"kubernetes:\n  namespace: default\n  context: patroni\n  labels: {layout['labels']}\n  scope_label: {layout['scope_label']}\n"
                f"  role_label: {layout['role_label']}\n  use_endpoints: {layout['uses_endpoints']}\n  ports: [{{name: postgresql, port: 5432}}]\n")

    # ---- what a kubelet reports

    def _renew_nodes(self):
        while not self._stopped.wait(2):
            for name, kubelet in self.kubelets.items():
                if not kubelet.is_lost:
                    self.set_node_ready(name)

    def set_node_ready(self, name):
        self.call("PATCH", f"/api/v1/nodes/node-{name}/status", {"status": {
            "addresses": [{"type": "InternalIP", "address": "127.0.0.1"}], "daemonEndpoints": {"kubeletEndpoint": {"Port": self.kubelets[name].port}},
            "allocatable": {"memory": "1Gi", "pods": "10"}, "capacity": {"memory": "1Gi", "pods": "10"},
            "conditions": [{"type": "Ready", "status": "True", "lastHeartbeatTime": now()[:19] + "Z"}]}}, content_type="application/merge-patch+json")

    def call(self, *arguments, **options):
        with self.network:
            return self.kubernetes.call(*arguments, **options)

    def make_pod(self, name, spec, **container):
        containers = [{"name": "exporter", "image": "none"}, {"name": self.layout["container"], "image": "none", **container}]
        return self.call("POST", self.kubernetes.path("pods"), {
            "metadata": {"name": name, "labels": {**self.labels, "statefulset.kubernetes.io/pod-name": name}}, "spec": {"containers": containers, **spec}})

    def set_status(self, name, state, last=None, **status):
        """`state` and `last` are those of Patroni's container."""
        is_ready = "running" in state
        ready = {"status": str(is_ready), **({} if is_ready else {"reason": "ContainersNotReady"})}
        containers = [{"name": "exporter", "ready": True, "state": {"running": {}}},
                      {"name": self.layout["container"], "ready": is_ready, "state": state, "lastState": last or {}, "restartCount": int(bool(last))}]
        addresses = {"podIP": self.addresses[name], "podIPs": [{"ip": self.addresses[name]}]} if name in self.addresses else {}
        self.call("PATCH", self.kubernetes.path("pods", name + "/status"), {"status": {
            "phase": "Running", "reason": None, "message": None, **addresses,
            "conditions": [{"type": "Ready", **ready}, {"type": "ContainersReady", **ready}],
            "containerStatuses": [{"image": "none", "imageID": "none", **one} for one in containers], **status}}, content_type="application/merge-patch+json")

    def set_running(self, name):
        self.set_status(name, {"running": {}})

    # ---- incidents

    def crash(self, name, reason="OOMKilled", code=137):
        self.cluster[name].kill()
        kubelet = self.kubelets[name]
        kubelet.log(False).replace(kubelet.log(True))
        self.set_status(name, {"waiting": {"reason": "CrashLoopBackOff"}}, {"terminated": {"reason": reason, "exitCode": code, "finishedAt": now()[:19] + "Z"}})

    def lose_node(self, name):
        """The node controller notices it."""
        self.kubelets[name].is_lost = True
        self.cluster[name].kill()
        wait_until("the pod is not ready", lambda: any(
            one["type"] == "Ready" and one["status"] == "False" for one in self.call("GET", self.kubernetes.path("pods", name))["status"]["conditions"]), 60)

    def recover(self, name):
        self.kubelets[name].is_lost = False
        self.set_node_ready(name)
        with self.network:
            self.cluster[name].resume()
        self.set_running(name)
        self.wait_until_healthy()

    def wait_until_healthy(self):
        with self.network:
            self.cluster.wait_until_healthy()

    def leader(self):
        with self.network:
            return self.cluster.primary().name

    def replica(self):
        leader = self.leader()
        return next(name for name in self.addresses if name != leader)
