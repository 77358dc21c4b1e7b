"""Do the original patronictl and the drop-in use the same DCS, credentials and cluster?

Both get the same patroni.yml and the same environment. Their requests to the DCS must be equal.
"""

import base64
import contextlib
import json
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile
import threading
import time
import typing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from click.testing import CliRunner
from lab import parts, processes
from patroni.ctl import ctl

from .shared import from64

DIRECTORY = pathlib.Path(tempfile.mkdtemp(prefix="predictions-"))
processes.at_end(lambda: shutil.rmtree(DIRECTORY))
(DIRECTORY / "patronictl").symlink_to(parts.patctl())
FILE = DIRECTORY / "patroni.yml"
ENVIRONMENT = {"PATH": os.environ["PATH"], "HOME": str(DIRECTORY)}
LIMIT = 60  # seconds; only for a program that is hung


class Dcs(BaseHTTPRequestHandler):
    """An empty etcd or Consul. `requests` has (port, kind, text) of all credentials and keys."""

    protocol_version = "HTTP/1.1"
    requests: typing.ClassVar = []

    def log_message(self, *_):
        pass

    def record(self, kind, text):
        self.requests.append((self.server.server_address[1], kind, text))

    def reply(self, document, code=200):
        body = document.encode() if isinstance(document, str) else json.dumps(document).encode()
        self.send_response(code)
        self.send_header("X-Etcd-Index", "7")
        self.send_header("X-Consul-Index", "7")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def body(self):
        return self.rfile.read(int(self.headers["Content-Length"] or 0)).decode()

    def do_GET(self):
        self.body()  # Patroni sends a body with GET.
        here = f"http://{self.headers['Host']}"
        path = self.path.partition("?")[0]
        if path == "/version":
            return self.reply({"etcdserver": "3.5.1", "etcdcluster": "3.5.0"})
        if path == "/v2/machines":
            return self.reply(here)
        if login := self.headers["Authorization"]:
            self.record("login", base64.b64decode(login.removeprefix("Basic ")).decode("utf-8", "replace"))
        if token := self.headers["X-Consul-Token"]:
            self.record("token", token)
        self.record("keys", path.removeprefix("/v2/keys").removeprefix("/v1/kv").strip("/"))
        return self.reply({"errorCode": 100, "message": "Key not found", "cause": path, "index": 7}, 404)

    def do_POST(self):
        here = f"http://{self.headers['Host']}"
        request = json.loads(self.body() or "{}")
        if self.path.endswith("/authenticate"):
            self.record("login", f"{request['name']}:{request['password']}")
            return self.reply({"token": "t"})
        if self.path.endswith("/member/list"):
            return self.reply({"header": {}, "members": [{"clientURLs": [here]}]})
        self.record("keys", from64(request["key"]).strip("/"))
        return self.reply({"header": {"cluster_id": "1", "revision": "7"}})


def listen():
    server = ThreadingHTTPServer(("127.0.0.1", 0), Dcs)
    server.daemon_threads = True
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server.server_address[1]


PORTS = [listen(), listen()]


def requests_of(run):
    """Returns the first port from which a program reads keys, and the requests to this port."""
    Dcs.requests.clear()
    run()
    first = next((port for port, kind, _ in Dcs.requests if kind == "keys"), None)
    return first, sorted({(kind, text) for port, kind, text in Dcs.requests if port == first})


def run_original(variables):
    """Uses a separate process, because Patroni retries indefinitely, even in threads."""
    child = os.fork()
    if child:
        os.waitpid(child, 0)
        return
    try:
        signal.alarm(LIMIT)
        time.sleep = lambda _: os._exit(0)  # Patroni sleeps before it retries an unreachable DCS.
        os.environ.clear()
        os.environ.update(ENVIRONMENT | variables)
        CliRunner().invoke(ctl, ["-c", str(FILE), "list"])
    finally:
        os._exit(0)


def run_drop_in(variables):
    with contextlib.suppress(subprocess.TimeoutExpired):  # Like the original, it retries an unreachable DCS.
        subprocess.run([DIRECTORY / "patronictl", "-c", FILE, "list"], env=ENVIRONMENT | variables, capture_output=True, timeout=LIMIT, check=False)


VALUES = ["admin", "p%40ss", "100%", "a+b", "'a b'", "'a:b'", "0123", "1_000", "1e5", "yes", "Off", "'#x'", "~", "2026-12-21", "1.50",
         "0x1F", "12:30", "''", '"a\\tb"']
NAMESPACES = ["/service/", "service", "/db/main", "db/main/", "'/'", "", "''", "42", "/Pg"]
SCOPES = ["demo", "Demo", "7", "pg-main", "a.b", "no", "01"]


