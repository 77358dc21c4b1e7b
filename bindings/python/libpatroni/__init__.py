"""Connects programs to the primary or a replica of a PostgreSQL cluster run by Patroni, also after a failover.

`Monitor` (threads) and `AsyncMonitor` (asyncio) follow a cluster and select members. `libpatroni.psycopg_pool` and `libpatroni.asyncpg` have
connection pools that use them, and `libpatroni.sqlalchemy` and `libpatroni.django` do the same for those frameworks.
"""

from .async_monitor import AsyncMonitor, AsyncPlan
from .discovery import DiscoveredMember, Discovery, Response
from .errors import (
    ChangeError,
    ConfigurationError,
    PatroniError,
    PatroniTimeout,
    RollbackError,
    UnknownCommitError,
)
from .guard import Guard
from .kinds import (
    ChangeErrorKind,
    ClusterKind,
    Delivery,
    ErrorKind,
    EventKind,
    FactSource,
    MemberRole,
    MemberState,
    OutcomeKind,
    OutcomeReason,
    ProblemKind,
    ReplicationState,
    Severity,
    SourceKind,
    SourceProblemKind,
    SynchronousModeSetting,
    SyncMode,
    Verdict,
    WriteEvidence,
)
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
from .options import CallOptions, ChangeOptions, Command, SelectOptions, Target
from .records import Config, History, HistoryEntry
from .retry import is_retryable
from .status import (
    ClusterStatus,
    Container,
    MemberError,
    MemberStatus,
    Partner,
    Problem,
    SourceProblem,
    StatusReport,
    Synchronous,
)
from .transaction import run_async_transaction, run_transaction

__all__ = [
    "AsyncMonitor", "AsyncPlan", "CallOptions", "ChangeError", "ChangeErrorKind", "ChangeOptions", "Cluster",
    "ClusterKind", "ClusterStatus", "Command", "Config", "ConfigurationError", "Container", "Delivery",
    "DiscoveredMember", "Discovery", "ErrorKind",
    "Event", "EventKind", "FactSource", "Guard", "History", "HistoryEntry", "HostPort", "Member", "MemberError",
    "MemberRole", "MemberState", "MemberStatus", "Monitor", "Outcome", "OutcomeKind", "OutcomeReason", "Partner",
    "PatroniError", "PatroniTimeout", "Plan", "Problem", "ProblemKind", "ReplicationState", "Response", "RollbackError",
    "ScheduledSwitchover", "SelectOptions", "Selection", "Severity", "SourceKind", "SourceProblem", "SourceProblemKind", "StatusReport",
    "SyncMode", "Synchronous", "SynchronousModeSetting", "Target", "UnknownCommitError", "Verdict", "WriteEvidence", "is_retryable",
    "run_async_transaction", "run_transaction",
]
