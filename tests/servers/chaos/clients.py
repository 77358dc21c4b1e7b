"""The clients on admin. Each has its own address, so that the members' logs show what it has sent."""

import contextlib
import json
import pathlib
import re
import subprocess
import sys
import threading
import time
import urllib.parse

from hosts.cluster import programs_in
from hosts.layout import (
    CA,
    DCS_PORT,
    PASSWORD,
    PATRONICTL_FILE,
    ROUTER_FILE,
    as_yaml,
    merged,
)
from hosts.machines import ADDRESS, ALL_DB_HOSTS, DB_HOSTS, DOMAIN, LOGS, PROGRAMS, call
from hosts.observer import History, Threads
from lab import parts
from lab.rows import Row

from . import haproxy
from .documents import Status, console_alerts
from .plan import FOLLOWERS
from .record import ClientRecord, Usage
from .sources import REGISTRATOR, member_urls

WRITERS = parts.REPOSITORY / "tests/servers/chaos/writers"
PYTHON = pathlib.Path(sys.executable).resolve()  # The virtual environment of the tests may be out of reach for the hosts.
PYTHON_WRITER = f"PATCTL={PROGRAMS}/patctl {PYTHON} -B {PROGRAMS}/python/writer.py"
PYTHON_READER = PYTHON_WRITER.replace("writer.py", "reader.py")
READERS_FILE = "/etc/patroni/readers.yml"
NO_LAG_LIMIT = 1 << 60  # bytes
CONSOLE_PORT = 8010
CONSOLE_FILE = "/etc/patroni/console.yml"
MOST_STARTS = 16  # of a writer; each start has its own table


def build_python(checkout: pathlib.Path, folder: pathlib.Path) -> pathlib.Path:
    """Returns a new directory with the writer and the reader in Python, the package of this checkout, and psycopg."""
    if PYTHON.is_relative_to("/root") or PYTHON.is_relative_to("/home"):
        raise parts.Missing(f"the hosts have their own homes, so they cannot run {PYTHON} (run the tests with a Python in another directory)")
    requirements = (checkout / "bindings/python/tests/requirements.txt").read_text().split()
    call(sys.executable, "-m", "pip", "install", "--quiet", "--disable-pip-version-check", "--target", folder / "python",
         *(one for one in requirements if re.match(r"psycopg(-\w+)?==", one)))
    call("cp", "--recursive", *checkout.glob("bindings/python/**/libpatroni/"), *WRITERS.glob("*.py"), folder / "python")
    return folder / "python"


def build(checkout, folder):
    """Builds the writers and readers with the packages of this checkout. Returns all files that the hosts need."""
    programs = programs_in()
    pools = [programs[0].with_name(name) for name in ("09_pool", "replica_reader")]
    if not pools[0].exists():
        raise parts.Missing(f"no {pools[0]} (build it: scripts/build dev)")
    python = build_python(checkout, folder)
    for name in ("writer", "reader"):
        call(parts.program("go"), "build", "-o", folder / f"go-{name}", WRITERS / f"{name}.go", cwd=checkout / "bindings/go/drivertest")
    # The build of the benchmarks has no replica_reader, and leader_lock needs none.
    return [*programs, *filter(pathlib.Path.exists, pools), python, folder / "go-writer", folder / "go-reader"]


