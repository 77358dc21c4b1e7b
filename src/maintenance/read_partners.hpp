#pragma once

#include "maintenance/session.hpp"
#include "topology/partners.hpp"

#include <optional>
#include <string>
#include <vector>

namespace patroni::maintenance {

/// Returns the partners of `own` in the source `named`, or else in that of the session. See
/// `topology::find_partners`.
Result<std::vector<topology::Partner>> read_partners(Session& session, const ClusterStatus& own,
                                                     const std::string& upstream,
                                                     const std::optional<Seeds>& named);

}  // namespace patroni::maintenance
