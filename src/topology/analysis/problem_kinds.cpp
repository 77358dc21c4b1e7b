#include "topology/analysis/problem_kinds.hpp"

#include <algorithm>
#include <array>
#include <string_view>

namespace patroni::topology {
namespace {

using std::chrono::seconds;
using namespace std::chrono_literals;

struct ProblemKind {
    std::string_view kind;
    Severity severity;
    seconds hold;
    bool adds_ttl = false;  ///< To `hold`: Patroni waits until the leader lock expires.
};

// A switchover leaves a cluster without a leader for about 2 s. Patroni's HA loop runs every 10 s.
constexpr std::array k_kinds = {
    ProblemKind{"two_primaries", Severity::critical, 2s},
    ProblemKind{"unfenced_leader", Severity::critical, 2s},
    ProblemKind{"former_leader_unseen", Severity::warning, 10s},
    ProblemKind{"no_leader", Severity::critical, 15s},
    ProblemKind{"leader_unseen", Severity::critical, 10s, true},
    ProblemKind{"lock_without_primary", Severity::critical, 30s},
    ProblemKind{"without_lock", Severity::critical, 0s, true},
    ProblemKind{"nobody_answered", Severity::critical, 30s},
    ProblemKind{"writes_wait", Severity::critical, 15s},
    ProblemKind{"service_address", Severity::critical, 30s},
    ProblemKind{"shared_address", Severity::critical, 15s},
    ProblemKind{"not_synchronous", Severity::warning, 60s},
    ProblemKind{"no_candidate", Severity::warning, 60s},
    ProblemKind{"slot_keeps_wal", Severity::warning, 10min},
    ProblemKind{"store_unseen", Severity::critical, 15s},
    ProblemKind{"store_silent", Severity::warning, 15s},
    ProblemKind{"failsafe", Severity::warning, 15s},
    ProblemKind{"cluster_unread", Severity::warning, 60s},
    ProblemKind{"tls_failed", Severity::warning, 60s},
    ProblemKind{"no_answer", Severity::warning, 60s},
    ProblemKind{"gone", Severity::warning, 5min},
    ProblemKind{"not_running", Severity::warning, 60s},
    ProblemKind{"uninitialized", Severity::warning, 1h},
    ProblemKind{"demoted", Severity::warning, 60s},
    ProblemKind{"role_unknown", Severity::warning, 60s},
    ProblemKind{"other_timeline", Severity::warning, 2min},
    ProblemKind{"not_streaming", Severity::warning, 2min},
    ProblemKind{"lagging", Severity::warning, 60s},
    ProblemKind{"replay_lag", Severity::warning, 5min},
    ProblemKind{"replay_paused", Severity::warning, 10min},
    // After a member was renamed, its old key remains until it expires.
    ProblemKind{"scope_mismatch", Severity::warning, 10s, true},
    ProblemKind{"name_mismatch", Severity::warning, 10s, true},
    // These do not recover on their own.
    ProblemKind{"no_address", Severity::warning, 0s},
    ProblemKind{"unlisted_member", Severity::warning, 0s},
    ProblemKind{"two_system_identifiers", Severity::warning, 0s},
    ProblemKind{"ambiguous_cluster", Severity::warning, 0s},
    ProblemKind{"bad_value", Severity::warning, 0s},
    ProblemKind{"misconfigured", Severity::warning, 0s},
    ProblemKind{"certificate_expires", Severity::warning, 0s},
    ProblemKind{"switchover_overdue", Severity::warning, 0s},
    ProblemKind{"switchover_waits", Severity::warning, 30s},
};

/// While paused, Patroni repairs nothing, so only a late response is worth waiting for.
constexpr seconds k_max_paused_hold{10};

/// Of a possible primary whose Patroni does not respond. Replicas are no evidence: they report
/// `streaming` for a minute after the host of their primary has failed. In maintenance mode,
/// Patroni is often stopped on purpose, so a refused REST connection is enough, unless the port of
/// PostgreSQL is known to be closed too.
bool has_sign_of_life(const ClusterStatus& cluster) {
    return std::ranges::any_of(cluster.members, [&](const MemberHealth& member) {
        if (parse_role(member.role_reported) == Role::replica && !member.may_have_led &&
            member.holds_lock != true) {
            return false;
        }
        const bool has_refused = member.error && member.error->kind == ErrorKind::connect_refused;
        return member.postgres_listens.value_or(cluster.paused == true && has_refused);
    });
}

}  // namespace

std::string_view common_kind(std::string_view kind) {
    constexpr std::array<std::string_view, 4> k_leaderless{
        "no_leader", "leader_unseen", "lock_without_primary", "nobody_answered"};
    // The member key of a stopped Patroni expires some seconds later.
    return std::ranges::count(k_leaderless, kind) > 0 ? k_leaderless.front()
           : kind == "gone"                           ? std::string_view("no_answer")
                                                      : kind;
}

std::vector<std::string_view> all_problem_kinds() {
    std::vector<std::string_view> kinds;
    for (const ProblemKind& row : k_kinds) {
        kinds.push_back(row.kind);
    }
    return kinds;
}

void set_severity(ClusterProblem& problem, const ClusterStatus& cluster, bool has_hidden_primary) {
    const auto row = std::ranges::find(k_kinds, problem.kind, &ProblemKind::kind);
    if (row == k_kinds.end()) {
        return;
    }
    problem.severity = row->severity;
    problem.hold = row->hold + (row->adds_ttl ? cluster.ttl : seconds(0));
    const bool is_primary_running = has_hidden_primary && has_sign_of_life(cluster);
    const bool is_harmless =
        problem.kind == "without_lock"
            ? !cluster.lock_holder  // It acquires the lock in its next HA loop, or is demoted.
            : is_primary_running &&
                  (problem.kind == "leader_unseen" || problem.kind == "unfenced_leader");
    const bool affects_only_replicas =
        problem.kind == "shared_address" && !cluster.is_led_by(problem.member);
    if (is_harmless || affects_only_replicas) {
        problem.severity = Severity::warning;
    }
    if (cluster.paused == true && problem.severity == Severity::critical) {
        problem.hold = std::min(problem.hold, k_max_paused_hold);
    }
}

}  // namespace patroni::topology
