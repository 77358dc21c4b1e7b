#include "change_rules/member_view.hpp"

#include "advice/cluster_state.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/dcs_values.hpp"
#include "topology/cluster_choice.hpp"

#include <algorithm>

namespace patroni::change {
namespace {

PublishedMember published(const MemberHealth& row, bool is_paused) {
    PublishedMember member;
    member.name = row.name;
    member.api = row.discovered.api;
    member.postgres = row.postgres;
    member.state = row.replication_state.value_or(row.state);
    member.role = row.role;
    member.role_reported = row.role_reported;
    member.timeline = row.timeline;
    member.position = row.lsn ? row.lsn : std::max(row.received_lsn, row.replayed_lsn);
    member.receive_lsn = row.received_lsn;
    member.replay_lsn = row.replayed_lsn;
    member.lag = row.lag_bytes;
    member.receive_lag = row.receive_lag_bytes;
    member.replay_lag = row.replay_lag_bytes;
    member.pending_restart = row.pending_restart.value_or(false);
    member.tags = row.tags;
    member.patroni_version = row.patroni_version;
    // Without a response, the published state can be old.
    member.state_reported = row.observed_at ? row.state : std::string();
    member.pending_restart_reason = row.pending_restart_reason;
    member.scheduled_restart = row.scheduled_restart;
    member.paused = is_paused;
    member.server_version = row.server_version;
    const bool has_only_address = member.api && row.name == member.api->address.text();
    member.alias = has_only_address ? row.name : row.discovered.alias;
    return member;
}

Cluster cluster_of(const ClusterStatus& status) {
    Cluster cluster;
    cluster.scope = status.scope;
    cluster.initialize = status.system_identifier;
    cluster.leader = status.lock_holder ? status.lock_holder
                     : status.primary   ? status.primary
                                        : status.standby_leader;
    cluster.standby_cluster = status.standby_leader.has_value();
    cluster.paused = status.paused;
    cluster.scheduled_switchover = status.scheduled_switchover;
    if (status.sync) {
        cluster.quorum_mode = status.sync->quorum_mode;
        cluster.sync = SyncState{status.sync->leader.value_or(cluster.leader.value_or("")),
                                 status.sync->standbys, status.sync->quorum};
    }
    for (const MemberHealth& row : status.members) {
        if (advice::is_only_remembered(row)) {
            const std::string& shown =
                row.discovered.alias.empty() ? row.name : row.discovered.alias;
            cluster.gone.push_back(
                {.name = shown, .named_by = row.named_by, .api = {}, .named_in = row.named_in});
        } else {
            cluster.members.push_back(published(row, status.paused == true));
        }
    }
    return cluster;
}

}  // namespace

Result<std::vector<Cluster>> clusters_of_members(const StatusReport& report,
                                                 std::string_view scope) {
    auto status = topology::select_cluster(report.clusters, std::string(scope));
    if (status) {
        Cluster cluster = cluster_of(*status);
        for (const ClusterStatus& other : report.clusters) {
            if (std::string warning = topology::namesake_warning(*status, other);
                !warning.empty()) {
                cluster.problems.push_back(
                    {problem_kind::two_system_identifiers, cluster.scope, std::move(warning)});
            }
        }
        return std::vector{std::move(cluster)};
    }
    if (status.error().kind == ErrorKind::not_found) {
        return std::vector<Cluster>();
    }
    return std::move(status).error();
}

void add_config(Cluster& cluster, std::string_view text) {
    auto [config, problem] = codec::read_config(text);
    if (!config.is_null()) {
        cluster.config = std::move(config);
        cluster.paused = settings::is_truthy(cluster.config.find("pause"));
        cluster.standby_cluster = settings::is_standby_cluster(cluster.config);
        problem = settings::ignored_reason(cluster.config);
    }
    if (!problem.empty()) {
        cluster.problems.push_back(
            {problem_kind::bad_value, cluster.path + "config", std::move(problem)});
    }
}

}  // namespace patroni::change
