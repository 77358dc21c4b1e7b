#pragma once

#include "dcs/backend.hpp"
#include "entry_points/call_loop.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/result.hpp>

#include <memory>

namespace patroni {

/// Opens the DCS that the seeds name. All public classes of a Runtime share one connection or
/// session to the same DCS, unless they have a log. Destroying the returned backend drops only
/// the operations that were started through it. Callbacks must not own it.
Result<std::unique_ptr<dcs::Backend>> open_store(CallLoop& loop, const Seeds& seeds);

}  // namespace patroni
