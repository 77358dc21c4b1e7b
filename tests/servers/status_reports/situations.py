"""The situations. Each function gets the testbed, and leaves a cluster that recovers on its own."""

import contextlib
import time

from hosts import faults
from hosts.single_etcd import ETCD_PORT
from hosts.standby import SOURCE
from lab.waiting import wait_until

WRITE_4_MB = """CREATE TABLE IF NOT EXISTS filler (data text);
                INSERT INTO filler SELECT repeat(md5(i::text), 32) FROM generate_series(1, 4000) i"""

ALL = {}
SINCE = {}  # {situation: first Patroni version with the feature}
OF_A_STANDBY_CLUSTER = set()


def situation(since="0", standby_cluster=False):
    def register(function):
        ALL[function.__name__] = function
        SINCE[function.__name__] = since
        if standby_cluster:
            OF_A_STANDBY_CLUSTER.add(function.__name__)
        return function
    return register


def switch_over(testbed):
    """Returns the old leader after the switchover, when the cluster is healthy again."""
    lab = testbed.lab
    leader = lab.primary()
    lab.request(leader, "POST", "/failover" if testbed.is_old else "/switchover", {"leader": leader}, 60)
    wait_until("another primary", lambda: lab.primary() != leader, 60, 0.5)
    lab.wait_healthy()
    return leader


@contextlib.contextmanager
def paused(testbed):
    testbed.patch(pause=True)
    time.sleep(4)
    yield
    time.sleep(5)
    testbed.patch(pause=None)


@situation()
def replica_crashes(testbed):
    """The first situation, so this replica was never the leader."""
    faults.lose_power(testbed.lab, testbed.lab.replicas()[0]).repair_after(45)


@situation()
def switchover(testbed):
    switch_over(testbed)
    time.sleep(20)


@situation()
def host_is_patched(testbed):
    """The leader is switched over, shut down, and restarted later."""
    leader = switch_over(testbed)
    testbed.lab.stop(leader, "patroni")
    faults.lose_power(testbed.lab, leader).repair_after(testbed.downtime)


@situation()
def patroni_hangs(testbed):
    """PostgreSQL continues, so two primaries accept writes for some time."""
    with testbed.hung_patroni(testbed.lab.primary()):
        time.sleep(50)


@situation()
def primary_crashes(testbed):
    """Its host loses power, so connections time out."""
    faults.lose_power(testbed.lab, testbed.lab.primary()).repair_after(50)


@situation()
def primary_is_killed(testbed):
    """Its host continues, so connections are refused."""
    faults.kill_member(testbed.lab, testbed.lab.primary()).repair_after(50)


@situation()
def machine_hangs(testbed):
    """All processes of the primary are stopped. Its ports accept connections and do not respond."""
    lab = testbed.lab
    leader = lab.primary()
    with testbed.hung_patroni(leader), faults.hang_postgres(lab, leader):
        time.sleep(50)


@situation()
def dcs_hangs(testbed):
    faults.hang(testbed.lab, "admin", "dcs").repair_after(50)


@situation(since="3.0")
def dcs_hangs_in_failsafe_mode(testbed):
    testbed.patch(failsafe_mode=True)
    time.sleep(5)
    faults.hang(testbed.lab, "admin", "dcs").repair_after(50)
    time.sleep(5)
    testbed.patch(failsafe_mode=None)


@situation(since="2.0")  # Patroni 0.90 does not demote while its packets are dropped, so the primary has no leader lock.
def primary_loses_the_dcs(testbed):
    lab = testbed.lab
    faults.cut(lab, lab.primary(), "admin", ETCD_PORT).repair_after(50)


@situation()
def primary_crashes_while_paused(testbed):
    """The replicas report that they are streaming until `wal_receiver_timeout`, because no packet ends their connections."""
    with paused(testbed):
        faults.lose_power(testbed.lab, testbed.lab.primary()).repair_after(45)


@situation(since="1.1")
def primary_is_killed_while_paused(testbed):
    with paused(testbed):
        faults.kill_member(testbed.lab, testbed.lab.primary()).repair_after(45)


@situation()
def patroni_stops_while_paused(testbed):
    """PostgreSQL continues and accepts writes, as intended in maintenance mode."""
    lab = testbed.lab
    with paused(testbed):
        faults.stop(lab, lab.primary(), "patroni").repair_after(45)


def crash_two_of_three(lab):
    faults.lose_power(lab, lab.primary(), lab.replicas()[0]).repair_after(45)


@situation()
def majority_crashes(testbed):
    crash_two_of_three(testbed.lab)


@situation(since="4.0")
def majority_crashes_in_quorum_mode(testbed):
    """There is no failover in this case."""
    testbed.patch(synchronous_mode="quorum")
    time.sleep(8)
    crash_two_of_three(testbed.lab)
    testbed.lab.wait_healthy()
    testbed.patch(synchronous_mode=None)


@situation(since="2.1")  # In 0.90 replicas use the credentials in the leader's member key.
def replica_cannot_stream(testbed):
    """Its replication user does not exist."""
    lab = testbed.lab
    replica = lab.replicas()[0]
    lab.write_config(replica, {"postgresql": {"authentication": {"replication": {"username": "nosuch"}}}})
    lab.signal(replica, "patroni", "HUP")
    streams = "SELECT count(*) FROM pg_stat_wal_receiver WHERE status = 'streaming'"
    wait_until("the replica is not streaming", lambda: lab.answer(replica, streams) == "0", 60, 0.5)
    lab.sql(lab.primary(), WRITE_4_MB)
    time.sleep(30)
    lab.write_config(replica)
    lab.signal(replica, "patroni", "HUP")


@situation()
def replicas_restart_and_reinitialize(testbed):
    """One replica restarts, the other one is reinitialized."""
    first, second = testbed.lab.replicas()
    for member, path in ((first, "/restart"), (second, "/reinitialize")):
        with contextlib.suppress(TimeoutError):  # The response comes after the restart.
            testbed.lab.request(member, "POST", path, {})
    time.sleep(20)


@situation(since="2.1", standby_cluster=True)
def upstream_crashes(testbed):
    """Not a power failure, after which PostgreSQL would report the WAL receiver as streaming until `wal_receiver_timeout`."""
    upstream = testbed.upstream
    primary = upstream.primary()
    upstream.kill(primary)
    time.sleep(40)
    upstream.start(primary)


@situation(since="2.1", standby_cluster=True)
def upstream_fails_over_with_lag(testbed):
    """The upstream cluster continues on a new timeline, from an earlier position than that of the standby cluster."""
    upstream = testbed.upstream
    [candidate] = set(upstream.members) - {SOURCE}
    upstream.switch_over_to(SOURCE)  # After an earlier failover, the standby cluster would be streaming from the candidate.
    upstream.wait_healthy()
    testbed.wait_healthy()
    with upstream.receiver_stopped(candidate):
        upstream.sql(SOURCE, WRITE_4_MB)
        time.sleep(2)
        upstream.kill(SOURCE)
    wait_until("the failover of the upstream cluster", lambda: upstream.is_primary(candidate), 60, 0.5)
    upstream.start(SOURCE)
    time.sleep(40)
    upstream.switch_over_to(SOURCE)  # The standby cluster uses the address of the old primary, and pg_rewind needs a primary.
