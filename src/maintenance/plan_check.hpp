#pragma once

#include "client/cluster_reader.hpp"
#include "maintenance/change_client.hpp"

#include <patroni/operation_plan.hpp>

#include <chrono>

namespace patroni {

struct PlanCheckOptions {
    std::chrono::milliseconds status_timeout = k_status_timeout;
    /// How long the check waits for a candidate that is not streaming yet.
    std::chrono::milliseconds reconnect_time = k_reconnect_time;
    bool is_announced = false;
};

/// Reads the status of the plan's cluster, and returns the plan with its findings. If the status
/// cannot be read, the only finding is a note about that. The only Error is `cancelled`. `client`
/// and `reader` must outlive the operation.
Operation check_plan(ChangeClient& client, ClusterReader& reader, OperationPlan plan,
                     PlanCheckOptions options, Callback<void(Result<OperationPlan>)> done);

}  // namespace patroni
