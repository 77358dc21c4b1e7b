// Compares the candidate of a failover with the other replicas, while there is no leader.
#pragma once

#include <patroni/status.hpp>

#include <string>

namespace patroni::advice {

/// Returns the running replica with the most WAL, if that is more than `candidate` has. Otherwise
/// it returns nullptr, also while there is a leader or an upstream server to get that WAL from.
const MemberHealth* survivor_ahead_of(const ClusterStatus& cluster, const MemberHealth& candidate);

/// What a failover to `candidate` discards of the WAL of `survivor`, and how to keep it. Escaped.
std::string avoidable_loss_text(const MemberHealth& candidate, const MemberHealth& survivor);

}  // namespace patroni::advice
