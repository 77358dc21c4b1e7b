"""Four hosts made of namespaces, the links between them, and the services that they run."""

import ctypes
import json
import os
import pathlib
import shlex
import shutil
import signal
import subprocess
import sys

from lab import parts
from lab.waiting import wait_until

DB_HOSTS = ("db1", "db2", "db3")
HOSTS = ("admin", *DB_HOSTS)
ALL_DB_HOSTS = (*DB_HOSTS, "db4", "db5")  # A set-up with more members has these too.
ADDRESS = {host: f"10.77.0.{10 + number}" for number, host in enumerate(("admin", *ALL_DB_HOSTS))}
SWITCH_ADDRESS = "10.77.0.1"  # of the test itself. No cut applies to it
ALIASES = "10.77.0.100-10.77.0.199"  # further addresses of admin
DOMAIN = "lab.test"
ARCHIVE = "/mnt/archive"  # shared by all hosts, as if by NFS
PROGRAMS = "/mnt/bin"  # the programs under test
LOGS = "/var/log/lab"  # SERVICE.log has the output of a service

# Process 1 of a host collects ended processes. Its end is a power failure. It ends with its input, unless it has an argument.
INIT = """import signal, sys
signal.signal(signal.SIGCHLD, signal.SIG_IGN)
while sys.argv[1:]: signal.pause()
sys.stdin.read()"""
CLONE_NEWNET = 0x40000000


def call(*command, **how):
    """Returns the output of a command that must succeed."""
    ended = subprocess.run([str(word) for word in command], text=True, errors="replace", capture_output=True, check=False, **how)
    if ended.returncode != 0:
        raise RuntimeError(f"{str(command[-1]).strip()[:300]}: {ended.stderr.strip()}")
    return ended.stdout


def start_time(pid):
    """Distinguishes a process from a later one with the same number. None if it has ended."""
    try:
        fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    except OSError:
        return None
    return None if fields[0] == "Z" else fields[19]


def join_network(descriptor):
    """Moves the calling thread into a network namespace."""
    if ctypes.CDLL(None, use_errno=True).setns(descriptor, CLONE_NEWNET) != 0:
        raise OSError(ctypes.get_errno(), "cannot enter or leave the network of the lab")


