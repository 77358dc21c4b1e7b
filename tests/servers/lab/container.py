"""Runs one of our programs as a manifest describes it, in place of the kubelet and the image. Requires root."""

import base64
import pathlib
import re
import shutil
import subprocess

from . import http_client, parts, processes
from .waiting import wait_until


class Container:
    """Runs the first container of a pod's specification. Its root directory has only our programs, its volumes and its service account."""

    def __init__(self, kubernetes, name_space, pod, address):
        """`address` is the pod's, and must exist in the current network."""
        self.kubernetes, self.name_space, self.pod, self.address = kubernetes, name_space, pod, address
        self.spec = [*pod.get("initContainers", []), *pod["containers"]][0]
        self.root = kubernetes.workspace.path / "root"
        self.log = kubernetes.workspace.path / f"{pod['serviceAccountName']}.log"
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
            "token": account["status"]["token"], "ca.crt": self.kubernetes.authority.read_text(), "namespace": self.name_space})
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
            return http_client.request("GET", f"http://{self.address}:{self.port(request['port'])}{request['path']}")[0]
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
        variables = {"PATH": "/bin", "HOME": "/nonexistent", "KUBERNETES_SERVICE_HOST": "127.0.0.1", "KUBERNETES_SERVICE_PORT": str(self.kubernetes.port),
                     **{variable["name"]: variable["value"] for variable in self.spec.get("env", [])}}
        return {"args": [parts.program("chroot"), f"--userspec={user}:{user}", self.root, *command], "env": variables}

    def _call(self, method, path, body=None, **options):
        return self.kubernetes.call(method, f"/api/v1/namespaces/{self.name_space}/{path}", body, **options)

    def _directory(self, path):
        directory = self.root / str(path).lstrip("/")
        directory.mkdir(parents=True, exist_ok=True)
        return directory

    def _install(self, program):
        shutil.copy(program, self._directory("/bin"))
        libraries = subprocess.run(["ldd", program], capture_output=True, text=True, check=True).stdout
        for library in map(pathlib.Path, re.findall(r"(/\S+) \(", libraries)):
            shutil.copy(library, self._directory(library.parent))
        shutil.copy("/etc/ld.so.cache", self._directory("/etc"))  # The libstdc++ of GCC 16 can be in any directory.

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
