"""doctor on hosts with systemd and sudo. `dba.record` keeps the reads for the unit tests."""

import contextlib
import json
import re

import pytest
from lab.waiting import wait_until

from .cluster import CONFIG_FILE, DATA, SCOPE, UNIT
from .machines import ADDRESS, DATABASES
from .on_call import OnCall

HBA_FILE = "/etc/postgresql/15/main/pg_hba.conf"


@pytest.fixture(scope="module")
def on_call(lab):
    return OnCall(lab)


@pytest.fixture
def dba(on_call, options, request):
    """The cluster must be healthy before and after each test."""
    if not on_call.has_recovered:
        pytest.fail("the cluster has not recovered from an earlier test")
    on_call.recording = options.save and options.save / f"{request.node.name.removeprefix('test_')}.json"
    on_call.has_recovered = False
    on_call.settle()
    yield on_call
    on_call.settle()
    on_call.has_recovered = True


def wait_for_problem(dba, kind):
    def has_problem():
        text = dba.lab.run("admin", f"patctl status {SCOPE} -f json 2>/dev/null", "ben").stdout
        return text and any(one["kind"] == kind for one in json.loads(text)["clusters"][0]["problems"])
    wait_until(f"the problem {kind}", has_problem, 120, 1)


@contextlib.contextmanager
def cut(lab, host, rule):
    lab.run(host, f"nft add table inet cut; nft 'add chain inet cut in {{ type filter hook input priority 0; }}'; nft add rule inet cut in {rule}", check=True)
    try:
        yield
    finally:
        lab.run(host, "nft delete table inet cut")


# ---- ways to the hosts, and what a healthy cluster must show


def test_personal_account(lab, dba):
    """Without --sudo, doctor suggests it. With it, everything is examined."""
    remedies = {part["member"]: part["remedy"] for part in dba.doctor(access="")["not_examined"]}
    assert all("--sudo" in remedies[host] for host in DATABASES), remedies
    report = dba.doctor()
    assert report["healthy"] and not report["not_examined"], report


def test_sudo_with_password(lab, dba):
    """anna is asked once for all hosts, and no log or command line has her password."""
    typed = """(until grep -qs 'Password for sudo' typescript; do sleep 0.2; done; cat password; until [ -e ended ]; do sleep 0.2; done) | script -qfc"""
    text = dba.run("admin", f"rm -f typescript ended; {typed} 'patctl doctor --ssh --sudo --timeout 10; touch ended' typescript", "anna").stdout
    password = lab.file("admin", "/home/anna/password").read_text().strip()
    assert text.count("Password for sudo") == 1 and "Not examined" not in text and password not in text, text
    for host in DATABASES:
        journal = lab.run(host, "journalctl -t sudo").stdout
        assert "anna" in journal and password not in journal and "authentication failure" not in journal, journal


def test_least_rights(lab, dba):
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


def test_sudo_on_a_member(lab, dba):
    """On a database host, sudo patctl needs no ssh."""
    text = dba.run("db2", f"sudo patctl doctor -c /etc/patroni/{SCOPE}.yml --timeout 10 -f json").stdout
    assert not [part for part in json.loads(text)["not_examined"] if part["member"] == "db2"], text


def test_unreadable_journal(lab, dba):
    """postmortem lists the journal that postgres may not read."""
    lab.allow_login("postgres")
    unread = json.loads(dba.patctl("postmortem --ssh -f json 2>/dev/null").stdout)["not_read"]
    assert sum("journal" in str(part) for part in unread) == len(DATABASES), unread


def test_other_cluster_on_the_host(lab, dba):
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


def test_wait_for_streaming(lab, dba):
    """A step of "Patch a host"."""
    ended = dba.patctl(f"wait {SCOPE} --for member={dba.settle()[1][0]}:streaming --timeout 60")
    assert ended.returncode == 0, ended.stdout


def test_router_as_a_service(lab, dba):
    """Its status needs sudo, and no second router."""
    lab.run("admin", f"systemd-run -u patroni-router -p DynamicUser=yes -p RuntimeDirectory=patroni-router patroni-router $PATCTL_SOURCE {SCOPE}", check=True)
    try:
        wait_until("the router", lambda: lab.run("admin", "patroni-router status").returncode == 0)
        text = dba.run("admin", "patroni-router status").stdout
        assert "sudo" in text and "Start the router" not in text, text
        assert dba.run("admin", "sudo patroni-router status").returncode == 0
    finally:
        lab.run("admin", "systemctl stop patroni-router")


# ---- failures of a host. The printed command must repair each one


def test_stopped_unit(lab, dba):
    """The advised commands show the log of this Patroni, and start it."""
    replica = dba.settle()[1][0]
    lab.run(replica, f"systemctl stop {UNIT}", check=True)
    finding = dba.finding(replica, f"{UNIT} is stopped")
    assert "INFO" in dba.follow(replica, re.search(r"sudo journalctl .*", finding["remedy"])[0])
    dba.record()
    dba.follow(replica, finding["command"])


