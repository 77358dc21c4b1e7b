"""Servers for the conformance suite: how to start each DCS, change it from outside, and connect patctl to it.

A new DCS needs a class with the methods of EtcdV3, an entry in STORES, and a class in test_store_conformance.py. `exact`: the DCS can report
every change, even after a lost connection.
"""

import json
import threading
import urllib.parse

from . import http_client, kubernetes_keys
from .consul import Consul
from .etcd import Etcd, code
from .kubernetes import Kubernetes
from .zookeeper import Zookeeper


class Served:
    """A DCS with its server. `option` is the option of patctl for it."""

    exact = True
    has_leases = True

    def __init__(self, workspace):
        self.server = self.make_server(workspace)

    def start(self):
        self.server.start()
        return self

    def stop(self):
        self.server.stop()

    @property
    def port(self):
        return self.server.port

    def frozen(self):
        return self.server.frozen()

    def source(self, address=None):
        """Returns the options with which patctl connects to it."""
        return [self.option, address or self.server.address]


class EtcdV3(Served):
    name = "etcd3"
    option = "--etcd3"
    version = None  # the version of Debian

    def make_server(self, workspace):
        return Etcd(workspace, version=self.version)

    def source(self, address=None):
        """With a proxy, `use_proxies` is set. Otherwise patctl would connect to the address that etcd reports."""
        if not address:
            return super().source()
        section = f"{self.option[2:]}: {{hosts: {address.split(',')}, use_proxies: true}}\n"
        return ["-c", self.server.workspace.write(f"{abs(hash(address))}.yml", section)]

    # ---- changes from outside

    def put(self, key, value, lease=None):
        body = {"key": code(key), "value": code(value)}
        if lease:
            body["lease"] = lease
        self._call("/kv/put", body)

    def remove(self, key):
        self._call("/kv/deleterange", {"key": code(key)})

    def remove_prefix(self, prefix):
        self._call("/kv/deleterange", {"key": code(prefix), "range_end": code(prefix[:-1] + chr(ord(prefix[-1]) + 1))})

    def put_with_ttl(self, keys, seconds):
        """Writes keys that expire together."""
        lease = self._call("/lease/grant", {"TTL": seconds})["ID"]
        for key, value in keys.items():
            self.put(key, value, lease)

    def forget_history(self):
        """Removes the history of earlier changes."""
        revision = self._call("/kv/range", {"key": code("/"), "count_only": True})["header"]["revision"]
        self._call("/kv/compaction", {"revision": revision, "physical": True})

    def _call(self, path, body):
        status, text = http_client.request("POST", self.server.url + "/v3" + path, json.dumps(body), timeout=10)
        if status >= 300:
            raise RuntimeError(f"etcd {path}: {status} {text}")
        return json.loads(text)


class EtcdV2(EtcdV3):
    name = "etcd2"
    option = "--etcd"
    has_leases = False

    def put(self, key, value, lease=None):
        self._v2("PUT", key, urllib.parse.urlencode({"value": value}))

    def remove(self, key):
        self._v2("DELETE", key)

    def remove_prefix(self, prefix):
        self._v2("DELETE", prefix.rstrip("/") + "?recursive=true")

    def put_with_ttl(self, keys, seconds):
        for key, value in keys.items():
            self._v2("PUT", key, urllib.parse.urlencode({"value": value, "ttl": seconds}))

    def forget_history(self):
        for count in range(1050):
            self._v2("PUT", "/elsewhere", f"value={count}")

    def _v2(self, method, key, body=None):
        self.server.v2(method, "/keys" + key, body)


class ConsulKv(Served):
    name = "consul"
    option = "--consul"
    exact = False  # It reports states, not the changes between them.

    def make_server(self, workspace):
        return Consul(workspace)

    def put(self, key, value):
        self.server.put(urllib.parse.quote(key), value)

    def remove(self, key):
        self.server.delete(urllib.parse.quote(key))

    def remove_prefix(self, prefix):
        self.server.call("DELETE", f"/v1/kv{prefix}?recurse=1")

    def put_with_ttl(self, keys, seconds):
        """Writes keys of one session, and ends the session explicitly. By itself it would expire after 20 s at the earliest."""
        session = json.loads(self.server.call("PUT", "/v1/session/create", '{"Behavior": "delete", "LockDelay": "0s", "TTL": "10s"}'))["ID"]
        for key, value in keys.items():
            self.server.delete(key)
            self.server.call("PUT", f"/v1/kv{key}?acquire={session}", value)
        threading.Timer(seconds, self.server.destroy_session, [session]).start()

    def forget_history(self):
        """Consul has no history."""


class InZookeeper(Served):
    name = "zookeeper"
    option = "--zookeeper"
    exact = False  # Changes between two reads are not reported.
    has_leases = False  # They expire together, but the member key is reported later.
    size = 1

    def make_server(self, workspace):
        return Zookeeper(workspace, self.size)

    def put(self, key, value):
        self.server.put(key, value)

    def remove(self, key):
        self.server.client.delete(key)

    def remove_prefix(self, prefix):
        self.server.client.delete(prefix.rstrip("/"), recursive=True)

    def put_with_ttl(self, keys, seconds):
        owner = self.server.new_client(timeout=2.0)  # its keys expire with its session
        owner.start()
        for key, value in keys.items():
            if self.server.client.exists(key):
                self.server.client.delete(key)
            owner.create(key, value.encode(), ephemeral=True, makepath=True)

        def end():
            owner.stop()
            owner.close()
        threading.Timer(seconds, end).start()

    def forget_history(self):
        """ZooKeeper has no history."""


class InEnsemble(InZookeeper):
    """Three servers. patctl and the proxies use the first one, changes use any."""

    name = "zookeeper ensemble"
    size = 3


class InKubernetes(Served):
    """ConfigMaps and pods with the keys as annotations."""

    name = "kubernetes"
    has_leases = False  # Clients decide when a leader has expired. Members are removed explicitly.
    uses_endpoints = False

    def make_server(self, workspace):
        return Kubernetes(workspace, "service", self.uses_endpoints)

    def source(self, address=None):
        if not address:
            return self.server.source("patroni")
        self.server.add_context(address, "patroni", address)
        return self.server.source(address)

    def put(self, key, value, ttl=300):
        self.server.annotate(*kubernetes_keys.place(key, self.uses_endpoints), kubernetes_keys.annotations(key, value, ttl))

    def remove(self, key):
        """Like Patroni, keeps the object."""
        self.put(key, None)

    def remove_prefix(self, prefix):
        for resource in ("endpoints" if self.uses_endpoints else "configmaps", "pods"):
            self.server.delete_all(resource, kubernetes_keys.split(prefix)[0])

    def put_with_ttl(self, keys, seconds):
        """The leader is not renewed, and the members are removed."""
        for key, value in keys.items():
            self.put(key, value, seconds)
            if "/members/" in key:
                threading.Timer(seconds, self.remove, [key]).start()

    def forget_history(self):
        self.server.stop_server()
        self.server.again()


class InEndpoints(InKubernetes):
    """Endpoints and pods."""

    name = "kubernetes endpoints"
    uses_endpoints = True


STORES = {store.name: store for store in (EtcdV3, EtcdV2, ConsulKv, InZookeeper, InEnsemble, InKubernetes, InEndpoints)}
