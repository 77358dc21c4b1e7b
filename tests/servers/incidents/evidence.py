"""Writes down the state of a broken cluster: logs, REST API and PostgreSQL's views of each member."""

import pathlib
import shlex

from hosts.cluster import PSQL
from hosts.machines import DB_HOSTS

LINES = 40  # of each log
QUERIES = (
    "SELECT * FROM pg_stat_replication",
    "SELECT * FROM pg_stat_wal_receiver",
    "SELECT * FROM pg_replication_slots",
    "SELECT * FROM pg_stat_archiver",
    "SELECT pid, backend_type, state, wait_event_type, wait_event, xact_start, left(query, 60) AS query FROM pg_stat_activity",
    "SELECT * FROM pg_locks WHERE NOT granted",
    "SELECT * FROM pg_prepared_xacts",
    "SELECT pg_is_in_recovery(), CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() END AS is_replay_paused",
)


def write(incident, folder):
    """Creates FOLDER/INCIDENT.txt."""
    name = type(incident).__name__
    text = [f"{name}: {incident.__doc__}", *(part for host in DB_HOSTS for part in _of_host(incident, host))]
    folder = pathlib.Path(folder)
    folder.mkdir(parents=True, exist_ok=True)
    (folder / f"{name}.txt").write_text("\n".join(text) + "\n")


def _of_host(incident, host):
    lab = incident.lab
    for file in incident.logs(host):
        yield f"\n==== {host}: /{file.relative_to(lab.folder / host)}"
        yield from file.read_text(errors="replace").splitlines()[-LINES:]
    if host not in incident.living():
        return
    for path in ("/patroni", "/cluster"):
        yield f"\n==== {host}: GET {path}"
        try:
            yield str(lab.request(host, "GET", path, seconds=2))
        except OSError as error:
            yield f"no response: {error}"
    for query in QUERIES:
        yield f"\n==== {host}: {query}"
        done = lab.run(host, f"timeout --verbose 5 {PSQL} -c " + shlex.quote(f"SELECT row_to_json(found) FROM ({query}) found"))
        yield done.stdout.rstrip() or "(0 rows)"
        if done.returncode:  # PostgreSQL is down.
            return
