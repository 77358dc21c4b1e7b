#include "report/problem_kinds.hpp"

#include <algorithm>
#include <array>

namespace patroni::report {
namespace kind_table {
namespace {

using namespace problem_kind;
using namespace std::chrono_literals;
using enum Severity;

constexpr bool k_plus_ttl = true;

constexpr std::string_view k_wrong_address =
    "restapi.connect_address of that member must be the address of its own REST API.";

// A switchover leaves a cluster without a leader for about 2 s. Patroni's HA loop runs every 10 s.
constexpr std::array k_rows = {
    ProblemKind{two_primaries, "Split brain", critical, {2s}},
    ProblemKind{unfenced_leader, "Old primary not fenced", critical, {2s}},
    // The console polls the two sites at different times.
    ProblemKind{writable_partner, "Both sites accept writes", critical, {10s}},
    ProblemKind{
        no_writable_site, "No site accepts writes", critical, {15s}, Remedy::promote_cluster},
    ProblemKind{former_leader_unseen, "Old primary unreachable", warning, {10s}},
    ProblemKind{no_leader, "No leader", critical, {15s}},
    // `no_leader` has already paged someone.
    ProblemKind{promotion_overdue, "Promotion overdue", warning, {0s}, Remedy::doctor},
    ProblemKind{leader_unseen, "Leader unreachable", critical, {10s, k_plus_ttl}, Remedy::doctor},
    ProblemKind{lock_without_primary, "Leader not ready", critical, {30s}},
    ProblemKind{without_lock, "Primary without lock", critical, {0s, k_plus_ttl}},
    ProblemKind{nobody_answered, "No member responds", critical, {30s}},
    ProblemKind{writes_wait, "Commits blocked", critical, {15s}, Remedy::end_strict_mode},
    ProblemKind{standby_unseen, "Synchronous standby lost", critical, {15s}, Remedy::doctor},
    ProblemKind{read_only, "Primary is read-only", critical, {15s}, Remedy::doctor},
    ProblemKind{connections_hang, "New connections hang", critical, {15s}, Remedy::doctor},
    ProblemKind{connections_used_up, "No free connection", critical, {15s}, Remedy::doctor},
    ProblemKind{test_write_failed, "Test write failed", critical, {15s}, Remedy::doctor},
    ProblemKind{archiving_fails, "Archiving fails", warning, {5min}, Remedy::doctor},
    ProblemKind{sql_unread, "SQL checks failed", warning, {60s}},
    ProblemKind{service_address, "Service misses primary", critical, {30s}},
    ProblemKind{role_label, "Pod has the wrong role label", warning, {60s}},
    ProblemKind{shared_address, "Members share an address", critical, {15s}},
    ProblemKind{not_synchronous, "No synchronous standby", warning, {60s}},
    ProblemKind{few_standbys, "Too few synchronous standbys", warning, {60s}},
    ProblemKind{no_candidate, "No failover candidate", warning, {60s}, Remedy::explain},
    ProblemKind{slot_keeps_wal, "Slot retains WAL", warning, {10min}},
    ProblemKind{store_unseen, "Members cannot reach DCS", critical, {15s}},
    ProblemKind{store_silent, "DCS not responding", warning, {15s}},
    ProblemKind{failsafe, "Failsafe mode", warning, {15s}},
    ProblemKind{cluster_unread, "Leader lock unknown", warning, {60s}},
    ProblemKind{tls_failed, "TLS to leader fails", warning, {60s}, Remedy::doctor},
    ProblemKind{no_answer, "Not responding", warning, {60s}, Remedy::doctor},
    ProblemKind{gone,
                "No member key",
                warning,
                {5min},
                Remedy::doctor,
                "The Patroni log on that host shows whether it reaches this DCS."},
    ProblemKind{not_running, "PostgreSQL not available", warning, {60s}},
    ProblemKind{pod_not_ready, "Pod not ready", warning, {2min}, Remedy::doctor},
    ProblemKind{uninitialized, "No data yet", warning, {1h}},
    ProblemKind{demoted, "Demoted", warning, {60s}},
    ProblemKind{role_unknown, "Role unknown", warning, {60s}},
    // `doctor` checks whether a reinit helps, which deletes the data.
    ProblemKind{other_timeline, "Other timeline", warning, {2min}, Remedy::doctor},
    ProblemKind{not_streaming, "Not streaming", warning, {2min}, Remedy::doctor},
    ProblemKind{lagging, "Receive lag", warning, {60s}},
    ProblemKind{
        replay_lag,
        "Replay lag",
        warning,
        {5min},
        Remedy::doctor,
        "A long query on the replica can delay the replay: pg_stat_activity there shows it."},
    ProblemKind{replay_paused,
                "Replay paused",
                warning,
                {10min},
                Remedy::none,
                "SELECT pg_wal_replay_resume() on the replica continues the replay."},
    // After a member was renamed, its old key remains until it expires.
    ProblemKind{scope_mismatch,
                "Scope mismatch",
                warning,
                {10s, k_plus_ttl},
                Remedy::none,
                k_wrong_address},
    ProblemKind{
        name_mismatch, "Name mismatch", warning, {10s, k_plus_ttl}, Remedy::none, k_wrong_address},
    // These do not recover on their own.
    ProblemKind{store_unwritable, "DCS rejects writes", warning, {0s}},
    ProblemKind{no_address, "No REST API address", warning, {0s}},
    ProblemKind{unlisted_member, "Unlisted member", warning, {0s}},
    ProblemKind{two_system_identifiers, "Two system identifiers", warning, {0s}},
    ProblemKind{ambiguous_cluster, "Ambiguous cluster", warning, {0s}},
    ProblemKind{bad_value, "Invalid value", warning, {0s}},
    ProblemKind{misconfigured, "Misconfigured", warning, {0s}},
    ProblemKind{certificate_expires, "Certificate expires", warning, {0s}},
    ProblemKind{switchover_overdue, "Switchover overdue", warning, {0s}, Remedy::flush_switchover},
    ProblemKind{switchover_waits, "Switchover pending", warning, {30s}, Remedy::flush_switchover},
};

}  // namespace
}  // namespace kind_table

std::span<const ProblemKind> problem_kinds() noexcept {
    return kind_table::k_rows;
}

const ProblemKind* find_problem_kind(std::string_view kind) noexcept {
    const auto kinds = problem_kinds();
    const auto found = std::ranges::find(kinds, kind, &ProblemKind::kind);
    return found == kinds.end() ? nullptr : &*found;
}

}  // namespace patroni::report