def test_killed_leader(lab, dba):
    """Its PostgreSQL stays a primary after the failover."""
    leader, replicas = dba.settle()
    lab.run(leader, f"systemctl kill --kill-who=main -s KILL {UNIT}", check=True)
    wait_until("a failover", lambda: any(lab.sql(host, "select pg_is_in_recovery()") == "f" for host in replicas), 120, 1)
    wait_for_problem(dba, "unfenced_leader")
    finding = dba.finding(leader, "second_primary")
    assert "killed by signal 9" in finding["evidence"], finding
    dba.record()
    dba.follow(leader, finding["command"])
    assert lab.sql(leader, "select 1") is None, "its PostgreSQL is still running"
    dba.follow(leader, dba.finding(leader, "has no running Patroni")["command"])


def test_stop_timeout(lab, dba):
    """A shutdown hangs, so systemd kills Patroni. A server that refuses everyone is no split brain."""
    leader, replicas = dba.settle()
    checkpointer = lab.sql(leader, "select pid from pg_stat_activity where backend_type = 'checkpointer'")
    lab.run(leader, f"kill -STOP {checkpointer}", check=True)
    lab.run(leader, f"mkdir -p /run/systemd/system/{UNIT}.service.d; printf '[Service]\\nTimeoutStopSec=5\\n' >/run/systemd/system/{UNIT}.service.d/short.conf; "
                    f"systemctl daemon-reload; su postgres -c '/usr/lib/postgresql/15/bin/pg_ctl stop -W -m fast -D {DATA}'; systemctl stop {UNIT}")
    wait_until("a failover", lambda: any(lab.sql(host, "select pg_is_in_recovery()") == "f" for host in replicas), 120, 1)
    wait_for_problem(dba, "former_leader_unseen")
    text = dba.patctl(f"status {SCOPE} -f pretty").stdout
    assert "shutting down" in text and "accepts connections" not in text, text
    finding = dba.finding(leader, "shutdown_blocked")
    assert "timeout" in finding["evidence"] and "split brain" not in json.dumps(dba.doctor()), finding
    dba.record()
    dba.follow(leader, finding["command"])
    lab.run(leader, f"rm -r /run/systemd/system/{UNIT}.service.d; systemctl daemon-reload", check=True)
    dba.follow(leader, dba.finding(leader, "has no running Patroni")["command"])


def test_reboot_without_patroni(lab, dba):
    """The unit is not enabled, and the journal is in memory. Only syslog has the earlier lines."""
    replica = dba.settle()[1][0]
    lab.write(replica, "/etc/systemd/journald.conf.d/memory.conf", "[Journal]\nStorage=volatile\n")
    lab.run(replica, f"systemctl disable {UNIT}; systemctl restart systemd-journald; rm -r /var/log/journal", check=True)
    lab.reboot(replica)
    finding = dba.finding(replica, "not enabled")
    assert "booted" in finding["evidence"] and not dba.doctor()["not_examined"], finding
    dba.follow(replica, finding["command"])
    lab.run(replica, f"systemctl enable {UNIT}", check=True)


def test_disconnected_replica(lab, dba):
    """Patroni 3.0.2 does not tell it. The quoted time has the zone of that host."""
    leader, (_, replica) = dba.settle()
    with cut(lab, leader, f"ip saddr {ADDRESS[replica]} tcp dport 5432 reject with tcp reset"):
        lab.sql(leader, f"select pg_terminate_backend(pid) from pg_stat_replication where application_name = '{replica}'")
        wait_for_problem(dba, "not_streaming")
        # PostgreSQL waits up to 5 s before it connects again, and logs the cause only then.
        wait_until("the cause is known", lambda: any(one["kind"] == "replication_network" for one in dba.doctor("--sudo")["findings"]), 30)
        finding = dba.finding(replica, "replication_network")
        assert re.search(r"\d:\d\d[.\d]* [A-Z]{3}: FATAL", finding["evidence"]), finding
        dba.record()


def test_silent_connection(lab, dba):
    """The packets to a replica are dropped while the primary writes. Both ends report streaming."""
    leader, (_, replica) = dba.settle()
    lab.sql(leader, "insert into rows select coalesce(max(id), 0) + 1 from rows")
    with cut(lab, replica, f"ip saddr {ADDRESS[leader]} tcp sport 5432 drop"):
        lab.sql(leader, "select pg_sleep(6); insert into rows select max(id) + 1 from rows")
        dba.finding(replica, "receives no WAL")


