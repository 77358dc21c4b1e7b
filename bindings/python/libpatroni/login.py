"""Finds the cause of a failed connection attempt. libpq reports no SQLSTATE for it, only the text of the server."""

from __future__ import annotations

import re

from .errors import PatroniError, sqlstate_of

#: libpq puts two spaces after the severity of a server's message, in any language.
FROM_SERVER = re.compile(r"(?:^|: )[^\W\d]+:  \S")
#: The name of a host, a user, a database or a file, in the quotation marks of PostgreSQL, its translations, and Python.
QUOTED_NAME = re.compile(r""""[^"]*"|»[^«]*«|«[^»]*»|(?<!\w)'[^']*'""")
#: Messages of PostgreSQL and PgBouncer, by the SQLSTATE that they stand for.
MESSAGES = {
    # PgBouncer cannot reach PostgreSQL. These are first, because they can quote an earlier error.
    "08006": ("server login has been failing", "client_login_timeout"),
    "28000": ("authentication failed", "no password supplied", "pg_hba.conf", "not permitted to log in", "permission denied for database",
              "does not exist", "not currently accepting connections", "no such database", "no such user"),
    "53300": ("too many clients", "too many connections for", "connection slots are reserved", "no more connections allowed"),
    "57P01": ("terminating connection",),
    "57P03": ("the database system is",)}
#: The server has responded, but its encryption or authentication does not fit the settings of the client. Messages of libpq, OpenSSL and asyncpg.
#: Each has a blank, so that it cannot match a host name.
MISMATCHES = ("SSL was required", "rejected SSL upgrade", "channel binding", "authentication method requirement", "certificate verify failed",
              "server certificate", "client certificate", "certificate file", "private key file", "alert certificate", "bad certificate",
              "GSSAPI encryption required", "alert handshake failure", "alert protocol version", "alert unknown ca", "unsupported protocol")
#: PgBouncer reports most of its errors with this SQLSTATE.
PROTOCOL_VIOLATION = "08P01"


def sqlstate_of_login(error: BaseException) -> str:
    """Returns 08001 if the server did not respond, and "" if the connection has failed without a message of the server."""
    sqlstate = _known_sqlstate(error)
    if sqlstate is not None:
        return sqlstate
    # Before the password, an unknown message is most likely about a full or starting server.
    return "28000" if getattr(getattr(error, "pgconn", None), "used_password", False) else "53000"


def may_be_full(error: BaseException) -> bool:
    """Whether the server may have too many connections. It checks its reserved slots after the password."""
    sqlstate = _known_sqlstate(error)
    return sqlstate is None or sqlstate.startswith("53")


def _known_sqlstate(error: BaseException) -> str | None:
    """Returns None if the message of the server is unknown, or translated."""
    reported = sqlstate_of(error) or (sqlstate_of(error.__cause__) if error.__cause__ else "")
    if reported and reported != PROTOCOL_VIOLATION:
        return reported
    text = _own_text(error)
    if "Timeout" in type(error).__name__ or "timeout expired" in text:
        return "08001"
    for sqlstate, messages in MESSAGES.items():
        if any(message in text for message in messages):
            return sqlstate
    if any(message in text for message in MISMATCHES):
        return "28000"
    if reported or not FROM_SERVER.search(text):
        return reported
    return None


def is_parameter_error(error: BaseException) -> bool:
    """Whether the parameters are wrong or lack the password, so that trying again does not help."""
    return (isinstance(error, (TypeError, ValueError)) or type(error).__name__ == "ProgrammingError"
            or getattr(getattr(error, "pgconn", None), "needs_password", False))


def is_wrong_password(error: BaseException) -> bool:
    """Whether the server has rejected the password or the user name. A translated message is not recognized."""
    return _known_sqlstate(error) != "08006" and "authentication failed" in _own_text(error)


def _own_text(error: BaseException) -> str:
    """Returns what the driver or PostgreSQL has reported, without what it only quotes. An error of patctl can quote the DCS."""
    return "" if isinstance(error, PatroniError) else QUOTED_NAME.sub('""', str(error))
