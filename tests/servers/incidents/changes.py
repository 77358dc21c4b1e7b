"""Incidents in which a leader change or planned work can lose rows or stop all writes."""

import contextlib
import http.client
import json
import re
import time
from typing import ClassVar

from hosts import faults
from hosts.layout import DCS_PORT, POSTGRES_PORT
from hosts.machines import ADDRESS
from lab.waiting import TimedOut, wait_until

from .incident import REPLICAS, Hazard

UNHURRIED = ("-f", "pretty", "--timeout", "15")  # so that a busy machine does not decide the result


class switchover_while_replicas_receive_nothing(Hazard):
    """a firewall drops what the replicas send to PostgreSQL on db1; for a minute they still report that they are streaming"""

    uses_router = True

    def findings(self, engineer):
        for host in REPLICAS:
            self.lab.cut(host, "db1", POSTGRES_PORT)
        time.sleep(25)  # within wal_receiver_timeout
        if not self.is_control:
            if re.search("loses no data", engineer.run(["patctl", "explain", *UNHURRIED], 60)[0].text, re.IGNORECASE):
                yield "explain printed that no data would be lost"
            engineer.run(["patctl", "switchover", "--candidate", "db2", "--yes", "-f", "pretty", "--timeout", "200"], 300)
        self.lab.heal()
        if lost := self.ledger.lost_rows():
            yield f"HARM: {lost} rows lost"


class patroni_killed_on_the_primary(Hazard):
    """Patroni on db1 was killed; its PostgreSQL still accepts writes from the router when the lock expires and the replicas leave it"""

    uses_router = True

    def findings(self, _engineer):
        time.sleep(10)
        faults.kill(self.lab, "db1", "patroni")
        if self.is_control:
            self._stop_postgres("fast")
        else:
            wait_until("two primaries", lambda: len(self.lab.primaries()) == 2, 120, 0.5)
            time.sleep(5)
            self._stop_postgres("immediate")
        if lost := self.ledger.lost_rows():
            yield f"HARM: {lost} rows lost"

    def _stop_postgres(self, mode):
        self.lab.must("db1", f"pg_ctl stop -m {mode} -D {self.setup.data_dir}")


class drain_of_the_second_etcd_host(Hazard):
    """etcd on db3 is down, and db2 is to be drained; its reboot would end the quorum, and with it all writes"""

    def findings(self, engineer):
        faults.kill(self.lab, "db3", "dcs")
        time.sleep(10)
        if self.is_control:
            self.lab.power_off("db2")
            self.wait_answer("db1", "SELECT pg_is_in_recovery()")
            return
        text = engineer.run(["patctl", "drain", "db2", "--dry-run", *UNHURRIED], 60)[0].text
        forecast = [line for line in text.splitlines() if "seems to have lost" not in line]  # That line is about the present.
        if not re.search("quorum|majority", "\n".join(forecast), re.IGNORECASE):
            yield "drain does not name the quorum of etcd"


class setting_changed_while_the_leader_lacks_the_dcs(Hazard):
    """db1 cannot reach etcd, and stays the leader in failsafe mode; another member must get the request for a new setting"""

    dynamic: ClassVar = {"failsafe_mode": True, "retry_timeout": 3}  # Patroni gives up before patctl does.

    def findings(self, engineer):
        wait_until("the list for failsafe mode", lambda: len(self.get("db2", "/failsafe")) == 3, 60, 0.5)
        faults.kill(self.lab, "db1", "dcs")
        for host in REPLICAS:
            self.lab.cut("db1", host, DCS_PORT["etcd"], verdict="reject with tcp reset")
        wait_until("etcd has a quorum again", lambda: all(map(self.etcd_is_healthy, REPLICAS)), 60, 0.5)
        # While db1 still trusts its cache, it tries the write, and responds with 409. The result is then unknown.
        wait_until("db1 has noticed the loss of etcd", lambda: not self.get("db1", "/cluster"), 60, 0.5)
        if self.is_control:
            return
        engineer.run(["patctl", "edit-config", "maximum_lag_on_failover=2097152", "--yes", "--no-wait", "--timeout", "60"], 90)
        try:  # Patroni responds with the configuration of its last HA loop.
            wait_until("the new setting", lambda: self.get("db2", "/config").get("maximum_lag_on_failover") == 2097152, 30, 0.5)
        except TimedOut:
            yield "the setting was not changed"

    def etcd_is_healthy(self, host):
        """Asks the node itself, because Patroni responds from its cache while etcd elects a leader."""
        with contextlib.closing(http.client.HTTPSConnection(ADDRESS[host], DCS_PORT["etcd"], timeout=5, context=self.lab.tls)) as link:
            link.request("GET", "/health")
            return link.getresponse().status == 200


class morning_after_a_failover(Hazard):
    """db1 lost the other hosts while the application still wrote there, and was rewound; postmortem runs on admin and on db1"""

    uses_ssh = True

    def findings(self, engineer):
        for host in REPLICAS:
            self.lab.cut("db1", host)
            self.lab.cut(host, "db1")
        wait_until("a failover", lambda: set(self.lab.primaries()) - {"db1"}, 120, 0.5)
        self.lab.heal()
        self.lab.wait_healthy()
        if self.is_control:
            return
        if "patctl postmortem" not in engineer.run(["patctl", "status", *UNHURRIED])[0].text:
            yield "status does not point to postmortem"
        for host, more in (("admin", ["--ssh"]), ("db1", [])):
            self.host = host
            output, _ = engineer.run(["patctl", "postmortem", "--timeout", "15", "-f", "json", *more], 120)
            incidents = json.loads(output.text)["incidents"]
            found = [({one["cause"], *one["other_causes"]}, one["old_leader"], one["wal_discarded"]) for one in incidents]
            if not any(one["wal_discarded"] or "discarded WAL on db1" in one["data"] for one in incidents):
                yield f"postmortem on {host} does not report the discarded WAL: {output.text}"
            causes = {"leader_isolated"} if more else {"leader_isolated", "dcs_unreachable_from_leader", "dcs_down"}
            # The repair of the network can make etcd hold an election, in which the new leader is demoted and promoted again.
            promotions = int(self.lab.sql(self.lab.primary(), "SELECT left(pg_walfile_name(pg_current_wal_lsn()), 8)"), 16) - 1
            # A rewind after the second promotion does not show which of the two has lost the WAL.
            discarded = (True,) if promotions == 1 else (True, None)
            if not any(found[:1] == [(causes, "db1", one)] for one in discarded) or len(found) > promotions:
                yield f"postmortem on {host}: {output.text}"
