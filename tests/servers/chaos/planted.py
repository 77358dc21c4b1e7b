"""For each check, changes of the recorded run that violate it. They use the calm time at the end of the run, or add to it."""


from hosts.machines import DB_HOSTS
from hosts.observer import History, moments

from . import availability, claims, hindsight, invariants, limits, outages, paging
from .documents import Incident, Operation, Status
from .faults import Pause, ServiceFault
from .planting import insert, is_allowed_by, overwrite, remove, violates
from .record import Change, Page, Usage
from .witnesses import NOBODY, Request

PAGE = Page("PatroniCluster", "no_leader", "", "1", "1")


@violates(invariants.observers_have_not_failed)
def a_thread_misses_a_field(calm):
    calm.record.errors.append((calm.at, "KeyError: 'accepts_writes'"))


@violates(invariants.requests_and_logins_were_counted)
def patroni_logs_requests_in_another_format(calm):
    calm.record.requests = {host: [] for host in DB_HOSTS}


@violates(invariants.requests_and_logins_were_counted)
def etcd_renames_its_metric(calm):
    calm.record.dcs_kind = "etcd"
    calm.record.dcs._logins.clear()


# ---- no harm


@violates(invariants.requests_within_budget)
def an_idle_client_sends_two_requests_a_second(calm):
    address = calm.record.clients["python"].address
    calm.record.requests["db1"] += [Request(at, at, address, "/patroni") for at in moments(calm.at, calm.at + 20)[::2]]


def send_second_burst_after_a_restart(calm, source):
    writer = calm.record.clients["python"] = calm.record.clients["python"]._replace(source=source)
    overwrite(calm.record.postgres._states[calm.primary], calm.at, calm.at + 3, None)
    calm.record.requests["db1"] += [Request(calm.at, calm.at, writer.address, "/patroni")] * 29


@is_allowed_by(invariants.requests_within_budget)
def a_client_with_member_urls_sends_a_burst_after_a_restart_of_the_primary(calm):
    send_second_burst_after_a_restart(calm, "urls")


@violates(invariants.requests_within_budget)
def a_client_with_a_dcs_sends_a_burst_after_a_restart_of_the_primary(calm):
    send_second_burst_after_a_restart(calm, "dcs")


@violates(invariants.requests_within_budget)
def the_console_sends_a_burst_without_a_change_of_the_lock(calm):
    calm.record.requests["db1"] += [Request(at, at, calm.record.console.address, "/patroni") for at in moments(calm.at, calm.at + 8)[:28]] * 6


@is_allowed_by(invariants.requests_within_budget)
def the_console_sends_a_burst_after_a_request_for_a_switchover(calm):
    the_console_sends_a_burst_without_a_change_of_the_lock(calm)
    calm.add_change()


@violates(invariants.requests_within_budget)
def the_console_sends_a_burst_after_a_refused_switchover(calm):
    the_console_sends_a_burst_without_a_change_of_the_lock(calm)
    insert(calm.record.changes, calm.at + 5, Change(calm.at - 1, calm.at + 5, "switchover", None, 1, []))


@violates(invariants.requests_within_budget)
def the_console_sends_a_burst_after_a_request_that_patroni_has_rejected(calm):
    the_console_sends_a_burst_without_a_change_of_the_lock(calm)
    calm.add_change(refusals=["no_good_candidates"], code=1)


@violates(invariants.logins_within_budget)
def each_program_logs_in_twice(calm):
    insert(calm.record.dcs._logins["db1"], calm.at, 2 * (len(calm.record.clients) + len(DB_HOSTS)))


@violates(invariants.liveness_does_not_wait)
def three_requests_block_the_liveness_probe(calm):
    calm.record.requests["db1"] += [Request(calm.at - 1, calm.at + 8, calm.record.console.address, "/cluster")] * 3
    insert(calm.record.liveness_waits["db1"], calm.at, True)


def query_a_hung_member(calm, seconds_after_hang, hung="the primary"):
    calm.add_fault(ServiceFault("PostgreSQL", "frozen", hung))
    begin = calm.at - 1 + seconds_after_hang
    calm.record.requests[calm.primary] += [Request(begin, begin + 8, calm.record.console.address, "/patroni")] * 3
    insert(calm.record.liveness_waits[calm.primary], begin + 1, True)


