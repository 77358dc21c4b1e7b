"""Decides whether a failed transaction can be repeated. Imports no driver."""

from __future__ import annotations

import enum
import re

from .errors import PatroniError, UnknownCommitError, severity_of, sqlstate_of

#: The server has rejected the statement or rolled the transaction back: serialization_failure, deadlock_detected, read_only_sql_transaction.
REJECTED = frozenset({"40001", "40P01", "25006"})
#: The server has refused a login: too_many_connections, cannot_connect_now.
NO_LOGIN = frozenset({"53300", "57P03"})
#: If they end the session, these SQLSTATEs and classes can follow a successful commit: a lost connection, a shutdown, a timeout of the
#: transaction, a full disk, an I/O error, an internal error. After a PANIC, recovery may still replay the commit record.
INTERRUPTED = ("08", "57P", "25P03", "25P04", "53", "58", "XX")
#: In response to COMMIT, these SQLSTATEs and classes leave the outcome unknown even if the session continues. With postgres_fdw or Citus,
#: PostgreSQL passes on the error of another server, which may have committed.
UNKNOWN_AT_COMMIT = ("08", "53", "57", "58", "HV", "XX", "25P03", "25P04", "40003")
#: The outcome is unknown even if the connection is open: transaction_resolution_unknown, statement_completion_unknown.
IN_DOUBT = frozenset({"08007", "40003"})
#: The end of a transaction block raises one of these after the original error. Any misuse of psycopg2 or asyncpg has the same class, and can
#: quote an argument, so only the whole message counts.
CLOSED = re.compile(r"connection already closed|(cannot call \w+\.\w+\(\): )?(the underlying )?connection (is closed|has been released back to the pool)")
#: asyncpg is in this state if the server has sent a FATAL error to an idle connection, and has not closed it yet.
ENDING = re.compile(r"cannot switch to state \d+; another operation \(2\) is in progress")
#: The attribute of an error that has its Failure, if the error alone does not show that.
MARK = "_libpatroni_failure"
#: The attribute of an error that `mark_connection` sets.
CONNECTION = "_libpatroni_connection"
#: Their errors wrap that of a driver. The last one wraps an error of asyncpg.
WRAPPERS = frozenset({"sqlalchemy.DBAPIError", "django.Error", "sqlalchemy.Error"})


class Failure(enum.Enum):
    """What an error shows about its transaction."""

    NOT_COMMITTED = enum.auto()
    CONNECTION_LOST = enum.auto()
    OTHER = enum.auto()


def is_retryable(error: BaseException, *, before_commit: bool = False, idempotent: bool = False) -> bool:
    """Whether the failed transaction can be repeated safely, and may succeed then. Accepts errors of psycopg, psycopg2, asyncpg, SQLAlchemy,
    Django and this package. Limit the number of attempts.

    The result is true if the transaction was certainly not committed: no member or connection was available, the server is read-only, or
    it has reported a serialization failure or a deadlock.

    After a lost connection the result is false, because a `COMMIT` or a statement in autocommit mode may have succeeded. The error does not
    show that. Two arguments make the result true:

    - `before_commit`: the error occurred in an open transaction, before your program started to commit it.
    - `idempotent`: a second run does no harm, as with a read.

    The result concerns one transaction. Earlier commits remain, including those within a procedure or a string of several statements.

    psycopg shows only the text of a failed login. So a full server and a wrong password can be confused unless `lc_messages` is English.
    """
    if isinstance(error, UnknownCommitError):
        return idempotent
    failure = _failure_of(error)
    return failure is Failure.NOT_COMMITTED or (failure is Failure.CONNECTION_LOST and (before_commit or idempotent))


def has_rejected_commit(error: BaseException) -> bool:
    """Whether this error of a COMMIT proves that the transaction was not committed."""
    sqlstate = sqlstate_of(reported_error(error))
    return bool(sqlstate) and not sqlstate.startswith(UNKNOWN_AT_COMMIT)


def is_in_doubt(error: BaseException) -> bool:
    """Whether the server itself has reported an unknown outcome."""
    return sqlstate_of(reported_error(error)) in IN_DOUBT


