#pragma once

#include "codec/roster_types.hpp"
#include "observe/grouping.hpp"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patroni::observe {

/// Identifies a running server: its member name and the start time of its postmaster. A clone with
/// the same name has another start time. It points into the Observation.
using Server = std::pair<std::string_view, std::string_view>;

/// Returns nullopt for Patroni < 3.2, which does not report its name.
std::optional<Server> server_of(const Observation& observation);

/// Assigns each response to the member that it names: several members can publish one address by
/// mistake. A second primary with the same data stays where it responded, whatever its name is.
/// Returns nullopt if nothing changes.
std::optional<std::vector<Observation>> assign_responses(
    const Census& discovery, const std::vector<Observation>& observations);

/// If several servers report the same name, sets the names of members without one from `GET
/// /cluster`, by address. Returns nullopt if nothing changes.
std::optional<Census> set_names_by_address(const Census& discovery,
                                           const std::vector<Observation>& observations,
                                           const std::map<Origin, std::string>& names);

}  // namespace patroni::observe
