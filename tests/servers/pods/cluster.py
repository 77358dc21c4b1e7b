"""A lab whose hosts are pods, and whose DCS is Kubernetes."""

import contextlib
import http.client
import json
import pathlib
import ssl
import time

from hosts.cluster import Lab
from hosts.layout import PASSWORD, POSTGRES_PORT, REST_PORT
from hosts.machines import ADDRESS, ALIASES, DB_HOSTS, SWITCH_ADDRESS, Machines
from lab import http_client, parts, processes
from lab.kubernetes import Kubernetes
from lab.waiting import wait_until
from lab.workspace import Workspace

from . import kubelet
from .layout import NAMESPACE, STRANGER, PodSetup, host_name, scope_of
from .lease import LeaseObserver
from .services import KubeProxy, create_services

MANIFEST = parts.REPOSITORY / "apps/patroni-router/patroni-router.yaml"
SERVICE_ACCOUNT = "/run/secrets/kubernetes.io/serviceaccount"
PATIENCE = 120  # seconds until an event that must happen
ALL_CLIENTS = f"{ADDRESS['admin']}, {ALIASES}"


def rules_of_router() -> list[dict]:
    [role] = (one for one in parts.library("yaml").safe_load_all(MANIFEST.read_text()) if one["kind"] == "Role")
    return role["rules"]


def in_pod(api_port: int) -> str:
    """Returns the variables with which a program finds the API server."""
    return f"KUBERNETES_SERVICE_HOST={SWITCH_ADDRESS} KUBERNETES_SERVICE_PORT={api_port}"


