// The one description of a member: what it is, whether it serves queries, and where its WAL comes
// from. Member keys, responses and the rows of a status use other words for that in each version.
#pragma once

#include "observe/observed_cluster.hpp"

#include <patroni/status.hpp>
#include <patroni/types/cluster.hpp>
#include <patroni/types/member_status.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace patroni::observe {

/// True for a primary or a standby leader.
bool is_leader(Role role);
/// True for a standby that is not the leader, synchronous or not.
bool is_replica(Role role);
/// True for a member in recovery: a replica or a standby leader.
bool is_standby(Role role);
/// True for a synchronous or quorum standby.
bool is_sync(Role role);

/// True for each state of a running PostgreSQL. Patroni >= 3.0.4 publishes how a standby gets its
/// WAL instead of "running".
bool serves_queries(std::string_view state);

enum class WalSource {
    unknown,           ///< The member does not show it, or is no standby.
    none,              ///< It does not stream. Before Patroni 3.0.4, it may read an archive.
    archive,           ///< It has a `restore_command`, and does not stream.
    leader,            ///< It streams from the leader.
    other_replica,     ///< It streams from the member in its `replicatefrom` tag.
    upstream_cluster,  ///< It is a standby leader that streams.
};

bool is_stream(WalSource source);

struct MemberKind {
    Role role = Role::unknown;
    bool serves_queries = false;
    WalSource wal_source = WalSource::unknown;
    std::string upstream = {};  ///< For `other_replica`: its name among the other members.

    friend bool operator==(const MemberKind&, const MemberKind&) = default;
};

/// A response alone does not show the other members, so every replica seems to follow the leader.
MemberKind kind_of(const MemberStatus& response);
/// Before Patroni 3.0.4, only the replication connections of the other members show a stream.
MemberKind kind_of(const MemberHealth& member, const ClusterRef& cluster);
/// The PostgreSQL version is not published, so only the key of another member shows that this one
/// would report a stream.
MemberKind kind_of(const PublishedMember& member, const Cluster& cluster);

/// The timeline that the replicas of this leader must have. nullopt for a standby leader that does
/// not stream: Patroni then reports that of its last restart point, which can be minutes old.
template <class Member, class Members>
std::optional<std::int64_t> timeline_to_follow(const Member& leader, const Members& cluster) {
    const WalSource source = kind_of(leader, cluster).wal_source;
    if (source == WalSource::none || source == WalSource::archive) {
        return std::nullopt;
    }
    return leader.timeline;
}

/// True if the member runs as primary or as standby leader.
bool runs_as_leader(const MemberStatus& response);

/// True if the member reports its timeline and replication state: Patroni >= 3.0.4 with PostgreSQL
/// >= 9.6.
bool tells_replication(const MemberHealth& member);

/// True if its response would list each standby that streams from it. Patroni leaves out an empty
/// list, so only its version shows that.
bool lists_connections(const MemberHealth& upstream);

}  // namespace patroni::observe
