"""Writes a file that another process can read at any time."""

from __future__ import annotations

import contextlib
import os
lazy import tempfile

from .errors import ConfigurationError


def replace_file(path: str | os.PathLike[str], text: str) -> None:
    """The file has the old text or the new one, even after a crash. Raises ConfigurationError."""
    try:
        with contextlib.ExitStack() as on_error:
            descriptor, temporary = tempfile.mkstemp(prefix=".libpatroni-", dir=os.path.dirname(path) or os.curdir)
            on_error.callback(os.unlink, temporary)
            with open(descriptor, "wb") as file:
                file.write(text.encode())
                file.flush()
                os.fsync(descriptor)
            os.replace(temporary, path)
            on_error.pop_all()
    except OSError as error:
        raise ConfigurationError(f"cannot write {os.fspath(path)}: {error.strerror}. Use a file in a writable directory", "config") from error