@is_allowed_by(invariants.liveness_does_not_wait)
def requests_are_on_their_way_when_postgres_hangs(calm):
    query_a_hung_member(calm, seconds_after_hang=0.5)


@violates(invariants.liveness_does_not_wait)
def requests_are_sent_although_postgres_is_hung(calm):
    query_a_hung_member(calm, seconds_after_hang=1.5)


@violates(invariants.liveness_does_not_wait)
def requests_block_a_member_when_another_one_hangs(calm):
    query_a_hung_member(calm, seconds_after_hang=0.5, hung="replica 1")


def freeze_patroni(calm, seconds_after_requests):
    calm.add_fault(ServiceFault("Patroni", "frozen", "the primary"))
    begin = calm.at - 1 - seconds_after_requests
    calm.record.requests[calm.primary] += [Request(begin, begin + 10, calm.record.console.address, "/patroni")] * 3
    insert(calm.record.liveness_waits[calm.primary], begin + 0.5, True)


@is_allowed_by(invariants.liveness_does_not_wait)
def patroni_is_frozen_during_three_requests(calm):
    freeze_patroni(calm, seconds_after_requests=1)


@violates(invariants.liveness_does_not_wait)
def patroni_is_frozen_long_after_three_requests_have_blocked_it(calm):
    freeze_patroni(calm, seconds_after_requests=3)


def read_cluster_after_a_failure(calm, seconds_without_dcs):
    writer = calm.record.clients["python"] = calm.record.clients["python"]._replace(source="urls")
    calm.stop_writes(20, seconds_later=-5)
    for reads in calm.record.dcs._reads.values():
        remove(reads, calm.at - seconds_without_dcs, calm.at + 10)
    calm.record.requests[calm.replica] += [Request(calm.at, calm.at + 8, writer.address, "/cluster")] * 3
    insert(calm.record.liveness_waits[calm.replica], calm.at, True)


@is_allowed_by(invariants.liveness_does_not_wait)
def clients_block_a_replica_when_the_primary_and_the_dcs_fail_together(calm):
    read_cluster_after_a_failure(calm, seconds_without_dcs=2)


@violates(invariants.liveness_does_not_wait)
def clients_block_a_replica_long_after_it_was_cut_off_from_the_dcs(calm):
    read_cluster_after_a_failure(calm, seconds_without_dcs=-10)


@violates(invariants.liveness_does_not_wait)
def clients_block_a_replica_that_reports_the_loss_of_its_dcs(calm):
    read_cluster_after_a_failure(calm, seconds_without_dcs=10)


# ---- no silent loss


@violates(invariants.synchronous_commits_are_kept)
def a_row_is_lost_in_synchronous_mode(calm):
    calm.record.mode = "synchronous"
    calm.lose_row()


@violates(invariants.synchronous_commits_are_kept, invariants.commands_report_their_loss)
def a_switchover_calls_its_loss_unknown(calm):
    a_row_is_lost_in_synchronous_mode(calm)
    calm.promote_replica()
    calm.add_change(data_lost=None)


@is_allowed_by(invariants.commands_report_their_loss)
def a_switchover_reports_its_loss(calm):
    calm.lose_row()
    calm.promote_replica()
    calm.add_change(data_lost=True)


@violates(invariants.commands_report_their_loss)
def a_promoted_site_lacks_a_row(calm):
    calm.lose_row()
    calm.promote_replica()
    insert(calm.record.changes, calm.at + 5, Change(calm.at - 1, calm.at + 5, "promote-cluster west", None, 0, [Operation(False, None, [], 0)]))


def lose_row_after_expiry(calm, seconds, source="dcs", dcs=None):
    """With `dcs`, one of its nodes is frozen."""
    calm.record.has_failsafe = False
    calm.set_lock(NOBODY)
    calm.lose_row(seconds, source)
    if dcs:
        calm.record.dcs_kind = dcs
        calm.add_fault(ServiceFault("DCS", "frozen", "replica 1"))


@violates(invariants.writes_stop_with_the_lock)
def a_row_comes_2_s_after_the_expiry(calm):
    lose_row_after_expiry(calm, 2)


