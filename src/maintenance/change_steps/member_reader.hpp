#pragma once

#include "requests/dispatcher.hpp"
#include "rest/member_access.hpp"

#include <patroni/member.hpp>
#include <patroni/seeds.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/cluster.hpp>
#include <patroni/types/discovery.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace patroni {

/// The limit for one read.
constexpr std::chrono::milliseconds k_members_timeout{2500};

/// The containers of registrator, for all statuses and plans of a task. So one listing is enough.
struct TaskContainers {
    Known known = {};  ///< From the last read, with those that it no longer lists.
    /// Called after the first listing of a plan, unless a status has already saved them.
    std::function<void(const Known&)> save = {};
};

/// What the reads of one task share.
struct MemberReads {
    std::shared_ptr<TaskContainers> containers = std::make_shared<TaskContainers>();
    bool is_for_change = false;  ///< See `select_cluster_to_change`.
    bool has_queried_all_containers = false;
    std::set<Origin> overview_senders = {};  ///< Of the last read. They have read the DCS for it.
    bool needs_listing = false;              ///< See PollMemory.
};

/// Reads a cluster and its dynamic configuration from the members, for a source without a DCS.
/// `access` has the deadline. `reads` must outlive the operation.
Operation read_from_members(requests::Dispatcher& dispatcher, const Seeds& seeds,
                            MemberReads& reads, rest::MemberAccess access, std::string scope,
                            Callback<void(Result<std::vector<Cluster>>)> done);

/// The same on an event loop of its own. Without a cluster of this name, the result has no members.
/// Throws Failure.
Cluster read_from_members(const Seeds& seeds, std::shared_ptr<TaskContainers> containers,
                          const MemberOptions& options, const std::string& scope,
                          std::chrono::milliseconds timeout);

}  // namespace patroni
