#pragma once

#include "client_config/environment.hpp"

#include <patroni/monitor.hpp>
#include <patroni/runtime.hpp>
#include <patroni/seeds.hpp>
#include <patroni/types/operation.hpp>

namespace patroni {

/// Writes the members of a monitor to the cache of client_config/known_members.hpp whenever they
/// change. So the next process finds the primary while the DCS is down, even if this one was
/// killed. `monitor` runs on `runtime`. It ends with the monitor, or when the result is cancelled.
Operation keep_known_members(Runtime& runtime, Monitor& monitor, Seeds source,
                             client_config::Environment environment);

}  // namespace patroni
