#include "report/analysis/severity.hpp"

#include "observe/member_notes.hpp"
#include "report/problem_kinds.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace patroni::report {
namespace {

using std::chrono::seconds;

/// While paused, Patroni repairs nothing, so only a late response is worth waiting for.
constexpr seconds k_max_paused_hold{10};

/// Of a possible primary whose Patroni does not respond. Replicas are no evidence: they report
/// `streaming` for a minute after the host of their primary has failed. In maintenance mode,
/// Patroni is often stopped on purpose, so a refused REST connection is enough, unless the port of
/// PostgreSQL is known to be closed too.
bool has_sign_of_life(const ClusterStatus& cluster) {
    return std::ranges::any_of(cluster.members, [&](const MemberHealth& member) {
        if (parse_role(member.role_reported) == Role::replica &&
            !observe::notes_of(member).may_have_led && member.holds_lock != true) {
            return false;
        }
        if (observe::notes_of(member).postgres_refuses_logins) {
            return false;
        }
        const bool has_refused = member.error && member.error->kind == ErrorKind::connect_refused;
        return member.postgres_listens.value_or(cluster.paused == true && has_refused);
    });
}

}  // namespace

bool is_unresponsive_primary(const ClusterProblem& problem, const ClusterStatus& cluster) {
    return problem.kind == problem_kind::not_running && problem.member == cluster.primary;
}

std::string_view common_kind(std::string_view kind) {
    constexpr std::array<std::string_view, 4> k_leaderless{
        problem_kind::no_leader, problem_kind::leader_unseen, problem_kind::lock_without_primary,
        problem_kind::nobody_answered};
    // The member key of a stopped Patroni expires some seconds later.
    return std::ranges::count(k_leaderless, kind) > 0 ? k_leaderless.front()
           : kind == problem_kind::gone               ? problem_kind::no_answer
                                                      : kind;
}

void set_severity(ClusterProblem& problem, const ClusterStatus& cluster, bool has_hidden_primary) {
    const ProblemKind* row = find_problem_kind(problem.kind);
    if (row == nullptr) {
        return;
    }
    problem.severity = row->severity;
    problem.hold = row->delay.time + (row->delay.adds_ttl ? cluster.ttl : seconds(0));
    const bool is_primary_running = has_hidden_primary && has_sign_of_life(cluster);
    const bool is_harmless =
        problem.kind == problem_kind::without_lock
            ? !cluster.lock_holder  // It acquires the lock in its next HA loop, or is demoted.
            : is_primary_running && (problem.kind == problem_kind::leader_unseen ||
                                     problem.kind == problem_kind::unfenced_leader);
    const bool affects_only_replicas =
        problem.kind == problem_kind::shared_address && !cluster.is_led_by(problem.member);
    if (is_harmless || affects_only_replicas) {
        problem.severity = Severity::warning;
    }
    // Patroni keeps the lock of a primary that it cannot query, so no failover ends that.
    if (is_unresponsive_primary(problem, cluster)) {
        problem.severity = Severity::critical;
        problem.hold = find_problem_kind(problem_kind::lock_without_primary)->delay.time;
    }
    if (cluster.paused == true && problem.severity == Severity::critical) {
        problem.hold = std::min(problem.hold, k_max_paused_hold);
    }
}

void add_late_problem(ClusterStatus& cluster, ClusterProblem problem) {
    set_severity(problem, cluster, false);
    cluster.problems.push_back(std::move(problem));
    if (cluster.verdict == Verdict::ok) {
        cluster.verdict = Verdict::degraded;
    }
}

void add_late_reason(MemberHealth& member, ClusterStatus& cluster, const char* kind,
                     std::string message) {
    member.healthy = false;
    member.reasons.emplace_back(kind);
    add_late_problem(cluster, {kind, member.name, std::move(message)});
}

}  // namespace patroni::report
