#pragma once

#include "rest/member_access.hpp"

#include <patroni/callback.hpp>
#include <patroni/cluster.hpp>
#include <patroni/history.hpp>
#include <patroni/operation.hpp>
#include <patroni/result.hpp>
#include <patroni/store_write.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace patroni::change {

/// The usual limit for `ClusterIo::get_status`.
constexpr std::chrono::milliseconds k_probe_timeout{1000};

/// The I/O that a change needs, beside requests to members. `Operations` fills in these functions;
/// tests can replace them. Callbacks are never called from within a function.
struct ClusterIo {
    using OnClusters = Callback<void(Result<std::vector<Cluster>>)>;
    using OnWritten = Callback<void(Result<StoreOutcome>)>;
    using OnClusterChanged = std::function<void(std::shared_ptr<const Cluster>)>;

    /// Reads a cluster with all its Citus groups.
    std::function<Operation(std::string scope, OnClusters done)> read;
    /// Watches a cluster, or one of its Citus groups, until the Operation is cancelled. `changed`
    /// is called with the present state and with each later one; nullptr: the watch has failed for
    /// good. Not set if the source is not a DCS.
    std::function<Operation(const std::string& scope, std::optional<int> group,
                            OnClusterChanged changed)>
        watch;
    std::function<Operation(StoreWrite write, OnWritten done)> write;
    /// Deletes all keys of a cluster, or of one of its Citus groups.
    std::function<Operation(std::string scope, std::optional<int> group, OnWritten done)> remove;
    /// `GET /patroni`.
    std::function<Operation(const Origin& member, std::chrono::milliseconds timeout,
                            Callback<void(Result<MemberStatus>)> done)>
        get_status;
    /// `GET /history`, with a short deadline. It blocks a thread of a member without a DCS.
    std::function<Operation(const Origin& member, Callback<void(Result<History>)> done)>
        get_history;
    /// Calls `done` after this time, or immediately when the Operation is cancelled.
    std::function<Operation(std::chrono::milliseconds delay, Callback<void()> done)> wait;
};

}  // namespace patroni::change
