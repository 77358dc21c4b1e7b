"""Connects programs to the primary or a replica of a PostgreSQL cluster run by Patroni, also after a failover.

`Monitor` (threads) and `AsyncMonitor` (asyncio) follow a cluster and select members. `libpatroni.psycopg_pool` and `libpatroni.asyncpg` have
connection pools that use them, and `libpatroni.sqlalchemy` does the same for an engine.
"""

from .async_monitor import AsyncMonitor, AsyncPlan
from .errors import ConfigurationError, PatroniError, PatroniTimeout
from .guard import Guard
from .model import (
           Cluster,
           Event,
           HostPort,
           Member,
           Outcome,
           ScheduledSwitchover,
           Selection,
)
from .monitor import Monitor, Plan
from .options import ChangeOptions, Command, SelectOptions, Target
from .retry import is_retryable

__all__ = ["AsyncMonitor", "AsyncPlan", "ChangeOptions", "Cluster", "Command", "ConfigurationError", "Event", "Guard", "HostPort", "Member",
           "Monitor", "Outcome", "PatroniError", "PatroniTimeout", "Plan", "ScheduledSwitchover", "SelectOptions", "Selection", "Target",
           "is_retryable"]