def addresses(rng):
    """Returns the lines of a section with the address of the DCS."""
    a, b = PORTS
    return rng.choice([
        [f"host: 127.0.0.1:{a}"], [f"host: '127.0.0.1:{a}'"], [f"host: localhost:{a}"], ["host: 127.0.0.1", f"port: {a}"],
        [f"host: 127.0.0.1:{b}", f"port: {a}"], [f"hosts: 127.0.0.1:{a}"], [f"hosts: ['127.0.0.1:{a}']"],
        [f"hosts: 127.0.0.1:{a} , 127.0.0.1:{a}"], ["hosts:", f"- 127.0.0.1:{a}"], ["hosts: [127.0.0.1]", f"port: {a}"],
        [f"url: http://127.0.0.1:{a}"], [f"url: http://127.0.0.1:{a}/"], [f"url: HTTP://127.0.0.1:{a}"],
        [f"proxy: http://127.0.0.1:{a}"], [f"host: 127.0.0.1:{b}", f"url: http://127.0.0.1:{a}"],
        [f"hosts: 127.0.0.1:{b}", f"url: http://127.0.0.1:{a}"], ["host: 127.0.0.1", f"port: '{a}'"],
        [f"host: 127.0.0.1:{a}", "protocol: http"], [f"host: 127.0.0.1:{a}", "protocol: HTTP"],
        [f"url: http://root:{rng.choice(['p%40ss', '100%', 'a+b', 'x', 'a%2Fb'])}@127.0.0.1:{a}"],
    ])


def make(rng):
    """Returns (encoded file, environment variables)."""
    b = PORTS[1]
    section = rng.choice(["etcd", "etcd3", "etcd3", "consul"])
    lines_inside = addresses(rng)
    if section == "consul":
        lines_inside += rng.choice([[], [], [f"token: {rng.choice(VALUES)}"], ["scheme: http"]])
    else:
        lines_inside += rng.choice([[], [f"username: {rng.choice(VALUES)}", f"password: {rng.choice(VALUES)}"], ["password: x"]])
    rng.shuffle(lines_inside) if not any(line.startswith("- ") for line in lines_inside) else None
    lines = [f"scope: {rng.choice(SCOPES)}", *rng.choice([[], [f"namespace: {rng.choice(NAMESPACES)}"]]),
             f"{section}:", *("  " + line for line in lines_inside)]
    if rng.random() < 0.2:
        lines += [f"{rng.choice(['etcd', 'etcd3', 'consul', section])}:", f"  host: 127.0.0.1:{b}"]
    variables = {}
    if rng.random() < 0.4:
        upper = section.upper()
        variables = rng.choice([
            {"PATRONI_SCOPE": "other"}, {"PATRONI_NAMESPACE": "/of/variables"}, {f"PATRONI_{upper}_HOST": f"127.0.0.1:{b}"},
            {f"PATRONI_{upper}_HOSTS": f"'127.0.0.1:{b}'"}, {f"PATRONI_{upper}_HOSTS": f"127.0.0.1:{b},127.0.0.1:{b}"},
            {f"PATRONI_{upper}_URL": f"http://127.0.0.1:{b}"}, {f"PATRONI_{upper}_PORT": str(b)},
            {f"PATRONI_{upper}_USERNAME": "eve", f"PATRONI_{upper}_PASSWORD": "p%40ss"}, {"PATRONI_ETCD3_USERNAME": "eve"},
            {"PATRONI_CONSUL_TOKEN": "sesame"}, {"CONSUL_HTTP_TOKEN": "sesame"}, {"CONSUL_HTTP_ADDR": f"127.0.0.1:{b}"},
            {"PATRONI_SCOPE": ""}, {"PATRONI_NAMESPACE": ""}, {f"PATRONI_{upper}_PROTOCOL": "http"},
        ])
    encoding = rng.choice(["utf-8", "utf-8", "utf-8-sig"])
    return rng.choice(["\n", "\n", "\r\n"]).join([*lines, ""]).encode(encoding), variables


def check(rng):
    """Returns the difference between both programs, or an empty text."""
    text, variables = make(rng)
    FILE.write_bytes(text)
    original = requests_of(lambda: run_original(variables))
    if original[0] is None:  # The drop-in may support more.
        return ""
    drop_in = requests_of(lambda: run_drop_in(variables))
    if drop_in == original:
        return ""
    # Credentials that Patroni ignores: docs/reference/deviations.md.
    without_login = drop_in[0], [one for one in drop_in[1] if one[0] == "keys"]
    if without_login == original:
        return ""
    return f"{variables} {text!r}\n     original: {original}\n     drop-in:  {drop_in}"
