"""For each check, changes of the recorded run that violate it. They use the calm time at the end of the run, or add to it."""

import datetime
import math

import hindsight
import invariants
import limits
import outages
import paging
from documents import Incident, Operation, Status
from faults import Cut, PowerLoss, ServiceFault
from hosts.machines import DB_HOSTS
from hosts.observer import History, moments
from record import Change, Page, Row, Usage
from witnesses import NOBODY, Request

CASES = []  # (check, function that plants a violation)
EXCUSED = []  # (check, function that plants what a limit of the manual allows)
PAGE = Page("PatroniCluster", "no_leader", "", "1", "1")


def violates(*checks, cases=CASES):
    def register(plant):
        cases.extend((check, plant) for check in checks)
        return plant
    return register


def is_allowed_by(check):
    return violates(check, cases=EXCUSED)


def replace(history, entries):
    history.__init__()
    for at, value in sorted(entries, key=lambda entry: entry[0]):
        history.add(value, at)


def insert(history, at, value):
    replace(history, [*history.between(0, math.inf), (at, value)])


def remove(history, begin, end):
    replace(history, [*history.between(0, begin), *history.between(end, math.inf)])


def overwrite(history, begin, end, value):
    """Replaces the values in this time by four of this value in each second."""
    replace(history, [*history.between(0, begin), *((at, value) for at in moments(begin, end)), *history.between(end, math.inf)])


class Calm:
    """Appends a round of two minutes to a record. It has no fault, and the servers stay as they are."""

    def __init__(self, record):
        self.record, last = record, record.rounds[-1]
        self.begin, self.end = last.end, last.end + 120
        self.at = self.begin + 40  # when the planted event happens
        self.primary = record.dcs.holder(last.end)
        self.replica = next(host for host in DB_HOSTS if host != self.primary)
        record.rounds.append(last._replace(begin=self.begin, faults=[], repaired=self.begin, healed=self.begin, end=self.end, usage=dict(last.usage)))
        for history in (*record.postgres._states.values(), *record.postgres._commits.values(), *record.dcs._reads.values(),
                        *record.liveness_responses.values(), record.is_healthy, *(one.rows for one in record.clients_of("writer")),
                        *(one.answers for one in record.clients_of("follower"))):
            overwrite(history, self.begin, self.end, history.last(self.begin)[1])
        for history, value in ((record.alerts, []), (record.firing, set()), (record.silences, 0)):
            overwrite(history, self.begin, self.end, value)

    def add_fault(self, fault):
        self.record.rounds[-1] = self.record.rounds[-1]._replace(faults=[(self.at - 1, fault)], repaired=self.end)

    def stop_writes(self, seconds, seconds_later=0):
        begin = self.at + seconds_later
        overwrite(self.record.postgres._commits[self.primary], begin, begin + seconds, False)
        for writer in self.record.clients_of("writer"):
            remove(writer.rows, begin, begin + seconds)

    def promote_replica(self):
        overwrite(self.record.postgres._states[self.replica], self.at + 1, self.end, (False, None))
        overwrite(self.record.postgres._commits[self.replica], self.at + 1, self.end, True)

    def set_lock(self, holder):
        for reads in self.record.dcs._reads.values():
            overwrite(reads, self.at, self.end, holder)

    def lose_row(self, seconds_later=0, source="dcs"):
        writer = self.record.clients["python"] = self.record.clients["python"]._replace(source=source)
        insert(writer.rows, self.at + seconds_later, Row(writer.rows.last(self.at)[1].table, -1, self.primary))

    def add_change(self, adviser=None, data_lost=None, refusals=(), code=0):
        operation = Operation(True, data_lost, list(refusals), 0)
        insert(self.record.changes, self.at + 5, Change(self.at - 1, self.at + 5, "switchover", adviser, code, [operation]))

    def add_status(self, status, seconds=0):
        for at in moments(self.at, self.at + seconds):
            insert(self.record.statuses, at + 0.1, status._replace(begin=at))

    def add_outage_entry(self, at_least, at_most, seconds_later=0):
        began = datetime.datetime.fromtimestamp(self.at + seconds_later, datetime.UTC).isoformat()
        self.record.outages.insert(0, {"began": began, "at_least_seconds": at_least, "at_most_seconds": at_most,
                                       "old_leader": self.primary, "new_leader": self.primary, "planned": None, "cause": None})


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


@violates(invariants.requests_within_budget)
def the_console_sends_a_burst_without_a_change_of_the_lock(calm):
    calm.record.requests["db1"] += [Request(at, at, calm.record.console.address, "/patroni") for at in moments(calm.at, calm.at + 8)[:28]] * 4


@is_allowed_by(invariants.requests_within_budget)
def the_console_sends_a_burst_after_a_request_for_a_switchover(calm):
    the_console_sends_a_burst_without_a_change_of_the_lock(calm)
    calm.add_change()


@violates(invariants.requests_within_budget)
def the_console_sends_a_burst_after_a_refused_switchover(calm):
    the_console_sends_a_burst_without_a_change_of_the_lock(calm)
    insert(calm.record.changes, calm.at + 5, Change(calm.at - 1, calm.at + 5, "switchover", None, 1, []))


