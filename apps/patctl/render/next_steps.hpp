#pragma once

#include "advice/next_commands.hpp"
#include "patctl/render/status_output.hpp"

#include <patroni/status.hpp>

#include <string>
#include <vector>

namespace patctl::render {

/// Commands for the problems of an unhealthy cluster, the safest first, with the source and the
/// cluster in their `words`. If the source has several clusters (not `is_only`), commands for a
/// single one are left out.
std::vector<patroni::advice::NextCommand> next_commands(const patroni::ClusterStatus& worst,
                                                        bool is_only, const StatusStyle& style);

/// The same as text: "Next:  patctl ...".
std::string next_steps(const patroni::ClusterStatus& worst, bool is_only, const StatusStyle& style);

}  // namespace patctl::render
