"""The settings that each driver needs behind a pooler. A setting of the user takes precedence.

In transaction mode, each transaction can get another session of the server. A prepared statement is missing there, or its name is that of
another client's statement. The mode of a pooler cannot be queried, so these settings apply to every pooler.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .model import Selection


def psycopg_defaults(selection: Selection) -> dict[str, Any]:
    """For `psycopg.connect`. psycopg2 prepares no statements."""
    return {"prepare_threshold": None} if selection._is_behind_pooler else {}


def asyncpg_defaults(selection: Selection) -> dict[str, Any]:
    """For `asyncpg.connect`."""
    return {"statement_cache_size": 0} if selection._is_behind_pooler else {}


def sqlalchemy_asyncpg_defaults(selection: Selection, given: Mapping[str, Any]) -> dict[str, Any]:
    """SQLAlchemy prepares each statement itself, and has its own cache. A statement without a name does not remain on the server."""
    if not selection._is_behind_pooler or given.get("prepared_statement_cache_size"):  # A cache needs names.
        return asyncpg_defaults(selection)
    return {**asyncpg_defaults(selection), "prepared_statement_cache_size": 0, "prepared_statement_name_func": lambda: ""}
