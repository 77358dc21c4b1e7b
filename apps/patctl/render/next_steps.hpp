#pragma once

#include "patctl/render/status_output.hpp"

#include <patroni/status.hpp>

#include <string>
#include <vector>

namespace patctl::render {

/// Commands for the problems of an unhealthy cluster, the safest first. None of them makes a change
/// as printed. If the source has several clusters (not `is_only`), commands for a single one are
/// left out.
std::vector<std::string> next_commands(const patroni::ClusterStatus& worst, bool is_only,
                                       const StatusStyle& style);

/// The same as text: "Next:  patctl ...".
std::string next_steps(const patroni::ClusterStatus& worst, bool is_only, const StatusStyle& style);

}  // namespace patctl::render
