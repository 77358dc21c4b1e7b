#pragma once

#include "patronictl/dcs_view.hpp"

#include <patroni/seeds.hpp>

#include <string>

namespace patronictl {

/// Applies `Seeds::addresses` to the members, for the commands that patctl shares with the drop-in.
/// `DcsCluster::keys` stay as they are stored.
void map_members(const patroni::Seeds& seeds, const std::string& scope, DcsCluster& cluster);

}  // namespace patronictl
