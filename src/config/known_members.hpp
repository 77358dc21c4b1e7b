#pragma once

#include "config/environment.hpp"

#include <patroni/discovery.hpp>
#include <patroni/seeds.hpp>
#include <patroni/status.hpp>
#include <patroni/topology.hpp>
#include <patroni/value.hpp>

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace patroni::config {

// A cache of the members of each source and the nodes of its DCS, for the time when the DCS does
// not respond. It is in $XDG_CACHE_HOME/patctl or ~/.cache/patctl, one file per source, with names,
// addresses and synchronous_mode, without secrets. The files can be removed at any time.

/// A member as JSON, in this cache and in the history of the console.
Value row_of(const DiscoveredMember& member);
DiscoveredMember member_of(const Value& row);

/// Returns no members if there is no file.
Discovery load_known_members(const Seeds& source, const Environment& environment);

/// Ignores a report that comes from the cache, and errors of the file system.
void save_known_members(const Seeds& source, const StatusReport& report,
                        const Environment& environment);
/// `clusters` are those of a Monitor. Known members of other clusters stay.
void save_known_members(const Seeds& source,
                        std::span<const std::shared_ptr<const Topology>> clusters,
                        const Environment& environment);

/// No longer reports a member as missing. `report` is the latest of this source. Returns false if
/// no missing member has that name.
bool forget_member(std::string_view name, const std::optional<std::string>& scope,
                   const Seeds& source, const StatusReport& report, const Environment& environment);

}  // namespace patroni::config
