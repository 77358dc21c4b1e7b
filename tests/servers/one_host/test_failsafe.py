"""Checks, `status` and `wait` with member URLs run again and again while the DCS is down. Failsafe mode must keep the primary."""

import concurrent.futures
import json
import os
import signal
import time

from lab import cluster, http_client
from lab.etcd import Etcd
from lab.testcase import LabTestCase
from lab.waiting import wait_until

CHECKS = ("cluster_has_leader", "cluster_has_replica", "cluster_node_count", "cluster_is_in_maintenance", "cluster_has_scheduled_action")
CONFIG = {"failsafe_mode": True, "ttl": 30, "loop_wait": 10, "retry_timeout": 10}  # Patroni's default timing
FAILSAFE_TIMEOUT = 2  # seconds in which a replica must respond to the primary
OUTAGE = 45  # seconds, for two rounds of POST /failsafe


def responds_in_time(member):
    try:
        return bool(http_client.request("GET", member.api_url + "/liveness", timeout=FAILSAFE_TIMEOUT))
    except OSError:
        return False


class FailsafeTestCase(LabTestCase):

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace))
        cls.cluster = cls.started_cluster(cluster.modern_cluster(cls.workspace, cls.etcd))
        cls.primary, cls.replicas = cls.cluster.primary(), cls.cluster.replicas()
        cls.urls = ",".join(member.api_url for member in (*cls.replicas, cls.primary))
        cls.primary.request("PATCH", "/config", json.dumps(CONFIG))
        wait_until("every member has the failsafe key", lambda: all(len(member.get("/failsafe")[1] or ()) == 3 for member in cls.cluster.members), every=1)

    def setUp(self):
        self.slow()
        self.assert_exit(self.patctl("check", "-e", self.urls, "--timeout=20", "cluster_has_leader"), 0)

    def commands_in(self, second):
        commands = [("status", "--check", "--api", self.urls, "demo")]
        if second % 10 == 0:
            commands += [("check", "-e", self.urls, name) for name in CHECKS]
        if second == 0:
            commands += 6 * [("wait", "--api", self.urls, "demo", "--for=ok", "--min-members=4", f"--timeout={OUTAGE - 10}")]
        return commands

    def assert_primary_stays(self):
        late, runs = [], []
        with concurrent.futures.ThreadPoolExecutor(40) as background:
            for second in range(OUTAGE):
                runs += [background.submit(self.patctl, *command, limit=120) for command in self.commands_in(second)]
                late += [(second, member.name) for member in self.replicas if not responds_in_time(member)]
                time.sleep(1)
        log = (self.workspace.path / f"{self.primary.name}.log").read_text()
        self.assertEqual([line for line in log.splitlines() if "demot" in line.lower()], [], "HARM: the primary was demoted")
        self.assertEqual(late, [], "these replicas would have missed POST /failsafe")
        # The first requests keep the threads of the primary, which it does not need for failsafe mode.
        ended = time.monotonic()
        wait_until("the primary reports failsafe mode", lambda: self.primary.status().get("failsafe_mode_is_active"), limit=180)
        print(f"        the primary responded {time.monotonic() - ended:.0f} s after the last command")
        self.assertEqual(self.primary.sql("SELECT pg_is_in_recovery()"), "f")
        self.assertNotIn(2, [run.result().exit for run in runs if "cluster_" not in run.result().command], "a command has a wrong option")
        check = self.patctl("check", "-e", self.urls, "cluster_has_leader")
        self.assertEqual((check.exit, check.out), (3, "CLUSTERHASLEADER UNKNOWN - Connection failed for all provided endpoints\n"))
        self.assertEqual(self.patctl("status", "--api", self.urls, "demo", "-f", "json").cluster()["primary"], self.primary.name)


class StoppedDcs(FailsafeTestCase):

    def test_the_primary_stays(self):
        self.etcd.kill()
        self.assert_primary_stays()


class HungDcs(FailsafeTestCase):

    def test_the_primary_stays(self):
        with self.etcd.frozen():
            self.assert_primary_stays()


class CrowdWithoutCache(FailsafeTestCase):
    """Five runs a second keep the threads of the primary. With a hung etcd, each replica still reports one more contact."""

    def commands_in(self, second):
        return 5 * [("status", "--api", self.urls, "demo")]

    def test_the_primary_stays(self):
        self.patctl.variables = {"XDG_CACHE_HOME": os.devnull}
        with self.etcd.frozen():
            self.assert_primary_stays()


class HungLeader(FailsafeTestCase):

    def test_a_replica_lists_the_members_after_two_loops(self):
        def status():
            result = self.patctl("status", "--api", self.urls, "demo", "-f", "json")
            print(f"        status: {[problem['kind'] for problem in result.problems()]}")
            return result.cluster()

        self.primary.signal(signal.SIGSTOP)
        wait_until("a status shows the lock of the hung leader", lambda: status()["lock_holder"] == self.primary.name, limit=25, every=1)
