#pragma once

#include "change/cluster_io.hpp"

#include <patroni/operation_plan.hpp>

#include <chrono>
#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace patroni::change {

/// The responses to `GET /patroni`, by member name.
using Statuses = std::map<std::string, MemberStatus>;

/// The delay between two polls of so many members: at most two requests a second.
std::chrono::milliseconds poll_interval(std::size_t members);

/// A member in crash recovery needs up to 1.7 s.
constexpr std::chrono::milliseconds k_member_poll_timeout{2000};

/// Sends `GET /patroni` to members of a plan's cluster, and calls `done` when all requests have
/// ended or were cancelled. A response of another member at the same address is ignored. `io` must
/// outlive the operation.
Operation poll_members(const ClusterIo& io, const OperationPlan& plan,
                       const std::vector<const PublishedMember*>& members,
                       std::chrono::milliseconds timeout, Callback<void(Statuses)> done);

}  // namespace patroni::change
