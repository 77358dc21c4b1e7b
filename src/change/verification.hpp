#pragma once

#include "change/cluster_io.hpp"

#include <patroni/operation_plan.hpp>

namespace patroni::change {

/// Waits until the cluster shows the result of a plan (observed_outcome), or until `deadline`. It
/// watches the DCS, or reads it once a second. Without a DCS, it polls `GET /patroni`, and reads
/// the cluster from the members only as ReadSchedule allows.
///
/// At the deadline, a request that was accepted but has no visible result becomes `unknown`. Other
/// outcomes do not change. `io` must outlive the operation.
Operation verify_plan(const ClusterIo& io, OperationPlan plan, const OperationResult& result,
                      transport::SteadyTime deadline, Callback<void(Result<Outcome>)> done);

}  // namespace patroni::change
