// Why a search finds no cluster, as sentences.
#pragma once

#include "console/fleet/fleet_view.hpp"
#include "console/fleet/search.hpp"

#include <string>
#include <vector>

namespace console {

/// Names the hosts of the search that no member of this console has.
std::vector<std::string> host_hints(const Search& search, const FleetMonitor& fleet);
/// All hints. `fleet` is the result of the search, with the clusters of other consoles.
std::vector<std::string> search_hints(const Search& search, const FleetView& fleet);

}  // namespace console
