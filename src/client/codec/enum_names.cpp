// These names are part of JSON documents, columns and options. Never change them.
#include <patroni/maintenance_tasks.hpp>
#include <patroni/outcome.hpp>
#include <patroni/seeds.hpp>
#include <patroni/status.hpp>
#include <patroni/types/capability.hpp>
#include <patroni/types/diagnosis.hpp>
#include <patroni/types/finding.hpp>
#include <patroni/types/member_commands.hpp>
#include <patroni/types/member_queries.hpp>
#include <patroni/types/member_status.hpp>
#include <patroni/types/store_watch.hpp>
#include <patroni/types/store_write.hpp>
#include <patroni/types/topology.hpp>

#include <array>
#include <utility>

namespace patroni {
namespace {

/// `names` are in the order of the enumerators, of which `last` is the last one.
template <auto last, std::size_t count>
constexpr std::string_view name_of(decltype(last) value, const std::string_view (&names)[count]) {
    static_assert(count == static_cast<std::size_t>(last) + 1);
    return names[static_cast<std::size_t>(value)];
}

}  // namespace

std::string_view to_string(Role role) noexcept {
    return name_of<Role::gone>(
        role, {"unknown", "primary", "standby_leader", "sync_standby", "quorum_standby", "replica",
               "demoted", "promoted", "uninitialized", "gone"});
}

std::string_view to_string(Verdict verdict) noexcept {
    return name_of<Verdict::unknown>(verdict, {"ok", "degraded", "no_leader", "split", "unknown"});
}

std::string_view to_string(FactSource source) noexcept {
    return name_of<FactSource::dcs>(source, {"", "live", "cluster", "dcs"});
}

std::string_view to_string(Severity severity) noexcept {
    return name_of<Severity::critical>(severity, {"warning", "critical"});
}

std::string_view to_string(WriteEvidence evidence) noexcept {
    return name_of<WriteEvidence::test_write>(evidence, {"patroni", "login", "test_write"});
}

std::string_view to_string(Topology::Kind kind) noexcept {
    return name_of<Topology::Kind::with_standby_leader>(
        kind, {"unknown", "no_leader", "with_leader", "with_standby_leader"});
}

std::string_view to_string(TopologyEvent::Kind kind) noexcept {
    return name_of<TopologyEvent::Kind::forgotten>(
        kind, {"current", "lock_moved", "lock_lost", "split", "cut", "not_writable", "writable",
               // Members.
               "member_joined", "member_left", "role", "state", "tags", "timeline",
               // The cluster.
               "paused", "resumed", "failsafe", "switchover_scheduled", "store_lost", "store_back",
               "ended", "draining", "forgotten"});
}

std::string_view to_string(ReplicaProgress progress) noexcept {
    return name_of<ReplicaProgress::diverged>(
        progress, {"unknown", "follows", "behind", "stands_still", "diverged"});
}

std::string_view to_string(Selector::Target target) noexcept {
    return name_of<Selector::Target::any>(
        target, {"primary", "replica", "sync", "async", "standby_leader", "any"});
}

std::string_view to_string(StoreEvent::Kind kind) noexcept {
    return name_of<StoreEvent::Kind::ended>(
        kind, {"connected", "lost", "gap", "cluster", "keys", "current", "ended"});
}

std::string_view to_string(DiagnosisStep::State state) noexcept {
    return name_of<DiagnosisStep::State::skipped>(state, {"ok", "failed", "skipped"});
}

std::string_view to_string(Seeds::Kind kind) noexcept {
    return name_of<Seeds::Kind::members>(kind, {"registrator", "etcd2", "etcd3", "consul",
                                                "zookeeper", "kubernetes", "api", "members"});
}

std::string_view to_string(Access access) noexcept {
    return name_of<Access::authorized>(access, {"anyone", "authorized"});
}

std::string_view to_string(Risk risk) noexcept {
    return name_of<Risk::internal>(risk,
                                   {"none", "settings", "interrupts", "destructive", "internal"});
}

std::string_view to_string(OutcomeKind kind) noexcept {
    return name_of<OutcomeKind::incomplete>(
        kind, {"done", "scheduled", "rejected", "unsupported", "unknown", "incomplete"});
}

std::string_view to_string(Reason reason) noexcept {
    return name_of<Reason::check_failed>(
        reason,
        {"none", "unrecognized",
         // Access.
         "not_authenticated", "access_denied", "certificate_required",
         // The request.
         "bad_request", "paused", "time_in_past", "bad_time", "nothing_to_do", "already_scheduled",
         // One member.
         "busy", "conditions_not_met", "still_starting", "restart_failed", "no_leader", "is_leader",
         "nothing_changed",
         // Switchover and failover.
         "leader_mismatch", "candidate_unknown", "candidate_not_sync", "candidate_required",
         "leader_required", "same_member", "no_sync_standby", "no_other_member", "no_candidate",
         "not_schedulable", "switchover_failed", "other_member_won",
         // The DCS.
         "conflict", "no_cluster", "no_config", "write_failed", "status_unknown",
         // No response.
         "empty_reply", "connection_lost", "no_answer", "cancelled",
         // Replication.
         "candidate_behind", "data_lost",
         // The plan.
         "check_failed"});
}

std::string_view to_string(Finding::Kind kind) noexcept {
    return name_of<Finding::Kind::risk>(
        kind, {// One member.
               "not_responding", "not_running", "not_streaming", "unhealthy", "was_primary",
               "newer_timeline", "second_primary", "replay_lag", "clock_skew", "lower_limits",
               "server_files", "pending_restart", "restart_result",
               // A leader change.
               "no_leader", "leader_starting", "old_primary", "already_primary", "no_candidate",
               "ineligible_candidate", "candidate_behind", "switchover_possible", "new_leader",
               // The cluster.
               "downtime", "no_standby", "paused", "cluster_running", "dcs_unreachable",
               "dcs_quorum", "not_checked", "other_clusters", "plan", "risk"});
}

std::string_view to_string(Finding::Severity severity) noexcept {
    return name_of<Finding::Severity::refusal>(severity, {"note", "warning", "doubt", "refusal"});
}

std::string_view to_string(QuorumForecast::State state) noexcept {
    return name_of<QuorumForecast::State::unknown>(state,
                                                   {"unaffected", "kept", "lost", "unknown"});
}

std::string_view to_string(WaitFor::State state) noexcept {
    return name_of<WaitFor::State::member_state>(
        state, {"primary", "healthy", "config_applied", "member_state"});
}

std::string_view to_string(Restart::Role role) noexcept {
    return name_of<Restart::Role::replica>(role, {"primary", "standby_leader", "replica"});
}

std::string_view to_string(NotifyCoordinator::Event event) noexcept {
    return name_of<NotifyCoordinator::Event::after_promote>(
        event, {"before_demote", "before_promote", "after_promote"});
}

std::string_view to_string(HealthCheck check) noexcept {
    return name_of<HealthCheck::health>(
        check, {"primary", "leader", "standby_leader", "replica", "read_write", "read_only",
                "read_only_sync", "read_only_quorum", "sync", "async", "quorum", "health"});
}

std::string_view to_string(CheckHealth::Method method) noexcept {
    return name_of<CheckHealth::Method::options>(method, {"get", "head", "options"});
}

std::string_view to_string(CheckReadiness::Mode mode) noexcept {
    return name_of<CheckReadiness::Mode::write>(mode, {"apply", "write"});
}

std::string_view to_string(Seeds::Registry registry) noexcept {
    return name_of<Seeds::Registry::consul_catalog>(registry,
                                                    {"etcd2", "consul_kv", "consul_catalog"});
}

std::string_view to_string(StoreWrite::Kind kind) noexcept {
    return name_of<StoreWrite::Kind::remove_prefix>(kind, {"put", "remove", "remove_prefix"});
}

// Patroni 4.0 replaced `master` by `primary`. `GET /cluster` calls it `leader`.
Role parse_role(std::string_view word) noexcept {
    using Row = std::pair<std::string_view, Role>;
    constexpr std::array<Row, 10> words{{
        {"primary", Role::primary},
        {"master", Role::primary},
        {"leader", Role::primary},
        {"replica", Role::replica},
        {"standby_leader", Role::standby_leader},
        {"sync_standby", Role::sync_standby},
        {"quorum_standby", Role::quorum_standby},
        {"demoted", Role::demoted},
        {"promoted", Role::promoted},
        {"uninitialized", Role::uninitialized},
    }};
    for (const Row& row : words) {
        if (row.first == word) {
            return row.second;
        }
    }
    return Role::unknown;
}

std::string_view path_of(HealthCheck check) noexcept {
    return name_of<HealthCheck::health>(
        check, {"/", "/leader", "/standby-leader", "/replica", "/read-write", "/read-only",
                "/read-only-sync", "/read-only-quorum", "/sync", "/async", "/quorum", "/health"});
}

}  // namespace patroni
