#include "advice/reported_cluster.hpp"

#include "advice/cluster_state.hpp"
#include "observe/member_notes.hpp"

#include <algorithm>

namespace patroni::advice {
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
    member.site = observe::notes_of(row).site;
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

}  // namespace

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
        if (is_only_remembered(row)) {
            const std::string& shown =
                row.discovered.alias.empty() ? row.name : row.discovered.alias;
            cluster.gone.push_back({.name = shown,
                                    .named_by = row.named_by,
                                    .api = {},
                                    .named_in = observe::notes_of(row).named_in});
        } else {
            cluster.members.push_back(published(row, status.paused == true));
        }
    }
    return cluster;
}

}  // namespace patroni::advice
