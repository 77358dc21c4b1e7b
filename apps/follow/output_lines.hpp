#pragma once

#include <patroni/pool_guard.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/timestamp.hpp>
#include <patroni/types/topology.hpp>
#include <patroni/types/value.hpp>

#include <chrono>
#include <cstdint>
#include <string>

namespace follow {

// The lines that `patctl follow` prints: docs/schema/follow-1.json. Each has all fields; unused
// ones are null.

patroni::Value alive_line(std::chrono::milliseconds write_permission,
                          const std::string& store_warning, patroni::WallTime at);
patroni::Value event_line(const patroni::TopologyEvent& event, bool with_cluster,
                          patroni::WallTime at);
/// Connections of `pool` must be closed.
patroni::Value clear_line(const patroni::Selector& pool, const patroni::PoolClear& clear,
                          patroni::WallTime at);
/// No earlier answer to "select" may be used again.
patroni::Value reselect_line(patroni::WallTime at);
patroni::Value answer_line(patroni::Value id, patroni::Result<patroni::Value> answer,
                           patroni::WallTime at);
/// The answer to a "select" for which waiting does not help.
patroni::Value lasting_error_line(patroni::Value id, const patroni::Error& error,
                                  patroni::WallTime at);

/// Those of a PoolGuard, one for each connection that may be opened with an answer.
struct Generations {
    std::uint64_t first = 0;
    std::uint64_t last = 0;
};

/// The answer to "select". An empty `system_identifier` is unknown.
patroni::Value selection_value(const patroni::Selection& selection, Generations generations,
                               const std::string& system_identifier);

}  // namespace follow
