"""Commits rows until it is killed:  writer.py LOGIN [SOURCE]

With a source, such as Patroni's file, it uses the pool of libpatroni. Otherwise LOGIN has the address of the router.
Prints the number and the server of each row whose commit was confirmed, as examples/09_pool.cpp does.
"""

import itertools
import logging
import sys
import time

import psycopg
from libpatroni import Monitor
from libpatroni.psycopg_pool import ConnectionPool

ROWS = itertools.count(1)


def insert_row(connection):
    row = next(ROWS)
    [server] = connection.execute("INSERT INTO written VALUES (%s) RETURNING host(inet_server_addr())", [row]).fetchone()
    return row, server


def confirm(row, server):
    print(row, server, flush=True)
    time.sleep(0.1)


def repeat(function):
    while True:
        try:
            function()
        except psycopg.Error as error:
            print(type(error).__name__, *str(error).splitlines()[:1], flush=True)
            time.sleep(0.2)


def through_router(login):
    with psycopg.connect(login, autocommit=True) as connection:
        while True:
            confirm(*insert_row(connection))


def through_pool(pool):
    with pool.connection() as connection:
        inserted = insert_row(connection)
    confirm(*inserted)


def main(login, source=None):
    logging.basicConfig(level=logging.INFO, format="%(name)s: %(message)s")
    logging.getLogger("psycopg").setLevel(logging.WARNING)
    if not source:
        repeat(lambda: through_router(login))
    with Monitor(source) as monitor, ConnectionPool(monitor, login, open=True) as pool:
        repeat(lambda: through_pool(pool))


main(*sys.argv[1:])
