// patroni.discover/1 and patroni.status/1.
#include "codec/document_values.hpp"
#include "codec/documents.hpp"

#include <string>

namespace patroni::codec {
namespace {

void set_address(Value& object, const std::optional<Origin>& api) {
    object.set("host", api ? Value(api->address.host) : Value());
    object.set("port", api ? Value(int{api->address.port}) : Value());
}

/// Patroni omits empty tags. `{}` means that the member has none, null that they are unknown.
Value tags_of(const MemberHealth& member) {
    if (!member.tags.is_null()) {
        return member.tags;
    }
    const bool is_known = member.role_source != FactSource::none && member.role != Role::gone;
    return is_known ? Value::object() : Value();
}

void set_replication(Value& row, const MemberHealth& member) {
    row.set("lsn", or_null(member.lsn));
    row.set("received_lsn", or_null(member.received_lsn));
    row.set("replayed_lsn", or_null(member.replayed_lsn));
    row.set("lag_bytes", or_null(member.lag_bytes));
    row.set("receive_lag_bytes", or_null(member.receive_lag_bytes));
    row.set("replay_lag_bytes", or_null(member.replay_lag_bytes));
    row.set("lag_seconds", or_null(member.lag_seconds));
    row.set("lag_seconds_at_least", member.lag_seconds_at_least);
    row.set("lag_source", or_null(std::string(to_string(member.lag_source))));
    row.set("replayed_at", member.replayed_at ? Value(member.replayed_at->iso()) : Value());
    row.set("replay_paused", or_null(member.replay_paused));
}

/// The fields are described in docs/schema/status-1.json, their values in docs/reference/status.md.
Value member_of(const MemberHealth& member) {
    Value row = Value::object({{"name", member.name}, {"api_url", or_null(member.discovered.api)}});
    set_address(row, member.discovered.api);
    row.set("postgres", or_null(member.postgres));
    row.set("role", to_string(member.role));
    row.set("role_reported", or_null(member.role_reported));
    row.set("role_source", or_null(std::string(to_string(member.role_source))));
    row.set("holds_lock", or_null(member.holds_lock));
    row.set("state", or_null(member.state));
    row.set("healthy", member.healthy);
    row.set("reasons", array_of(member.reasons));
    row.set("can_take_over", or_null(member.can_take_over));
    row.set("obstacle", or_null(member.obstacle));
    row.set("takes_over", member.takes_over);
    row.set("timeline", or_null(member.timeline));
    set_replication(row, member);
    row.set("replication_state", or_null(member.replication_state));
    row.set("pending_restart", or_null(member.pending_restart));
    row.set("pending_restart_reason", member.pending_restart_reason);
    row.set("scheduled_restart", member.scheduled_restart);
    row.set("tags", tags_of(member));
    row.set("postmaster_start_time",
            member.postmaster_start_time ? Value(member.postmaster_start_time->iso()) : Value());
    row.set("store_seen_at", member.store_seen_at ? Value(to_iso(*member.store_seen_at)) : Value());
    row.set("certificate_expires",
            member.certificate ? Value(to_iso(member.certificate->ends)) : Value());
    row.set("server_version", or_null(member.server_version));
    row.set("patroni_version", or_null(member.patroni_version));
    row.set("observed_at", member.observed_at ? Value(to_iso(*member.observed_at)) : Value());
    row.set("registrator", or_null(member.discovered.registrator));
    row.set("patroni_name", or_null(member.patroni_name));
    row.set("alias", or_null(member.discovered.alias));
    row.set("postgres_listens", or_null(member.postgres_listens));
    row.set("named_by", or_null(member.named_by));
    row.set("error", or_null(member.error));
    return row;
}

Value sync_of(const std::optional<SyncSummary>& sync) {
    if (!sync) {
        return {};
    }
    return Value::object({{"mode", sync->quorum_mode ? "quorum" : "sync"},
                          {"leader", or_null(sync->leader)},
                          {"standbys", array_of(sync->standbys)},
                          {"quorum", or_null(sync->quorum)}});
}

Value switchover_of(const std::optional<ScheduledSwitchover>& switchover) {
    if (!switchover) {
        return {};
    }
    return Value::object({{"at", switchover->at},
                          {"from", or_null(switchover->from)},
                          {"to", or_null(switchover->to)}});
}

Value cluster_problem(const ClusterProblem& problem) {
    return Value::object({{"kind", problem.kind},
                          {"member", or_null(problem.member)},
                          {"message", problem.message},
                          {"severity", to_string(problem.severity)},
                          {"pending", problem.is_pending()},
                          {"hold", std::int64_t{problem.hold.count()}}});
}

Value seconds_or_null(const std::optional<std::chrono::seconds>& time) {
    return time ? Value(std::int64_t{time->count()}) : Value();
}

Value partner_of(const PartnerStatus& partner) {
    return Value::object({{"scope", partner.scope},
                          {"is_upstream", partner.is_upstream},
                          {"has_primary", or_null(partner.has_primary)},
                          {"lag_bytes", or_null(partner.lag_bytes)}});
}

Value discovered_member(const DiscoveredMember& member) {
    Value row = Value::object({{"name", member.display_name()},
                               {"scope", or_null(member.scope)},
                               {"api_url", or_null(member.api)}});
    set_address(row, member.api);
    row.set("registrator", or_null(member.registrator));
    row.set("postgres", or_null(member.postgres));
    return row;
}

}  // namespace

Value problems_of(const std::vector<Problem>& problems) {
    return array_of(problems, [](const Problem& problem) {
        return Value::object(
            {{"kind", problem.kind}, {"where", problem.where}, {"message", problem.message}});
    });
}

Value discover_document(const Discovery& discovery) {
    return Value::object({{"format", "patroni.discover/1"},
                          {"source", discovery.source},
                          {"members", array_of(discovery.members, discovered_member)},
                          {"problems", problems_of(discovery.problems)}});
}

Value cluster_document(const ClusterStatus& cluster) {
    return Value::object({{"scope", or_null(cluster.scope)},
                          {"system_identifier", or_null(cluster.system_identifier)},
                          {"verdict", to_string(cluster.verdict)},
                          {"primary", or_null(cluster.primary)},
                          {"standby_leader", or_null(cluster.standby_leader)},
                          {"primaries_seen", array_of(cluster.primaries_seen)},
                          {"lock_holder", or_null(cluster.lock_holder)},
                          {"paused", or_null(cluster.paused)},
                          {"failsafe", or_null(cluster.failsafe)},
                          {"sync", sync_of(cluster.sync)},
                          {"scheduled_switchover", switchover_of(cluster.scheduled_switchover)},
                          {"promotion_within_seconds", seconds_or_null(cluster.promotion_within)},
                          {"partners", array_of(cluster.partners, partner_of)},
                          {"problems", array_of(cluster.problems, cluster_problem)},
                          {"members", array_of(cluster.members, member_of)}});
}

Value status_document(const StatusReport& report, AddClusterFields add_fields) {
    const auto complete_cluster = [&](const ClusterStatus& cluster) {
        Value object = cluster_document(cluster);
        if (add_fields != nullptr) {
            add_fields(object, cluster);
        }
        return object;
    };
    return Value::object({{"format", "patroni.status/1"},
                          {"source", report.source},
                          {"observed_at", to_iso(report.observed_at)},
                          {"elapsed_ms", std::int64_t{report.elapsed.count() / 1000}},
                          {"clusters", array_of(report.clusters, complete_cluster)},
                          {"problems", problems_of(report.problems)}});
}

}  // namespace patroni::codec
