// Each clue is an event in the logs. Each function returns nullptr if the logs do not have it.
#pragma once

#include "postmortem/course.hpp"

namespace patroni::postmortem::clue {

// In the logs of the old leader.

const Event* container_out_of_memory(const Course& course);
const Event* disk_full(const Course& course);
const Event* crash(const Course& course);
const Event* unit_stopped(const Course& course);
const Event* unit_failed(const Course& course);
const Event* demoted_on_request(const Course& course);
const Event* demoted_with_cluster(const Course& course);
const Event* demoted_for_dcs(const Course& course);
const Event* demoted_late_for_dcs(const Course& course);
const Event* demoted_for_another_reason(const Course& course);
const Event* woke_without_lock(const Course& course);
const Event* woke_to_failed_renewal(const Course& course);
const Event* renewal_failed(const Course& course);
const Event* start_failed(const Course& course);
const Event* restarted_by_patroni(const Course& course);
const Event* found_stopped_by_running_patroni(const Course& course);
const Event* ran_on_as_primary(const Course& course);
const Event* patroni_started_again(const Course& course);
const Event* both_programs_had_ended(const Course& course);
const Event* new_patroni_found_primary(const Course& course);
const Event* clean_shutdown(const Course& course);
const Event* stop_without_demotion(const Course& course);
const Event* crash_recovery_followed(const Course& course);

// In the logs of the others.

const Event* api_silent_before_stop(const Course& course);
const Event* api_unreachable(const Course& course);
const Event* api_refused(const Course& course);
const Event* api_responded(const Course& course);
const Event* commits_until_election(const Course& course);
const Event* others_lost_dcs(const Course& course);
const Event* another_had_dcs(const Course& course);
const Event* streams_ended_cleanly(const Course& course);
const Event* streams_broke(const Course& course);
const Event* replicated_until_stop(const Course& course);
const Event* lock_was_released(const Course& course);
const Event* election_on_request(const Course& course);
const Event* election_without_request(const Course& course);
const Event* last_request_was_switchover(const Course& course);
const Event* last_request_was_failover(const Course& course);
const Event* another_took_over(const Course& course);
const Event* known_member_took_over(const Course& course);

// Why there was no automatic failover.

const Event* cluster_paused(const Course& course);
const Event* replicas_lagged(const Course& course);

}  // namespace patroni::postmortem::clue
