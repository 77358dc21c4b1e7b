"""Another cluster's PostgreSQL on the port of a primary, as after Docker has reused the ports of a container."""

import contextlib
import signal

from . import parts, processes, psql
from .waiting import wait_until


@contextlib.contextmanager
def swapped(primary):
    """Patroni is frozen within the context, so the cluster needs a long `ttl`. The other server accepts every password."""
    workspace = primary.workspace
    data, log = workspace.folder("stranger"), workspace.path / "stranger.log"
    assert processes.start([parts.system_postgres() / "initdb", "-N", "-A", "trust", "-U", "postgres", "-D", data], log).wait() == 0
    processes.watch_postgres(data)
    primary.signal(signal.SIGSTOP)
    try:
        processes.end_postgres(primary.data)
        processes.start([parts.system_postgres() / "postgres", "-D", data, "-h", "127.0.0.1", "-p", primary.postgres_port, "-k", data], log)
        wait_until("the other server runs", lambda: psql.ask(primary.postgres_port, "SELECT 1", data).returncode == 0, 120)
        yield
    finally:
        processes.end_postgres(data)
        primary.signal(signal.SIGCONT)
    wait_until("the primary runs again", primary.is_primary, 120)
