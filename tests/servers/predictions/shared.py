"""A DCS on loopback with the keys of a cluster, and a function that runs patctl with it."""

import base64
import http.server
import json
import subprocess
import threading

from lab import parts
from patroni.version import __version__ as VERSION  # noqa: F401  Members report this version.


def to64(text):
    return base64.b64encode(text.encode()).decode()


def from64(text):
    return base64.b64decode(text).decode()


HEADER = {"cluster_id": "1", "member_id": "1", "revision": "1", "raft_term": "1"}


class Dcs:
    """The JSON gateway of a read-only etcd 3. `keys` can be replaced for each case."""

    def __init__(self):
        self.keys = {}
        dcs = self

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def log_message(self, *_):
                pass

            def reply(self, document):
                body = json.dumps(document).encode()
                self.send_response(200)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def do_GET(self):
                self.reply({"etcdserver": "3.5.1", "etcdcluster": "3.5.0"})

            def do_POST(self):
                request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                self.reply(dcs.members() if self.path.endswith("/cluster/member/list") else dcs.range(request))

        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        server.daemon_threads = True
        server.handle_error = lambda *_: None  # patctl may close the connection early.
        self.address = f"127.0.0.1:{server.server_address[1]}"
        threading.Thread(target=server.serve_forever, daemon=True).start()

    def members(self):
        return {"header": HEADER, "members": [{"ID": "1", "name": "default", "clientURLs": [f"http://{self.address}"]}]}

    def range(self, request):
        first, end = from64(request["key"]), from64(request.get("range_end", ""))
        rows = [{"key": to64(key), "value": to64(value), "create_revision": "1", "mod_revision": "1", "version": "1"}
                for key, value in sorted(self.keys.items()) if (first <= key < end if end else key == first)]
        return {"header": HEADER, "kvs": rows, "count": str(len(rows))}


DCS = Dcs()


def patctl(keys, command, *arguments, input=""):
    """Returns the completed process. `keys` are those of the cluster "demo"."""
    DCS.keys = {f"/service/demo/{key}": value if isinstance(value, str) else json.dumps(value) for key, value in keys.items()}
    return subprocess.run([parts.patctl(), command, "--etcd3", DCS.address, "demo", *arguments],
                          input=input, capture_output=True, text=True, timeout=60, check=False)
