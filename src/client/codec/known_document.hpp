// What a client remembers, as JSON: in the cache of patctl, in the history of the console, and for
// `known_to_json`. Fields can be added, but never changed.
#pragma once

#include "codec/roster_types.hpp"

#include <patroni/types/value.hpp>

namespace patroni::codec {

Value known_row(const RosterEntry& member);
RosterEntry known_member(const Value& row);

Value known_document(const RosterState& known);
/// Returns no members if the document is of another kind.
RosterState known_of(const Value& document);

}  // namespace patroni::codec
