// The file of the cache of members. It is a `known_document` with further fields:
// - `source` is the name of the source.
// - `listing` has the ListingFacts.
// - `packed` describes the lines after the first one. Each has the rows of one PackedCluster.
#pragma once

#include "codec/roster_types.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace patroni::codec {

std::string known_file(RosterState known, const std::string& source);

/// Returns nullopt if the text is damaged, or of another source.
std::optional<RosterState> known_of_file(std::string_view text, const std::string& source);

}  // namespace patroni::codec