class Client:
    """A program that is started again a second after its end, as by systemd.

    At each start, the words of `clients.placeholders` are replaced in its command. A client with a `site` does not follow a move.
    """

    kind = None
    first_input = ""

    def __init__(self, clients, name, command, source="dcs", site=None):
        self.lab, self.timeline, self.has_ended = clients.lab, clients.timeline, clients.has_ended
        self._placeholders = clients.placeholders
        self._is_stopped, self._supervisor = False, None
        self.name, self.command, self.source, self.site = name, command, source, site
        self.address, self.group = self.lab.add_alias(len(clients.by_name))
        self.starts = History()  # of the program or its Monitor
        self.crashes = History()
        self.last_line_at = 0
        self._start_number, self._is_killed, self._input = 0, False, None

    def start(self):
        """Starts a new or a stopped client."""
        if self._supervisor:
            self._supervisor.join()
        self._is_stopped = False
        self._supervisor = threading.Thread(target=self._supervise, daemon=True)
        self._supervisor.start()

    def stop(self):
        """Ends the program, until the next `start`."""
        self._is_stopped = True
        self.lab.stop("admin", self.name, "KILL")

    def pids_to_kill(self):
        """Its end is no crash then."""
        processes = self._processes()
        self._is_killed = bool(processes)
        return [process.name for process in processes]

    def _supervise(self):
        with open(self.lab.path("admin", f"{LOGS}/{self.name}.log"), "a", buffering=1) as log:
            while not (self.has_ended.is_set() or self._is_stopped):
                self._start_number += 1
                self._run(log)
                self.has_ended.wait(1)

    def _run(self, log):
        script = f"cd; echo $$ > /run/lab/{self.name}.pid; exec env {self.command}"
        for word, text in {"{start}": str(self._start_number), **self._placeholders}.items():
            script = script.replace(word, text)
        self.starts.add(True)
        line = ""
        with subprocess.Popen(self.lab.command("admin", script, group=self.group), stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, errors="replace", start_new_session=True) as process:
            self._input = process.stdin
            self.send(self.first_input)
            for line in process.stdout:
                self.last_line_at = time.time()
                log.write(f"{self.last_line_at:.3f} {line}")
                self.read(line)
        if not (self._is_killed or self._is_stopped or self.has_ended.is_set()):
            self.crashes.add(f"{self.name} ended with {process.returncode}: {line.strip()[:200]}")
        self._is_killed = False

    def send(self, text):
        self._input.write(text)
        self._input.flush()

    def read(self, line):
        pass

    def record(self):
        return ClientRecord(self.name, self.kind, self.source, self.address, self.starts, self.crashes, site=self.site)

    def _processes(self):
        """Returns the directories in /proc of the program and its children."""
        if not (own := self.lab.process("admin", self.name)):
            return []
        return [own, *(own.with_name(pid) for children in own.glob("task/*/children") for pid in children.read_text().split())]

    def kill_monitor(self, signal="KILL"):
        """Kills the process with the Monitor. In Python and Go, that is a child."""
        if processes := self._processes():
            self._is_killed = len(processes) == 1
            self.starts.add(signal)
            self.lab.run("admin", f"kill -{signal} {processes[-1].name}")

    def usage(self):
        processes = self._processes()
        kilobytes = sum(int(re.search(r"RssAnon:\s*(\d+)", (one / "status").read_text())[1]) for one in processes)
        return Usage(kilobytes / 1024, sum(len(list((one / "fd").iterdir())) for one in processes))


class Writer(Client):
    kind = "writer"

    def __init__(self, clients, name, command, source, site=None):
        login = f"user=app password={PASSWORD['app']} dbname=app options=-csearch_path={name}_{{start}}"
        super().__init__(clients, name, command.replace("{login}", login), source, site)
        self.rows = History()
        schemas = [f"{name}_{start}" for start in range(1, MOST_STARTS + 1)]
        self.lab.sql("db1", "SET ROLE app;" + "".join(f"CREATE SCHEMA {one}; CREATE TABLE {one}.written (n int);" for one in schemas), "app")

    def read(self, line):
        if found := re.fullmatch(r"(\d+) ([\w.]+)(:\d+)?\n", line):
            self.rows.add(Row(f"{self.name}_{self._start_number}.written", int(found[1]), self.lab.host_named(found[2])))

    def record(self):
        return super().record()._replace(rows=self.rows)


class Reader(Client):
    kind = "reader"

    def __init__(self, clients, name, command, source, site=None):
        super().__init__(clients, name, command.replace("{login}", f"user=app password={PASSWORD['app']} dbname=app"), source, site)
        self.reads = History()

    def read(self, line):
        if found := re.fullmatch(r"read ([\d.]+)\n", line):
            self.reads.add(self.lab.host_named(found[1]))

    def record(self):
        return super().record()._replace(reads=self.reads)


class CppReader(Reader):
    """bench/replica_reader.cpp prints the number in `heartbeat`. Here that is the last byte of the server's address."""

    def __init__(self, clients, *arguments):
        super().__init__(clients, *arguments)
        self.lab.sql("db1", "SET ROLE app; CREATE VIEW heartbeat AS SELECT split_part(host(inet_server_addr()), '.', 4) AS n", "app")

    def read(self, line):
        if found := re.fullmatch(r"[\d.]+ \d+ (\d+)\n", line):
            self.reads.add(next(host for host in ALL_DB_HOSTS if ADDRESS[host].endswith(f".{found[1]}")))


class Router(Client):
    """`writer` is the name of its only client that writes."""

    kind = "router"

    def __init__(self, clients, name, arguments, source, writer):
        super().__init__(clients, name, f"SSL_CERT_FILE={CA} patroni-router {arguments}", source)
        self._clients, self._writer = clients.by_name, writer

    def record(self):
        return super().record()._replace(rows=self._clients[self._writer].rows)