@violates(invariants.writes_stop_with_the_lock)
def a_row_with_member_urls_comes_2_s_after_the_expiry(calm):
    lose_row_after_expiry(calm, 2, "urls")


@violates(invariants.writes_stop_with_the_lock)
def a_row_with_member_urls_comes_2_s_after_the_expiry_during_a_hang_of_postgres(calm):
    lose_row_after_expiry(calm, 2, "urls")
    calm.add_fault(ServiceFault("PostgreSQL", "frozen", "the primary"))


@violates(invariants.writes_stop_with_the_lock)
def a_row_comes_9_s_after_the_expiry_without_a_node_of_etcd(calm):
    lose_row_after_expiry(calm, 9, dcs="etcd")


@is_allowed_by(invariants.writes_stop_with_the_lock)
def a_row_comes_9_s_after_the_expiry_without_a_node_of_zookeeper(calm):
    lose_row_after_expiry(calm, 9, dcs="zookeeper")


# ---- true status, true forecasts


@violates(claims.claims_of_writes_agree_with_patroni, claims.claims_of_writes_are_true)
def status_claims_that_a_replica_accepts_writes(calm):
    calm.add_status(Status(0, "ok", [], writable=calm.replica))


def claim_writes_after_the_loss_of_a_standby(calm, seconds_after_loss):
    calm.stop_writes(60, seconds_later=-30)
    calm.lose_synchronous_standby(-seconds_after_loss)
    calm.add_status(Status(0, "degraded", ["not_synchronous"], writable=calm.primary))


@is_allowed_by(claims.claims_of_writes_agree_with_patroni)
@violates(claims.claims_of_writes_are_true)
def status_claims_writes_soon_after_the_loss_of_a_standby(calm):
    claim_writes_after_the_loss_of_a_standby(calm, limits.TTL - 2)


@violates(claims.claims_of_writes_agree_with_patroni)
def status_claims_writes_long_after_the_loss_of_a_standby(calm):
    claim_writes_after_the_loss_of_a_standby(calm, limits.TTL + 2)


@violates(claims.second_primaries_are_reported)
def status_misses_a_second_primary(calm):
    calm.promote_replica()
    calm.add_status(Status(0, "ok", [], writable=calm.primary), 10)


@violates(claims.no_alarm_while_all_is_well)
def status_is_degraded_without_a_cause(calm):
    calm.add_status(Status(0, "degraded", ["lagging"]))


@violates(claims.no_alarm_while_all_is_well)
def the_console_has_an_alert_without_a_cause(calm):
    insert(calm.record.alerts, calm.at, [("warning", "gone")])


@violates(claims.outages_cause_alerts, paging.outages_page)
def a_long_outage_has_no_alert(calm):
    calm.stop_writes(limits.ALERT + 12)


@violates(claims.promotions_happen)
def an_announced_promotion_does_not_happen(calm):
    calm.add_status(Status(0, "no_leader", ["no_leader"], promotion_within=0), limits.PROMOTION + 2)


# ---- useful advice


@violates(invariants.advice_is_accepted)
def patroni_refuses_the_advice_of_status(calm):
    calm.add_change("status", refusals=["no_candidate"], code=1)


def refuse_advice_after_a_repair(calm, reason, seconds_after_repair):
    calm.add_fault(ServiceFault("Patroni", "frozen", "replica 1"))
    calm.record.rounds[-1] = calm.record.rounds[-1]._replace(repaired=calm.at - 1 - seconds_after_repair)
    calm.add_change("status", refusals=[reason], code=1)


@is_allowed_by(invariants.advice_is_accepted)
def patroni_is_busy_just_after_a_repair(calm):
    refuse_advice_after_a_repair(calm, "busy", limits.LOOP_WAIT - 1)


@violates(invariants.advice_is_accepted)
def patroni_is_busy_long_after_a_repair(calm):
    refuse_advice_after_a_repair(calm, "busy", limits.LOOP_WAIT + 1)


@violates(invariants.advice_is_accepted)
def patroni_has_no_candidate_just_after_a_repair(calm):
    refuse_advice_after_a_repair(calm, "no_candidate", limits.LOOP_WAIT - 1)


@violates(invariants.advice_is_harmless)
def the_advice_of_status_stops_writes(calm):
    calm.add_change("status")
    calm.stop_writes(limits.ADVISED_OUTAGE + 2)


