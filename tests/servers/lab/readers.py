"""A role for read pools, and replicas that must not get its connections."""

import contextlib

from . import psql
from .waiting import wait_until

USER, PASSWORD = "reader", "reader-pass"
LOGIN = f"dbname=postgres user={USER} password={PASSWORD}"


def create_role(cluster):
    cluster.primary().sql(f"CREATE ROLE {USER} LOGIN PASSWORD '{PASSWORD}'")
    for replica in cluster.replicas():
        wait_until("the role has arrived", lambda one=replica: one.sql(f"SELECT count(*) FROM pg_roles WHERE rolname = '{USER}'") == "1")


@contextlib.contextmanager
def filled(member, left=1):
    """Leaves this many of the connections that are reserved for superusers. With none, PostgreSQL refuses a login before the password."""
    sessions = []
    try:
        while True:
            session = psql.session(member.postgres_port, "-c", "SELECT 1", "-f", "-")
            sessions.append(session)
            if not session.stdout.readline():
                break
        for _ in range(left + 1):
            sessions.pop().communicate()
        yield
    finally:
        for session in sessions:
            session.communicate()


@contextlib.contextmanager
def excluded(*members):
    """Sets the tag noloadbalance within the context."""
    for member in members:
        member.set_tags(noloadbalance=True)
    try:
        yield
    finally:
        for member in members:
            member.set_tags()
