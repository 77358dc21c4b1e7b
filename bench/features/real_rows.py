"""The rows that need a real Patroni or PostgreSQL."""

import contextlib
import itertools
import time
from collections.abc import Callable, Iterator
from dataclasses import replace

from measuring import ALL_CORES, on_cores, program

from .inputs import LOGIN, Lab
from .programs import calls
from .sides import (
    ENVIRONMENT,
    Command,
    Sample,
    Side,
    WrongResult,
    new_home,
    peak_memory,
    runs,
)
from .table import Row

REAL = "3 real members, etcd v3"
PARAMETER = "max_files_per_process"  # It needs a restart, so each member shows its new value.
VALUES = map(str, itertools.count(1001))


def source(lab: Lab) -> str:
    return f"etcd3://{lab.real.primary().etcd.address}"


def plain_login(lab: Lab) -> str:
    return f"{LOGIN} host=127.0.0.1 port={lab.real.primary().postgres_port}"


def sql(lab: Lab, language: str, call: str, length: int = 1, statements: int = 1) -> Side:
    """Each statement selects a text of this length."""
    statement = "SELECT 'x'" if length == 1 else f"SELECT repeat('x', {length})"
    return calls(lab, language, "sql", call, length * statements,
                 {"SOURCE": source(lab), "LOGIN": LOGIN, "PLAIN_LOGIN": plain_login(lab), "STATEMENT": statement})


def beside_driver(lab: Lab, title: str, language: str, call: str, driver: str, length: int = 1) -> Row:
    return Row(title, language, REAL, driver, lambda: sql(lab, language, call, length), lambda: sql(lab, language, f"plain_{call}", length))


def connections(lab: Lab) -> Iterator[Row]:
    for language, call, driver in (("Python", "connect_sqlalchemy", "SQLAlchemy"), ("Python", "connect_django", "Django"), ("Go", "connect", "database/sql")):
        yield replace(beside_driver(lab, f"a new connection with one query, {driver}", language, call, f"plain {driver}"), target=1.15)
    for language, driver in (("C++", "a libpq connection"), ("Python", "plain psycopg_pool"), ("Go", "plain pgxpool")):
        yield beside_driver(lab, "query 1 byte through a pool", language, "query", driver)
        yield beside_driver(lab, "query 1 MB through a pool", language, "query", driver, 1_000_000)


@contextlib.contextmanager
def on_all_cores(side: Side) -> Iterator[Callable[[], Sample]]:
    with on_cores(ALL_CORES), side as measure:
        yield measure


def wait_for_connection(column: int, *arguments: object) -> Side:
    """The program prints the longest wait and the 99th percentile, in microseconds."""
    command = Command(arguments, r"\A[\d.e+]+ [\d.e+]+\n\Z")
    return on_all_cores(contextlib.nullcontext(lambda: Sample(float(command.run(ENVIRONMENT)[1].split()[column]) / 1e6)))


def competition(lab: Lab) -> Iterator[Row]:
    def wait(title: str, column: int) -> Row:
        return Row(f"8 threads compete for 4 connections: {title}", "C++", REAL, "pgxpool",
                   lambda: wait_for_connection(column, lab.bin / "bench_pool_load", "wait", source(lab), LOGIN),
                   lambda: wait_for_connection(column, lab.bin / "bench_pool_pgx", "wait", plain_login(lab)), target=1.0, seconds=2)

    def throughput(language: str) -> Row:
        return Row("16 threads compete for 4 connections: 1,600 queries", language, REAL, "plain pgxpool",
                   lambda: on_all_cores(sql(lab, language, "compete", statements=1600)),
                   lambda: on_all_cores(sql(lab, "Go", "plain_compete", statements=1600)), target=1.0 if language == "C++" else None)

    yield from (wait("longest wait", 0), wait("99th percentile of the wait", 1), throughput("C++"), throughput("Go"))


def drop_in(lab: Lab) -> Iterator[Row]:
    def listing(path: object) -> Command:
        return Command([path, "-c", lab.real.primary().config, "list"], r"node\d.*(?:running|streaming)", 3)

    original = "the original `patronictl`"
    yield Row("`list`", "patctl", REAL, original, lambda: runs(listing(lab.bin / "patctl")), lambda: runs(listing(lab.original_patronictl)))
    yield Row("peak memory of `list`", "patctl", REAL, original, lambda: peak_memory(listing(lab.bin / "patctl")),
              lambda: peak_memory(listing(lab.original_patronictl)), unit="MB")


def next_value() -> str:
    time.sleep(1.5)  # Each Patroni finishes the HA loop that has applied the last change.
    return next(VALUES)


def is_pending_everywhere(lab: Lab, value: str) -> bool:
    reasons = (member.status().get("pending_restart_reason", {}) for member in lab.real.members)
    return all(reason.get(PARAMETER, {}).get("new_value") == value for reason in reasons)


@contextlib.contextmanager
def edit_config(lab: Lab) -> Iterator[Callable[[], Sample]]:
    def measure() -> Sample:
        value = next_value()
        sample, _ = Command([lab.bin / "patctl", "edit-config", "-c", lab.real.primary().config, "--yes", "-p", f"{PARAMETER}={value}"],
                            r"(?s)\A.*\bdone\b").run(environment)
        if not is_pending_everywhere(lab, value):
            raise WrongResult("edit-config has ended before all members showed the change")
        return Sample(sample.figure)

    with new_home() as environment:
        yield measure


def patch_and_poll(lab: Lab) -> Sample:
    value, url = next_value(), lab.real.primary().api_url + "/config"
    body = f'{{"postgresql": {{"parameters": {{"{PARAMETER}": "{value}"}}}}}}'
    begin = time.perf_counter()
    Command([program("curl"), "--silent", "--fail", "--user", "admin:s3cret", "--request", "PATCH", "--data", body, url], value).run(ENVIRONMENT)
    while not is_pending_everywhere(lab, value):
        if time.perf_counter() - begin > 30:
            raise WrongResult("the members do not show the change")
        time.sleep(0.05)
    return Sample(time.perf_counter() - begin)


def rows(lab: Lab) -> Iterator[Row]:
    for feature in (connections, competition, drop_in):
        yield from feature(lab)
    yield Row("`edit-config` of a parameter that needs a restart", "patctl", REAL, "curl, then a poll every 50 ms until all members show it", lambda: edit_config(lab),
              lambda: contextlib.nullcontext(lambda: patch_and_poll(lab)), most_seconds=2, seconds=4)
