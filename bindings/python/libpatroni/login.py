"""Finds the cause of a failed connection attempt. libpq reports no SQLSTATE for it, only the text of the server."""

from __future__ import annotations

import re

from .errors import sqlstate_of

#: libpq puts two spaces after the severity of a server's message, in any language.
FROM_SERVER = re.compile(r"(?:^|: )[^\W\d]+:  \S")
#: The messages of PostgreSQL and PgBouncer for conditions that pass. A translated one counts as a rejected login.
TEMPORARY = {
    "53300": ("too many clients", "too many connections for", "connection slots are reserved", "no more connections allowed"),
    "53200": ("out of memory", "out of shared memory"),
    "57P01": ("terminating connection",),
    "57P03": ("the database system is",),
    "08P01": ("server login has been failing", "cannot connect to server", "client_login_timeout", "query_wait_timeout")}
#: invalid_authorization_specification
REJECTED = "28000"


def sqlstate_of_login(error: BaseException) -> str:
    """Returns 08001 if the server did not respond, and "" if the connection has failed without a message of the server."""
    reported = sqlstate_of(error) or (sqlstate_of(error.__cause__) if error.__cause__ else "")
    if reported:
        return reported
    if "Timeout" in type(error).__name__ or "timeout expired" in str(error):
        return "08001"
    text = str(error)
    for sqlstate, messages in TEMPORARY.items():
        if any(message in text for message in messages):
            return sqlstate
    return REJECTED if FROM_SERVER.search(text) or "no password supplied" in text else ""


def is_parameter_error(error: BaseException) -> bool:
    """Whether the parameters are wrong or lack the password, so that trying again does not help."""
    return (isinstance(error, (TypeError, ValueError)) or type(error).__name__ == "ProgrammingError"
            or getattr(getattr(error, "pgconn", None), "needs_password", False))
