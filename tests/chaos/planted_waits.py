"""The planted cases for the invariant "true outages" in which commits wait for a synchronous standby."""


import invariants
import outages
from documents import Operation, Status
from faults import Cut
from planted_outages import an_entry_without_an_outage_has_a_high_upper_limit
from planting import insert, is_allowed_by, overwrite, remove, violates
from record import Change
from witnesses import Request


@violates(outages.outages_are_recorded)
def an_outage_has_no_entry_if_the_key_sync_was_never_read(calm):
    an_outage_has_no_entry_if_an_unnamed_standby_disconnects_at_once(calm)
    for named in calm.record.dcs._named_standbys.values():
        remove(named, 0, calm.end + 1)


def lose_confirmations(calm, standby_lag, source="replica 1", target="the primary"):
    calm.lose_synchronous_standby(seconds_later=30, is_named=True)
    calm.add_fault(Cut(source, target, "one direction"))
    calm.stop_writes(30)
    calm.add_status(Status(0, "ok", [], standby_lags=(standby_lag,)), 20)
    calm.add_outage_entry(8, 31)


@is_allowed_by(outages.outages_are_recorded)
def the_limits_are_far_apart_while_lost_confirmations_look_idle(calm):
    lose_confirmations(calm, standby_lag=0)


@violates(outages.outages_are_recorded)
def the_limits_are_far_apart_although_the_standby_lacks_wal(calm):
    lose_confirmations(calm, standby_lag=100)


@violates(outages.outages_are_recorded)
def the_limits_are_far_apart_although_only_a_link_between_the_replicas_is_cut(calm):
    lose_confirmations(calm, standby_lag=0, target="replica 2")


@violates(outages.outages_are_recorded)
def the_limits_are_far_apart_although_only_an_asynchronous_standby_is_cut_off(calm):
    lose_confirmations(calm, standby_lag=0, source="replica 2")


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


@violates(outages.outages_are_recorded)
def the_limits_are_far_apart_for_blocked_commits(calm):
    calm.stop_writes(10)
    calm.record.mode = "synchronous"
    calm.add_outage_entry(6, 11)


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


@is_allowed_by(outages.outages_are_recorded)
def an_entry_ends_when_the_standby_has_its_wal_again(calm):
    calm.resend_wal(calm.replica)
    calm.add_outage_entry(14, 15.5)


@violates(outages.outages_are_recorded)
def an_entry_ends_early_after_a_cut_of_the_link_to_an_asynchronous_standby(calm):
    an_entry_ends_when_the_standby_has_its_wal_again(calm)
    calm.record.rounds[-1].faults[:] = [(calm.at, Cut("the primary", "replica 2", "both directions"))]


@violates(outages.outages_are_recorded)
def an_entry_ends_early_after_a_cut_of_a_port_that_replication_does_not_use(calm):
    an_entry_ends_when_the_standby_has_its_wal_again(calm)
    calm.record.rounds[-1].faults[:] = [(calm.at, Cut("the primary", "all replicas", "PostgreSQL"))]


@violates(outages.outages_are_recorded)
def an_entry_ends_before_the_standby_has_its_wal_again(calm):
    calm.resend_wal(calm.replica)
    calm.add_outage_entry(12, 13)


@violates(outages.outages_are_recorded)
def an_entry_ends_when_an_asynchronous_standby_has_its_wal_again(calm):
    calm.resend_wal(calm.other_replica)
    calm.add_outage_entry(14, 15.5)


def wait_for_unchosen_standby(calm, is_strict):
    calm.record.shape = calm.record.shape._replace(is_strict=is_strict)
    calm.stop_writes(6)
    calm.lose_synchronous_standby(seconds_later=1)
    overwrite(calm.record.synchronous_standbys[calm.primary], calm.at + 2, calm.end, [calm.other_replica])
    calm.add_outage_entry(1, 2.5)


@is_allowed_by(outages.outages_are_recorded)
def an_entry_ends_before_an_unchosen_standby_confirms(calm):
    wait_for_unchosen_standby(calm, is_strict=True)


@violates(outages.outages_are_recorded)
def an_entry_ends_as_early_without_strict_mode(calm):
    wait_for_unchosen_standby(calm, is_strict=False)


def stop_writes_of_the_site(calm, is_move):
    calm.stop_writes(20)
    overwrite(calm.record.are_all_standbys, calm.at, calm.at + 19, is_move)
    overwrite(calm.record.are_all_standbys, calm.at + 20, calm.end, False)


@is_allowed_by(outages.outages_are_recorded)
def a_move_has_no_entry(calm):
    stop_writes_of_the_site(calm, is_move=True)


@violates(outages.outages_are_recorded)
def an_outage_beside_a_standby_cluster_has_no_entry(calm):
    stop_writes_of_the_site(calm, is_move=False)


@violates(invariants.commands_report_their_loss)
def a_promoted_site_lacks_a_row(calm):
    calm.lose_row()
    calm.promote_replica()
    insert(calm.record.changes, calm.at + 5, Change(calm.at - 1, calm.at + 5, "promote-cluster west", None, 0, [Operation(False, None, [], 0)]))
