"""The faults and the witnesses judge what `patctl postmortem` reads in the logs."""

from hosts.observer import BLOCKED, WRITABLE, moments

from .faults import MEMBERS, Cut, FullVolume, PowerLoss, PromotionByHand, ServiceFault
from .invariants import accuracy, is_hang_of_postgres
from .limits import LAST_HEARTBEAT, LOOP_WAIT

WITHOUT_DCS = {"dcs_down", "dcs_unreachable_from_leader"}
OF_SERVICE = {
    ("Patroni", "killed"): {"patroni_killed"}, ("Patroni", "frozen"): {"patroni_stalled"}, ("Patroni", "restarted"): {"patroni_stopped"},
    ("PostgreSQL", "killed"): {"postgres_crashed"}, ("PostgreSQL", "restarted"): {"postgres_crashed"},
    ("PostgreSQL", "frozen"): {"patroni_stalled"}}  # Patroni waits for it
OF_COMMAND = {"switchover": {"switchover"}, "failover": {"manual_failover"}, "restart": {"switchover", "postgres_restarted"},
              "demote-cluster": {"cluster_demoted"}, "promote-cluster": {"cluster_promoted"},
              "drain": {"switchover", "patroni_stopped"}}  # The operator then shuts the host down.


def causes_of(fault):
    """Returns what a fault does to the leader. With a second fault or a switchover, each member can be the leader by then."""
    if isinstance(fault, ServiceFault):
        everywhere = fault.group not in MEMBERS and fault.how != "restarted"
        return OF_SERVICE.get((fault.service, fault.how), {"dcs_down"} if everywhere else WITHOUT_DCS)
    if isinstance(fault, PowerLoss):
        return {"host_lost"} | ({"dcs_down"} if fault.group not in MEMBERS else set())
    if isinstance(fault, Cut):
        return {"dcs_unreachable_from_leader"} | (set() if fault.what == "DCS" else {"leader_isolated", "dcs_down"})
    if isinstance(fault, PromotionByHand):
        return {"promoted_without_patroni"}
    return {"postgres_crashed"} if isinstance(fault, FullVolume) else set()


def kills_both_services(played):
    killed = [(at, fault) for at, fault in played.faults if isinstance(fault, ServiceFault) and fault.how == "killed"]
    return any((one.service, other.service) == ("Patroni", "PostgreSQL") and one.group == other.group and abs(at - other_at) < LOOP_WAIT
               for at, one in killed for other_at, other in killed)


def true_causes(record, played):
    causes = set().union(*(causes_of(fault) for _, fault in played.faults))
    for _, change in record.changes.between(played.begin, played.end):
        causes |= OF_COMMAND.get(change.words.split()[0], set())
    if kills_both_services(played):
        causes |= {"host_lost"}
    if len(played.faults) > 1 or record.reboots.between(played.begin, played.end):
        causes |= {"dcs_down"}  # Two nodes of the DCS can be gone.
    if any(not record.dcs.serving(at) for at in moments(played.begin, played.healed)):
        causes |= WITHOUT_DCS  # An election after the loss of one node can outlast the retries of all members, or only those of the leader.
    return causes | {"no_failover_lag"} if causes else causes


def had_outage(record, played):
    """True if the primary of the round's beginning has stopped, or was replaced. Commits that only wait leave no trace in a log."""
    old = record.postgres.writable(played.begin)
    states = [{host: record.postgres.state(host, at) for host in record.shape.hosts} for at in moments(played.begin, played.healed)]
    is_replaced = any(state[host] == WRITABLE for state in states for host in record.shape.hosts if host not in old)
    is_frozen = any(is_hang_of_postgres(fault) for _, fault in played.faults)
    return is_replaced or (not is_frozen and sum(state[host] not in (WRITABLE, BLOCKED) for state in states for host in old) > 8)


def incidents_in(record, played):
    return [one for one in record.incidents if played.begin - LAST_HEARTBEAT <= one.began < played.end - LAST_HEARTBEAT]


@accuracy("a wrong cause in postmortem")
def postmortem_names_no_wrong_cause(record):
    for played in record.rounds[1:]:
        truth = true_causes(record, played)
        for incident in incidents_in(record, played):
            if incident.cause != "unknown" and not truth & {incident.cause, *incident.other_causes}:
                yield played.begin, f"postmortem names {incident.cause}, but the causes are {sorted(truth)}"


@accuracy("a single fault whose outage postmortem has not explained")
def postmortem_finds_the_cause(record):
    for played in record.rounds[1:]:
        truth = true_causes(record, played)
        if len(played.faults) == 1 and had_outage(record, played) and not truth & {one.cause for one in incidents_in(record, played)}:
            yield played.begin, f"postmortem names none of {sorted(truth)}"
