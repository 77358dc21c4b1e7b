"""Tests the lab itself: other tests rely on its faults, and on the judge of rows."""

import functools
import os

from lab.rows import lost_numbers
from lab.waiting import wait_until

from . import faults
from .cluster import Lab
from .layout import POSTGRES_PORT


def test_the_judge_finds_the_rows_that_a_failover_has_lost(current_lab, lab_setup):
    network = os.readlink("/proc/thread-self/ns/net")
    lab = current_lab.use(Lab.running, lab_setup)
    replicas = lab.replicas()

    def lost_on(host, confirmed):
        return lost_numbers(functools.partial(lab.sql, host, database="app"), "ledger", confirmed, column="id")

    lab.sql("db1", "INSERT INTO ledger VALUES (1), (2)", "app")
    wait_until("the replicas have the rows", lambda: not any(lost_on(host, [1, 2]) for host in replicas))
    for host in replicas:
        faults.cut(lab, host, "db1", POSTGRES_PORT, verdict="reject with tcp reset")
    wait_until("the end of the streams", lambda: not lab.sql("db1", "SELECT pg_terminate_backend(pid) FROM pg_stat_replication"))
    lab.sql("db1", "INSERT INTO ledger VALUES (3), (4)", "app")
    assert lost_on("db1", [1, 2, 3, 4]) == []

    faults.kill_member(lab, "db1")
    assert lost_on(lab.primary(), [1, 2, 3, 4]) == [3, 4]

    current_lab.end()
    assert os.readlink("/proc/thread-self/ns/net") == network, "later tests would run in the network of the lab"
