#pragma once

#include "codec/roster_types.hpp"

#include <patroni/error.hpp>
#include <patroni/seeds.hpp>

#include <optional>

namespace patroni {

/// Returns the members to query after `source` has failed to list them, or nullopt if the caller
/// must report `error` instead. No I/O.
///
/// An error that cannot end by itself usually means a wrong setting, which the known members must
/// not hide. A caller that is already following the members passes `has_worked`, and goes on.
std::optional<Census> members_after_failure(const Seeds& source, const Error& error,
                                            RosterState known, bool has_worked);

}  // namespace patroni
