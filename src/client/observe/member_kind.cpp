#include "observe/member_kind.hpp"

#include "cluster_settings/member_tags.hpp"
#include "codec/pod_text.hpp"
#include "observe/member_identity.hpp"

#include <algorithm>

namespace patroni::observe {
namespace {

constexpr std::string_view k_streaming = "streaming";
constexpr std::string_view k_archive_recovery = "in archive recovery";

bool knows_replication(std::string_view patroni_version) {
    const auto version = Version::parse(patroni_version);
    return version && *version >= Version{3, 0, 4};
}

template <class Member>
bool reports_wal_source(const Member& member) {
    return member.server_version >= 90600 && knows_replication(member.patroni_version);
}

WalSource stream_of(Role role) {
    return role == Role::standby_leader ? WalSource::upstream_cluster : WalSource::leader;
}

/// For a response, or a row that was made of it.
template <class Member>
WalSource reported_source(const Member& member) {
    if (member.replication_state == k_streaming) {
        return stream_of(member.role);
    }
    if (member.replication_state == k_archive_recovery) {
        return WalSource::archive;
    }
    if (member.replication_state || reports_wal_source(member)) {
        return WalSource::none;
    }
    return WalSource::unknown;
}

bool has_connection_of(const MemberHealth& upstream, const MemberHealth& standby) {
    return std::ranges::any_of(upstream.replication, [&](const ReplicationConnection& connection) {
        return has_name_of(connection, standby) &&
               (connection.state == k_streaming || connection.state == "catchup");
    });
}

WalSource source_by_connections(const MemberHealth& member, const ClusterRef& cluster) {
    const auto is_upstream = [&](const MemberHealth& one) {
        return has_connection_of(one, member);
    };
    if (std::ranges::any_of(cluster.members, is_upstream)) {
        return stream_of(member.role);
    }
    const MemberHealth* leader = cluster.leader;
    if (leader == nullptr || leader == &member || !lists_connections(*leader)) {
        return WalSource::unknown;
    }
    // A member that does not respond can be the upstream of a cascading replica.
    const bool may_cascade = !cluster_settings::replicates_from(member.tags).empty() &&
                             !std::ranges::all_of(cluster.members, lists_connections);
    const bool may_have_other_name = member.patroni_name.empty() && !leader->replication.empty();
    if (may_cascade || may_have_other_name) {
        return WalSource::unknown;
    }
    return WalSource::none;
}

/// Patroni follows the leader if the tag names the member itself, or none that exists.
const MemberHealth* upstream_replica(const MemberHealth& member, const ClusterRef& cluster) {
    const std::string name = cluster_settings::replicates_from(member.tags);
    if (name.empty()) {
        return nullptr;
    }
    const MemberHealth* upstream = find_by_name_in_patroni(cluster, name);
    const MemberHealth* leader = cluster.leader;
    if (upstream == nullptr || upstream == &member || upstream == leader ||
        upstream->holds_lock == true || upstream->role == Role::gone) {
        return nullptr;
    }
    return leader != nullptr && has_connection_of(*leader, member) ? nullptr : upstream;
}

WalSource published_source(const PublishedMember& member, const Cluster& cluster) {
    if (member.state == k_streaming) {
        return stream_of(member.role);
    }
    if (member.state == k_archive_recovery) {
        return WalSource::archive;
    }
    const auto shows_source = [](const PublishedMember& other) {
        return other.state == k_streaming || other.state == k_archive_recovery;
    };
    if (knows_replication(member.patroni_version) &&
        std::ranges::any_of(cluster.members, shows_source)) {
        return WalSource::none;
    }
    return WalSource::unknown;
}

}  // namespace

bool is_leader(Role role) {
    return role == Role::primary || role == Role::standby_leader;
}

bool is_replica(Role role) {
    return role == Role::replica || is_sync(role);
}

bool is_standby(Role role) {
    return role == Role::standby_leader || is_replica(role);
}

bool is_sync(Role role) {
    return role == Role::sync_standby || role == Role::quorum_standby;
}

bool serves_queries(std::string_view state) {
    return state == "running" || state == k_streaming || state == k_archive_recovery;
}

bool is_stream(WalSource source) {
    return source == WalSource::leader || source == WalSource::other_replica ||
           source == WalSource::upstream_cluster;
}

MemberKind kind_of(const MemberStatus& response) {
    MemberKind kind{.role = response.role, .serves_queries = serves_queries(response.state)};
    if (response.role != Role::primary) {
        kind.wal_source = reported_source(response);
    }
    return kind;
}

MemberKind kind_of(const MemberHealth& member, const ClusterRef& cluster) {
    MemberKind kind{.role = member.role, .serves_queries = serves_queries(member.state)};
    if (member.role == Role::primary) {
        return kind;
    }
    kind.wal_source = reported_source(member);
    if (kind.wal_source == WalSource::unknown) {
        kind.wal_source = source_by_connections(member, cluster);
    }
    if (kind.wal_source != WalSource::leader) {
        return kind;
    }
    if (const MemberHealth* upstream = upstream_replica(member, cluster)) {
        kind.wal_source = WalSource::other_replica;
        kind.upstream = upstream->name;
    }
    return kind;
}

MemberKind kind_of(const PublishedMember& member, const Cluster& cluster) {
    // A pod keeps what its member last published.
    MemberKind kind{.role = member.role,
                    .serves_queries = serves_queries(member.state) && !codec::is_down(member.pod)};
    if (member.role == Role::primary) {
        return kind;
    }
    kind.wal_source = published_source(member, cluster);
    const std::string upstream_name = cluster_settings::replicates_from(member.tags);
    if (kind.wal_source != WalSource::leader || upstream_name.empty()) {
        return kind;
    }
    const PublishedMember* upstream = cluster.find(upstream_name);
    if (upstream != nullptr && upstream != &member && upstream->name != cluster.leader) {
        kind.wal_source = WalSource::other_replica;
        kind.upstream = upstream->name;
    }
    return kind;
}

bool runs_as_leader(const MemberStatus& response) {
    return is_leader(response.role) && serves_queries(response.state);
}

bool tells_replication(const MemberHealth& member) {
    return reports_wal_source(member);
}

bool lists_connections(const MemberHealth& upstream) {
    const auto version = Version::parse(upstream.patroni_version);
    return upstream.role_source == FactSource::live && serves_queries(upstream.state) && version &&
           *version >= Version{1, 1, 0};
}

}  // namespace patroni::observe
