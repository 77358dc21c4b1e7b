"""Finds the program `patctl`, and explains why it cannot start."""

from __future__ import annotations

import errno
import os
import pathlib
import shutil
import sys

from .errors import ConfigurationError, PatroniError

#: The program in the wheel.
BUNDLED = pathlib.Path(__file__).parent / "bin" / "patctl"
USE_STATIC = "Install the static patctl, and set $PATCTL to its path"
#: Of the loaders of glibc and musl.
LOADER_MESSAGES = ("error while loading shared libraries", "' not found (required by", "Error relocating", "Error loading shared library")


def find_program(program: str | None = None) -> str:
    """Returns `program`, $PATCTL, the patctl in this package, or the one in PATH, in this order. Raises ConfigurationError."""
    requested = program or os.environ.get("PATCTL") or (str(BUNDLED) if BUNDLED.exists() else "patctl")
    found = shutil.which(requested)
    if found:
        return found
    existing = requested if os.sep in requested and os.path.exists(requested) else shutil.which(requested, os.F_OK)
    if existing:
        raise start_error(existing, errno.EACCES)
    advice = "Install patctl, or set $PATCTL to its path" if sys.platform == "linux" else "patctl needs Linux. Use the source postgres://HOST:PORT"
    raise ConfigurationError(f"{requested}: no such program. {advice}", "config")


def start_error(program: str, number: int | None) -> PatroniError:
    """Returns the error for the errno of a failed start."""
    if number == errno.EACCES:
        why = "it is not an executable program. Run chmod +x on it, and check that its volume is not mounted with noexec"
    elif number == errno.ENOEXEC:
        why = "it is damaged, or made for another system. Install patctl for this platform"
    elif number == errno.ENOENT and os.path.exists(program):  # The kernel cannot find the loader that the program names.
        why = f"its loader is missing, as on a system without glibc. {USE_STATIC}"
    elif number == errno.ENOENT:
        why = "it no longer exists. Install it again"
    else:
        return PatroniError(f"{program} cannot be started: {os.strerror(number or 0)}", "limit")
    return ConfigurationError(f"{program} cannot be started: {why}", "config")


def loader_error(program: str, output: str) -> ConfigurationError | None:
    """Returns the error if this output of a program that has exited is from its loader."""
    if any(text in output for text in LOADER_MESSAGES):
        return ConfigurationError(f"{program} cannot be started: {output.splitlines()[0]}. {USE_STATIC}", "config")
    return None


def main() -> None:
    """The command `patctl` of an environment with this package."""
    try:
        os.execv(BUNDLED, [str(BUNDLED), *sys.argv[1:]])
    except OSError as error:
        sys.exit(f"patctl: {start_error(str(BUNDLED), error.errno)}")
