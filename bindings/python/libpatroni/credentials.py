"""The credentials of a Monitor. patctl reads them from its standard input, where other users cannot see them."""

from __future__ import annotations

import json

from .errors import ConfigurationError


class Credentials:
    """Holds the values that are neither None nor empty. Its `repr` does not show them."""

    def __init__(self, **values: str | None) -> None:
        self._values = {name: value for name, value in values.items() if value not in (None, "")}

    def __bool__(self) -> bool:
        return bool(self._values)

    def check_types(self) -> None:
        """Raises ConfigurationError for a value that is not a string. patctl checks everything else."""
        for name, value in self._values.items():
            if not isinstance(value, str):
                raise ConfigurationError(f"{name} has the type {type(value).__name__}. Pass a string", "config")

    def line(self) -> bytes:
        """Returns the first line for `patctl follow --credentials-on-stdin`."""
        return json.dumps(self._values).encode() + b"\n"
