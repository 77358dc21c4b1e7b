"""Runs one read that does not end by itself:  long_reader.py ADDRESS LOGIN [SOURCE]

It takes connections until one is on the replica with this address. With a source, they come from the pool of libpatroni.
Prints "ended" and the error when the read fails.
"""

import contextlib
import signal
import sys
from collections.abc import Callable

import psycopg
from libpatroni import Monitor
from libpatroni.psycopg_pool import ConnectionPool

MOST_CONNECTIONS = 30


def read(address: str, connect: Callable[[], contextlib.AbstractContextManager[psycopg.Connection]]) -> None:
    with contextlib.ExitStack() as held:
        for _ in range(MOST_CONNECTIONS):
            connection = held.enter_context(connect())
            if connection.execute("SELECT host(inet_server_addr())").fetchone() == (address,):
                try:
                    connection.execute("SELECT pg_sleep(3600)")
                except psycopg.Error as error:
                    print("ended", *str(error).splitlines()[:1], flush=True)
                signal.pause()
    sys.exit(f"none of {MOST_CONNECTIONS} connections is on {address}")


def main(address: str, login: str, source: str | None = None) -> None:
    if not source:
        read(address, lambda: psycopg.connect(login))
        return
    with (Monitor(source) as monitor,
          ConnectionPool(monitor, login, select={"target": "replica"}, min_size=2, max_size=MOST_CONNECTIONS, open=True) as pool):
        read(address, pool.connection)


main(*sys.argv[1:])
