"""The planted cases for the invariant "true outages"."""


import outages
from documents import Status
from faults import Cut, PowerLoss, ServiceFault
from planting import insert, is_allowed_by, overwrite, remove, violates
from witnesses import Request


@is_allowed_by(outages.outages_are_recorded)
def an_outage_lies_between_its_limits(calm):
    calm.stop_writes(10)
    calm.add_outage_entry(9, 11)


@violates(outages.outages_are_recorded)
def an_outage_has_no_entry(calm):
    calm.stop_writes(10)


@is_allowed_by(outages.outages_are_recorded)
def an_outage_has_no_entry_if_the_machine_stood_still(calm):
    calm.stop_writes(3)
    for states in calm.record.postgres._states.values():
        remove(states, calm.at, calm.at + 3)


@violates(outages.outages_are_recorded)
def an_outage_has_no_entry_after_the_observers_have_ended(calm):
    calm.stop_writes(3)
    for states in calm.record.postgres._states.values():
        remove(states, calm.at, calm.end)


@violates(outages.outages_are_recorded)
def an_outage_has_no_entry_if_the_key_sync_was_never_read(calm):
    an_outage_has_no_entry_if_an_unnamed_standby_disconnects_at_once(calm)
    for named in calm.record.dcs._named_standbys.values():
        remove(named, 0, calm.end + 1)


@violates(outages.outages_are_recorded)
def an_outage_has_no_entry_although_only_the_primary_stood_still(calm):
    calm.stop_writes(3)
    remove(calm.record.postgres._states[calm.primary], calm.at, calm.at + 3)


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


def lose_confirmations(calm, standby_lag):
    calm.record.mode = "synchronous"
    calm.add_fault(Cut("replica 1", "the primary", "one direction"))
    calm.stop_writes(30)
    calm.add_status(Status(0, "ok", [], standby_lags=(standby_lag,)), 20)
    calm.add_outage_entry(8, 31)


@is_allowed_by(outages.outages_are_recorded)
def the_limits_are_far_apart_while_lost_confirmations_look_idle(calm):
    lose_confirmations(calm, standby_lag=0)


@violates(outages.outages_are_recorded)
def the_limits_are_far_apart_although_the_standby_lacks_wal(calm):
    lose_confirmations(calm, standby_lag=100)


@is_allowed_by(outages.outages_are_recorded)
def an_outage_has_no_entry_if_it_looks_idle_until_its_end(calm):
    lose_confirmations(calm, standby_lag=0)
    del calm.record.outages[0]


@violates(outages.outages_are_recorded)
def an_outage_has_no_entry_although_a_poll_has_shown_it(calm):
    an_outage_has_no_entry_if_it_looks_idle_until_its_end(calm)
    insert(calm.record.statuses, calm.at + 22, Status(calm.at + 22, "degraded", [], standby_lags=(100,)))
    calm.record.requests[calm.primary].append(Request(calm.at + 23, calm.at + 23, calm.record.console.address, "/patroni"))


def lose_unnamed_standby(calm, at_most):
    calm.stop_writes(10)
    calm.lose_synchronous_standby(seconds_later=6)
    calm.add_outage_entry(at_most - 1, at_most)


@is_allowed_by(outages.outages_are_recorded)
def an_entry_ends_when_an_unnamed_standby_disconnects(calm):
    lose_unnamed_standby(calm, at_most=6)


@violates(outages.outages_are_recorded)
def an_entry_ends_before_an_unnamed_standby_disconnects(calm):
    lose_unnamed_standby(calm, at_most=3)


@is_allowed_by(outages.outages_are_recorded)
def an_outage_has_no_entry_if_an_unnamed_standby_disconnects_at_once(calm):
    calm.stop_writes(4)
    calm.lose_synchronous_standby(seconds_later=-20)


@violates(outages.outages_are_recorded)
def an_outage_has_no_entry_although_the_dcs_names_the_lost_standby(calm):
    calm.stop_writes(4)
    calm.lose_synchronous_standby(seconds_later=-20, is_named=True)


@violates(outages.outages_are_recorded)
def an_outage_has_no_entry_although_it_outlasts_the_next_ha_loop(calm):
    an_outage_has_no_entry_if_an_unnamed_standby_disconnects_at_once(calm)
    calm.stop_writes(10)


@violates(outages.outages_are_recorded)
def an_entry_ends_early_while_a_demoted_primary_lists_no_standby(calm):
    an_entry_ends_when_an_unnamed_standby_disconnects(calm)
    overwrite(calm.record.postgres._states[calm.primary], calm.at + 6, calm.at + 10, (True, None))


@violates(outages.outages_are_recorded)
def an_entry_ends_early_after_a_time_without_a_listed_standby(calm):
    calm.stop_writes(20)
    calm.lose_synchronous_standby(seconds_later=6)
    overwrite(calm.record.synchronous_standbys[calm.primary], calm.at + 10, calm.end, [calm.replica])
    calm.add_outage_entry(16, 17)


def two_outages_with_one_entry(calm, at_least):
    calm.stop_writes(20)
    calm.stop_writes(8, seconds_later=21)
    calm.add_outage_entry(at_least, 30)


