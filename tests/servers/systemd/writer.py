#!/usr/bin/python3
"""writer run [DSN]: inserts ten rows a second, and notes each confirmed one.
writer report [SECONDS]: the gaps and the lost rows of the last so many seconds, as JSON. Times are in UTC."""
import itertools
import json
import sys
import time

import psycopg2
from rows import lost_numbers

NOTES = "/var/tmp/confirmed"
ANY = "host=db1,db2,db3 target_session_attrs=read-write"
LOGIN = " user=app password=app dbname=postgres connect_timeout=2 tcp_user_timeout=4000 keepalives_idle=2 keepalives_interval=1"


def run(dsn=ANY):
    with open(NOTES, "a", buffering=1) as notes:
        while True:
            try:
                connection = psycopg2.connect(dsn + LOGIN)
                connection.autocommit = True
                while True:
                    row = time.time_ns() // 1000
                    connection.cursor().execute("insert into rows values (%s)", [row])
                    print(row, time.time(), file=notes)
                    time.sleep(0.1)
            except psycopg2.Error:
                time.sleep(0.2)


def report(seconds="1e9"):
    with open(NOTES) as notes:
        rows = [(int(row), float(at)) for row, at in map(str.split, notes)]
    since = time.time() - float(seconds)
    rows = rows[max(0, sum(at < since for _, at in rows) - 1):]   # With the last one before.
    cursor = psycopg2.connect(ANY + LOGIN).cursor()

    def sql(query):
        cursor.execute(query)
        return "\n".join(str(value) for value, in cursor)
    lost = lost_numbers(sql, "rows", [row for row, _ in rows], column="id")
    times = [at for _, at in rows] + [time.time()]
    gaps = [[time.strftime("%T", time.gmtime(a)), round(b - a, 1)] for a, b in itertools.pairwise(times) if b - a > 1.5]
    print(json.dumps({"confirmed": len(rows), "lost": len(lost), "gaps": gaps}))


{"run": run, "report": report}[sys.argv[1]](*sys.argv[2:])
