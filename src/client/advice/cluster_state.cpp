#include "advice/cluster_state.hpp"

#include "base/text.hpp"
#include "cluster_settings/member_tags.hpp"
#include "observe/member_notes.hpp"
#include "report/analysis/severity.hpp"
#include "report/commit_path.hpp"
#include "report/problem_ages.hpp"

#include <algorithm>

namespace patroni::advice {
namespace {

/// The best running member with such tags, if Patroni will promote none by itself.
const MemberHealth* best_survivor(const ClusterStatus& cluster, bool (*has_tags)(const Value&)) {
    if (cluster.verdict != Verdict::no_leader || cluster.lock_holder || cluster.paused == true ||
        cluster.has_problem(problem_kind::store_unwritable) ||
        std::ranges::any_of(cluster.members, &MemberHealth::takes_over)) {
        return nullptr;
    }
    for (const MemberHealth* member : cluster.successors()) {
        if (is_responding(*member) && member->state == "running" && !member->watchdog_failed &&
            has_tags(member->tags)) {
            return member;
        }
    }
    return nullptr;
}

}  // namespace

bool is_responding(const MemberHealth& member) {
    return member.role_source == FactSource::live;
}

bool is_only_remembered(const MemberHealth& member) {
    return member.role == Role::gone && observe::notes_of(member).named_in == NamedIn::memory;
}

std::string forget_advice(const MemberHealth& member) {
    return "If you have removed it for good, run patctl status with --forget " +
           escape_untrusted(shell_word(member.name));
}

bool is_starting(const MemberHealth& member) {
    return member.state == "starting" || member.state == "restarting";
}

const MemberHealth* last_resort(const ClusterStatus& cluster) {
    return best_survivor(cluster, cluster_settings::allows_promotion);
}

const MemberHealth* withheld_by_tag(const ClusterStatus& cluster) {
    return best_survivor(
        cluster, [](const Value& tags) { return !cluster_settings::allows_promotion(tags); });
}

const MemberHealth* manual_successor(const ClusterStatus& cluster) {
    if (cluster.paused == true && cluster.verdict == Verdict::no_leader) {
        return cluster.heir();
    }
    return last_resort(cluster);
}

bool starts_as_primary(const ClusterStatus& cluster, const MemberHealth& member) {
    // After a restart, Patroni reports it as "demoted".
    const bool has_led = member.role == Role::primary || member.role == Role::demoted;
    return cluster.paused == true && has_led && member.state != "running";
}

bool starts_as_second_primary(const ClusterStatus& cluster, const MemberHealth& member) {
    return starts_as_primary(cluster, member) && cluster.leader() != nullptr &&
           !cluster.is_led_by(member.name);
}

const MemberHealth* stopped_leader(const ClusterStatus& cluster) {
    if (cluster.paused != true || cluster.leader() != nullptr ||
        cluster.has_problem(problem_kind::leader_unseen)) {
        return nullptr;
    }
    const auto found = std::ranges::find_if(cluster.members, [](const MemberHealth& member) {
        return member.role == Role::primary && member.has_reason(problem_kind::not_running) &&
               !is_starting(member);
    });
    return found == cluster.members.end() ? nullptr : &*found;
}

bool is_dcs_loss(const ClusterProblem& problem) {
    return problem.kind == problem_kind::store_unseen || problem.kind == problem_kind::failsafe;
}

const ClusterProblem* find_dcs_alarm(const ClusterStatus& cluster) {
    const auto found =
        std::ranges::find(cluster.problems, problem_kind::store_unwritable, &ClusterProblem::kind);
    return found == cluster.problems.end() ? nullptr : &*found;
}

bool awaits_failover(const ClusterStatus& cluster) {
    return cluster.paused != true && cluster.primaries_seen.empty() &&
           !cluster.has_problem(problem_kind::promotion_overdue) &&
           std::ranges::any_of(cluster.members, &MemberHealth::takes_over);
}

bool are_all_running(const ClusterStatus& cluster) {
    return std::ranges::all_of(cluster.members, [](const MemberHealth& member) {
        return is_responding(member) && member.state == "running";
    });
}

bool is_primary_misaddressed(const ClusterStatus& cluster) {
    return std::ranges::any_of(cluster.problems, [&](const ClusterProblem& problem) {
        return problem.kind == problem_kind::shared_address && problem.member == cluster.primary;
    });
}

bool is_primary_unresponsive(const ClusterStatus& cluster) {
    return std::ranges::any_of(cluster.problems, [&](const ClusterProblem& problem) {
        return report::is_unresponsive_primary(problem, cluster);
    });
}

bool is_primary_replaced(const ClusterStatus& cluster) {
    const MemberHealth* primary = cluster.leader();
    return cluster.lock_holder && primary != nullptr &&
           primary->has_reason(problem_kind::without_lock) &&
           primary->has_reason(problem_kind::gone);
}

bool is_primary_not_ready(const ClusterStatus& cluster) {
    return std::ranges::any_of(cluster.problems, [&](const ClusterProblem& problem) {
        return problem.kind == problem_kind::lock_without_primary &&
               problem.member == cluster.primary;
    });
}

bool fails_writers(const ClusterStatus& cluster) {
    return is_primary_not_ready(cluster) || report::commit_path(cluster).is_blocked() ||
           cluster.has_problem(problem_kind::read_only) ||
           cluster.has_problem(problem_kind::connections_hang) ||
           cluster.has_problem(problem_kind::connections_used_up) ||
           cluster.has_problem(problem_kind::test_write_failed);
}

bool accepts_writes(const ClusterStatus& cluster) {
    if (!cluster.primary || cluster.primaries_seen.size() > 1 ||
        !report::commit_path(cluster).is_open()) {
        return false;
    }
    if (cluster.has_problem(problem_kind::service_address) || is_primary_misaddressed(cluster) ||
        is_primary_unresponsive(cluster) || is_primary_replaced(cluster) ||
        fails_writers(cluster)) {
        return false;
    }
    const MemberHealth* primary = cluster.leader();
    return primary == nullptr || primary->role_source != FactSource::dcs;
}

bool stops_writes(const ClusterStatus& cluster, const ClusterProblem& problem) {
    if (problem.kind == problem_kind::nobody_answered) {
        return std::ranges::all_of(cluster.members, [](const MemberHealth& member) {
            return member.postgres_listens == false;
        });
    }
    return problem.kind == problem_kind::writes_wait || problem.kind == problem_kind::read_only ||
           problem.kind == problem_kind::test_write_failed ||
           ((cluster.verdict == Verdict::no_leader || is_primary_not_ready(cluster)) &&
            report::ProblemAges::identity(problem).first == problem_kind::no_leader);
}

Writes writes_of(const ClusterStatus& cluster) {
    if (accepts_writes(cluster)) {
        return Writes::accepted;
    }
    const auto may_be_primary = [](const MemberHealth& member) {
        return !is_responding(member) && member.postgres_listens == true;
    };
    if (!cluster.primary && std::ranges::any_of(cluster.members, may_be_primary)) {
        return Writes::unknown;
    }
    const bool is_refused = std::ranges::any_of(
        cluster.problems, [&](const auto& problem) { return stops_writes(cluster, problem); });
    return is_refused ? Writes::refused : Writes::unknown;
}

/// An unreachable standby with a member key is no reason to wait, because that may never change.
bool has_writable_primary(const ClusterStatus& cluster) {
    const MemberHealth* primary = cluster.find(cluster.primary.value_or(""));
    const report::CommitPath& commits = report::commit_path(cluster);
    if (primary == nullptr || primary->has_reason(problem_kind::without_lock) ||
        is_primary_unresponsive(cluster) || fails_writers(cluster) ||
        commits.lost_standby() != nullptr) {
        return false;
    }
    const bool is_standby_unreachable =
        commits.first(report::CommitPath::Condition::unknown) != nullptr &&
        std::ranges::any_of(cluster.members, [](const auto& one) { return one.error.has_value(); });
    return commits.is_open() || is_standby_unreachable;
}

bool has_dcs_problem(const ClusterStatus& cluster) {
    return cluster.has_problem(problem_kind::store_silent) ||
           cluster.has_problem(problem_kind::store_unseen);
}

std::string recent_promotion(const ClusterStatus& cluster, WallTime now) {
    if (!cluster.promoted_at || now - *cluster.promoted_at > std::chrono::hours(24)) {
        return {};
    }
    return "The last promotion was " + duration_text(now - std::min(now, *cluster.promoted_at)) +
           " ago";
}

bool shows_handover(const ClusterStatus& cluster) {
    constexpr std::chrono::seconds k_max_distance{5};
    return cluster.promoted_at &&
           std::ranges::any_of(cluster.members, [&](const MemberHealth& member) {
               const auto& started = member.postmaster_start_time;
               return !cluster.is_led_by(member.name) && started && started->time &&
                      std::chrono::abs(*started->time - *cluster.promoted_at) < k_max_distance;
           });
}

}  // namespace patroni::advice

bool patroni::ClusterStatus::accepts_writes() const {
    return advice::accepts_writes(*this);
}
