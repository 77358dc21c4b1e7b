"""The invariant "true postmortem". The faults and the witnesses judge what `patctl postmortem` reads in the logs."""

import datetime
import json
import subprocess

from faults import GROUPS, Cut, FullVolume, PowerLoss, ServiceFault
from hosts.machines import DB_HOSTS
from hosts.observer import BLOCKED, WRITABLE, moments
from invariants import invariant

WITHOUT_DCS = {"dcs_down", "dcs_unreachable_from_leader"}
OF_SERVICE = {
    ("Patroni", "killed"): {"patroni_killed"}, ("Patroni", "frozen"): {"patroni_stalled"}, ("Patroni", "restarted"): {"patroni_stopped"},
    ("PostgreSQL", "killed"): {"postgres_crashed"}, ("PostgreSQL", "restarted"): {"postgres_crashed"},
    ("PostgreSQL", "frozen"): {"patroni_stalled"}}  # Patroni waits for it
OF_COMMAND = {"switchover": {"switchover"}, "failover": {"manual_failover"}, "restart": {"switchover", "postgres_restarted"},
              "drain": {"switchover", "patroni_stopped"}}  # The operator then shuts the host down.


def causes_of(fault):
    """Returns what a fault does to the leader. With a second fault or a switchover, each member can be the leader by then."""
    if isinstance(fault, ServiceFault):
        everywhere = len(GROUPS[fault.group]) > 1 and fault.how != "restarted"
        return OF_SERVICE.get((fault.service, fault.how), {"dcs_down"} if everywhere else WITHOUT_DCS)
    if isinstance(fault, PowerLoss):
        return {"host_lost"} | ({"dcs_down"} if len(GROUPS[fault.group]) > 1 else set())
    if isinstance(fault, Cut):
        return {"dcs_unreachable_from_leader"} | (set() if fault.what == "DCS" else {"leader_isolated", "dcs_down"})
    return {"postgres_crashed"} if isinstance(fault, FullVolume) else set()


def true_causes(world, played):
    causes = set().union(*(causes_of(fault) for _, fault in played.faults))
    for _, change in world.operator.changes.between(played.begin, played.end):
        causes |= OF_COMMAND.get(change.words.split()[0], set())
    if len(played.faults) > 1 or world.operator.reboots.between(played.begin, played.end):
        causes |= {"dcs_down"}  # Two nodes of the DCS can be gone.
    if any(not world.dcs.serving(at) for at in moments(played.begin, played.healed)):
        causes |= {"dcs_down"}  # An election after the loss of one node can take longer than retry_timeout.
    return causes | {"no_failover_lag"} if causes else causes


def had_outage(world, played):
    """True if the primary of the round's beginning has stopped, or was replaced. Commits that only wait leave no trace in a log."""
    old = world.postgres.writable(played.begin)
    states = [{host: world.postgres.state(host, at) for host in DB_HOSTS} for at in moments(played.begin, played.healed)]
    is_replaced = any(state[host] == WRITABLE for state in states for host in DB_HOSTS if host not in old)
    is_frozen = any(getattr(fault, "how", "") == "frozen" and fault.service == "PostgreSQL" for _, fault in played.faults)
    return is_replaced or (not is_frozen and sum(state[host] not in (WRITABLE, BLOCKED) for state in states for host in old) > 8)


def incidents_of(lab):
    logs = [f"--logs={lab.path(host, f'/var/log/{program}')}" for host in DB_HOSTS for program in ("patroni", "postgresql")]
    done = subprocess.run([lab.folder / "bin/patctl", "postmortem", *logs, "-f", "json"], capture_output=True, text=True, timeout=60, check=False)
    if done.returncode:
        raise RuntimeError(f"patctl postmortem: {done.stderr}{done.stdout[-500:]}")
    return [(datetime.datetime.fromisoformat(one["began"]).timestamp(), one) for one in json.loads(done.stdout)["incidents"]]


@invariant("true postmortem")
def postmortem_names_the_cause(world):
    incidents, missed, outages = incidents_of(world.lab), [], 0
    for played in world.rounds[1:]:
        truth = true_causes(world, played)
        found = [one for began, one in incidents if played.begin - 6 <= began < played.end - 6]  # It can begin at the last heartbeat.
        for one in found:
            if one["cause"] != "unknown" and not truth & {one["cause"], *one["other_causes"]}:
                yield played.begin, f"postmortem names {one['cause']}, but the causes are {sorted(truth)}"
        if len(played.faults) == 1 and had_outage(world, played):
            outages += 1
            missed += [played.begin] * all(one["cause"] not in truth for one in found)
    world.timeline.add(f"postmortem: {len(incidents)} incidents; right for {outages - len(missed)} of {outages} outages with a single fault")
    if len(missed) > max(1, outages // 10):  # A run has few outages, so one miss says little.
        yield missed[0], f"postmortem has missed the cause of {len(missed)} of {outages} outages with a single fault"
