"""Directories with wrappers for PostgreSQL's programs: for old versions of Patroni, and with a pg_basebackup that can be paused."""

import pathlib
import shlex
import shutil

from . import parts

HERE = pathlib.Path(__file__).resolve().parent
HOLD = "LAB_HOLD"  # names a file: pg_basebackup waits while it exists


def of_postgres_96(workspace):
    """For Patroni 0.90 to 1.6: the servers of 9.6, and the clients of the system with the options of 9.6."""
    servers = parts.postgres_96()
    wrapped = {name: servers / name for name in ("initdb", "pg_ctl", "postgres")}
    return _folder(workspace, "programs", {**wrapped, "psql": parts.system_postgres() / "psql"}, list((HERE / "old_patroni").iterdir()))


def of_system_postgres(workspace):
    """For Patroni 2.0, and for tests that pause pg_basebackup."""
    names = ("initdb", "pg_controldata", "pg_ctl", "pg_isready", "pg_rewind", "pg_waldump", "postgres", "psql")
    wrapped = {name: parts.system_postgres() / name for name in names}
    return _folder(workspace, "system-programs", wrapped, [HERE / "old_patroni/pg_basebackup", HERE / "old_patroni/run.py"])


def link_clients(folder: pathlib.Path) -> None:
    """The wrappers of old_patroni find the real programs through this link. Patroni does not pass its environment to all of them."""
    (folder / "clients").symlink_to(parts.system_postgres())


def _folder(workspace, name, wrapped, files):
    folder = workspace.path / name
    if folder.exists():
        return folder
    workspace.folder(name)
    link_clients(folder)
    for source in files:
        if source.is_file():
            shutil.copy(source, folder / source.name)
            workspace.give(folder / source.name, 0o755)
    # Wrappers instead of links: PostgreSQL searches its libraries relative to the program.
    for program, path in wrapped.items():
        (folder / program).write_text(f'#!/bin/sh\nexec {shlex.quote(str(path))} "$@"\n')
        workspace.give(folder / program, 0o755)
    return folder
