"""This package needs a patctl of its own release, or of a later one."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .channel import FORMAT
from .errors import ConfigurationError
from .kinds import Delivery

SAME_RELEASE = "install both from one release"
#: The lines have no version, so an older patctl is recognized by members without this field.
NEWEST_FIELD = "lag_seconds_at_least"
#: A less old one rejects the newest field of a question.
REJECTED_FIELD = '"reuse" is not a field'


def older_patctl_error(delivery: Delivery) -> ConfigurationError:
    """Returns the error for output that lacks a field which this package needs."""
    return ConfigurationError(f"patctl is older than this package: {SAME_RELEASE}", "config", delivery)


def check_line(program: str, line: Mapping[str, Any]) -> None:
    """Raises ConfigurationError for a line of another format, or of an older patctl."""
    if line["format"] != FORMAT:
        raise ConfigurationError(f"{program} uses the format {str(line['format'])[:40]!r}, but this package needs {FORMAT!r}: {SAME_RELEASE}", "config")
    cluster = line.get("cluster")
    lacks_field = cluster and any(NEWEST_FIELD not in member for member in cluster["members"])
    if lacks_field or REJECTED_FIELD in (line.get("error") or {}).get("message", ""):
        raise older_patctl_error("may_have_been_sent")  # A change can have begun before the first member was found.