class Follower(Client):
    """A worker that asks for the primary at its start, and after each round."""

    kind = "follower"
    first_input = json.dumps({"id": 1, "ask": "select", "wait": 600}) + "\n"

    def __init__(self, clients, name, arguments, patctl="patctl"):
        super().__init__(clients, name, f"{patctl} follow {arguments} {{scope}}", "urls" if arguments else "dcs")
        self.answers = History()
        self._asked = History()

    def ask(self):
        self._asked.add(True)
        with contextlib.suppress(OSError, ValueError):  # Its end is noticed elsewhere.
            self.send(self.first_input)

    def read(self, line):
        if line.startswith("{") and (event := json.loads(line))["event"] == "answer" and (answer := event["answer"]):
            self.answers.add(self.lab.host_named(answer["postgres"]["host"]))

    def record(self):
        return super().record()._replace(questions=self._asked, answers=self.answers)


class Console(Client):
    kind = "console"

    def __init__(self, clients):
        super().__init__(clients, "console", f"STATE_DIRECTORY=/var/lib/postgresql patctl serve -c {CONSOLE_FILE} --listen 127.0.0.1:{CONSOLE_PORT}")
        config = self.lab.setup.client_config()
        self.lab.write("admin", CONSOLE_FILE, as_yaml(merged(config, {"scope": None}) if clients.sites.other else config))
        self._sites = clients.sites
        self.alerts = History()  # a list of (severity, problem)
        self.silences = History()  # of the whole cluster: its end. A silence replaces the previous one
        self.cluster = None  # its newest patroni.cluster/1
        self._store = None

    def _get(self, path):
        return json.loads(self.lab.must("admin", f"curl -sSf -m 10 http://127.0.0.1:{CONSOLE_PORT}/api/v1/{path}"))

    def get_cluster(self, scope, suffix=""):
        """Returns a document of the API about a cluster. Raises RuntimeError without a response."""
        if not self._store:
            [store] = self._get("fleet")["stores"]
            self._store = urllib.parse.quote(store["name"], safe="")
        return self._get(f"clusters/{self._store}/{scope}{suffix}")

    def read_cluster(self):
        try:
            self.cluster = self.get_cluster(self._sites.active)
        except RuntimeError:  # It is restarting.
            self.cluster = None

    def scrape(self):
        ended = self.lab.run("admin", f"curl -sf -m 10 http://127.0.0.1:{CONSOLE_PORT}/metrics")
        if ended.returncode == 0:
            alerts = console_alerts(ended.stdout)
            if alerts != (self.alerts.last(time.time())[1] or []):
                self.timeline.add(f"console: alerts {alerts}")
            self.alerts.add(alerts)


class Control:
    """HAProxy, with a writer and a reader for each site. It runs on admin, so each cut link of our clients affects it too."""

    def __init__(self, clients, sites, has_tls):
        self._lab, self._sites, self._left = clients.lab, sites, set()
        self._lab.write("admin", haproxy.FILE, haproxy.configuration(sites, has_tls))
        self.proxy = clients.add(Client(clients, "haproxy", f"haproxy -db -f {haproxy.FILE}", "haproxy", site=0))
        self.writers = [clients.add(Writer(clients, f"control{site}", f"{PYTHON_WRITER} 'host=127.0.0.1 port={haproxy.write_port(site)} {{login}}'", "haproxy", site))
                        for site in range(len(sites))]
        self.readers = [clients.add(Reader(clients, f"control{site}_reader", f"{PYTHON_READER} 'host=127.0.0.1 port={haproxy.read_port(site)} {{login}}'", "haproxy", site))
                        for site in range(len(sites))]

    def leave(self, host):
        """Checks of a hung PostgreSQL would block all threads of Patroni, and so hide the harm that our clients do."""
        if any(host in site for site in self._sites):
            self._left.add(host)
            haproxy.set_state(self._lab, self._sites, [host], "maint")

    def use_all(self):
        if self._left:
            haproxy.set_state(self._lab, self._sites, self._left, "ready")
            self._left.clear()

    def record(self):
        return [client.record() for client in (*self.writers, *self.readers)]


