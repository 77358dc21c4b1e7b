#pragma once

#include "topology/published_view.hpp"

#include <patroni/status.hpp>

#include <optional>
#include <string_view>

namespace patroni::topology {

/// True if the member reports its timeline and replication state: Patroni >= 3.0.4 with PostgreSQL
/// >= 9.6.
bool tells_replication(const MemberHealth& member);
bool tells_replication(std::string_view patroni_version,
                       std::optional<std::int64_t> server_version);
/// The same for a known PostgreSQL version.
bool knows_replication(std::string_view patroni_version);

/// True if its response would list each standby that streams from it. Patroni leaves out an empty
/// list, so only its version shows that.
bool lists_connections(const MemberHealth& upstream);

/// True if commits on its upstream wait for this connection, alone or as one of a quorum.
bool is_synchronous(const ReplicationConnection& standby);

/// True if it streams WAL, by its own response. Before Patroni 3.0.4 only the list of replication
/// connections of its upstream shows that. nullopt if neither tells it.
std::optional<bool> is_streaming(const MemberHealth& member, const ClusterStatus& cluster);
/// The same by its member key. The PostgreSQL version is not published, so only the key of another
/// member shows that this one would report a stream.
std::optional<bool> is_streaming(const PublishedMember& member, const Cluster& cluster);
/// Patroni >= 3.0.4 publishes how a standby receives its WAL instead of "running".
bool reports_wal_source(const PublishedMember& member);

/// True if the standby should report a timeline but does not. A diverged standby reconnects again
/// and again, so it streams now and then.
bool may_have_diverged(const MemberHealth& member, const MemberHealth& primary);

/// Sets the lags of a standby: from its own position and the leader's, otherwise from the published
/// values. They stay unknown if the timelines differ. `leader` and `published` may be nullptr.
void fill_lag(MemberHealth& member, const MemberHealth* leader, const PublishedMember* published,
              const PublishedView& view);

}  // namespace patroni::topology
