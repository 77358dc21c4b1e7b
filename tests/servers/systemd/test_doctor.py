"""Failures of a host. The printed command must repair each one. `dba.record` keeps the reads for the unit tests."""

import contextlib
import json
import re

from lab.waiting import wait_until

from .cluster import CONFIG_FILE, DATA, SCOPE, UNIT
from .machines import ADDRESS, DATABASES

HBA_FILE = "/etc/postgresql/15/main/pg_hba.conf"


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


def stopped_unit(lab, dba):
    """The advised commands show the log of this Patroni, and start it."""
    replica = dba.settle()[1][0]
    lab.run(replica, f"systemctl stop {UNIT}", check=True)
    finding = dba.finding(replica, f"{UNIT} is stopped")
    assert "INFO" in dba.follow(replica, re.search(r"sudo journalctl .*", finding["remedy"])[0])
    dba.record()
    dba.follow(replica, finding["command"])


def killed_leader(lab, dba):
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


def stop_timeout(lab, dba):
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


def reboot_without_patroni(lab, dba):
    """The unit is not enabled, and the journal is in memory. Only syslog has the earlier lines."""
    replica = dba.settle()[1][0]
    lab.write(replica, "/etc/systemd/journald.conf.d/memory.conf", "[Journal]\nStorage=volatile\n")
    lab.run(replica, f"systemctl disable {UNIT}; systemctl restart systemd-journald; rm -r /var/log/journal", check=True)
    lab.reboot(replica)
    finding = dba.finding(replica, "not enabled")
    assert "booted" in finding["evidence"] and not dba.doctor()["not_examined"], finding
    dba.follow(replica, finding["command"])
    lab.run(replica, f"systemctl enable {UNIT}", check=True)


def disconnected_replica(lab, dba):
    """Patroni 3.0.2 does not tell it. The quoted time has the zone of that host."""
    leader, (_, replica) = dba.settle()
    with cut(lab, leader, f"ip saddr {ADDRESS[replica]} tcp dport 5432 reject with tcp reset"):
        lab.sql(leader, f"select pg_terminate_backend(pid) from pg_stat_replication where application_name = '{replica}'")
        wait_for_problem(dba, "not_streaming")
        finding = dba.finding(replica, "replication_network")
        assert re.search(r"\d:\d\d[.\d]* [A-Z]{3}: FATAL", finding["evidence"]), finding
        dba.record()


def silent_connection(lab, dba):
    """The packets to a replica are dropped while the primary writes. Both ends report streaming."""
    leader, (_, replica) = dba.settle()
    lab.sql(leader, "insert into rows select coalesce(max(id), 0) + 1 from rows")
    with cut(lab, replica, f"ip saddr {ADDRESS[leader]} tcp sport 5432 drop"):
        lab.sql(leader, "select pg_sleep(6); insert into rows select max(id) + 1 from rows")
        dba.finding(replica, "receives no WAL")


def lost_dcs(lab, dba):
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


def exposed_data(lab, dba):
    """The command fits each account."""
    replica = dba.settle()[1][0]
    for user, access in (("ben", "--sudo"), ("root", ""), ("postgres", "")):
        if user != "ben":
            lab.allow_login(user)
        lab.run(replica, f"chmod 755 {DATA}", check=True)
        dba.follow(replica, dba.finding(replica, "data_permissions", access)["command"], user)
        assert lab.run(replica, f"stat -c %a {DATA}").stdout.strip() == "700"


def paused_replay(lab, dba):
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


def locked_out_patroni(lab, dba):
    """pg_hba.conf refuses Patroni itself."""
    replica = dba.settle()[1][0]
    lab.run(replica, f"sed -i '1i local all postgres reject' {HBA_FILE}", check=True)
    lab.sql(replica, "select pg_reload_conf(), pg_sleep(1); select pg_terminate_backend(pid) from pg_stat_activity where application_name like 'Patroni%'")
    wait_for_problem(dba, "not_running")
    finding = dba.finding(replica, "patroni_login")
    lab.run(replica, f"sed -i 1d {HBA_FILE}", check=True)
    dba.follow(replica, finding["command"])


def shared_address(lab, dba):
    """A copied file has the address of another member."""
    one, other = dba.settle()[1]
    lab.run(other, f"sed -i 's/{ADDRESS[other]}:5432/{ADDRESS[one]}:5432/' {CONFIG_FILE}; systemctl reload {UNIT}", check=True)
    wait_for_problem(dba, "shared_address")
    finding = dba.finding(other, "shared_address")
    lab.run(other, f"sed -i 's/{ADDRESS[one]}:5432/{ADDRESS[other]}:5432/' {CONFIG_FILE}", check=True)
    dba.follow(other, finding["command"])


def suspended_process(lab, dba):
    """SIGSTOP leaves the unit active, so a start would do nothing."""
    replica = dba.settle()[1][0]
    for search in (f"systemctl show -p MainPID --value {UNIT}", "pgrep -f '^postgres: .*checkpointer'"):
        pid = lab.run(replica, search, check=True).stdout.strip()
        lab.run(replica, f"kill -STOP {pid}", check=True)
        try:
            assert dba.finding(replica, "process_suspended")["remedy"].endswith(f"process {pid}")
        finally:
            lab.run(replica, f"kill -CONT {pid}")


def postgresql_service(lab, dba):
    """systemd would start PostgreSQL beside Patroni."""
    replica = dba.settle()[1][0]
    lab.run(replica, "systemctl enable postgresql@15-main", check=True)
    dba.follow(replica, dba.finding(replica, "postgresql_service")["command"])
    assert "postgresql_service" not in json.dumps(dba.doctor())


def refused_application(lab, dba):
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
