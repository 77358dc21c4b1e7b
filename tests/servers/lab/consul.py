"""Consul: a dev agent, which is also a server and keeps everything in memory."""

import base64
import json

from . import http_client, parts, processes
from .ports import free_port
from .waiting import wait_until


class Consul(processes.Server):
    """`management` is the administrator's token, a UUID. With it, Consul denies everything to other tokens and to requests without one."""

    def __init__(self, workspace, management=None, port=None):
        self.workspace = workspace
        self.management = management
        self.port = port or free_port()
        self.address = f"127.0.0.1:{self.port}"
        self.url = f"http://{self.address}"

    def start(self):
        more = []
        if self.management:
            more = ["-hcl", ('acl { enabled = true default_policy = "deny" tokens { '
                             f'initial_management = "{self.management}" agent = "{self.management}" }} }}')]
        self._process = processes.start(
            [parts.consul(), "agent", "-dev", "-node", "lab", "-bind", "127.0.0.1", "-client", "127.0.0.1",
             "-http-port", str(self.port), "-server-port", str(free_port()), "-serf-lan-port", str(free_port()),
             "-serf-wan-port", str(free_port()), "-dns-port", "-1", "-grpc-port", "-1", "-hcl", "ports { grpc_tls = -1 }",
             "-log-level", "warn", *more],
            self.workspace.path / "consul.log", folder=self.workspace.path)
        wait_until("Consul has a leader", lambda: http_client.request("GET", self.url + "/v1/status/leader")[1] not in ("", '""'), 60, 0.05)
        wait_until("Consul accepts writes", lambda: self._call("PUT", "/v1/kv/lab/ready", "1")[0] == 200, 60, 0.1)
        return self

    def section(self):
        """Returns the section for a Patroni configuration file."""
        token = f"  token: {self.management}\n" if self.management else ""
        return f"consul:\n  host: {self.address}\n{token}"

    # ---- its API

    def _call(self, method, path, body=None, text=True):
        headers = {"X-Consul-Token": self.management} if self.management else {}
        return http_client.request(method, self.url + path, body, headers=headers, text=text)

    def call(self, method, path, body=None):
        """Returns the response as text. Raises an exception for an error status."""
        status, text = self._call(method, path, body)
        if status >= 300:
            raise RuntimeError(f"Consul {method} {path}: {status} {text}")
        return text

    def put(self, key, value):
        self.call("PUT", "/v1/kv" + key, value)

    def delete(self, key):
        self.call("DELETE", "/v1/kv" + key)

    def get(self, key):
        """Returns the value of a key, or None."""
        status, text = self._call("GET", "/v1/kv" + key)
        return base64.b64decode(json.loads(text)[0]["Value"] or "").decode() if status == 200 else None

    def tree(self, prefix):
        """Returns {key below prefix: value}."""
        status, text = self._call("GET", f"/v1/kv{prefix}?recurse=1")
        entries = json.loads(text) if status == 200 else []
        return {entry["Key"][len(prefix) - 1:]: base64.b64decode(entry["Value"] or "").decode() for entry in entries}

    def destroy_session(self, identity):
        self.call("PUT", "/v1/session/destroy/" + identity)

    def snapshot(self):
        """Returns all data, for `restore`."""
        return self._call("GET", "/v1/snapshot", text=False)[1]

    def restore(self, snapshot):
        self.call("PUT", "/v1/snapshot", snapshot)

    def make_token(self, name, rules):
        """Creates a token whose policy has these rules (HCL)."""
        self.call("PUT", "/v1/acl/policy", json.dumps({"Name": name, "Rules": rules}))
        made = self.call("PUT", "/v1/acl/token", json.dumps({"Policies": [{"Name": name}]}))
        return json.loads(made)["SecretID"]
