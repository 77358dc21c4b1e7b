"""Reads until it is killed:  reader.py LOGIN [SOURCE]

With a source, it uses the pool of libpatroni for replicas. Otherwise LOGIN has the address of a proxy, and each read has a new connection.
Prints "read" and the server of each read.
"""

import logging
import sys
import time

import psycopg
from libpatroni import Monitor
from libpatroni.psycopg_pool import ConnectionPool


def repeat(connect, pause):
    while True:
        try:
            with connect() as connection:
                [server] = connection.execute("SELECT host(inet_server_addr())").fetchone()
            print("read", server, flush=True)
        except psycopg.Error as error:
            print(type(error).__name__, *str(error).splitlines()[:1], flush=True)
        time.sleep(pause)


def main(login, source=None):
    logging.basicConfig(level=logging.INFO, format="%(name)s: %(message)s")
    logging.getLogger("psycopg").setLevel(logging.WARNING)
    if not source:
        repeat(lambda: psycopg.connect(login, autocommit=True, connect_timeout=5), 0.5)
    with Monitor(source) as monitor, ConnectionPool(monitor, login, select={"target": "replica"}, open=True) as pool:
        repeat(pool.connection, 0.2)


main(*sys.argv[1:])
