"""Failed logins, by the texts of libpq."""

import types

import pytest
from conftest import REPOSITORY

from libpatroni import PatroniTimeout
from libpatroni.login import is_final_rejection, may_be_full, sqlstate_of_login

BEGIN = 'connection to server at "10.0.0.1", port 5432 failed: '


@pytest.mark.parametrize(("text", "sqlstate"), [
    ('FATAL:  no pg_hba.conf entry for host "10.0.0.9", user "app", database "app", no encryption', "28000"),
    ('FATAL:  database "app" does not exist', "3D000"),
    ('ВАЖНО:  в pg_hba.conf нет записи для компьютера "10.0.0.9"', "28000"),
    ('FATAL:  Ident authentication failed for user "app"', "28000"),
    ('FATAL:  server login has been failing, cached error: password authentication failed for user "app" (server_login_retry)', "08006"),
    ("fe_sendauth: no password supplied", "28000"),
    ("FATAL:  sorry, too many clients already", "53300"),
    ("FATAL:  remaining connection slots are reserved for roles with the SUPERUSER attribute", "53300"),
    ("FATAL:  the database system is shutting down", "57P03"),
    ("FATAL:  das Datenbanksystem fährt herunter", "53000"),
    ("SSL error: certificate verify failed", "28000"),
    ("SSL error: tlsv13 alert certificate required", "28000"),
    ('server certificate for "db1" does not match host name "db2"', "28000"),
    ("FATAL:  connection requires a valid client certificate", "28000"),
    ('connection to server at "certificates-db1", port 5432 failed: Connection refused', ""),
    ('FATAL:  too many connections for role "does not exist"', "53300"),
    ("FATAL:  zu viele Verbindungen von Rolle »does not exist«", "53000"),
    ("FATAL:  server login has been failing, try again later (server_login_retry)", "08006"),
    ("failed to resolve host 'does not exist'", ""),
    ("timeout expired", "08001"),
    ("Connection refused\n\tIs the server running on that host and accepting TCP/IP connections?", ""),
    ("server closed the connection unexpectedly", "")])
def test_the_text_decides(text, sqlstate):
    assert sqlstate_of_login(Exception(BEGIN + text)) == sqlstate


POOLER_ROWS = [row.split(maxsplit=1) for row in (REPOSITORY / "conformance" / "pooler_logins.txt").read_text().splitlines()[1:]]


@pytest.mark.parametrize(("sqlstate", "pattern"), POOLER_ROWS)
def test_pgbouncer_has_one_sqlstate_for_everything(sqlstate, pattern):
    text = pattern.replace("*", "x")
    of_asyncpg, of_libpq = Exception(text), Exception(f"{BEGIN}FATAL:  {text}\n")
    of_asyncpg.sqlstate = "08P01"
    assert sqlstate_of_login(of_asyncpg) == sqlstate_of_login(of_libpq) == sqlstate
    assert is_final_rejection(of_libpq) == (sqlstate != "53300")


def test_any_other_message_of_a_pooler_is_tried_again():
    of_asyncpg, of_libpq = Exception("query_wait_timeout"), Exception(BEGIN + "FATAL:  query_wait_timeout")
    of_asyncpg.sqlstate = "08P01"
    of_libpq.pgconn = types.SimpleNamespace(used_password=True)
    assert [sqlstate_of_login(one, is_behind_pooler=True) for one in (of_asyncpg, of_libpq)] == ["08P01", "53000"]


@pytest.mark.parametrize(("text", "expected"), [
    ("FATAL:  sorry, too many clients already", True),
    ("FATAL:  die verbleibenden Verbindungen sind für Superuser reserviert", True),
    ('FATAL:  password authentication failed for user "app"', False),
    ("timeout expired", False)])
def test_a_translated_rejection_may_mean_a_full_server(text, expected):
    assert may_be_full(Exception(BEGIN + text)) == expected


def test_only_postgresql_rejects_the_password_of_a_pool():
    assert is_final_rejection(Exception(BEGIN + 'FATAL:  password authentication failed for user "app"'))
    assert not is_final_rejection(PatroniTimeout("no primary. The source cannot be read: etcdserver: authentication failed", "timeout"))
