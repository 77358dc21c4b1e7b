// What a client remembers, as JSON: in the cache of patctl, in the history of the console, and for
// `known_to_json`. Fields can be added, but never changed.
#pragma once

#include "codec/roster_types.hpp"

#include <patroni/types/value.hpp>

namespace patroni::codec {

Value known_row(const RosterEntry& member);
RosterEntry known_member(const Value& row);
/// Leaves out the rows that are of no use.
void add_known_members(const Value::Array& rows, std::vector<RosterEntry>& members);

/// Its last field is `members`.
Value known_document(RosterState known);
/// Returns no members if the document is of another kind.
RosterState known_of(const Value& document);

}  // namespace patroni::codec
