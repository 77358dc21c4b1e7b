"""Debian's ZooKeeper 3.8 as Java processes: one server or an ensemble, and a client for changes from outside."""

import contextlib
import logging
import pathlib
import socket

from . import parts, processes
from .ports import free_port
from .waiting import wait_until

JARS = pathlib.Path("/usr/share/java")
TICK_MS = 500
# Netty's jars that TLS needs but zookeeper.jar does not list.
MORE_JARS = ("netty-codec.jar", "netty-resolver.jar", "netty-transport-native-unix-common.jar")


def client_library():
    """Returns the module kazoo from the lab."""
    parts.library("kazoo.client")
    logging.getLogger("kazoo").setLevel(logging.CRITICAL)
    return parts.library("kazoo")


class Server(processes.Server):
    """A server. In an ensemble, `peers` has a line for each one."""

    def __init__(self, workspace, name, number=0, peers=(), tls=None, settings=(), flags=()):
        self.workspace, self.name, self.number = workspace, name, number
        self.peers, self.tls, self.settings, self.flags = peers, tls, settings, flags
        self.port = free_port()
        self.tls_port = free_port() if tls else None
        self.address = f"127.0.0.1:{self.port}"
        self.data = None

    def start(self):
        if not (JARS / "zookeeper.jar").exists():
            raise parts.Missing("no ZooKeeper (scripts/lab-install installs Debian's package zookeeper)")
        if self.data is None:
            self.data = self.workspace.folder_in_memory(self.name)
            (self.data / "myid").write_text(str(self.number))
        lines = [f"tickTime={TICK_MS}", "initLimit=10", "syncLimit=4", f"dataDir={self.data}", f"clientPort={self.port}",
                 "clientPortAddress=127.0.0.1", "admin.enableServer=false", "maxClientCnxns=0", "4lw.commands.whitelist=srvr,cons",
                 *self.peers, *self.settings]
        flags = list(self.flags)
        if self.tls:
            lines += [f"secureClientPort={self.tls_port}", "secureClientPortAddress=127.0.0.1",
                      "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory", *self.tls]
            flags += ["-Dio.netty.noUnsafe=false"]
        config = self.workspace.write(f"{self.name}.cfg", "\n".join(lines) + "\n")
        jars = ":".join(str(JARS / jar) for jar in ("zookeeper.jar", "slf4j-simple.jar", *MORE_JARS))
        self._process = processes.start(
            [parts.program("java"), "-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Dzookeeper.fsync.warningthresholdms=5000",
             "-Dzookeeper.forceSync=no", "-Djava.net.preferIPv4Stack=true", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", *flags, "-cp", jars,
             "org.apache.zookeeper.server.quorum.QuorumPeerMain", config],
            self.workspace.path / f"{self.name}.log")
        return self

    def start_again(self):
        """Restarts it with its data, unless it is running."""
        if not self._process:
            self.start()

    def mode(self):
        """Returns the mode that `srvr` reports: leader, follower, standalone or read-only. None if it serves no clients."""
        with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", self.port), 2) as link:
            link.sendall(b"srvr")
            answer = b""
            while more := link.recv(4096):
                answer += more
            return next((line[6:] for line in answer.decode().splitlines() if line.startswith("Mode: ")), None)
        return None


class Zookeeper:
    """`size` servers with a client. `start` returns when they serve requests."""

    def __init__(self, workspace, size=1, name="zookeeper", **options):
        self.workspace = workspace
        if size == 1:
            self.servers = [Server(workspace, name, **options)]
        else:
            peers = [f"server.{n}=127.0.0.1:{free_port()}:{free_port()}" for n in range(1, size + 1)]
            self.servers = [Server(workspace, f"{name}{n}", n, peers, **options) for n in range(1, size + 1)]
        self.client = None
        self.login = None  # "user:password" for the digest scheme, for section()

    @property
    def address(self):
        return ",".join(server.address for server in self.servers)

    @property
    def port(self):
        return self.servers[0].port

    def frozen(self):
        return self.servers[0].frozen()

    def section(self):
        """Returns the section for a Patroni configuration file."""
        hosts = "".join(f"  - {server.address}\n" for server in self.servers)
        login = "  auth_data:\n    digest: '" + self.login + "'\n" if self.login else ""
        return f"zookeeper:\n  hosts:\n{hosts}{login}"

    def start(self):
        kazoo = client_library()
        for server in self.servers:
            server.start()
        self.client = self.new_client()

        def served():
            with contextlib.suppress(kazoo.handlers.threading.KazooTimeoutError):
                self.client.start(timeout=5)
                return True
        wait_until("ZooKeeper serves", served, 120, 0.1)
        return self

    def new_client(self, timeout=10.0, **options):
        return client_library().client.KazooClient(hosts=self.address, timeout=timeout, **options)

    def stop(self):
        if self.client:
            self.client.stop()
            self.client.close()
            self.client = None
        for server in self.servers:
            server.stop()

    # ---- changes from outside

    def put(self, key, value, client=None, **options):
        client = client or self.client
        kazoo = client_library()
        try:
            client.set(key, value.encode())
        except kazoo.exceptions.NoNodeError:
            client.create(key, value.encode(), makepath=True, **options)
        except kazoo.exceptions.SessionExpiredError:
            # The server was frozen for longer than the session timeout of this client. kazoo opens a new session.
            client.retry(client.set, key, value.encode())

    def get(self, key):
        """Returns the value of a key, or None."""
        kazoo = client_library()
        with contextlib.suppress(kazoo.exceptions.NoNodeError):
            return self.client.get(key)[0].decode()
        return None

    def leader(self):
        """Returns the server that reports to be the ensemble's leader, or None."""
        for server in self.servers:
            if server.mode() == "leader":
                return server
        return None
