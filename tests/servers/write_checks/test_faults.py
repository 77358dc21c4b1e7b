"""Faults that Patroni does not report, and healthy clusters that must stay OK."""

import time

import pytest
from hosts import faults
from hosts.layout import CA, POSTGRES_PORT, REST_PORT
from hosts.observer import Session
from lab.waiting import wait_until

from .checked_lab import WAITING_TESTS, CheckedLab, login

WRITE = "SELECT pg_logical_emit_message(true, 'test', '')"


@pytest.fixture
def lab(current_lab, lab_setup):
    return current_lab.use(CheckedLab.running, lab_setup)


def test_idle(lab):
    lab.wait_ok()
    for options, evidence in (("", "patroni"), ("--sql", "login"), ("--test-write", "test_write")):
        status = lab.status(options + " --timeout 30")
        assert (status["code"], status["accepts_writes"], status["write_evidence"], status["unchecked"]) == (0, True, evidence, [])
    status = lab.status("--test-write --timeout 30", "app")
    assert (status["code"], status["write_evidence"]) == (0, "test_write") and "not_streaming" in status["unchecked"]
    lab.expect("sql_unread", 3, user="stranger")


def test_logical_consumer(lab):
    primary = lab.primary()
    with lab.fault() as repair:
        repair(lab.configure, {"slots": None})
        lab.configure({"slots": {"consumer": {"type": "logical", "database": "postgres", "plugin": "test_decoding"}}})
        wait_until("the slot", lambda: lab.sql(primary, "SELECT confirmed_flush_lsn FROM pg_replication_slots WHERE slot_name = 'consumer'"), 60, 0.5)
        assert lab.status("--test-write --timeout 30")["write_evidence"] == "test_write"
        changes = lab.sql(primary, "SELECT data FROM pg_logical_slot_peek_changes('consumer', NULL, NULL)")
        assert {change.split()[0] for change in changes.splitlines()} == {"BEGIN", "COMMIT"}, changes


def test_under_pgbench(lab):
    primary = lab.primary()
    lab.must(primary, "pgbench -h /run/postgresql -iq app 2>&1")
    with lab.fault() as repair:
        lab.start(primary, "pgbench", "pgbench -h /run/postgresql -c 4 -R 200 -T 120 app")
        repair(lab.stop, primary, "pgbench")
        for _ in range(20):
            assert lab.status("--test-write --timeout 30")["code"] == 0