class PodLab(Lab):
    """db1 to db3 are the pods of the cluster, and admin is that of the application. The control plane runs in the network of the test.

    A pod that is created again keeps its volume.
    """

    def __init__(self, folder: pathlib.Path, setup: PodSetup) -> None:
        super().__init__(folder, setup)
        self._publishes_names = False
        self._without_rest_api: str | None = None
        self._statuses: dict[str, kubelet.PodStatus] = {}
        self._last_owners: dict[str, str] = {}  # of each address
        self._unused_addresses = (f"10.77.0.{number}" for number in range(20, 100))
        self._control_plane = contextlib.ExitStack()
        self._any_certificate = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)  # as for the probes of a kubelet
        self._any_certificate.check_hostname, self._any_certificate.verify_mode = False, ssl.CERT_NONE

    # ---- up and down

    def services_of(self, _host: str) -> list[str]:
        return ["patroni"]

    def _certified_names(self, host: str) -> str:
        return f"DNS:{host_name(host)}"

    def start_dcs(self) -> None:
        workspace = Workspace("pods")
        self._control_plane.callback(workspace.remove)
        self.kubernetes = Kubernetes(workspace, NAMESPACE, further_users=["application"], host=SWITCH_ADDRESS)
        self._control_plane.callback(self.kubernetes.stop)
        self.kubernetes.start()
        self.kubernetes.allow("application", rules_of_router())
        self._control_plane.callback(processes.kill, self.kubernetes.start_controller("kube-controller-manager", "--controllers=endpoints-controller"))
        create_services(self.kubernetes, self.setup)
        self.proxy, self.lease = KubeProxy(self, self.kubernetes), LeaseObserver(self.kubernetes, self.setup)
        self._control_plane.callback(self.proxy.end)
        self._control_plane.callback(self.lease.end)
        self._mount_service_account("admin", "application", "apps")
        for host in self.hosts:  # An unknown name does not exist. Without this line, its lookup would fail as with a dead name server.
            self.write(host, "/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files\n", "644")
        self.power_off(STRANGER)
        for pod in DB_HOSTS:
            self._register(pod)

    def down(self) -> None:
        for status in self._statuses.values():
            status.stop()
        self._control_plane.close()
        super().down()

    def _mount_service_account(self, host: str, user: str, namespace: str) -> None:
        self.must(host, f"mkdir -p {SERVICE_ACCOUNT}", "root")
        for name, text in (("token", self.kubernetes.tokens[user]), ("ca.crt", self.kubernetes.authority.read_text()), ("namespace", namespace)):
            self.path(host, f"{SERVICE_ACCOUNT}/{name}").write_text(text)

    # ---- pods

    def create_pod(self, pod: str) -> None:
        """It gets an address that no pod has had."""
        self.addresses[pod] = next(self._unused_addresses)
        Machines.power_on(self, pod)
        self._apply_policy(pod)
        self.write_config(pod)
        self._register(pod)
        self.start(pod, "patroni")

    def _register(self, pod: str) -> None:
        """Creates the object of a host that is running, its name and its token."""
        address, container = self.addresses[pod], self.setup.operator["container"]
        self._last_owners[address] = pod
        self.kubernetes.call("POST", self.kubernetes.path("pods"), {
            "metadata": {"name": pod, "labels": self.setup.pod_labels(scope_of(pod))},
            "spec": {"nodeName": f"node-{pod}", "hostname": pod, "subdomain": f"{scope_of(pod)}-pods",
                     "containers": [{"name": container, "image": "none", "readinessProbe": {"httpGet": {"path": "/readiness", "port": REST_PORT}}}]}})
        self._statuses[pod] = kubelet.PodStatus(self.kubernetes, pod, container, address,
                                                lambda: self.request(pod, "GET", "/readiness", seconds=kubelet.TIMEOUT)[0])
        self._mount_service_account(pod, "patroni", NAMESPACE)
        names = "".join(f"{self.addresses[one]} {host_name(one)} {one}\n" for one in self._statuses)
        for one in self._statuses:
            self.path(one, "/etc/hosts").write_text("127.0.0.1 localhost\n" + names)

    def delete_pod(self, pod: str) -> None:
        """Patroni gets SIGTERM while the pod is terminating."""
        self.kubernetes.call("DELETE", self.kubernetes.path("pods", pod), {"gracePeriodSeconds": PATIENCE})
        self.stop(pod, "patroni")
        self._statuses[pod].report_end()
        self.destroy_pod(pod)

    def destroy_pod(self, pod: str) -> None:
        """Its processes and its network end immediately, so Patroni releases no lock."""
        self._statuses.pop(pod).stop()
        self.power_off(pod)
        self.kubernetes.delete("pods", pod)

    def replace_pod(self, pod: str) -> None:
        self.delete_pod(pod)
        self.create_pod(pod)
        self.wait_healthy()

    def host_named(self, name: str) -> str:
        """Returns the pod that has this address, or was the last to have it."""
        return self._last_owners[name]

    # ---- the network

    def add_address(self, pod: str, address: str) -> None:
        """Gives a running pod the address of a destroyed one."""
        self._last_owners[address] = pod
        self.must(pod, f"ip address add {address}/24 dev eth0", "root")
        self.must("admin", f"ip neighbour flush to {address}", "root")

    def allow_only_postgres(self, clients: str | None) -> None:
        """Acts as a NetworkPolicy that drops the other packets from these addresses, also in later pods. None ends it."""
        self._without_rest_api = clients
        for pod in self._statuses:
            self._apply_policy(pod)

    def _apply_policy(self, pod: str) -> None:
        self.heal(pod)
        if self._without_rest_api:
            self.must(pod, f"nft add rule inet lab input ip saddr '{{ {self._without_rest_api} }}' tcp dport != {POSTGRES_PORT} drop", "root")

    def publish_names(self, publishes_names: bool) -> None:
        """The members publish their host names, or else their addresses."""
        self._publishes_names = publishes_names
        for pod in DB_HOSTS:
            self.write_config(pod)
            self.signal(pod, "patroni", "HUP")

        def has_published(pod: str) -> bool:
            member = json.loads(self.kubernetes.get("pods", pod)["metadata"]["annotations"]["status"])
            return all((host_name(pod) in member[url]) == publishes_names for url in ("api_url", "conn_url"))
        wait_until("the members have published their new URLs", lambda: all(map(has_published, DB_HOSTS)), PATIENCE, 0.5)
        self.wait_healthy()

    # ---- Patroni

    def write_config(self, host: str, change: dict | None = None) -> None:
        super().write_config(host, self.setup.pod_config(host, self.addresses[host], self._publishes_names) | (change or {}))

    def start(self, host: str, service: str, command: str | None = None, group: int | None = None) -> None:
        if service == "patroni":
            command = f"env {in_pod(self.kubernetes.port)} patroni {self.setup.config_file}"
        super().start(host, service, command, group)

    def request(self, host: str, method: str, path: str, body: dict | None = None, seconds: float = 10) -> tuple[int, str]:
        url = f"{'https' if self._publishes_names else 'http'}://{self.addresses[host]}:{REST_PORT}{path}"
        try:
            return http_client.request(method, url, body and json.dumps(body), ("api", PASSWORD["api"]), context=self._any_certificate, timeout=seconds)
        except http.client.HTTPException as error:
            raise ConnectionError(f"{method} {url}: {error!r}") from None

    def leader(self, other_than: str | None = None) -> str:
        """Returns the holder of the leader lock, when it is running as primary."""
        def promoted() -> str | None:
            holder = self.lease.holder(time.time())
            return holder if holder in DB_HOSTS and holder != other_than and self.answer(holder, "SELECT pg_is_in_recovery()") == "f" else None
        return wait_until("a leader is running as primary", promoted, PATIENCE, 0.25)

    def switch_over(self) -> None:
        """Patroni refuses it until a replica has published that it is running."""
        leader = self.leader()
        wait_until("the switchover", lambda: self.request(leader, "POST", "/switchover", {"leader": leader}, PATIENCE)[0] != 412, PATIENCE, 1)
        self.leader(other_than=leader)

    def wait_healthy(self, seconds: float = 240) -> None:
        super().wait_healthy(seconds)
        wait_until("the pods are ready", lambda: all(self._statuses[pod].is_ready for pod in DB_HOSTS), seconds)
