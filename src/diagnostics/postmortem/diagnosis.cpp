// The rules. Each one has a clue, and says which causes fit it or which do not. A cause remains
// until a clue excludes it, so fewer lines can only leave more causes.
#include "postmortem/diagnosis.hpp"

#include "postmortem/clues.hpp"

#include <algorithm>

namespace patroni::postmortem {
namespace {

/// A longer list of causes tells no more than "unknown".
constexpr std::size_t k_max_causes = 4;

struct Rule {
    const Event* (*clue)(const Course&);
    std::vector<Cause> causes;
};

/// Only these causes fit the clue, the most likely first. If two clues contradict each other, there
/// were several failures, and the earlier rule counts.
const std::vector<Rule>& indications() {
    using enum Cause;
    static const std::vector<Rule> rules = {
        // The old leader tells what has happened.
        {clue::container_out_of_memory, {out_of_memory}},
        {clue::disk_full, {disk_full}},
        {clue::unit_stopped, {stopped}},
        {clue::unit_failed, {killed}},
        {clue::crash, {crashed}},
        {clue::demoted_on_request, {manual_failover, switchover}},
        {clue::demoted_with_cluster, {cluster_demoted}},
        {clue::demoted_for_dcs, {dcs_unreachable, isolated, dcs_down}},
        {clue::demoted_late_for_dcs, {stalled, isolated, dcs_unreachable, dcs_down}},
        {clue::woke_without_lock, {stalled}},
        {clue::woke_to_failed_renewal, {stalled, dcs_unreachable, isolated, dcs_down}},
        {clue::renewal_failed, {dcs_unreachable, dcs_down, isolated, stalled}},
        {clue::start_failed, {start_failed}},
        {clue::restarted_by_patroni, {restarted}},
        {clue::found_stopped_by_running_patroni, {crashed, stopped_by_hand}},

        // Its logs show how it has ended, but not why.
        {clue::ran_on_as_primary, {stalled, killed, isolated, dcs_unreachable}},
        {clue::clean_shutdown,
         {stopped, switchover, manual_failover, restarted, stopped_by_hand, dcs_unreachable,
          isolated, dcs_down, cluster_demoted}},
        {clue::both_programs_had_ended, {host_lost}},
        {clue::new_patroni_found_primary, {killed, host_lost}},
        {clue::patroni_started_again, {stopped, host_lost, killed}},

        // The others see it from outside.
        {clue::commits_until_election, {stalled, killed, dcs_unreachable}},
        {clue::streams_ended_cleanly,
         {stopped, switchover, manual_failover, restarted, stopped_by_hand, dcs_unreachable,
          isolated, dcs_down, cluster_demoted}},
        {clue::api_silent_before_stop, {stalled, stopped, dcs_unreachable, dcs_down}},
        {clue::api_unreachable, {host_lost, isolated, stalled, stopped, dcs_down}},
        {clue::api_refused, {killed, stopped, host_lost, isolated}},
        {clue::election_on_request, {switchover, manual_failover}},
        // A host can take a node of the DCS along.
        {clue::others_lost_dcs, {dcs_down, host_lost, stopped}},
    };
    return rules;
}

/// These causes do not fit the clue.
const std::vector<Rule>& objections() {
    using enum Cause;
    static const std::vector<Rule> rules = {
        {clue::another_had_dcs, {dcs_down}},
        {clue::replicated_until_stop, {isolated}},
        {clue::api_responded, {isolated}},
        {clue::crash_recovery_followed, {stopped, switchover, manual_failover, restarted}},
        {clue::lock_was_released,
         {dcs_unreachable, isolated, dcs_down, stalled, killed, host_lost}},
        {clue::stop_without_demotion,
         {switchover, manual_failover, dcs_unreachable, isolated, dcs_down}},
        {clue::election_without_request, {switchover, manual_failover}},
        {clue::last_request_was_switchover, {manual_failover}},
        {clue::last_request_was_failover, {switchover}},
        {clue::another_took_over, {restarted}},
        {clue::known_member_took_over, {cluster_demoted}},
        {clue::streams_broke, {killed}},
    };
    return rules;
}

/// Keeps the causes that the rule has, or those that it lacks. It never removes the last one.
void narrow(const Rule& rule, bool keeps_listed, const Event& clue, Diagnosis& diagnosis) {
    std::vector<Cause> left = diagnosis.causes;
    std::erase_if(left, [&](Cause cause) {
        return (std::ranges::count(rule.causes, cause) > 0) != keeps_listed;
    });
    if (!left.empty() && left.size() < diagnosis.causes.size()) {
        diagnosis.causes = std::move(left);
        diagnosis.evidence.push_back(&clue);
    }
}

Diagnosis causes_of(const Course& course) {
    Diagnosis diagnosis;
    if (clue::demoted_for_another_reason(course) != nullptr) {
        return diagnosis;
    }
    for (const Rule& rule : indications()) {
        const Event* clue = rule.clue(course);
        if (clue != nullptr && diagnosis.causes.empty()) {
            diagnosis = {.causes = rule.causes, .evidence = {clue}};
        } else if (clue != nullptr) {
            narrow(rule, true, *clue, diagnosis);
        }
    }
    for (const Rule& rule : objections()) {
        if (const Event* clue = rule.clue(course)) {
            narrow(rule, false, *clue, diagnosis);
        }
    }
    return diagnosis.causes.size() <= k_max_causes ? diagnosis : Diagnosis();
}

}  // namespace

Diagnosis diagnose(const Course& course) {
    Diagnosis diagnosis = causes_of(course);
    if (const Event* pause = clue::cluster_paused(course)) {
        diagnosis.obstacle = Cause::paused;
        diagnosis.evidence.push_back(pause);
    } else if (const Event* lag = clue::replicas_lagged(course)) {
        diagnosis.obstacle = Cause::lag;
        diagnosis.evidence.push_back(lag);
    }
    return diagnosis;
}

}  // namespace patroni::postmortem
