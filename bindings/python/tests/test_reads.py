"""Where the pools send reads on a real cluster."""

import asyncio
import collections
import contextlib
import time

import pytest
from test_pools import cluster, sqlalchemy  # noqa: F401  The fixture.

import libpatroni

REPLICA = {"target": "replica"}
LOGIN = "reader:reader-pass@/postgres"


async def open_pools(stack, source, patctl):
    """Returns a function for each pool. It takes a connection until the end of its ExitStack, and returns the port of the server."""
    from libpatroni.asyncpg import create_pool
    from libpatroni.psycopg_pool import ConnectionPool
    from libpatroni.sqlalchemy import follow

    def monitor():
        return stack.enter_context(libpatroni.Monitor(source, "demo", program=patctl))

    pool = stack.enter_context(ConnectionPool(monitor(), f"postgresql://{LOGIN}", select=REPLICA, min_size=8, open=True))
    engine = sqlalchemy.create_engine(f"postgresql+psycopg2://{LOGIN}", pool_size=8)
    follow(engine, monitor(), **REPLICA)
    stack.callback(engine.dispose)
    async_monitor = await stack.enter_async_context(libpatroni.AsyncMonitor(source, "demo", program=patctl))
    async_pool = await stack.enter_async_context(create_pool(async_monitor, f"postgresql://{LOGIN}", select=REPLICA, min_size=8, max_size=8))

    async def with_psycopg(taken):
        return taken.enter_context(pool.connection()).execute("SHOW port").fetchone()[0]

    async def with_sqlalchemy(taken):
        return taken.enter_context(engine.connect()).scalar(sqlalchemy.text("SHOW port"))

    async def with_asyncpg(taken):
        return await (await taken.enter_async_context(async_pool.acquire())).fetchval("SHOW port")

    return [with_psycopg, with_sqlalchemy, with_asyncpg]


async def shares(read):
    async with contextlib.AsyncExitStack() as taken:
        return collections.Counter([int(await read(taken)) for _ in range(8)])


async def wait_for_shares(pools, *members):
    start = time.monotonic()
    while True:
        found = [await shares(read) for read in pools]
        if all(set(one) == {member.postgres_port for member in members} and min(one.values()) >= 3 for one in found):
            print(f"{found} after {time.monotonic() - start:.0f} s")
            return
        if time.monotonic() - start > 300:
            pytest.fail(str(found))
        await asyncio.sleep(0.2)


def test_reads_skip_a_full_replica_and_then_follow_its_tags(cluster, patctl):  # noqa: F811
    from lab import readers

    readers.create_role(cluster)
    first, second = cluster.replicas()

    async def run():
        async with contextlib.AsyncExitStack() as stack:
            with readers.filled(first):
                pools = await open_pools(stack, cluster.source, patctl)
                await wait_for_shares(pools, second)
            await wait_for_shares(pools, first, second)
            with readers.excluded(second):
                await wait_for_shares(pools, first)

    asyncio.run(run())
