"""A real sshd on each database host, which admits the user postgres of admin."""

import pathlib

from lab import parts

from .machines import ADDRESS, DOMAIN, LOGS

SSHD = "/usr/sbin/sshd"
PORT = 2222  # Only the configuration of the user has it.


def start_sshd(lab, host):
    """Does nothing before `enable_ssh`."""
    lab.must(host, f"if [ -e /etc/ssh/lab.conf ]; then mkdir /run/sshd; {SSHD} -f /etc/ssh/lab.conf -E {LOGS}/sshd.log; fi", "root")


def enable_ssh(lab):
    """The sessions have none of the lab's programs in their PATH."""
    if not pathlib.Path(SSHD).exists():
        raise parts.Missing("no sshd (scripts/lab-install --ssh installs it)")
    key = lab.must("admin", "mkdir -p ~/.ssh; ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519; cat ~/.ssh/id_ed25519.pub")
    known_hosts = ""
    for host in lab.setup.db_hosts:
        lab.write(host, "/etc/ssh/admin.pub", key)
        lab.write(host, "/etc/ssh/lab.conf", f"Port {PORT}\nHostKey /etc/ssh/lab_key\nAuthorizedKeysFile /etc/ssh/admin.pub\nPasswordAuthentication no\n")
        host_key = lab.must(host, """usermod --password '*' postgres  # sshd refuses a locked account
                                      ssh-keygen -q -t ed25519 -N '' -f /etc/ssh/lab_key; cat /etc/ssh/lab_key.pub""", "root")
        start_sshd(lab, host)
        known_hosts += ",".join(f"[{name}]:{PORT}" for name in (host, f"{host}.{DOMAIN}", ADDRESS[host])) + f" {host_key}\n"
    lab.write("admin", "~postgres/.ssh/known_hosts", known_hosts)
    lab.write("admin", "~postgres/.ssh/config", f"Port {PORT}\n")
