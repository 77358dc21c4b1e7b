#pragma once

#include "change_steps/session.hpp"
#include "report/partners.hpp"

#include <optional>
#include <string>
#include <vector>

namespace patroni::change_steps {

struct PartnerRead {
    std::vector<report::Partner> partners;
    std::optional<Error> error;  ///< Of a read, so partners can be missing.
};

/// Finds the partners of `own` among those of earlier runs, and in the source `named`, or else in
/// that of the session. See `report::find_partners`.
PartnerRead read_partners(Session& session, const ClusterStatus& own, const std::string& upstream,
                          const std::optional<Seeds>& named);

}  // namespace patroni::change_steps