@is_allowed_by(outages.outages_are_recorded)
def the_lower_limit_of_two_outages_is_that_of_the_longer_one(calm):
    two_outages_with_one_entry(calm, 19.5)


@violates(outages.outages_are_recorded)
def the_lower_limit_of_two_outages_is_that_of_the_shorter_one(calm):
    two_outages_with_one_entry(calm, 8)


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


def two_slow_polls(calm, seconds_between):
    """Each of them waits for 0.8 s."""
    poll_at_the_end(calm, 0.8)
    begin, address = calm.at + 10 - seconds_between, calm.record.console.address
    calm.record.requests[calm.primary].append(Request(begin, begin + 0.8, address, "/patroni"))


@is_allowed_by(outages.outages_are_recorded)
def the_limits_are_further_apart_by_two_delays_that_overlap(calm):
    two_slow_polls(calm, 0.5)


@violates(outages.outages_are_recorded)
def the_limits_are_further_apart_by_two_separate_delays(calm):
    two_slow_polls(calm, 1)


@is_allowed_by(outages.outages_are_recorded)
def the_limits_are_further_apart_by_a_poll_that_times_out_at_the_end(calm):
    poll_at_the_end(calm, 3.7, seconds_earlier=3.1)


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


@is_allowed_by(outages.outages_are_recorded)
def an_outage_has_no_upper_limit_if_the_first_poll_waits_for_a_lost_host(calm):
    an_outage_has_no_upper_limit_after_a_short_restart_of_the_console(calm)
    remove(calm.record.alerts, calm.at + 6, calm.at + 8.5)
    calm.add_fault(PowerLoss("replica 1"))


@is_allowed_by(outages.outages_are_recorded)
def an_outage_has_no_upper_limit_if_the_first_poll_waits_for_a_hung_member(calm):
    an_outage_has_no_upper_limit_after_a_short_restart_of_the_console(calm)
    remove(calm.record.alerts, calm.at + 6, calm.at + 8.5)
    calm.add_fault(ServiceFault("PostgreSQL", "frozen", "replica 1"))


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


@is_allowed_by(outages.outages_are_recorded)
def an_entry_without_limits_begins_one_poll_before_a_fault(calm):
    calm.add_fault(ServiceFault("Patroni", "killed", "replica 1"))
    calm.add_outage_entry(0, None, seconds_later=-3)


@violates(outages.outages_are_recorded)
def an_entry_without_limits_begins_long_before_a_fault(calm):
    calm.add_fault(ServiceFault("Patroni", "killed", "replica 1"))
    calm.add_outage_entry(0, None, seconds_later=-6)


@violates(outages.outages_are_recorded)
def an_entry_without_an_outage_has_a_high_upper_limit(calm):
    calm.add_fault(ServiceFault("Patroni", "frozen", "replica 1"))
    calm.add_outage_entry(0, 24)


@violates(outages.outages_are_recorded)
def the_limits_are_far_apart_after_the_loss_of_a_standby(calm):
    calm.record.mode = "synchronous"
    calm.stop_writes(30)
    calm.add_outage_entry(25, 31)


@is_allowed_by(outages.outages_are_recorded)
def the_lower_limit_begins_when_the_last_commit_has_begun_to_wait(calm):
    the_limits_are_far_apart_after_the_loss_of_a_standby(calm)
    calm.lose_synchronous_standby(seconds_later=10)
    insert(calm.record.replayed_commits[calm.other_replica], calm.at + 4.5, calm.at + 4)


@violates(outages.outages_are_recorded)
def the_lower_limit_begins_with_a_commit_that_waits_for_an_unlisted_standby(calm):
    the_lower_limit_begins_when_the_last_commit_has_begun_to_wait(calm)
    calm.lose_synchronous_standby(seconds_later=2)


def wait_for_lost_standby(calm, at_least):
    """The next request reaches that standby 20 s later."""
    calm.record.mode = "synchronous"
    calm.stop_writes(10)
    address = calm.record.console.address
    calm.record.requests[calm.primary].append(Request(calm.at + 9, calm.at + 9, address, "/patroni"))
    calm.record.requests[calm.replica].append(Request(calm.at + 29, calm.at + 29, address, "/patroni"))
    calm.add_outage_entry(at_least, 11)


@is_allowed_by(outages.outages_are_recorded)
def the_limits_are_further_apart_by_a_poll_that_waits_for_a_standby(calm):
    wait_for_lost_standby(calm, at_least=4.5)


@violates(outages.outages_are_recorded)
def the_limits_are_further_apart_than_a_poll_can_wait_for_a_standby(calm):
    wait_for_lost_standby(calm, at_least=3)


def stop_waiting_primary(calm, reported_after):
    calm.record.mode = "synchronous"
    calm.stop_writes(30)
    overwrite(calm.record.postgres._states[calm.primary], calm.at + 6, calm.at + 30, None)
    calm.record.requests[calm.primary].append(Request(calm.at + 6, calm.at + reported_after, calm.record.console.address, "/patroni"))
    calm.add_outage_entry(18, 31)