def reported_error(error: BaseException) -> BaseException:
    """Returns the error that the server has sent, or else that of the driver. After a FATAL error, asyncpg raises its own with 08003."""
    error = _unwrapped(error)[-1]
    return error.__cause__ if error.__cause__ and sqlstate_of(error.__cause__) else error


def mark_connection(error: BaseException, guard: object) -> None:
    """Records which connection has raised the error. It stores only a number, because programs pickle errors."""
    setattr(error, CONNECTION, id(guard))


def connection_of(error: BaseException) -> int | None:
    """Returns the `id` of the guard from `mark_connection`, or None."""
    return next((getattr(one, CONNECTION) for one in _unwrapped(error) if hasattr(one, CONNECTION)), None)


def mark(error: BaseException, *, is_temporary: bool) -> None:
    """Records that the error occurred before anything could be changed. Most drivers use the same class for a lost connection."""
    setattr(error, MARK, Failure.NOT_COMMITTED if is_temporary else Failure.OTHER)


def mark_connection_open(error: BaseException) -> None:
    """Records that the connection has survived the error. psycopg uses the class of a lost connection for some errors of the caller."""
    if not sqlstate_of(error) and _failure_of(error) is Failure.CONNECTION_LOST:
        mark(error, is_temporary=False)


def mark_connection_lost(error: BaseException) -> None:
    """Records that the connection has ended. psycopg raises an InternalError if that happens right after the result of BEGIN or COMMIT."""
    if not sqlstate_of(error):
        setattr(error, MARK, Failure.CONNECTION_LOST)


def _classes_of(error: BaseException) -> set[str]:
    return {f"{one.__module__.partition('.')[0]}.{one.__name__}" for one in type(error).__mro__}


def _unwrapped(error: BaseException) -> list[BaseException]:
    """Returns the error and those that it wraps. The last one is that of the driver."""
    original = (getattr(error, "orig", None) or error.__cause__) if _classes_of(error) & WRAPPERS else None
    return [error, *_unwrapped(original)] if original else [error]


def _failure_of(outermost: BaseException) -> Failure:
    for error in _unwrapped(outermost):
        if hasattr(error, MARK):
            return Failure(getattr(error, MARK))
    if isinstance(error, PatroniError):
        is_temporary = error.delivery == "not_sent" and not error.is_lasting and error.kind != "internal"
        return Failure.NOT_COMMITTED if is_temporary else Failure.OTHER
    classes = _classes_of(error)
    if classes & WRAPPERS:
        return Failure.OTHER
    if classes & {"sqlalchemy.TimeoutError", "psycopg.ConnectionTimeout", "psycopg_pool.PoolTimeout", "psycopg_pool.TooManyRequests"}:
        return Failure.NOT_COMMITTED
    if "psycopg_pool.PoolClosed" in classes:
        return Failure.OTHER
    sqlstate = sqlstate_of(error)
    if sqlstate in REJECTED or sqlstate in NO_LOGIN:
        return Failure.NOT_COMMITTED
    if sqlstate in IN_DOUBT:
        return Failure.CONNECTION_LOST
    if severity_of(error) == "ERROR":  # Class 08 then concerns a foreign server, or the parameters of the statement.
        return Failure.OTHER
    if sqlstate:
        return Failure.CONNECTION_LOST if sqlstate.startswith(INTERRUPTED) else Failure.OTHER
    return Failure.CONNECTION_LOST if _is_lost_connection(error, classes) else Failure.OTHER


def _is_lost_connection(error: BaseException, classes: set[str]) -> bool:
    """For errors without a SQLSTATE."""
    if classes & {"psycopg2.InterfaceError", "asyncpg.InterfaceError"}:
        return CLOSED.fullmatch(str(error)) is not None
    if "asyncpg.InternalClientError" in classes:
        return ENDING.fullmatch(str(error)) is not None
    is_plain = type(error).__name__ == "DatabaseError" and "psycopg2.DatabaseError" in classes
    return is_plain or bool(classes & {"psycopg.OperationalError", "psycopg2.OperationalError"})