def test_lost_dcs(lab, dba):
    """Each fact is said once, in a line that can be read."""
    dba.settle()
    try:
        for host in DATABASES:
            lab.run(host, "systemctl stop etcd", check=True)
        wait_for_problem(dba, "store_unseen")
        lines = dba.patctl(f"doctor {SCOPE} --ssh --sudo --timeout 10 -f pretty").stdout.splitlines()
        assert max(map(len, lines)) < 300 and len(set(lines[1:]) - {""}) == len(lines[1:]) - lines.count(""), "\n".join(lines)
        assert sum("has not reached the DCS" in line for line in lines) == 1 and "object at 0x" not in "".join(lines), "\n".join(lines)
    finally:
        for host in DATABASES:
            lab.run(host, "systemctl start --no-block etcd")


def test_exposed_data(lab, dba):
    """The command fits each account."""
    replica = dba.settle()[1][0]
    for user, access in (("ben", "--sudo"), ("root", ""), ("postgres", "")):
        if user != "ben":
            lab.allow_login(user)
        lab.run(replica, f"chmod 755 {DATA}", check=True)
        dba.follow(replica, dba.finding(replica, "data_permissions", access)["command"], user)
        assert lab.run(replica, f"stat -c %a {DATA}").stdout.strip() == "700"


def test_paused_replay(lab, dba):
    """The superuser of Debian can log in only on its host."""
    replica = dba.settle()[1][0]
    assert dba.patctl(f"pause {SCOPE} --yes").returncode == 0  # Otherwise Patroni resumes the replay in its next HA loop.
    try:
        lab.sql(replica, "select pg_wal_replay_pause()")
        finding = dba.finding(replica, "replay_paused")
        dba.record()
        dba.follow(replica, finding["command"])
        assert lab.sql(replica, "select pg_is_wal_replay_paused()") == "f"
    finally:
        dba.patctl(f"resume {SCOPE} --yes")


def test_locked_out_patroni(lab, dba):
    """pg_hba.conf refuses Patroni itself."""
    replica = dba.settle()[1][0]
    lab.run(replica, f"sed -i '1i local all postgres reject' {HBA_FILE}", check=True)
    lab.sql(replica, "select pg_reload_conf(), pg_sleep(1); select pg_terminate_backend(pid) from pg_stat_activity where application_name like 'Patroni%'")
    wait_for_problem(dba, "not_running")
    finding = dba.finding(replica, "patroni_login")
    lab.run(replica, f"sed -i 1d {HBA_FILE}", check=True)
    dba.follow(replica, finding["command"])


def test_shared_address(lab, dba):
    """A copied file has the address of another member."""
    one, other = dba.settle()[1]
    lab.run(other, f"sed -i 's/{ADDRESS[other]}:5432/{ADDRESS[one]}:5432/' {CONFIG_FILE}; systemctl reload {UNIT}", check=True)
    wait_for_problem(dba, "shared_address")
    finding = dba.finding(other, "shared_address")
    lab.run(other, f"sed -i 's/{ADDRESS[one]}:5432/{ADDRESS[other]}:5432/' {CONFIG_FILE}", check=True)
    dba.follow(other, finding["command"])


def test_suspended_process(lab, dba):
    """SIGSTOP leaves the unit active, so a start would do nothing."""
    replica = dba.settle()[1][0]
    for search in (f"systemctl show -p MainPID --value {UNIT}", "pgrep -f '^postgres: .*checkpointer'"):
        pid = lab.run(replica, search, check=True).stdout.strip()
        lab.run(replica, f"kill -STOP {pid}", check=True)
        try:
            assert dba.finding(replica, "process_suspended")["remedy"].endswith(f"process {pid}")
        finally:
            lab.run(replica, f"kill -CONT {pid}")


def test_postgresql_service(lab, dba):
    """systemd would start PostgreSQL beside Patroni."""
    replica = dba.settle()[1][0]
    lab.run(replica, "systemctl enable postgresql@15-main", check=True)
    dba.follow(replica, dba.finding(replica, "postgresql_service")["command"])
    assert "postgresql_service" not in json.dumps(dba.doctor())


def test_refused_application(lab, dba):
    """Its line is in bootstrap.pg_hba, where it has no effect."""
    leader = dba.settle()[0]
    lab.run(leader, f"sed -i 's/^bootstrap:/&\\n  pg_hba: [host all app 127.0.0.2\\/32 md5]/' {CONFIG_FILE}", check=True)
    lab.run(leader, "ip address add 192.0.2.1/32 dev lo; for i in $(seq 10); do psql -w -h 192.0.2.1 -U app postgres; done; ip address del 192.0.2.1/32 dev lo")
    try:
        dba.finding(leader, "login_refused")
        dba.finding(leader, "bootstrap_only")
        dba.record()
    finally:
        lab.run(leader, f"sed -i '/^  pg_hba: \\[/d' {CONFIG_FILE}")
        lab.sql(leader, "select pg_reload_conf()")


def test_every_command(on_call, request):
    """The tests above have run each kind of command."""
    selected = {item.name for item in request.session.items if item.module is request.module}
    if selected != {name for name in globals() if name.startswith("test_")}:
        pytest.skip("needs all other tests of its module")
    assert not on_call.unused_commands(), "these were never printed"