@is_allowed_by(outages.outages_are_recorded)
def the_lower_limit_begins_when_a_waiting_primary_reports_its_stop(calm):
    stop_waiting_primary(calm, reported_after=12)


@violates(outages.outages_are_recorded)
def the_lower_limit_begins_long_after_a_waiting_primary_has_reported_its_stop(calm):
    stop_waiting_primary(calm, reported_after=7)


@violates(outages.outages_are_recorded)
def the_lower_limit_misses_the_long_wait_before_a_stop(calm):
    calm.record.mode = "synchronous"
    calm.stop_writes(30)
    overwrite(calm.record.postgres._states[calm.primary], calm.at + 27, calm.at + 30, None)
    calm.add_outage_entry(3, 31)


@violates(outages.outages_are_recorded)
def the_lower_limit_begins_with_an_unseen_commit_without_the_lock(calm):
    calm.record.mode = "asynchronous"
    calm.stop_writes(30)
    for reads in calm.record.dcs._reads.values():
        overwrite(reads, calm.at + 10, calm.at + 29.5, calm.replica)
    insert(calm.record.postgres._commits[calm.primary], calm.at + 28.1, True)
    calm.add_outage_entry(1.5, 31)


@is_allowed_by(outages.outages_are_recorded)
def the_lower_limit_begins_with_a_replayed_commit_without_the_lock(calm):
    the_lower_limit_begins_with_an_unseen_commit_without_the_lock(calm)
    insert(calm.record.replayed_commits[calm.other_replica], calm.at + 28.5, calm.at + 28.1)


@violates(outages.outages_are_recorded)
def an_outage_has_a_second_entry_after_a_promotion(calm):
    calm.record.mode = "asynchronous"
    calm.stop_writes(16, seconds_later=-6)
    for reads in calm.record.dcs._reads.values():
        overwrite(reads, calm.at - 2, calm.at + 9, calm.replica)
    calm.add_outage_entry(4.5, 5.5, seconds_later=-6.5)
    calm.record.outages[0]["new_leader"] = calm.replica
    calm.add_outage_entry(10, 11.5, seconds_later=-1.4)


@is_allowed_by(outages.outages_are_recorded)
def an_outage_has_a_second_entry_if_the_new_primary_fails_at_once(calm):
    an_outage_has_a_second_entry_after_a_promotion(calm)
    calm.add_fault(ServiceFault("PostgreSQL", "frozen", "replica 1"))


@violates(outages.outages_are_recorded)
def an_outage_has_a_second_entry_if_a_replica_fails_at_the_promotion(calm):
    an_outage_has_a_second_entry_after_a_promotion(calm)
    calm.add_fault(ServiceFault("PostgreSQL", "frozen", "replica 2"))


def fail_a_start(calm, at_least):
    """The primary is down for 30 s, except for a second after the first third."""
    calm.record.mode = "asynchronous"
    calm.stop_writes(30)
    overwrite(calm.record.postgres._states[calm.primary], calm.at, calm.at + 30, None)
    overwrite(calm.record.postgres._states[calm.primary], calm.at + 9, calm.at + 10, (True, None))
    calm.add_outage_entry(at_least, 31)


@is_allowed_by(outages.outages_are_recorded)
def the_lower_limit_begins_after_a_failed_start(calm):
    fail_a_start(calm, at_least=19.5)


@violates(outages.outages_are_recorded)
def the_lower_limit_ends_at_a_failed_start_in_the_first_half(calm):
    fail_a_start(calm, at_least=9)


@violates(outages.outages_are_recorded)
def the_lower_limit_begins_after_a_failed_start_that_patroni_has_reported(calm):
    the_lower_limit_begins_after_a_failed_start(calm)
    calm.record.requests[calm.primary].append(Request(calm.at + 9.7, calm.at + 9.8, calm.record.console.address, "/patroni"))


def silence_standby(calm, mode, seconds, synchronous):
    calm.record.mode = mode
    overwrite(calm.record.synchronous_standbys[calm.primary], calm.begin, calm.end, synchronous)
    an_entry_without_an_outage_has_a_high_upper_limit(calm)
    remove(calm.record.liveness_responses[calm.replica], calm.at, calm.at + seconds)


@is_allowed_by(outages.outages_are_recorded)
def an_outage_is_unknown_while_the_patroni_of_a_synchronous_standby_is_silent(calm):
    silence_standby(calm, "synchronous", 30, [calm.replica])


@violates(outages.outages_are_recorded)
def an_outage_is_unknown_for_longer_than_that_patroni_is_silent(calm):
    silence_standby(calm, "synchronous", 15, [calm.replica])


@violates(outages.outages_are_recorded)
def an_outage_is_unknown_while_the_patroni_of_an_asynchronous_standby_is_silent(calm):
    silence_standby(calm, "synchronous", 30, [calm.other_replica])


@violates(outages.outages_are_recorded)
def an_outage_is_unknown_while_another_standby_of_the_quorum_responds(calm):
    silence_standby(calm, "quorum", 30, [calm.replica, calm.other_replica])
