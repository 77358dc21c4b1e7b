"""The pools for Django's option `pool`. All threads of a process share them."""

from __future__ import annotations

import os
from collections.abc import Callable
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from ..psycopg_pool import ConnectionPool


class Key(NamedTuple):
    """What a pool belongs to."""

    #: After a fork, the pools of the parent stay here unused. Their destructors would need locks that no thread releases.
    process: int
    alias: str
    #: The test runner changes NAME. An earlier pool would lead the tests to the real database.
    database: str | None


_pools: dict[Key, ConnectionPool] = {}


def shared_pool(alias: str, database: str | None, create: Callable[[], ConnectionPool]) -> ConnectionPool:
    """`create` must not open the pool, because that of another thread may be used instead."""
    key = Key(os.getpid(), alias, database)
    return _pools.get(key) or _pools.setdefault(key, create())


def close_pools(matches: Callable[[Key], bool]) -> None:
    """The next connection creates a new pool."""
    for key in list(_pools):
        if key.process == os.getpid() and matches(key) and (pool := _pools.pop(key, None)):
            pool.close()
