"""The judge of the rows that PostgreSQL has confirmed to a writer.

`sql` is a function that runs a query on the primary, and returns one value on each line. It raises an exception if the query fails.
"""

import itertools
from typing import NamedTuple


class Row(NamedTuple):
    table: str
    number: int
    host: str = ""  # that has confirmed it


def read_tables(sql, rows, column="n", where="true"):
    """Returns {table: the numbers that it has}, for the tables of these rows."""
    stored = {}
    for table in {row.table for row in rows}:
        stored[table] = set(map(int, sql(f"SELECT {column} FROM {table} WHERE {where}").split()))
    return stored


def is_lost(row, stored):
    """The row must have been confirmed before `read_tables`."""
    return row.number not in stored[row.table]


def lost_rows(sql, confirmed, column="n", where="true"):
    stored = read_tables(sql, confirmed, column, where)
    return [row for row in confirmed if is_lost(row, stored)]


def lost_numbers(sql, table, numbers, column="n", where="true"):
    """For a writer with one table. It may still be adding to `numbers`."""
    confirmed = [Row(table, number) for number in sorted(numbers)]
    return [row.number for row in lost_rows(sql, confirmed, column, where)]


def pauses(times):
    """Returns the lengths of the pauses between commits at these times."""
    return [later - earlier for earlier, later in itertools.pairwise(times)]
