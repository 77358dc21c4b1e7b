// One key of registrator can have thousands of clusters. A call about one of them keeps the others
// as JSON, and decodes only those whose containers have changed.
#pragma once

#include "codec/roster_types.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace patroni::codec {

/// The same for a listed container and its entry, in every process and every release.
std::int64_t fingerprint(std::string_view registrator_id, const HostPort& api,
                         const std::optional<HostPort>& listed_postgres);

/// Takes a scope and a system identifier.
using SelectsCluster = std::function<bool(const std::string&, const std::string&)>;

/// Packs the selected clusters, except those that a round can still learn something about.
void pack(RosterState& known, const SelectsCluster& selects);
void unpack(RosterState& known, const std::function<bool(const PackedCluster&)>& selects);
void unpack_all(RosterState& known);

}  // namespace patroni::codec