@violates(invariants.console_advice_is_accepted)
def patroni_refuses_the_advice_of_the_console(calm):
    calm.add_change("console", refusals=["no_candidate"], code=1)


@violates(invariants.advice_hides_no_member)
def status_advises_to_forget_a_member(calm):
    insert(calm.record.advice, calm.at, ("status", "status --forget db2"))


@violates(invariants.console_advice_hides_no_member)
def the_console_advises_to_forget_a_member(calm):
    insert(calm.record.advice, calm.at, ("console", "status --forget db2"))


@violates(invariants.drained_hosts_can_be_shut_down)
def writes_stop_without_a_drained_host(calm):
    insert(calm.record.reboots, calm.at, (calm.replica, calm.at - 5))
    calm.stop_writes(limits.ADVISED_OUTAGE + 2)


# ---- pages


@violates(paging.critical_alerts_page)
def a_critical_alert_has_no_page(calm):
    overwrite(calm.record.alerts, calm.at, calm.at + 20, [("critical", "no_leader")])


@violates(paging.pages_have_a_cause)
def a_page_has_no_cause(calm):
    insert(calm.record.pages, calm.at, PAGE)


@violates(paging.one_cause_pages_once)
def one_outage_pages_twice(calm):
    calm.stop_writes(30)
    insert(calm.record.pages, calm.at + 20, PAGE)
    insert(calm.record.pages, calm.at + 25, PAGE._replace(problem="leader_unseen"))


# ---- outages


@violates(outages.outages_are_recorded)
def an_outage_has_no_entry(calm):
    calm.stop_writes(10)


@is_allowed_by(outages.outages_are_recorded)
@is_allowed_by(outages.outages_are_within_their_limits)
def an_outage_lies_between_its_limits(calm):
    calm.stop_writes(10)
    calm.add_outage_entry(0, 30)


@violates(outages.outages_are_within_their_limits)
def the_lower_limit_is_too_high(calm):
    calm.stop_writes(10)
    calm.add_outage_entry(12, 30)


@violates(outages.outages_are_within_their_limits)
def the_upper_limit_is_too_low(calm):
    calm.stop_writes(10)
    calm.add_outage_entry(0, 8)


# ---- postmortem, recovery


@violates(hindsight.postmortem_finds_the_cause)
def postmortem_misses_a_failover(calm):
    calm.add_fault(ServiceFault("Patroni", "killed", "the primary"))
    calm.record.rounds[-1] = calm.record.rounds[-1]._replace(healed=calm.end)
    calm.promote_replica()


@violates(hindsight.postmortem_names_no_wrong_cause)
def postmortem_names_a_wrong_cause(calm):
    calm.add_fault(ServiceFault("Patroni", "killed", "the primary"))
    calm.record.incidents.append(Incident(calm.at, "host_lost", []))


def kill_postgres_too(calm, seconds_later):
    postmortem_names_a_wrong_cause(calm)
    calm.record.rounds[-1].faults.append((calm.at - 1 + seconds_later, ServiceFault("PostgreSQL", "killed", "the primary")))


@is_allowed_by(hindsight.postmortem_names_no_wrong_cause)
def postmortem_takes_two_killed_services_for_their_container(calm):
    kill_postgres_too(calm, 0)


@violates(hindsight.postmortem_names_no_wrong_cause)
def postmortem_names_the_container_although_postgres_ran_on(calm):
    kill_postgres_too(calm, 10)


@violates(invariants.clients_recover)
def a_writer_does_not_recover(calm):
    calm.record.clients["go"] = calm.record.clients["go"]._replace(rows=History())


@violates(invariants.processes_stay_sound)
def a_client_crashes(calm):
    insert(calm.record.clients["go"].crashes, calm.at, "go ended with 2")


@violates(invariants.processes_stay_sound)
def a_client_is_hung(calm):
    calm.record.rounds[-1] = calm.record.rounds[-1]._replace(silent=["console"])


@violates(invariants.processes_stay_sound)
def a_client_leaks_descriptors(calm):
    first = calm.record.rounds[0].usage["router"]
    calm.record.rounds[-1].usage["router"] = Usage(first.megabytes, first.descriptors + limits.GROWTH_DESCRIPTORS + 1)


