#include "console/history/event_text.hpp"

#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "console/history/outage_text.hpp"
#include "console/text/words.hpp"
#include "observe/member_health.hpp"

namespace console {
namespace {

constexpr std::string_view k_switchover_from = "Switchover from ";
constexpr std::string_view k_failover_from = "Failover from ";
constexpr std::string_view k_leader_change_from = "Leader change from ";

std::string work_note(const TimedProblem& problem) {
    return problem.work.empty() ? "" : " (silenced by " + problem.work + ")";
}

}  // namespace

std::string leader_text(const LeaderChange& change) {
    std::string text = change.to + " accepts writes again";
    if (change.from != change.to) {
        text = std::string(!change.is_planned   ? k_leader_change_from
                           : *change.is_planned ? k_switchover_from
                                                : k_failover_from) +
               change.from.value_or("?") + " to " + change.to;
    }
    if (const auto& outage = change.outage) {
        return text + "; no writes for " + length_text(*outage) +
               (outage->length ? "" : "; patctl serve could not measure the whole outage") +
               (outage->is_unconfirmed ? "; unconfirmed: the console's network may be at fault"
                                       : "");
    }
    return text + (change.is_planned ? "; the leader lock was free for " + seconds_text(change.gap)
                                     : "; patctl serve did not observe it");
}

bool names_two_leaders(std::string_view text) {
    return text.starts_with(k_switchover_from) || text.starts_with(k_failover_from) ||
           text.starts_with(k_leader_change_from);
}

std::string work_text(const std::string& cluster, const PlannedWork& work, patroni::WallTime now) {
    const std::string& target = work.member.empty() ? cluster : work.member;
    return work.user +
           (work.until - now <= std::chrono::seconds(1)
                ? ": ends the silence of " + target
                : ": silences " + target + " until " + time_text(work.until) + " UTC") +
           (work.reason.empty() ? "" : ": " + work.reason);
}

std::string lost_host_text(const std::string& host) {
    return "The host " + host + " is lost: no member there responds";
}

std::string sentence(const patroni::ClusterProblem& problem) {
    return problem.member.empty() ? capitalized(problem.message)
                                  : problem.member + ": " + problem.message;
}

std::string summary(const patroni::ClusterStatus& status, const TimedProblem& problem) {
    const patroni::ClusterProblem& what = problem.what;
    const patroni::MemberHealth* member = status.find(what.member);
    const bool is_silent = member == nullptr || (member->role_source != patroni::FactSource::live &&
                                                 !patroni::observe::has_tls_error(*member));
    const std::string time = patroni::duration_text(patroni::wall_now() - problem.since);
    if (is_silent && what.kind == patroni::problem_kind::gone) {
        return what.member + " has been gone for " + time + work_note(problem);
    }
    if (is_silent && what.kind == patroni::problem_kind::no_answer) {
        return what.member + " has not responded for " + time + work_note(problem);
    }
    return sentence(problem);
}

std::string sentence(const TimedProblem& problem) {
    return sentence(problem.what) + (problem.forecast.empty() ? "" : ", " + problem.forecast) +
           work_note(problem);
}

}  // namespace console
