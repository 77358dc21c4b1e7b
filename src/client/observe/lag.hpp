#pragma once

#include "observe/observed_cluster.hpp"
#include "observe/published_view.hpp"

#include <patroni/status.hpp>

#include <cstdint>
#include <optional>

namespace patroni::observe {

/// True if commits on its upstream wait for this connection, alone or as one of a quorum.
bool is_synchronous(const ReplicationConnection& standby);

/// True if the standby should report a timeline but no source has one. A diverged standby
/// reconnects again and again, so it streams now and then.
bool may_have_diverged(const MemberHealth& member, std::optional<std::int64_t> leader_timeline);

/// Sets the lags of a standby: from its own position and the leader's, otherwise from the published
/// values. They stay unknown if the timelines differ, except for a waiting delayed replica.
/// `leader` and `published` may be nullptr.
void fill_lag(MemberHealth& member, const MemberHealth* leader, const PublishedMember* published,
              const PublishedView& view, const ObservedCluster& cluster);

}  // namespace patroni::observe
