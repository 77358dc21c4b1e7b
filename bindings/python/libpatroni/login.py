"""Finds the cause of a failed connection attempt. libpq reports no SQLSTATE for it, only the text of the server."""

from __future__ import annotations

import re
from fnmatch import fnmatchcase

from .errors import PatroniError, sqlstate_of
from .pooler_logins import POOLER_LOGINS
from .retry import reported_error

#: libpq puts two spaces after the severity of a server's message, in any language.
FROM_SERVER = re.compile(r"(?:^|: )[^\W\d]+:  (\S.*)", re.MULTILINE)
#: The name of a host, a user, a database or a file, in the quotation marks of PostgreSQL, its translations, and Python.
QUOTED_NAME = re.compile(r""""[^"]*"|»[^«]*«|«[^»]*»|(?<!\w)'[^']*'""")
#: Further messages, in the form of POOLER_LOGINS, which has most of PostgreSQL's too.
OTHER_LOGINS = (
    # PgBouncer cannot reach PostgreSQL. These are first, because they can quote an earlier error.
    ("08006", "server login has been failing*"),
    ("08006", "client_login_timeout*"),
    ("28000", "* authentication failed for user *"),
    ("28000", "*pg_hba.conf*"),  # in any language
    ("55000", 'database "*" is not currently accepting connections'),
    ("57P01", "terminating connection*"),
    ("57P03", "the database system is *"))
#: The classes of rejections that only an administrator or another login can change.
FINAL = ("22", "28", "3D", "42")
#: The server has responded, but its encryption or authentication does not fit the settings of the client. Messages of libpq, OpenSSL and asyncpg.
#: Each has a blank, so that it cannot match a host name.
MISMATCHES = ("SSL was required", "rejected SSL upgrade", "channel binding", "authentication method requirement", "certificate verify failed",
              "server certificate", "client certificate", "certificate file", "private key file", "alert certificate", "bad certificate",
              "GSSAPI encryption required", "alert handshake failure", "alert protocol version", "alert unknown ca", "unsupported protocol",
              "no password supplied")
#: PgBouncer reports most of its errors with this SQLSTATE.
PROTOCOL_VIOLATION = "08P01"


def sqlstate_of_login(error: BaseException, *, is_behind_pooler: bool = False) -> str:
    """Returns 08001 if the server did not respond, and "" if the connection has failed without a message of the server."""
    sqlstate = _known_sqlstate(error)
    if sqlstate is not None:
        return sqlstate
    # Before the password, an unknown message is most likely about a full or starting server. The final rejections of a pooler are all known.
    has_sent_password = getattr(getattr(error, "pgconn", None), "used_password", False)
    return "28000" if has_sent_password and not is_behind_pooler else "53000"


def may_be_full(error: BaseException) -> bool:
    """Whether the server may have too many connections. It checks its reserved slots after the password."""
    sqlstate = _known_sqlstate(error)
    return sqlstate is None or sqlstate.startswith("53")


def _known_sqlstate(error: BaseException) -> str | None:
    """Returns None if the message of the server is unknown, or translated."""
    reported = sqlstate_of(reported_error(error))
    if reported and reported != PROTOCOL_VIOLATION:
        return reported
    text = _own_text(error)
    if "Timeout" in type(error).__name__ or "timeout expired" in text:
        return "08001"
    if sqlstate := _listed_sqlstate(error):
        return sqlstate
    if any(message in text for message in MISMATCHES):
        return "28000"
    if reported or not FROM_SERVER.search(text):
        return reported
    return None


def _listed_sqlstate(error: BaseException) -> str:
    """Returns "" unless the server has sent a message of the tables."""
    if isinstance(error, PatroniError):
        return ""
    origin = reported_error(error)
    messages = str(origin).splitlines()[:1] if sqlstate_of(origin) else FROM_SERVER.findall(str(origin))
    for sqlstate, pattern in (*OTHER_LOGINS, *POOLER_LOGINS):
        if any(fnmatchcase(message, pattern) for message in messages):
            return sqlstate
    return ""


def is_parameter_error(error: BaseException) -> bool:
    """Whether the parameters are wrong or lack the password, so that trying again does not help."""
    return (isinstance(error, (TypeError, ValueError)) or type(error).__name__ == "ProgrammingError"
            or getattr(getattr(error, "pgconn", None), "needs_password", False))


def is_final_rejection(error: BaseException) -> bool:
    """Whether the server has rejected the user, the password, the database or a setting. Most translated messages are not recognized."""
    return _listed_sqlstate(error).startswith(FINAL)


def _own_text(error: BaseException) -> str:
    """Returns what the driver or PostgreSQL has reported, without what it only quotes. An error of patctl can quote the DCS."""
    return "" if isinstance(error, PatroniError) else QUOTED_NAME.sub('""', str(error))
