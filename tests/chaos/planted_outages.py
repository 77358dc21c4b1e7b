"""The planted cases for the invariant "true outages", except those of planted_waits.py."""


import outages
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
def an_outage_has_no_upper_limit_if_the_console_is_killed_as_the_standby_fails(calm):
    an_observed_outage_has_no_upper_limit(calm)
    insert(calm.record.console.starts, calm.at + 0.5, "KILL")


@violates(outages.outages_are_recorded)
def an_outage_has_no_upper_limit_if_the_console_is_stopped_as_the_standby_fails(calm):
    an_observed_outage_has_no_upper_limit(calm)
    insert(calm.record.console.starts, calm.at + 0.5, "TERM")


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
def an_entry_begins_with_an_unseen_commit_before_the_lock_is_taken_again(calm):
    calm.record.mode = "asynchronous"
    calm.stop_writes(10)
    for reads in calm.record.dcs._reads.values():
        overwrite(reads, calm.at + 1, calm.at + 9.5, calm.replica)
    insert(calm.record.postgres._commits[calm.primary], calm.at + 4.1, True)
    calm.add_outage_entry(5, 6.5, seconds_later=3.6)


@violates(outages.outages_are_recorded)
def an_entry_lacks_the_time_without_commits_before_a_replayed_one(calm):
    an_entry_begins_with_an_unseen_commit_before_the_lock_is_taken_again(calm)
    insert(calm.record.replayed_commits[calm.other_replica], calm.at + 4.5, calm.at + 4.1)


@violates(outages.outages_are_recorded)
def an_entry_lacks_that_time_because_of_commits_after_the_replayed_one(calm):
    an_entry_lacks_the_time_without_commits_before_a_replayed_one(calm)
    overwrite(calm.record.postgres._commits[calm.primary], calm.at + 4.5, calm.at + 9, True)


@is_allowed_by(outages.outages_are_recorded)
def an_entry_lacks_the_time_of_replayed_commits_before_the_lock_is_taken_again(calm):
    an_entry_lacks_the_time_without_commits_before_a_replayed_one(calm)
    overwrite(calm.record.postgres._commits[calm.primary], calm.at, calm.at + 4, True)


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


def stop_writes_while_patroni_is_down(calm, hosts):
    calm.record.mode = "asynchronous"
    calm.stop_writes(4)
    calm.add_outage_entry(1, 9)
    for host in hosts:
        remove(calm.record.liveness_responses[host], calm.at - 1, calm.at + 20)


@is_allowed_by(outages.outages_are_recorded)
def the_limits_are_far_apart_while_no_standby_has_a_patroni(calm):
    stop_writes_while_patroni_is_down(calm, (calm.replica, calm.other_replica))


@violates(outages.outages_are_recorded)
def the_limits_are_far_apart_while_one_standby_has_a_patroni(calm):
    stop_writes_while_patroni_is_down(calm, (calm.replica,))


def cut_console_during_short_outage(calm, target, what, mode="asynchronous"):
    calm.lose_synchronous_standby(seconds_later=60, is_named=True)
    calm.record.mode = mode
    calm.add_fault(Cut("admin", target, what))
    calm.stop_writes(3.7)
    calm.add_outage_entry(3, 27.8)


@is_allowed_by(outages.outages_are_recorded)
def the_limits_are_far_apart_while_the_console_cannot_reach_the_primary(calm):
    cut_console_during_short_outage(calm, "the primary", "REST API")


@is_allowed_by(outages.outages_are_recorded)
def the_limits_are_far_apart_while_the_console_has_lost_a_node_of_the_dcs(calm):
    cut_console_during_short_outage(calm, "replica 1", "DCS")


@is_allowed_by(outages.outages_are_recorded)
def the_limits_are_far_apart_while_the_console_cannot_reach_the_synchronous_standby(calm):
    cut_console_during_short_outage(calm, "replica 1", "REST API", "synchronous")


@violates(outages.outages_are_recorded)
def the_limits_are_far_apart_while_the_console_misses_only_an_asynchronous_standby(calm):
    cut_console_during_short_outage(calm, "replica 2", "REST API", "synchronous")


@violates(outages.outages_are_recorded)
def the_limits_are_far_apart_while_the_console_misses_only_the_port_of_a_standby(calm):
    cut_console_during_short_outage(calm, "replica 1", "PostgreSQL", "synchronous")


@violates(outages.outages_are_recorded)
def an_entry_has_no_upper_limit_while_the_console_misses_only_the_port_of_a_standby(calm):
    cut_console_during_short_outage(calm, "replica 1", "PostgreSQL")
    calm.record.outages[0]["at_most_seconds"] = None
