"""This package needs a patctl of its own release, or of a later one."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .channel import FORMAT, REVISION
from .errors import ConfigurationError

SAME_RELEASE = "install both from one release"


def check_line(program: str, line: Mapping[str, Any]) -> None:
    """Raises ConfigurationError for a line of another format, or of an older patctl. No request is sent before the first line has passed."""
    if line["format"] != FORMAT:
        raise ConfigurationError(f"{program} uses the format {str(line['format'])[:40]!r}, but this package needs {FORMAT!r}: {SAME_RELEASE}", "config")
    if line.get("revision", 0) < REVISION:
        raise ConfigurationError(f"patctl is older than this package: {SAME_RELEASE}", "config")
