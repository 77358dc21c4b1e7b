"""Debian hosts in systemd-nspawn, on a bridge without a route to the outside."""

import json
import os
import pathlib
import shlex
import signal
import subprocess
import time
import uuid

from lab import parts
from lab.waiting import wait_until

NETWORK = "10.88.0"
DATABASES = ("db1", "db2", "db3")
ADDRESS = {"admin": f"{NETWORK}.10"} | {name: f"{NETWORK}.{11 + i}" for i, name in enumerate(DATABASES)}
ZONE = {"admin": "Europe/Berlin", "db1": "Etc/UTC", "db2": "America/New_York", "db3": "Asia/Kolkata"}
PACKAGES = ["systemd", "systemd-sysv", "dbus", "libpam-systemd", "openssh-server", "sudo", "rsyslog", "logrotate", "cron",
            "iproute2", "procps", "nftables", "locales", "tzdata", "curl", "less", "postgresql", "patroni", "python3-etcd",
            "etcd-server", "etcd-client"]
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
FIRMWARE = 5  # seconds between a shutdown and the next boot
REBOOT = 133  # The exit code of systemd-nspawn --keep-unit after `reboot`.


def call(*command, **how):
    return subprocess.run([str(word) for word in command], check=True, **how)


def apt_mirror():
    listed = call("apt-get", "indextargets", "--format", "$(REPO_URI)", "Origin: Debian", "Label: Debian",
                  "Created-By: Packages", capture_output=True, text=True).stdout.split()
    if not listed:
        raise parts.Missing("apt knows no mirror of Debian (run: apt-get update)")
    return listed[0]


def own_cgroup():
    """The cgroup (version 2) of this process. The lab makes its own below it."""
    mount = call("findmnt", "-nft", "cgroup2", "-o", "TARGET", capture_output=True, text=True).stdout.strip()
    lines = pathlib.Path("/proc/self/cgroup").read_text().splitlines()
    return pathlib.Path(mount + next(line[3:] for line in lines if line.startswith("0::")))


def start_time(pid):
    """Tells a process from a later one with its pid. None if it has ended."""
    try:
        fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2].split()
    except OSError:
        return None
    return None if fields[0] == "Z" else fields[19]


def remove_cgroup(path):
    for folder, _, _ in os.walk(path, topdown=False):
        os.rmdir(folder)


