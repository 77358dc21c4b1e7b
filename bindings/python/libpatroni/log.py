"""The logger of this package."""

from __future__ import annotations

import contextlib
import logging
import traceback


def log(level: int, message: str, *arguments: object) -> None:
    """Never raises. Handlers and filters are the user's code, and their exception must not end the thread of a Monitor."""
    try:
        logging.getLogger("libpatroni").log(level, message, *arguments, stacklevel=2)
    except Exception:  # noqa: BLE001
        with contextlib.suppress(OSError, ValueError):  # Standard error may be closed.
            traceback.print_exc()