def test_batch_with_a_synchronous_standby(lab):
    batch = "DO $$ BEGIN FOR i IN 1..1000000 LOOP PERFORM pg_logical_emit_message(true, i::text, i::text); COMMIT; END LOOP; END $$"
    with lab.fault() as repair:
        repair(lab.configure, {"synchronous_mode": None})
        primary, _ = lab.set_synchronous()
        lab.start(primary, "batch", f"psql -h /run/postgresql -c '{batch}'")
        repair(lab.sql, primary, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE query ^@ 'DO'")
        wait_until("a long statement", lambda: lab.sql(primary, "SELECT 1 FROM pg_stat_activity WHERE query ^@ 'DO' AND now() - query_start > '3 s'"), 30, 0.5)
        for _ in range(10):
            assert "writes_wait" not in lab.status("--test-write --timeout 30")["kinds"]


def test_firewall(lab):
    with lab.fault() as repair:
        repair(lab.heal)
        lab.cut("admin", lab.primary(), POSTGRES_PORT)
        assert lab.status("--timeout 30")["code"] == 0
        lab.expect("sql_unread", 3)


def test_read_only_in_the_dynamic_configuration(lab):
    with lab.fault() as repair:
        repair(lab.configure, {"postgresql": {"parameters": {"default_transaction_read_only": None}}})
        lab.configure({"postgresql": {"parameters": {"default_transaction_read_only": "on"}}})
        lab.expect("read_only", 2, "")
        assert lab.run("admin", "patctl wait --for primary --timeout 3").returncode != 0
        lab.expect("read_only", 2)


def test_read_only_by_alter_system(lab):
    with lab.fault() as repair:
        lab.alter_system(lab.primary(), "default_transaction_read_only", "on", repair)
        assert not lab.expect("read_only", 2, user="app")["accepts_writes"]
        assert "is read-only" in lab.run("admin", f"{login('app')} patctl status --sql -f tsv 2>&1").stdout


def test_read_only_database_with_a_kept_connection(lab):
    with lab.fault() as repair:
        lab.start_console(repair)
        repair(lab.sql, lab.primary(), "ALTER DATABASE postgres RESET ALL", "app")
        lab.sql(lab.primary(), "ALTER DATABASE postgres SET default_transaction_read_only = on", "app")
        wait_until("the problem", lambda: '"read_only"' in lab.from_console(), 60, 0.5)


def test_read_only_role(lab):
    with lab.fault() as repair:
        repair(lab.sql, lab.primary(), "ALTER ROLE monitor RESET ALL")
        lab.sql(lab.primary(), "ALTER ROLE monitor SET default_transaction_read_only = on")
        assert (lab.status("--test-write --timeout 30")["code"], lab.last["unchecked"]) == (0, ["read_only"])


def test_suspended_postmaster(lab):
    primary = lab.primary()
    pid = lab.must(primary, f"head -1 {lab.setup.data_dir}/postmaster.pid")
    with lab.fault() as repair:
        lab.start_console(repair)
        repair(faults.hang_process(lab, primary, pid).repair)
        lab.expect("connections_hang", 2, "")
        lab.expect("connections_hang", 2)
        wait_until("the same in repeated polls", lambda: '"connections_hang"' in lab.from_console(), 60, 0.5)


def test_exhausted_connections(lab):
    primary = lab.primary()
    with lab.fault() as repair:
        for session in [Session(primary, "app") for _ in range(110)]:
            if session.row("SELECT 1"):
                repair(session.connection.close)
        lab.expect("connections_used_up", 2)
        lab.expect("connections_used_up", 2, user="postgres")


def test_failing_archiver(lab):
    primary = lab.primary()
    with lab.fault() as repair:
        repair(lab.sql, primary, f"{WRITE}; SELECT pg_switch_wal()")
        lab.alter_system(primary, "archive_command", "false", repair)
        wait_until("a failure", lambda: lab.sql(primary, f"{WRITE}; SELECT pg_switch_wal(); SELECT failed_count > 0 FROM pg_stat_archiver")[-1] == "t", 30, 2)
        lab.expect("archiving_fails", 1, user="app")


def test_neglected_slot(lab):
    primary = lab.primary()
    with lab.fault() as repair:
        repair(lab.configure, {"slots": None})
        lab.configure({"slots": {"feed": {"type": "physical"}}})
        wait_until("the slot", lambda: lab.sql(primary, "SELECT 1 FROM pg_replication_slots WHERE slot_name = 'feed'"), 60, 0.5)
        lab.sql(primary, f"{WRITE}; SELECT pg_switch_wal();" * 8)
        lab.expect("slot_keeps_wal", 1, user="app")


def test_blocked_replay(lab):
    replica = lab.replicas()[0]
    with lab.fault() as repair:
        lab.alter_system(replica, "max_standby_streaming_delay", "-1", repair)
        reader = Session(replica, "app")
        assert reader.row("BEGIN; SELECT count(*) FROM ledger")
        repair(reader.connection.close)
        lab.sql(lab.primary(), "TRUNCATE ledger", "app")
        lab.expect("replay_lag", 1)


def test_cut_links(lab):
    with lab.fault() as repair:
        repair(lab.heal)
        for replica in lab.replicas():
            lab.cut(replica, lab.primary(), POSTGRES_PORT)
        lab.expect("not_streaming", 1)


def test_lost_confirmations(lab):
    with lab.fault() as repair:
        repair(lab.configure, {"synchronous_mode": None})
        primary, standby = lab.set_synchronous()
        repair(lab.heal)
        lab.cut(standby, primary, POSTGRES_PORT)
        assert lab.expect("writes_wait", 2, user="app")["write_evidence"] == "test_write"
        assert lab.sql(primary, WAITING_TESTS) == "0"


def test_interrupted_tests(lab):
    """Even killed programs leave only one waiting session."""
    primary = lab.primary()

    def interrupt(signal):
        before = lab.sql(primary, WAITING_TESTS)
        lab.start("admin", "status", f"{login('app')} patctl status --watch --test-write")
        wait_until("a waiting test", lambda: lab.sql(primary, WAITING_TESTS) > before, 60, 0.1)
        lab.stop("admin", "status", signal)

    with lab.fault() as repair:
        repair(lab.configure, {"postgresql": {"parameters": {"synchronous_standby_names": None}}})
        lab.configure({"postgresql": {"parameters": {"synchronous_standby_names": "absent"}}})
        lab.expect("writes_wait", 2)
        interrupt("TERM")
        assert lab.sql(primary, WAITING_TESTS) == "0"
        for _ in range(3):
            interrupt("KILL")
            wait_until("at most one waiting test", lambda: int(lab.sql(primary, WAITING_TESTS)) <= 1, 30, 0.5)
        assert lab.expect("writes_wait", 2, user="app")["write_evidence"] == "test_write"


def from_url(host):
    return f"https://{host}:{REST_PORT} --cacert {CA} --test-write"


def test_unfenced_first_primary(lab):
    """It must be the first promotion, after which the history names no former leader."""
    old, replicas = lab.primary(), lab.replicas()
    with lab.fault() as repair:
        time.sleep(5)  # The replicas must have started more than a ttl before the promotion.
        repair(faults.kill(lab, old, "patroni").repair)
        wait_until("two primaries", lambda: len(lab.primaries()) == 2, 120, 1)
        lab.expect("former_leader_unseen", 1, from_url(replicas[0]))


def test_after_a_switchover(lab):
    lab.wait_ok()
    lab.must("admin", "patctl switchover --yes")
    lab.wait_ok()
    wait_until("OK from a URL", lambda: lab.status(from_url("db1"))["code"] == 0, 30, 1)