class Machines:
    def __init__(self, folder):
        self.folder = pathlib.Path(folder).resolve()
        self.image = self.folder / "image"

    def make_image(self):
        if (self.image / "etc/lab-image").exists():
            return
        self.folder.mkdir(parents=True, exist_ok=True)
        call("unshare", "--mount", "--uts", "--pid", "--fork", "debootstrap", "--variant=minbase", "--include=" + ",".join(PACKAGES),
             "bookworm", self.image, apt_mirror(), env=os.environ | {"LC_ALL": "C.UTF-8"})
        (self.image / "etc/lab-image").touch()

    @property
    def state(self):
        return json.loads((self.folder / "state.json").read_text())

    def inside(self, *command):
        """`command` in the namespaces that have the bridge and the disks of the hosts."""
        state = self.state
        if start_time(state["holder"]) != state["since"]:
            raise RuntimeError(f"no lab is running in {self.folder}. Start one with: tests/servers/systemd/run up")
        return ["nsenter", "-t", str(state["holder"]), "--mount", "--net", *map(str, command)]

    def root(self, host):
        return self.folder / "disks" / host / "root"

    def file(self, host, path):
        """A path of a host, as this process reaches it. It works while the host is off, too."""
        return pathlib.Path(f"/proc/{self.state['holder']}/root{self.root(host)}{path}")

    def write(self, host, path, text, mode=0o644):
        target = self.file(host, path)
        target.parent.mkdir(parents=True, exist_ok=True)
        if target.is_symlink():
            target.unlink()
        target.write_text(text)
        target.chmod(mode)

    def init(self, host):
        """The pid of the host's systemd, or None."""
        try:
            return int((pathlib.Path(self.state["cgroup"]) / host / "payload/init.scope/cgroup.procs").read_text().split()[0])
        except (OSError, IndexError):
            return None

    def command(self, host, script, user="root"):
        cgroup = pathlib.Path(self.state["cgroup"]) / host / "payload/lab.scope"
        pid = self.init(host)
        if not pid:
            raise RuntimeError(f"{host} is off")
        cgroup.mkdir(exist_ok=True)
        shell = ["bash", "-l"] + (["-c", script] if script else [])
        return ["sh", "-c", 'echo $$ >"$0/cgroup.procs"; exec "$@"', str(cgroup), "nsenter", "-t", str(pid), "--all",
                "env", "-i", "-C", "/", f"PATH={PATH}", "LANG=C.UTF-8", "TERM=" + os.environ.get("TERM", "dumb"),
                "runuser", "-u", user, "--", "sh", "-c", 'cd; exec "$@"', "-", *shell]

    def run(self, host, script, user="root", check=False, seconds=400):
        """Returns the ended process; `stdout` includes standard error."""
        ended = subprocess.run(self.command(host, script, user), check=False, text=True, stdin=subprocess.DEVNULL,
                               stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=seconds)
        if check and ended.returncode:
            raise RuntimeError(f"{host}: exit {ended.returncode}: {script}\n{ended.stdout}")
        return ended

    def power_on(self, host):
        cgroup = pathlib.Path(self.state["cgroup"]) / host
        remove_cgroup(cgroup)
        cgroup.mkdir()
        nspawn = shlex.join(["systemd-nspawn", "--boot", "--quiet", "--register=no", "--keep-unit", "--console=read-only",
                             f"--machine={host}", f"--directory={self.root(host)}", "--network-bridge=br0",
                             "--timezone=off", "--resolv-conf=off", "--link-journal=no",
                             *(f"--bind-ro={path}" for path in self.state["binds"])])
        # nspawn sees only its own cgroup, and its own /run. It takes the cgroup of process 1 for the root.
        script = ("mount -t tmpfs none /run && mount -t cgroup2 none /sys/fs/cgroup && "
                  f"SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1 {nspawn}; exit")
        boot = shlex.join(["sh", "-c", 'echo $$ >"$0/cgroup.procs"; exec "$@"', str(cgroup),
                           "unshare", "--cgroup", "--pid", "--fork", "--mount-proc", "sh", "-c", script])
        loop = f"while :; do {boot}; [ $? = {REBOOT} ] || break; sleep {FIRMWARE}; done"
        with open(self.folder / f"{host}.console", "a") as console:
            subprocess.Popen(self.inside("sh", "-c", loop), stdin=subprocess.DEVNULL, stdout=console, stderr=console,
                             start_new_session=True, env={"PATH": PATH})

    def wait_booted(self, host, other_than=None):
        wait_until(f"the boot of {host} (see {host}.console)", lambda: self.init(host) not in (None, other_than) and
                 self.run(host, "systemctl is-active ssh").returncode == 0, 240, 0.5)

    def power_off(self, host):
        """No shutdown, and no packet that tells the others. Writes that have reached the kernel survive."""
        if pid := self.init(host):
            subprocess.run(self.inside("ip", "link", "set", f"vb-{host}", "down"), check=False)
            os.kill(pid, signal.SIGKILL)
            events = pathlib.Path(self.state["cgroup"]) / host / "cgroup.events"
            wait_until(f"the end of {host}", lambda: "populated 0" in events.read_text())

    def reboot(self, host):
        before = self.init(host)
        self.run(host, "systemctl reboot")
        self.wait_booted(host, other_than=before)

    def boot(self, binds):
        """`binds` are directories of this machine that each host can read."""
        self.make_image()
        if (self.folder / "state.json").exists():
            raise RuntimeError(f"a lab is running in {self.folder}. End it with: tests/servers/systemd/run down")
        holder = subprocess.Popen(["unshare", "--mount", "--net", "sleep", "infinity"], start_new_session=True,
                                  stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        wait_until("the namespaces", lambda: pathlib.Path(f"/proc/{holder.pid}/comm").read_text() == "sleep\n")
        cgroup = own_cgroup() / f"systemd-hosts-{holder.pid}"
        cgroup.mkdir()
        (self.folder / "state.json").write_text(json.dumps({
            "holder": holder.pid, "since": start_time(holder.pid), "cgroup": str(cgroup), "binds": list(map(str, binds))}))
        disks = self.folder / "disks"
        disks.mkdir(exist_ok=True)
        call(*self.inside("sh", "-ec", f"ip link set lo up; ip link add br0 type bridge; ip address add {NETWORK}.1/24 dev br0; "
                                       f"ip link set br0 up; mount -t tmpfs -o size=6G none {shlex.quote(str(disks))}"))
        for host in ADDRESS:
            upper, work = disks / host / "upper", disks / host / "work"
            call(*self.inside("mkdir", "-p", upper, work, self.root(host)))
            call(*self.inside("mount", "-t", "overlay", "-o", f"lowerdir={self.image},upperdir={upper},workdir={work}",
                              "none", self.root(host)))
            self.prepare(host)
            self.power_on(host)
        for host in ADDRESS:
            self.wait_booted(host)

    def down(self):
        if not (self.folder / "state.json").exists():
            return
        state = self.state
        if start_time(state["holder"]) == state["since"]:
            time.sleep(0 if all(map(self.init, ADDRESS)) else FIRMWARE + 3)   # One may be between two boots.
            for host in ADDRESS:
                self.power_off(host)
            os.kill(state["holder"], signal.SIGKILL)
        remove_cgroup(pathlib.Path(state["cgroup"]))
        (self.folder / "state.json").unlink()

    def prepare(self, host):
        """Writes the files of a host before its first boot."""
        self.write(host, "/etc/hostname", host + "\n")
        self.write(host, "/etc/machine-id", uuid.uuid4().hex + "\n")
        self.write(host, "/etc/resolv.conf", "")
        self.write(host, "/etc/hosts", "127.0.0.1 localhost\n" + "".join(f"{ip} {name}\n" for name, ip in ADDRESS.items()))
        # pg_createconfig_patroni needs a default route. The gateway is the bridge, which leads nowhere.
        self.write(host, "/etc/systemd/network/80-container-host0.network",
                   f"[Match]\nName=host0\n[Network]\nAddress={ADDRESS[host]}/24\nGateway={NETWORK}.1\nLinkLocalAddressing=no\n")
        self.write(host, "/etc/default/locale", "LANG=C.UTF-8\n")
        self.write(host, "/etc/timezone", ZONE[host] + "\n")
        call(*self.inside("chroot", self.root(host), "sh", "-ec", f"""
            ln -sf /usr/share/zoneinfo/{ZONE[host]} /etc/localtime
            systemctl -q enable systemd-networkd
            systemctl -q mask apt-daily.timer apt-daily-upgrade.timer fstrim.timer e2scrub_all.timer e2scrub_reap.service"""), env={"PATH": PATH})
