#include "report/cluster_facts.hpp"

#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/setting_value.hpp"
#include "cluster_settings/upstream.hpp"
#include "observe/member_health.hpp"
#include "observe/member_identity.hpp"
#include "observe/member_kind.hpp"

#include <algorithm>

namespace patroni::report {
namespace {

/// Sets `paused` and `failsafe`. The members' own responses take precedence over published values.
/// `false` is known only from versions that have the mode.
void set_modes(ClusterStatus& cluster, const std::vector<const MemberStatus*>& responses) {
    bool is_failsafe_certain = false;
    for (const MemberStatus* status : responses) {
        const auto version = status->version.value_or(Version{});
        if (status->paused) {
            cluster.paused = true;
        } else if (!cluster.paused && version >= Version{1, 4, 0}) {
            cluster.paused = false;
        }
        // Replicas report failsafe mode for up to a ttl after it has ended, so the leader decides.
        const bool is_leader = status->role == Role::primary && status->state == "running" &&
                               version >= Version{3, 0, 0};
        if (is_leader || (!is_failsafe_certain && status->failsafe_mode_is_active)) {
            cluster.failsafe = status->failsafe_mode_is_active;
        } else if (!cluster.failsafe && version >= Version{3, 0, 0}) {
            cluster.failsafe = false;
        }
        is_failsafe_certain = is_failsafe_certain || is_leader;
    }
}

/// Patroni >= 3.2 raises a ttl below 20 s. The upper limit prevents an overflow.
std::chrono::seconds valid_ttl(std::int64_t ttl) {
    return std::clamp<std::chrono::seconds>(std::chrono::seconds(ttl), std::chrono::seconds(20),
                                            std::chrono::hours(24 * 365 * 10));
}

SyncSummary stored_sync(const Cluster& cluster) {
    SyncSummary sync;
    sync.quorum_mode = cluster.quorum_mode;
    sync.leader = cluster.sync->leader;
    sync.standbys = cluster.sync->standbys;
    sync.quorum = cluster.sync->quorum;
    return sync;
}

/// Uses the roles of `GET /cluster`, or those that the standbys report. Standbys report whether
/// they are synchronous until a ttl after they have lost the DCS.
template <class Members>
SyncSummary sync_from_roles(const Members& members) {
    SyncSummary sync;
    for (const auto& member : members) {
        if (observe::is_sync(member.role)) {
            sync.standbys.push_back(member.name);
            sync.quorum_mode = member.role == Role::quorum_standby;
        }
    }
    return sync;
}

/// The primary always reports it, but also for standbys that Patroni has not chosen: in strict mode
/// synchronous_standby_names can be '*'.
SyncSummary sync_from_primary(const ClusterStatus& cluster) {
    SyncSummary sync;
    for (const MemberHealth& primary : cluster.members) {
        for (const ReplicationConnection& standby : primary.replication) {
            const bool is_quorum = standby.sync_state == "quorum";
            const auto member = std::ranges::find_if(cluster.members, [&](const MemberHealth& one) {
                return observe::has_name_of(standby, one);
            });
            if (observe::is_live_primary(primary) && member != cluster.members.end() &&
                (is_quorum || standby.sync_state == "sync")) {
                sync.standbys.push_back(member->name);
                sync.quorum_mode = is_quorum;
            }
        }
    }
    return sync;
}

/// Like the other names of a report, these are the ones of the source.
SyncSummary sync_from_published(const ClusterStatus& cluster,
                                const observe::PublishedView& published) {
    SyncSummary sync = sync_from_roles(published.members());
    for (std::string& name : sync.standbys) {
        if (const MemberHealth* member = observe::find_by_name_in_patroni(cluster, name)) {
            name = member->name;
        }
    }
    return sync;
}

std::optional<SyncSummary> find_sync(const ClusterStatus& cluster,
                                     const observe::PublishedView& published,
                                     bool is_store_silent) {
    if (published.cluster() != nullptr && published.cluster()->sync) {
        return stored_sync(*published.cluster());
    }
    auto sync = sync_from_roles(cluster.members);
    const bool may_be_synchronous = published.config().is_null()
                                        ? is_store_silent
                                        : cluster_settings::is_synchronous(published.config());
    if (sync.standbys.empty() && published.cluster() == nullptr && may_be_synchronous) {
        sync = published.lock_known() ? sync_from_published(cluster, published)
                                      : sync_from_primary(cluster);
    }
    return sync.standbys.empty() ? std::nullopt : std::optional(std::move(sync));
}

}  // namespace

SyncSummary sync_without_standbys(const Value& config) {
    SyncSummary sync;
    sync.quorum_mode = cluster_settings::is_quorum_mode(config);
    sync.strict = cluster_settings::is_truthy(config.find("synchronous_mode_strict"));
    sync.commits_wait = cluster_settings::commits_wait_for_standby(config);
    return sync;
}

void set_cluster_facts(ClusterStatus& cluster, const observe::PublishedView& published,
                       const std::vector<const MemberStatus*>& responses, bool is_store_silent) {
    if (cluster_settings::is_standby_cluster(published.config())) {
        cluster.upstream = cluster_settings::upstream_of(published.config());
    }
    cluster.paused = published.paused();
    set_modes(cluster, responses);
    if (const auto ttl = cluster_settings::number_in_effect(published.config(), "ttl"); ttl > 0) {
        cluster.ttl = valid_ttl(ttl);
    }
    cluster.promoted_at = published.promoted_at();
    cluster.primary_start_timeout = cluster_settings::primary_start_timeout(published.config());
    cluster.sync = find_sync(cluster, published, is_store_silent);
    if (cluster.sync && !published.config().is_null()) {
        cluster.sync->strict =
            cluster_settings::is_truthy(published.config().find("synchronous_mode_strict"));
        cluster.sync->commits_wait = cluster_settings::commits_wait_for_standby(published.config());
    }
}

}  // namespace patroni::report
