"""Ways to the hosts, and what a healthy cluster with Debian's Patroni must show."""

import json

from lab.waiting import wait_until

from .cluster import DATA, SCOPE, UNIT
from .machines import DATABASES


def personal_account(lab, dba):
    """Without --sudo, doctor suggests it. With it, everything is examined."""
    remedies = {part["member"]: part["remedy"] for part in dba.doctor(access="")["not_examined"]}
    assert all("--sudo" in remedies[host] for host in DATABASES), remedies
    report = dba.doctor()
    assert report["healthy"] and not report["not_examined"], report


def sudo_with_password(lab, dba):
    """anna is asked once for all hosts, and no log or command line has her password."""
    typed = """(until grep -qs 'Password for sudo' typescript; do sleep 0.2; done; cat password; until [ -e ended ]; do sleep 0.2; done) | script -qfc"""
    text = dba.run("admin", f"rm -f typescript ended; {typed} 'patctl doctor --ssh --sudo --timeout 10; touch ended' typescript", "anna").stdout
    password = lab.file("admin", "/home/anna/password").read_text().strip()
    assert text.count("Password for sudo") == 1 and "Not examined" not in text and password not in text, text
    for host in DATABASES:
        journal = lab.run(host, "journalctl -t sudo").stdout
        assert "anna" in journal and password not in journal and "authentication failure" not in journal, journal


def least_rights(lab, dba):
    """The rights of the manual suffice: a shell of postgres, who may read the journal."""
    unread = dba.doctor("--sudo-user postgres")["not_examined"]
    assert len(unread) == len(DATABASES) and all("systemd-journal" in part["remedy"] for part in unread), unread
    try:
        for host in DATABASES:
            lab.run(host, "echo 'ben ALL=(postgres) NOPASSWD: NOLOG_INPUT: NOLOG_OUTPUT: /bin/sh' >/etc/sudoers.d/ben; gpasswd -d ben sudo; gpasswd -a postgres systemd-journal", check=True)
        unread = dba.doctor("--sudo-user postgres")["not_examined"]
        assert not unread, unread
        lab.run("db2", f"chmod 755 {DATA}", check=True)
        dba.follow("db2", dba.finding("db2", "data_permissions", "--sudo-user postgres")["command"])
    finally:
        for host in DATABASES:
            lab.run(host, "echo 'ben ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/ben; gpasswd -a ben sudo; gpasswd -d postgres systemd-journal")


def sudo_on_a_member(lab, dba):
    """On a database host, sudo patctl needs no ssh."""
    text = dba.run("db2", f"sudo patctl doctor -c /etc/patroni/{SCOPE}.yml --timeout 10 -f json").stdout
    assert not [part for part in json.loads(text)["not_examined"] if part["member"] == "db2"], text


def unreadable_journal(lab, dba):
    """postmortem lists the journal that postgres may not read."""
    lab.allow_login("postgres")
    unread = json.loads(dba.patctl("postmortem --ssh -f json 2>/dev/null").stdout)["not_read"]
    assert sum("journal" in str(part) for part in unread) == len(DATABASES), unread


def other_cluster_on_the_host(lab, dba):
    """The errors of another unit are no evidence."""
    replica = dba.settle()[1][0]
    lab.run(replica, f"systemctl stop {UNIT}", check=True)
    lab.write(replica, "/etc/patroni/15-billing.yml", "scope: billing\nname: other\n")
    lab.run(replica, "systemctl start --wait patroni@15-billing")  # It has no DCS.
    assert "PatroniFatalException" in lab.run(replica, "journalctl -u patroni@15-billing").stdout
    try:
        assert "PatroniFatalException" not in json.dumps(dba.doctor())
    finally:
        lab.run(replica, f"rm /etc/patroni/15-billing.yml; systemctl start {UNIT}")


def wait_for_streaming(lab, dba):
    """A step of "Patch a host"."""
    ended = dba.patctl(f"wait {SCOPE} --for member={dba.settle()[1][0]}:streaming --timeout 60")
    assert ended.returncode == 0, ended.stdout


def router_as_a_service(lab, dba):
    """Its status needs sudo, and no second router."""
    lab.run("admin", f"systemd-run -u patroni-router -p DynamicUser=yes -p RuntimeDirectory=patroni-router patroni-router $PATCTL_SOURCE {SCOPE}", check=True)
    try:
        wait_until("the router", lambda: lab.run("admin", "patroni-router status").returncode == 0)
        text = dba.run("admin", "patroni-router status").stdout
        assert "sudo" in text and "Start the router" not in text, text
        assert dba.run("admin", "sudo patroni-router status").returncode == 0
    finally:
        lab.run("admin", "systemctl stop patroni-router")