class Clients(Threads):
    """`by_name` has all clients, and `ours` those under test."""

    def __init__(self, lab, plan, timeline, sites):
        super().__init__()
        self.lab, self.timeline, self.sites = lab, timeline, sites
        self._scheme = "http" if plan.has_registrator else "https"
        self.placeholders = {}
        self.active_site = History()
        self._configure(sites.active)
        self.by_name = {}
        self.statuses = History()  # at the end of each run
        self.commands = History()  # of the operator too; at the start of each run
        self.console = self.add(Console(self))
        self.writers = self._add_writers(plan.sources)
        self.readers = self._add_readers(plan.sources)
        urls = f"--cacert {CA} --api {{members}}"
        self.followers = [self.add(Follower(self, f"follow-{number}", urls if number <= plan.followers_with_urls else ""))
                          for number in range(1, FOLLOWERS + 1)]
        self.ours = dict(self.by_name)
        self.control = Control(self, plan.shape.sites, has_tls=not plan.has_registrator)

    def _configure(self, scope):
        setup = self.lab.setup
        self.placeholders.update({"{scope}": scope, "{members}": member_urls(self._scheme, self.sites.hosts[scope])})
        self.active_site.add(list(self.sites.hosts).index(scope))
        router = setup.router_config() | {"clusters": {scope: {"patroni": PATRONICTL_FILE}}}
        for path, config in ((PATRONICTL_FILE, setup.client_config() | {"scope": scope}), (ROUTER_FILE, router)):
            self.lab.write("admin", f"{path}.new", as_yaml(config))
            self.lab.must("admin", f"mv {path}.new {path}", "root")

    def _follow_move(self):
        """The applications get the other site as soon as it is promoted."""
        if (scope := self.sites.active) != self.placeholders["{scope}"]:
            self.timeline.add(f"the clients move to {scope}")
            self._configure(scope)
            pids = [pid for client in self.by_name.values() if client is not self.console and client.site is None for pid in client.pids_to_kill()]
            self.lab.run("admin", f"kill -KILL {' '.join(pids)}")

    def _dcs_url(self):
        setup = self.lab.setup
        nodes = ",".join(f"{host}.{DOMAIN}:{DCS_PORT[setup.dcs]}" for host in DB_HOSTS)
        dcs = {"etcd": f"etcd3-tls://patroni:{PASSWORD['patroni']}@{nodes}", "zookeeper": f"zookeeper://{nodes}",
               "consul": f"consul://{ADDRESS['admin']}:{DCS_PORT['consul']}"}[setup.dcs]
        return dcs + setup.namespace

    def _add_writers(self, sources):
        urls = {"dcs": self._dcs_url(), "urls": "{members}", "registrator": REGISTRATOR}
        files_or_urls = urls | {"dcs": PATRONICTL_FILE}
        if sources["routed"] == "dcs":
            arguments = f"-c {ROUTER_FILE}"
        else:
            arguments = f"{urls[sources['routed']]} {{scope}} --control /run/lab/router.control"
        self.add(Router(self, "router", arguments, sources["routed"], "routed"))
        commands = {"routed": f"{PYTHON_WRITER} 'host=127.0.0.1 port=5000 {{login}}'",
                    "python": f"{PYTHON_WRITER} '{{login}}' {files_or_urls[sources['python']]}",
                    "go": f"go-writer '{{login}}' {files_or_urls[sources['go']]}",
                    "cpp": f"09_pool {urls[sources['cpp']]} {{scope}} '{{login}}'"}
        return [self.add(Writer(self, name, f"SSL_CERT_FILE={CA} {command}", sources[name])) for name, command in commands.items()]

    def _add_readers(self, sources):
        """The pools read from the last site, which begins as a standby cluster if there are two."""
        site, (scope, hosts) = list(enumerate(self.sites.hosts.items()))[-1]
        self.lab.write("admin", READERS_FILE, as_yaml(self.lab.setup.client_config() | {"scope": scope}))
        urls = {"dcs": self._dcs_url(), "urls": member_urls(self._scheme, hosts), "registrator": REGISTRATOR}
        files_or_urls = urls | {"dcs": READERS_FILE}
        pools = [(Reader, "python_reader", f"{PYTHON_READER} '{{login}}' {files_or_urls[sources['python_reader']]}"),
                 (Reader, "go_reader", f"go-reader '{{login}}' {files_or_urls[sources['go_reader']]}"),
                 (CppReader, "cpp_reader", f"replica_reader pool '{{login}}' {urls[sources['cpp_reader']]} {NO_LAG_LIMIT}")]
        return [self.add(Reader(self, "routed_reader", f"{PYTHON_READER} 'host=127.0.0.1 port=5001 {{login}}'", sources["routed"])),
                *(self.add(kind(self, name, f"SSL_CERT_FILE={CA} {command}", sources[name], site)) for kind, name, command in pools)]

    def add(self, client):
        self.by_name[client.name] = client
        return client

    def start(self):
        """All start together, as after a deployment."""
        for client in self.by_name.values():
            client.start()
        self.repeat(2, self.console.scrape)
        self.repeat(2, self.console.read_cluster)
        self.repeat(2, self._status)
        self.repeat(0.5, self._follow_move)

    def patctl(self, words):
        """Returns the completed process. Ctrl-C ends a command after two minutes."""
        self.commands.add(words)
        command = self.lab.command("admin", f"timeout -s INT -k 10 120 patctl {words}")
        return subprocess.run(command, text=True, errors="replace", stdin=subprocess.DEVNULL, capture_output=True, timeout=400, check=False)

    def _status(self):
        begin = time.time()
        text = self.patctl("status -f json --timeout 10").stdout  # so that a busy machine does not decide the result
        status = Status.read(begin, json.loads(text))
        self.timeline.add_if_changed("status", str(status), text)
        self.statuses.add(status)
