"""The Services of the operator, and a stand-in for kube-proxy in the pod of the application."""

import threading

from hosts.cluster import Lab
from hosts.layout import POSTGRES_PORT
from hosts.machines import SWITCH_ADDRESS
from hosts.observer import Threads
from lab.kubernetes import Kubernetes

from .layout import SCOPE, PodSetup

PRIMARY_SERVICE, REPLICA_SERVICE = SCOPE, f"{SCOPE}-repl"
API_SERVICE, API_PORT = "kubernetes", 443
SERVICE_ADDRESS = {API_SERVICE: (SWITCH_ADDRESS, API_PORT), PRIMARY_SERVICE: ("10.77.0.2", POSTGRES_PORT), REPLICA_SERVICE: ("10.77.0.3", POSTGRES_PORT)}


def create_services(kubernetes: Kubernetes, setup: PodSetup) -> None:
    """The endpoints controller fills the Endpoints of a Service with a selector. Patroni fills those of the other one."""
    for name, role in ((PRIMARY_SERVICE, "primary"), (REPLICA_SERVICE, "replica")):
        spec: dict = {"ports": [{"port": POSTGRES_PORT}]}
        if name != setup.leader_object:
            spec["selector"] = {**setup.pod_labels(SCOPE), setup.operator["role_label"]: role}
        kubernetes.call("POST", kubernetes.path("services"), {"metadata": {"name": name, "labels": setup.labels(SCOPE)}, "spec": spec})


class KubeProxy(Threads):
    """The kernel sends each new connection to a random endpoint, or rejects it if there is none. An open connection stays where it is."""

    def __init__(self, lab: Lab, kubernetes: Kubernetes) -> None:
        super().__init__()
        self._lab, self._kubernetes = lab, kubernetes
        self._targets: dict[str, list[str]] = {}
        self._lock = threading.Lock()
        rejections = "".join(f"add rule inet lab unserved ip daddr {host} tcp dport {port} reject with tcp reset\n" for host, port in SERVICE_ADDRESS.values())
        self._nft("add chain inet lab services { type nat hook output priority -100; }\n"
                  "add chain inet lab unserved { type filter hook output priority 0; }\n" + rejections)
        self.route(API_SERVICE, [kubernetes.address])
        self.repeat(0.5, self._follow_endpoints)

    def route(self, service: str, targets: list[str]) -> None:
        """Each target is ADDRESS:PORT."""
        with self._lock:
            if targets != self._targets.get(service):
                self._targets[service] = targets
                self._nft("flush chain inet lab services\n" + "".join(map(self._rules, self._targets)))

    def _rules(self, service: str) -> str:
        host, port = SERVICE_ADDRESS[service]
        targets = self._targets[service]
        return "".join(f"add rule inet lab services ip daddr {host} tcp dport {port} numgen random mod {len(targets) - index} 0 dnat ip to {target}\n"
                       for index, target in enumerate(targets))

    def _nft(self, commands: str) -> None:
        self._lab.must("admin", "nft -f -", "root", commands)

    def _follow_endpoints(self) -> None:
        for _, endpoints in self._kubernetes.watch("endpoints"):
            if (name := endpoints["metadata"]["name"]) in SERVICE_ADDRESS and not self.has_ended.is_set():
                ready = [one["ip"] for subset in endpoints.get("subsets", []) for one in subset.get("addresses", [])]
                self.route(name, [f"{address}:{POSTGRES_PORT}" for address in ready])