class Machines:
    """The hosts whose files are in `folder`.

    Each has its own name, address, processes, /etc, /run, /var/log, homes and /var/lib/postgresql. The last one is in memory, and
    survives a power failure. The hosts end with this process, unless they are `detached`.
    """

    hosts = HOSTS

    def __init__(self, folder, detached=False):
        self.folder = pathlib.Path(folder).resolve()
        self.detached = detached
        saved = self.folder / "lab.json"
        self.state = json.loads(saved.read_text()) if saved.exists() else {"pids": {}}
        self.addresses = dict(ADDRESS)  # A host takes its address at each start.
        self._holders = {}
        self._outer_network = None

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.down()

    def save(self):
        (self.folder / "lab.json").write_text(json.dumps(self.state, indent=1))

    # ---- up and down

    def create(self, programs, path):
        """Creates the hosts, which are off. They have the files `programs`, and the directories `path` in their PATH.

        The calling thread and its later threads and children move into the network of the lab.
        """
        if os.geteuid() != 0:
            raise parts.Missing("only root can create hosts")
        if not shutil.which("nft"):
            raise parts.Missing("no nft on PATH (scripts/install-dependencies full installs it)")
        self._make_empty_folder()
        self.state = {"pids": {}, "path": [PROGRAMS, *map(str, path), "/usr/sbin:/usr/bin:/sbin:/bin"]}
        for program in programs:  # Copies, so that a build does not change a running test.
            call("cp", "--recursive", program, self.folder / "bin")
        self._hold("switch", "unshare", "--net")
        # Without its own MAC address, the bridge takes that of a port. Its change would cut the test off for 10 s when a host goes off.
        self._on_switch(f"""
            ip link set lo up; ip link add br0 address 02:00:00:00:00:01 type bridge
            ip address add {SWITCH_ADDRESS}/24 dev br0; ip link set br0 up
            mount -t tmpfs -o mode=755 disks {self.folder}/disks
            cd {self.folder}/disks; install -d -o postgres -g postgres archive {' '.join(self.hosts)}""")
        self._join_network()

    def _make_empty_folder(self):
        if self.is_up():
            raise RuntimeError(f"a lab is running in {self.folder}")
        if (self.folder / "lab.json").exists():
            shutil.rmtree(self.folder)
        elif self.folder.exists() and any(self.folder.iterdir()):
            raise RuntimeError(f"{self.folder} is neither empty nor a lab")
        for name in ("bin", "disks"):
            (self.folder / name).mkdir(parents=True)

    def _join_network(self):
        self._outer_network = os.open("/proc/thread-self/ns/net", os.O_RDONLY)
        with open(f"/proc/{self.pid('switch')}/ns/net") as network:
            join_network(network.fileno())

    def _leave_network(self):
        if self._outer_network is not None:
            join_network(self._outer_network)
            os.close(self._outer_network)
            self._outer_network = None

    def is_up(self):
        return any(map(self.pid, self.state["pids"]))

    def down(self):
        """Ends every process, and returns to the network before `create`. The logs stay in FOLDER/HOST/var/log."""
        self._leave_network()
        for name in self.state["pids"]:
            self._end(name)
        shutil.rmtree(self.folder / "bin", ignore_errors=True)

    # ---- hosts

    def pid(self, host):
        """Returns process 1 of a host as this machine numbers it, or None if the host is off."""
        pid, started = self.state["pids"].get(host, (0, None))
        return pid if started and start_time(pid) == started else None

    def host_named(self, name: str) -> str:
        """Returns the database host with this name or address."""
        return next(host for host in ALL_DB_HOSTS if name in (host, self.addresses[host], f"{host}.{DOMAIN}"))

    def _hold(self, name, *unshare):
        holder = subprocess.Popen([*unshare, "--pid", "--fork", "--mount-proc", sys.executable, "-c", INIT, *["detached"] * self.detached],
                                  stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True, cwd="/")
        self._holders[name] = holder
        pid = int(wait_until(f"the namespaces of {name}", pathlib.Path(f"/proc/{holder.pid}/task/{holder.pid}/children").read_text))
        wait_until(f"the start of {name}", lambda: pathlib.Path(f"/proc/{pid}/cmdline").read_text().startswith(sys.executable))
        self.state["pids"][name] = (pid, start_time(pid))
        self.save()
        return pid

    def _end(self, name):
        if pid := self.pid(name):
            os.kill(pid, signal.SIGKILL)
            wait_until(f"the end of {name}", lambda: not self.pid(name))
        if holder := self._holders.pop(name, None):
            holder.communicate()

    def _on_switch(self, script):
        call("nsenter", "--target", self.pid("switch"), "--net", "--mount", "sh", "-ec", script)

    def power_on(self, host):
        own = self.folder / host
        for path in ("etc", "etc.work", "var/log", "home", "root"):
            (own / path).mkdir(parents=True, exist_ok=True)
        pid = self._hold(host, "nsenter", f"--target={self.pid('switch')}", "--mount", "unshare", "--net", "--uts", "--ipc")
        self._on_switch(f"ip link add {host} type veth peer name eth0 netns {pid}; ip link set {host} master br0 up")
        # The lab may be below a directory that is replaced, so its parts are mounted from /run.
        self.must(host, f"""
            exec 3<{self.folder}
            mount -t tmpfs -o mode=755 run /run; mkdir /run/files; mount -c --rbind /proc/$$/fd/3 /run/files
            mount -t tmpfs -o mode=755 hidden {self.folder}
            cd /run/files
            mount -c -t overlay etc -o lowerdir=/etc,upperdir={host}/etc,workdir={host}/etc.work /etc
            for path in var/log home root; do mount --bind {host}/$path /$path; done
            mount --rbind disks/{host} /var/lib/postgresql
            mount -t tmpfs shm /dev/shm; mount -t tmpfs -o mode=755 mnt /mnt; mkdir {ARCHIVE} {PROGRAMS}
            mount --bind disks/archive {ARCHIVE}; mount --bind bin {PROGRAMS}
            cd /; umount --lazy /run/files; rmdir /run/files
            hostname {host}; ip link set lo up
            ip link set eth0 address 02:00:00:00:00:{self.addresses[host][-2:]} up; ip address add {self.addresses[host]}/24 dev eth0
            install -d -o postgres -g postgres /run/postgresql /run/lab /var/log/{{postgresql,patroni,lab}}
            nft add table inet lab; nft add chain inet lab input '{{ type filter hook input priority 0; }}'
            """, "root")

    def power_off(self, host):
        """Immediately, and without a last packet."""
        if self.pid(host):
            self._on_switch(f"ip link del {host}")
            self._end(host)

    def add_volume(self, host, name, megabytes):
        """Makes /var/lib/postgresql/NAME a file system of this size. The host gets it at its next start."""
        self._on_switch(f"""cd {self.folder}/disks/{host}; mkdir {name}
                            mount -t tmpfs -o size={megabytes}m,mode=755 volume {name}; chown postgres: {name}""")

    # ---- commands and files

    def command(self, host, script, user="postgres", group=None):
        """Returns the arguments that run a shell script on a host."""
        if not (pid := self.pid(host)):
            raise RuntimeError(f"{host} is not running")
        return ["nsenter", "--target", str(pid), "--net", "--uts", "--mount", "--pid", "--ipc",
                "setpriv", f"--reuid={user}", f"--regid={group or user}", "--init-groups",
                "env", "-i", "PATH=" + ":".join(self.state["path"]), "HOME=" + ("/root" if user == "root" else "/var/lib/postgresql"),
                f"USER={user}", "LANG=C.UTF-8", "TERM=dumb", "COLUMNS=160", "bash", "--norc", "-c", script]

    def run(self, host, script, user="postgres", seconds=400):
        """Returns the completed process. Its `stdout` has both outputs."""
        return subprocess.run(self.command(host, script, user), text=True, errors="replace", stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=seconds, check=False)

    def must(self, host, script, user="postgres", input=""):
        """Returns the output of a script that must succeed."""
        return call(*self.command(host, "set -e\n" + script, user), input=input, timeout=400).strip()

    def write(self, host, path, text, mode="600"):
        self.must(host, f"cat > {path}; chown postgres: {path}; chmod {mode} {path}", "root", text)

    def path(self, host, path):
        """Returns the name under which this process can open a file of a host. Only logs are readable while the host is off."""
        if path.startswith("/var/log"):
            return self.folder / host / path[1:]
        return pathlib.Path(f"/proc/{self.pid(host)}/root{path}")

    # ---- links

    def cut(self, source, target, port=None, percent=100, verdict="drop"):
        """Drops what `source` sends to `target`, or to one port of it. This direction only; both may be the same host.

        With the `verdict` "reject with tcp reset", the port refuses connections instead.
        """
        if not self.pid(target):
            return
        rule = f"ip saddr {{ {self.addresses[source]}{', ' + ALIASES if source == 'admin' else ''} }}"
        rule += f" tcp dport {port}" if port else ""
        rule += f" numgen random mod 100 lt {percent}" if percent < 100 else ""
        self.must(target, f"nft add rule inet lab input {shlex.quote(rule)} {verdict}", "root")

    def isolate(self, host):
        for other in self.hosts:
            if other != host:
                self.cut(host, other)
                self.cut(other, host)

    def heal(self, *hosts):
        """Ends the cuts whose target is one of these hosts, or all cuts."""
        for host in filter(self.pid, hosts or self.hosts):
            self.must(host, "nft flush chain inet lab input", "root")

    def add_alias(self, number):
        """Gives admin one more address, so that servers can distinguish its clients. Returns the address and its group.

        The connections of processes with this group come from this address. `number` is below 100.
        """
        address, group = f"10.77.0.{100 + number}", 77100 + number
        self.must("admin", f"""ip address add {address}/24 dev eth0
                               nft add chain inet lab aliases '{{ type nat hook postrouting priority 100; }}'
                               nft add rule inet lab aliases oifname eth0 meta skgid {group} snat ip to {address}""", "root")
        return address, group

    # ---- services

    def start(self, host, service, command, group=None):
        script = f"cd; setsid {command} >> {LOGS}/{service}.log 2>&1 & echo $! > /run/lab/{service}.pid"
        call(*self.command(host, script, group=group), input="")

    def signal(self, host, service, name):
        self.must(host, f"kill -{name} $(cat /run/lab/{service}.pid)")

    def process(self, host, service):
        """Returns the directory of a service in /proc, or None if it is not running."""
        try:
            found = self.path(host, "/proc/" + self.path(host, f"/run/lab/{service}.pid").read_text().strip())
            return None if (found / "stat").read_text().rpartition(")")[2].split()[0] == "Z" else found
        except OSError:
            return None

    def is_running(self, host, service):
        return self.process(host, service) is not None

    def stop(self, host, service, name="TERM"):
        """Sends this signal, and waits for the end of the service."""
        if self.is_running(host, service):
            self.signal(host, service, name)
            wait_until(f"the end of {service} on {host}", lambda: not self.is_running(host, service), 120)
