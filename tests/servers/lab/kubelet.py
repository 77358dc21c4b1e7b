"""The part of a kubelet that the API server calls for `kubectl exec` and `kubectl logs`. A pod is a member of the lab."""

import base64
import contextlib
import hashlib
import http.server
import json
import os
import ssl
import struct
import subprocess
import threading
import urllib.parse

from . import processes

STDIN, STDOUT, STDERR, STATUS, CLOSE = 0, 1, 2, 3, 255  # the channels of v5.channel.k8s.io


class Kubelet:
    """Serves the pod of one member. Create it within the network of the pods."""

    def __init__(self, member, certificate, key):
        self.member = member
        self.is_lost = False  # It then accepts requests, but does not respond.
        self.commands = []
        self._stopped = threading.Event()
        self._server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), _Handler)
        self._server.kubelet = self
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(certificate, key)
        self._server.socket = tls.wrap_socket(self._server.socket, server_side=True, do_handshake_on_connect=False)
        self._server.handle_error = lambda *_: None  # kubectl was killed.
        self.port = self._server.server_address[1]
        threading.Thread(target=self._server.serve_forever, daemon=True).start()

    def stop(self):
        self._stopped.set()
        self._server.shutdown()
        self._server.server_close()

    def wait_if_lost(self):
        if self.is_lost:
            self._stopped.wait(60)

    def log(self, is_previous):
        return self.member.workspace.path / f"{self.member.name}.log{'.previous' if is_previous else ''}"

    def run(self, command):
        member, user = self.member, processes.server_user()
        self.commands.append(command)
        variables = {"PATH": f"{member.venv}/bin:{member.programs}:/usr/bin:/bin", "HOME": str(member.workspace.path), "LANG": "C.UTF-8",
                     "PATRONICTL_CONFIG_FILE": str(member.config), "PGHOST": str(member.workspace.path), "PGPORT": str(member.postgres_port)}
        child = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, bufsize=0, env=variables,
                                 cwd=member.workspace.path, user=user.pw_uid, group=user.pw_gid, extra_groups=[])
        processes.adopt(child)
        return child


class _Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def log_message(self, *_):
        pass

    def do_GET(self):
        kubelet = self.server.kubelet
        kubelet.wait_if_lost()
        url = urllib.parse.urlsplit(self.path)
        query = urllib.parse.parse_qs(url.query)
        if url.path.startswith("/containerLogs/"):
            log = kubelet.log("previous" in query)
            lines = log.read_bytes().splitlines(keepends=True) if log.exists() else None
            return self._respond(200, b"".join(lines[-int(query.get("tailLines", [0])[0]):])) if lines else self._respond(400, b"no log")
        if kubelet.member.ended():
            return self._respond(500, b"container not found")
        return self._exec(kubelet.run(query["command"]), "input" in query)

    def _respond(self, status, body):
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def _exec(self, child, has_input):
        key = self.headers["Sec-WebSocket-Key"] + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"
        self.send_response(101)
        for name, value in (("Upgrade", "websocket"), ("Connection", "Upgrade"), ("Sec-WebSocket-Protocol", "v5.channel.k8s.io"),
                            ("Sec-WebSocket-Accept", base64.b64encode(hashlib.sha1(key.encode()).digest()).decode())):
            self.send_header(name, value)
        self.end_headers()
        self.close_connection = True
        self._lock = threading.Lock()
        if not has_input:
            child.stdin.close()
        outputs = [threading.Thread(target=self._copy, args=pair, daemon=True) for pair in ((child.stdout, STDOUT), (child.stderr, STDERR))]
        reader = threading.Thread(target=self._read, args=(child,), daemon=True)
        for thread in (*outputs, reader):
            thread.start()
        for thread in outputs:
            thread.join()
        failure = {"status": "Failure", "reason": "NonZeroExitCode", "details": {"causes": [{"reason": "ExitCode", "message": str(child.wait())}]}}
        self._send(bytes([STATUS]) + json.dumps(failure if child.returncode else {"status": "Success"}).encode())
        self._send(struct.pack("!H", 1000), 0x8)
        reader.join(1)

    def _copy(self, pipe, channel):
        with pipe, contextlib.suppress(OSError):
            while data := os.read(pipe.fileno(), 30000):
                self._send(bytes([channel]) + data)

    def _send(self, data, kind=0x2):
        size = bytes([len(data)]) if len(data) < 126 else struct.pack("!BH", 126, len(data))
        with self._lock:
            self.wfile.write(bytes([0x80 | kind]) + size + data)

    def _read(self, child):
        with contextlib.closing(child.stdin), contextlib.suppress(OSError, ValueError):
            while True:
                first, second = self.rfile.read(2)
                kind, size = first & 0xF, second & 0x7F
                size = size if size < 126 else int.from_bytes(self.rfile.read(2 if size == 126 else 8), "big")
                mask = self.rfile.read(4)
                data = bytes(byte ^ mask[index % 4] for index, byte in enumerate(self.rfile.read(size)))
                if kind == 0x8:
                    return
                if kind == 0x9:
                    self._send(data, 0xA)
                elif kind == 0:  # It continues a message for STDIN.
                    child.stdin.write(data)
                elif data[:1] == bytes([STDIN]):
                    child.stdin.write(data[1:])
                elif data[:1] == bytes([CLOSE]):
                    child.stdin.close()
