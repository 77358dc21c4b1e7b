#pragma once

#include "maintenance/session.hpp"
#include "topology/partners.hpp"

#include <optional>
#include <string>
#include <vector>

namespace patroni::maintenance {

struct PartnerRead {
    std::vector<topology::Partner> partners;
    std::optional<Error> error;  ///< Of a read, so partners can be missing.
};

/// Finds the partners of `own` in the source `named`. Without one, they are in the source of the
/// session, or known from earlier runs. See `topology::find_partners`.
PartnerRead read_partners(Session& session, const ClusterStatus& own, const std::string& upstream,
                          const std::optional<Seeds>& named);

}  // namespace patroni::maintenance
