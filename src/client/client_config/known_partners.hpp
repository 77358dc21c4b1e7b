// The partnerships that this user's commands have seen. They are in one file of the cache for all
// sources, because each site can have its own DCS.
#pragma once

#include "client_config/environment.hpp"

#include <patroni/seeds.hpp>
#include <patroni/status.hpp>

#include <string>
#include <vector>

namespace patroni::client_config {

std::vector<Partnership> load_partnerships(const Environment& environment);

/// The others in the file stay.
void save_partnerships(const std::vector<Partnership>& seen, const Environment& environment);

/// Returns false if the cluster, which is from `source`, has no partner with this scope.
bool forget_partner(const std::string& scope, const ClusterStatus& cluster, const Seeds& source,
                    const Environment& environment);

}  // namespace patroni::client_config
