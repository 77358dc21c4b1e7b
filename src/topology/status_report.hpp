#pragma once

#include "topology/grouping.hpp"

#include <patroni/discovery.hpp>
#include <patroni/status.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <vector>

namespace patroni::topology {

struct OverviewAnswer {
    std::size_t member = 0;  ///< Index into Discovery::members.
    Result<ClusterOverview> overview;
    std::optional<Error> config_error = {};  ///< Of `GET /config`.
    bool has_unknown_recent_leader = false;  ///< By `GET /history`.
};

/// Makes the report of `Client::status`, without I/O or a clock. `observations` has one element for
/// each member of `discovery`. `published` is the result of `add_published`.
StatusReport assemble_report(const Discovery& discovery,
                             const std::vector<Observation>& observations,
                             const std::vector<OverviewAnswer>& overviews,
                             const std::map<Origin, DiscoveredMember>& published = {},
                             const std::vector<DiscoveredMember>& missing_containers = {});

}  // namespace patroni::topology