# ---- no needless refusal

IS_SERVED = availability.clients_are_served_like_the_control


@violates(availability.control_was_served)
def haproxy_has_a_wrong_check(calm):
    remove(calm.control("reader").reads, 0, calm.end)


@violates(IS_SERVED)
def a_writer_waits_in_a_healthy_cluster(calm):
    calm.refuse("python", 16)


@is_allowed_by(IS_SERVED)
def a_writer_waits_shortly(calm):
    calm.refuse("python", 14)


@is_allowed_by(IS_SERVED)
def the_control_is_interrupted_too(calm):
    calm.refuse("python", 30)
    remove(calm.control("writer").rows, calm.at + 13, calm.at + 17)


@is_allowed_by(IS_SERVED)
def the_router_of_a_reader_starts_again(calm):
    calm.refuse("routed_reader", 20)
    insert(calm.record.clients["router"].starts, calm.at + 10, True)


@violates(IS_SERVED)
def reads_stop_with_the_primary(calm):
    calm.stop_primary()
    calm.set_lock(NOBODY)
    calm.refuse("go_reader", 20)


@is_allowed_by(IS_SERVED)
def only_a_diverged_replica_is_left(calm):
    reads_stop_with_the_primary(calm)
    insert(calm.record.postgres._commits[calm.replica], calm.at + 0.1, True)


@violates(IS_SERVED)
def reads_do_not_fall_back_from_a_diverged_replica(calm):
    only_a_diverged_replica_is_left(calm)
    calm.promote_replica()
    calm.set_lock(calm.replica)


@is_allowed_by(IS_SERVED)
def a_reader_waits_for_a_hung_member(calm):
    calm.add_fault(ServiceFault("PostgreSQL", "frozen", "replica 1"))
    calm.refuse("go_reader", 30)


@violates(IS_SERVED)
def a_writer_waits_for_a_hung_replica(calm):
    calm.add_fault(ServiceFault("PostgreSQL", "frozen", "replica 1"))
    calm.refuse("go", 30, "urls")


@is_allowed_by(IS_SERVED)
def the_control_writes_without_the_lock(calm):
    calm.record.has_failsafe = False
    calm.set_lock(NOBODY)
    calm.refuse("python", 20)


@violates(IS_SERVED)
def a_writer_waits_for_the_lock_in_failsafe_mode(calm):
    the_control_writes_without_the_lock(calm)
    calm.record.has_failsafe = True


@violates(IS_SERVED)
def a_writer_waits_for_the_lock_in_a_pause(calm):
    the_control_writes_without_the_lock(calm)
    calm.add_fault(Pause())


def wait_for_a_hung_patroni(calm, source):
    calm.add_fault(ServiceFault("Patroni", "frozen", "the primary"))
    remove(calm.record.liveness_responses[calm.primary], calm.at - 1, calm.end)
    calm.refuse("python", 20, source)


@is_allowed_by(IS_SERVED)
def a_writer_with_member_urls_waits_for_a_hung_patroni(calm):
    wait_for_a_hung_patroni(calm, "urls")


@violates(IS_SERVED)
def a_writer_with_a_dcs_waits_for_a_hung_patroni(calm):
    wait_for_a_hung_patroni(calm, "dcs")


@violates(IS_SERVED)
def a_writer_waits_after_a_promotion_by_hand(calm):
    calm.promote_replica()
    calm.refuse("python", 20, "urls")


@is_allowed_by(IS_SERVED)
def a_writer_waits_with_two_primaries_and_no_dcs(calm):
    a_writer_waits_after_a_promotion_by_hand(calm)
    calm.stop_dcs()


@violates(IS_SERVED)
def a_running_writer_waits_without_the_dcs(calm):
    calm.stop_dcs()
    calm.refuse("cpp", 30)


@is_allowed_by(IS_SERVED)
def a_writer_without_a_cache_starts_without_the_dcs(calm):
    a_running_writer_waits_without_the_dcs(calm)
    insert(calm.record.clients["cpp"].starts, calm.at, True)


@violates(IS_SERVED)
def a_writer_with_a_cache_starts_without_the_dcs(calm):
    calm.stop_dcs()
    calm.refuse("go", 30)
    insert(calm.record.clients["go"].starts, calm.at, True)
