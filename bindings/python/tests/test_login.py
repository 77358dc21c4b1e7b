"""Failed logins, by the texts of libpq."""

import pytest

from libpatroni import PatroniTimeout
from libpatroni.login import is_wrong_password, may_be_full, sqlstate_of_login

BEGIN = 'connection to server at "10.0.0.1", port 5432 failed: '


@pytest.mark.parametrize(("text", "sqlstate"), [
    ('FATAL:  no pg_hba.conf entry for host "10.0.0.9", user "app", database "app", no encryption', "28000"),
    ('FATAL:  database "app" does not exist', "28000"),
    ('ВАЖНО:  в pg_hba.conf нет записи для компьютера "10.0.0.9"', "28000"),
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


@pytest.mark.parametrize(("text", "sqlstate"), [("password authentication failed", "28000"), ("no more connections allowed (max_client_conn)", "53300"),
                                                ("query_wait_timeout", "08P01")])
def test_pgbouncer_has_one_sqlstate_for_everything(text, sqlstate):
    error = Exception(text)
    error.sqlstate = "08P01"
    assert sqlstate_of_login(error) == sqlstate


@pytest.mark.parametrize(("text", "expected"), [
    ("FATAL:  sorry, too many clients already", True),
    ("FATAL:  die verbleibenden Verbindungen sind für Superuser reserviert", True),
    ('FATAL:  password authentication failed for user "app"', False),
    ("timeout expired", False)])
def test_a_translated_rejection_may_mean_a_full_server(text, expected):
    assert may_be_full(Exception(BEGIN + text)) == expected


def test_only_postgresql_rejects_the_password_of_a_pool():
    assert is_wrong_password(Exception(BEGIN + 'FATAL:  password authentication failed for user "app"'))
    assert not is_wrong_password(PatroniTimeout("no primary. The source cannot be read: etcdserver: authentication failed", "timeout"))
