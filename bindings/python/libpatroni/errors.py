"""The errors of this package."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, cast, get_args

from .kinds import ChangeErrorKind, Delivery, ErrorKind, OutcomeReason

#: The exit code of patctl for wrong options or a wrong configuration.
EXIT_USAGE = 2
#: The kinds of errors that remain until you change something.
LASTING = frozenset({"cancelled", "config", "not_found", "tls", "unauthorized", "unsupported"})


class PatroniError(Exception):
    """The base class. Code should compare `kind` and `delivery` only, not the text. docs/reference/error-kinds.md lists the kinds.

    `delivery` is how far a request got: `not_sent` (not carried out), `may_have_been_sent` (check the cluster before you repeat it) or `answered`.
    """

    kind: ErrorKind | ChangeErrorKind
    delivery: Delivery
    #: patctl has found a mistake that waiting cannot cure, whatever its kind.
    _is_incurable = False

    def __init__(self, message: str, kind: str = "internal", delivery: str = "not_sent", http_status: int | None = None) -> None:
        super().__init__(message)
        self.message = message
        self.kind = cast("ErrorKind | ChangeErrorKind", kind)
        self.delivery = cast("Delivery", delivery)
        self.http_status = http_status

    @property
    def is_lasting(self) -> bool:
        """Whether waiting and retrying are useless, for example because the Monitor is closed or an option is wrong."""
        return self.kind in LASTING or self._is_incurable


class PatroniTimeout(PatroniError, TimeoutError):
    """No member matched in time. The text has the reason for each member."""


class ConfigurationError(PatroniError):
    """An option, an argument or a file is wrong, or patctl is missing. Waiting does not help."""


class ChangeError(PatroniError):
    """A change has not succeeded. Its `kind` is one of these:

    - `rejected` or `unsupported`: it was not carried out.
    - `unknown`: it may have been carried out. Check the cluster before you repeat it.
    - `incomplete`: a part was carried out, or it had a bad effect such as lost WAL.
    """

    kind: ChangeErrorKind
    #: Such as `candidate_unknown`, or None.
    reason: OutcomeReason | None = None


class UnknownCommitError(PatroniError):
    """The transaction of `run_transaction` may be committed. Look for its changes on the primary before you repeat it.

    Its `delivery` is `may_have_been_sent`, and its `__cause__` is the error of the driver, if there is one.
    """


class RollbackError(PatroniError):
    """The function of `run_transaction` has returned, but its transaction had failed or was rolled back. Nothing was committed."""

    @classmethod
    def _after_caught_error(cls) -> RollbackError:
        return cls("the transaction was rolled back, because its function has caught an SQL error or requested a rollback. "
                   "Let the error pass, or catch it outside of a savepoint", "rejected", "answered")


def error_from(fields: Mapping[str, Any], *, is_lasting: bool = False) -> PatroniError:
    """Returns the exception for an `error` of patctl."""
    kind = str(fields.get("kind"))
    error_type = {"timeout": PatroniTimeout, "config": ConfigurationError}.get(kind, PatroniError)
    error = error_type(str(fields.get("message")), kind, str(fields.get("delivery")), fields.get("http_status"))
    error._is_incurable = is_lasting
    return error


def change_error_from(fields: Mapping[str, Any]) -> PatroniError:
    """Returns the exception for the `failure` of a change."""
    if fields["kind"] not in get_args(ChangeErrorKind):
        return error_from(fields)
    error = ChangeError(fields["message"], fields["kind"], fields["delivery"])
    error.reason = fields["reason"]
    return error


def sqlstate_of(error: BaseException) -> str:
    """Returns the SQLSTATE from psycopg, psycopg2 or asyncpg, or ""."""
    return getattr(error, "sqlstate", None) or getattr(error, "pgcode", None) or ""


def severity_of(error: BaseException) -> str:
    """Returns the untranslated severity from psycopg, psycopg2 or asyncpg, such as FATAL, or "". After ERROR, the session continues."""
    return getattr(error, "severity_en", None) or getattr(getattr(error, "diag", None), "severity_nonlocalized", None) or ""
