"""Debian's Patroni, PostgreSQL and etcd on the hosts, with personal accounts."""

import pathlib
import re
import secrets
import shlex
import shutil

from lab import rows
from lab.waiting import wait_until

from .machines import ADDRESS, DATABASES, NETWORK, PATH, Machines, call

SCOPE, UNIT = "15-main", "patroni@15-main"
SOURCE = "etcd3://" + ",".join(ADDRESS[name] for name in DATABASES) + "/postgresql-common"
DATA, CONFIG_FILE = "/var/lib/postgresql/15/main", f"/etc/patroni/{SCOPE}.yml"


class Lab(Machines):
    def up(self, programs, venv=None):
        """`venv` has another Patroni than Debian's."""
        self.boot([venv] if venv else [])
        self.add_users()
        self.create_cluster(venv)
        self.install(programs)

    def prepare(self, host):
        super().prepare(host)
        if host in DATABASES:
            url = f"http://{ADDRESS[host]}"
            self.write(host, "/etc/default/etcd", "".join(f"ETCD_{key}={value}\n" for key, value in {
                "NAME": host, "LISTEN_PEER_URLS": "http://0.0.0.0:2380", "LISTEN_CLIENT_URLS": "http://0.0.0.0:2379",
                "INITIAL_ADVERTISE_PEER_URLS": f"{url}:2380", "ADVERTISE_CLIENT_URLS": f"{url}:2379",
                "INITIAL_CLUSTER": ",".join(f"{name}=http://{ADDRESS[name]}:2380" for name in DATABASES),
                "HEARTBEAT_INTERVAL": 250, "ELECTION_TIMEOUT": 2500}.items()))
        call(*self.inside("chroot", self.root(host), "sh", "-ec", f"""
            rm -rf /etc/postgresql/15/main {DATA} /var/log/postgresql/*
            {'' if host in DATABASES else 'systemctl -q mask etcd patroni postgresql'}"""), env={"PATH": PATH})

    def add_users(self):
        """anna needs her password for sudo, ben does not. Neither root nor postgres has a key, as on most hosts."""
        password = secrets.token_hex(8)
        for host in ADDRESS:
            self.run(host, f"""set -e; for user in anna ben; do useradd -m -s /bin/bash -G sudo $user; done
                echo anna:{password} | chpasswd; echo 'ben ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/ben""", check=True)
        for user in ("anna", "ben"):
            key = self.run("admin", "mkdir -m 700 .ssh; ssh-keygen -q -t ed25519 -N '' -f .ssh/id_ed25519 >/dev/null; cat .ssh/id_ed25519.pub; "
                           f"ssh-keyscan -t ed25519 {' '.join([*ADDRESS, *ADDRESS.values()])} >.ssh/known_hosts 2>/dev/null",
                           user, check=True).stdout
            for host in ADDRESS:
                self.run(host, f"mkdir -p -m 700 .ssh; echo {shlex.quote(key)} >.ssh/authorized_keys", user, check=True)
        self.run("admin", f"umask 077; echo {password} >password", "anna", check=True)
        self.write("admin", "/etc/profile.d/patctl.sh", f"export PATCTL_SOURCE={SOURCE}\n")

    def allow_login(self, user):
        """Lets ben's key log in as `user` (postgres or root): `ssh db1` of ben is that user then."""
        key = self.run("admin", "cat .ssh/id_ed25519.pub", "ben").stdout
        for host in DATABASES:
            self.run(host, f"mkdir -p -m 700 .ssh; echo {shlex.quote(key)} >.ssh/authorized_keys", user, check=True)
        self.run("admin", f"echo 'User {user}' >.ssh/config", "ben", check=True)

    def create_cluster(self, venv):
        """As /usr/share/doc/patroni/README.Debian says. The application may log in from the network.

        The superuser has no password, so pg_rewind needs a user of its own.
        """
        for host in DATABASES:
            self.write(host, "/etc/patroni/dcs.yml", "etcd3:\n  hosts: " + ",".join(f"{ADDRESS[name]}:2379" for name in DATABASES) + "\n")
            if venv:
                self.write(host, "/etc/systemd/system/patroni@.service.d/venv.conf",
                           f"[Service]\nExecStart=\nExecStart={venv}/bin/patroni /etc/patroni/%i.yml\n")
            self.run(host, rf"""set -e; sed -i -E 's/^#( +- host +all +all +@NETWORK@)/\1/' /etc/patroni/config.yml.in
                sed -i 's/^  authentication:/&\n    rewind: {{username: rewinder, password: rewind-pass}}/' /etc/patroni/config.yml.in
                pg_createconfig_patroni --network={NETWORK}.0/24 15 main; systemctl daemon-reload; systemctl -q enable --now {UNIT}""", check=True)
            wait_until("a primary", self.primary, 180, 0.5)
        self.wait_healthy()
        self.sql(self.primary(), "create user app password 'app'; create table rows(id bigint primary key); grant all on rows to app")
        self.write("admin", "/usr/local/bin/writer", (pathlib.Path(__file__).parent / "writer.py").read_text(), 0o755)
        self.write("admin", "/usr/local/bin/rows.py", pathlib.Path(rows.__file__).read_text())

    def install(self, programs):
        """Copies the programs, and the libraries that a build for development needs."""
        needed = {path for program in programs for path in re.findall(r"=> (/\S+)", call("ldd", program, capture_output=True, text=True).stdout)}
        for host in ADDRESS:
            for program in programs:
                self.file(host, f"/usr/bin/{program.name}").unlink(missing_ok=True)
                shutil.copy(program, self.file(host, "/usr/bin"))
            for library in needed:
                if self.run(host, f"test -e {library}").returncode != 0:
                    shutil.copy(library, self.file(host, "/usr/local/lib"))  # It takes precedence over Debian's older libstdc++.
            self.run(host, "ldconfig", check=True)

    # ---- the truth, without the product

    def sql(self, host, statement):
        ended = self.run(host, f"/usr/lib/postgresql/15/bin/psql -XAtc {shlex.quote(statement)}", "postgres")
        return ended.stdout.strip() if ended.returncode == 0 else None

    def logs(self):
        return "".join(f"--- {host}\n" + self.run(host, f"journalctl -n 30 -u {UNIT}").stdout for host in filter(self.init, DATABASES))

    def primary(self):
        return next((host for host in DATABASES if self.init(host) and self.sql(host, "select pg_is_in_recovery()") == "f"), None)

    def wait_healthy(self, seconds=240):
        """Returns the primary as soon as two replicas stream from it."""
        count = "select count(*) from pg_stat_replication where state = 'streaming'"
        return wait_until("two streaming replicas", lambda: (host := self.primary()) and self.sql(host, count) == "2" and host, seconds, 0.5)
