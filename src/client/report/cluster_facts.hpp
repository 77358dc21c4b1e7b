#pragma once

#include "observe/published_view.hpp"

#include <patroni/status.hpp>
#include <patroni/types/member_status.hpp>

#include <vector>

namespace patroni::report {

/// Sets what concerns the whole cluster: the modes, the ttl and the synchronous standbys.
/// `cluster` has its members; `responses` are their own.
void set_cluster_facts(ClusterStatus& cluster, const observe::PublishedView& published,
                       const std::vector<const MemberStatus*>& responses, bool is_store_silent);

/// For a cluster in synchronous mode whose Patroni has not published its choice yet.
SyncSummary sync_without_standbys(const Value& config);

}  // namespace patroni::report
