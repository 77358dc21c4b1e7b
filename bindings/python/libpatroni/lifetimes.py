"""Tells a forgotten cluster from a later one with the same scope, and keeps nothing about the forgotten one."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass
class Lifetime:
    """The pools and selections of one cluster share this object."""

    #: Set when the cluster is forgotten.
    forgotten_scope: str | None = None


class Lifetimes:
    """Thread-safe. The scope None stands for the only cluster, before a pool has learned its name."""

    def __init__(self) -> None:
        self._current: dict[str | None, Lifetime] = {}

    def of(self, scope: str | None) -> Lifetime:
        """Returns that of the present cluster, or of the next one that is created."""
        return self._current.setdefault(scope or None, Lifetime())

    def is_in_use(self, scope: str | None) -> bool:
        """Whether a pool or a selection has asked for the present cluster."""
        return scope in self._current

    def end(self, scope: str, *, was_only_cluster: bool) -> None:
        """Called when a cluster was forgotten."""
        self._current.pop(scope, Lifetime()).forgotten_scope = scope
        if was_only_cluster:
            self._current.pop(None, Lifetime()).forgotten_scope = scope