@violates(invariants.logins_within_budget)
def each_program_logs_in_twice(calm):
    insert(calm.record.dcs._logins["db1"], calm.at, 2 * (len(calm.record.clients) + len(DB_HOSTS)))


@violates(invariants.liveness_does_not_wait)
def three_requests_block_the_liveness_probe(calm):
    calm.record.requests["db1"] += [Request(calm.at - 1, calm.at + 8, calm.record.console.address, "/cluster")] * 3
    insert(calm.record.liveness_waits["db1"], calm.at, True)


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
def a_row_comes_9_s_after_the_expiry_without_a_node_of_etcd(calm):
    lose_row_after_expiry(calm, 9, dcs="etcd")


@is_allowed_by(invariants.writes_stop_with_the_lock)
def a_row_comes_9_s_after_the_expiry_without_a_node_of_zookeeper(calm):
    lose_row_after_expiry(calm, 9, dcs="zookeeper")


# ---- true status, true forecasts


@violates(invariants.claims_of_writes_are_true)
def status_claims_that_a_replica_accepts_writes(calm):
    calm.add_status(Status(0, "ok", [], writable=calm.replica))


@violates(invariants.claims_of_writes_are_true)
def status_misses_a_second_primary(calm):
    calm.promote_replica()
    calm.add_status(Status(0, "ok", [], writable=calm.primary), 10)


@violates(invariants.no_alarm_while_all_is_well)
def status_is_degraded_without_a_cause(calm):
    calm.add_status(Status(0, "degraded", ["lagging"]))


@violates(invariants.no_alarm_while_all_is_well)
def the_console_has_an_alert_without_a_cause(calm):
    insert(calm.record.alerts, calm.at, [("warning", "gone")])


@violates(invariants.outages_cause_alerts, paging.outages_page)
def a_long_outage_has_no_alert(calm):
    calm.stop_writes(limits.ALERT + 12)


@violates(invariants.promotions_happen)
def an_announced_promotion_does_not_happen(calm):
    calm.add_status(Status(0, "no_leader", ["no_leader"], promotion_within=0), limits.PROMOTION + 2)


# ---- useful advice


@violates(invariants.advice_is_accepted_and_harmless)
def patroni_refuses_the_advice_of_status(calm):
    calm.add_change("status", refusals=["no_candidate"], code=1)


@violates(invariants.advice_is_accepted_and_harmless)
def the_advice_of_status_stops_writes(calm):
    calm.add_change("status")
    calm.stop_writes(limits.ADVISED_OUTAGE + 2)


@violates(invariants.console_advice_is_accepted_and_harmless)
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


# ---- true outages


@is_allowed_by(outages.outages_are_recorded)
def an_outage_lies_between_its_limits(calm):
    calm.stop_writes(10)
    calm.add_outage_entry(9, 11)


@violates(outages.outages_are_recorded)
def an_outage_has_no_entry(calm):
    calm.stop_writes(10)


@violates(outages.outages_are_recorded)
def an_outage_has_two_entries(calm):
    an_outage_lies_between_its_limits(calm)
    calm.add_outage_entry(9, 11)


@is_allowed_by(outages.outages_are_recorded)
def one_entry_covers_writes_between_two_polls(calm):
    calm.stop_writes(5)
    calm.stop_writes(5, seconds_later=6)
    calm.add_outage_entry(9.5, 11.5)


@violates(outages.outages_are_recorded)
def one_entry_covers_writes_that_a_poll_must_see(calm):
    calm.stop_writes(5)
    calm.stop_writes(5, seconds_later=8)
    calm.add_outage_entry(9.5, 11.5)


@violates(outages.outages_are_recorded)
def the_lower_limit_is_too_high(calm):
    calm.stop_writes(10)
    calm.add_outage_entry(11, 12)


@violates(outages.outages_are_recorded)
def the_upper_limit_is_too_low(calm):
    calm.stop_writes(10)
    calm.add_outage_entry(8, 9)


@violates(outages.outages_are_recorded)
def the_limits_are_far_apart(calm):
    calm.stop_writes(10)
    calm.record.mode = "asynchronous"
    calm.add_outage_entry(9, 12)


def poll_at_the_end(calm, delay, seconds_earlier=0):
    """The primary responds to the console with this delay."""
    the_limits_are_far_apart(calm)
    begin, address = calm.at + 10 - seconds_earlier, calm.record.console.address
    calm.record.requests[calm.replica].append(Request(begin, begin, address, "/patroni"))
    calm.record.requests[calm.primary].append(Request(begin + delay, begin + delay, address, "/patroni"))


@is_allowed_by(outages.outages_are_recorded)
def the_limits_are_further_apart_by_the_delay_of_patroni(calm):
    poll_at_the_end(calm, 1.1)


@violates(outages.outages_are_recorded)
def the_limits_are_further_apart_than_the_delay_of_patroni(calm):
    poll_at_the_end(calm, 0.9)


@is_allowed_by(outages.outages_are_recorded)
def the_limits_are_further_apart_by_a_poll_that_waits_until_the_end(calm):
    poll_at_the_end(calm, 2.8, seconds_earlier=2.5)


@violates(outages.outages_are_recorded)
def the_limits_are_far_apart_after_a_poll_that_has_timed_out(calm):
    poll_at_the_end(calm, 4, seconds_earlier=4)


@violates(outages.outages_are_recorded)
def the_limits_are_far_apart_for_blocked_commits(calm):
    calm.stop_writes(10)
    calm.record.mode = "synchronous"
    calm.add_outage_entry(6, 11)


def lose_power(calm, mode):
    """The primary keeps its lock, and its host is back after 10 s."""
    calm.record.mode = mode
    calm.add_fault(PowerLoss("the primary"))
    calm.stop_writes(10)
    overwrite(calm.record.postgres._states[calm.primary], calm.at, calm.at + 10, None)
    remove(calm.record.liveness_responses[calm.primary], calm.at, calm.at + 10)
    calm.add_outage_entry(6, 11)


@is_allowed_by(outages.outages_are_recorded)
def the_limits_are_far_apart_after_a_power_loss_in_asynchronous_mode(calm):
    lose_power(calm, "asynchronous")


@violates(outages.outages_are_recorded)
def the_limits_are_far_apart_after_a_power_loss_in_synchronous_mode(calm):
    lose_power(calm, "synchronous")


@violates(outages.outages_are_recorded)
def the_upper_limit_is_too_low_after_a_restart_of_the_console(calm):
    the_upper_limit_is_too_low(calm)
    insert(calm.record.console.starts, calm.at + 5, True)


@violates(outages.outages_are_recorded)
def an_observed_outage_has_no_upper_limit(calm):
    calm.stop_writes(10)
    calm.add_outage_entry(9, None)


@violates(outages.outages_are_recorded)
def an_outage_has_no_upper_limit_after_a_short_restart_of_the_console(calm):
    an_observed_outage_has_no_upper_limit(calm)
    insert(calm.record.console.starts, calm.at + 8, True)


@is_allowed_by(outages.outages_are_recorded)
def an_outage_has_no_upper_limit_after_a_long_stop_of_the_console(calm):
    an_outage_has_no_upper_limit_after_a_short_restart_of_the_console(calm)
    remove(calm.record.alerts, calm.at + 2, calm.at + 8)


@is_allowed_by(outages.outages_are_recorded)
def an_outage_has_no_upper_limit_after_a_start_of_the_console_without_a_dcs(calm):
    an_outage_has_no_upper_limit_after_a_short_restart_of_the_console(calm)
    for reads in calm.record.dcs._reads.values():
        remove(reads, calm.at, calm.at + 10)


@violates(outages.outages_are_recorded)
def an_entry_begins_long_before_its_outage(calm):
    calm.stop_writes(10, seconds_later=15)
    calm.add_outage_entry(0, None)


@is_allowed_by(outages.outages_are_recorded)
def an_entry_begins_long_before_its_outage_while_the_console_is_cut_off(calm):
    an_entry_begins_long_before_its_outage(calm)
    calm.add_fault(Cut("the primary", "all hosts", "both directions"))


@is_allowed_by(outages.outages_are_recorded)
def a_longer_outage_follows_one_without_an_upper_limit(calm):
    calm.add_fault(Cut("the primary", "all hosts", "both directions"))
    calm.stop_writes(3)
    calm.add_outage_entry(0, None)
    calm.stop_writes(10, seconds_later=15)
    calm.add_outage_entry(9, 11, seconds_later=14.5)


@violates(outages.outages_are_recorded)
def an_entry_has_no_outage(calm):
    calm.add_fault(ServiceFault("DCS", "frozen", "replica 1"))
    calm.add_outage_entry(2, 3)


@violates(outages.outages_are_recorded)
def an_entry_without_an_outage_has_a_high_upper_limit(calm):
    calm.add_fault(ServiceFault("Patroni", "frozen", "replica 1"))
    calm.add_outage_entry(0, 24)


def silence_standby(calm, mode, seconds):
    calm.record.mode = mode
    an_entry_without_an_outage_has_a_high_upper_limit(calm)
    remove(calm.record.liveness_responses[calm.replica], calm.at, calm.at + seconds)


@is_allowed_by(outages.outages_are_recorded)
def an_outage_is_unknown_while_the_patroni_of_a_synchronous_standby_is_silent(calm):
    silence_standby(calm, "synchronous", 30)


@violates(outages.outages_are_recorded)
def an_outage_is_unknown_for_longer_than_that_patroni_is_silent(calm):
    silence_standby(calm, "synchronous", 15)


@violates(outages.outages_are_recorded)
def an_outage_is_unknown_while_the_patroni_of_an_asynchronous_standby_is_silent(calm):
    silence_standby(calm, "asynchronous", 30)


# ---- true postmortem, recovery


@violates(hindsight.postmortem_names_no_wrong_cause)
def postmortem_names_a_wrong_cause(calm):
    calm.add_fault(ServiceFault("Patroni", "killed", "the primary"))
    calm.record.incidents.append(Incident(calm.at, "host_lost", []))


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
