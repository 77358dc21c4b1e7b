#pragma once

#include <patroni/status.hpp>
#include <patroni/types/cluster.hpp>
#include <patroni/types/result.hpp>

#include <string_view>
#include <vector>

namespace patroni::change_rules {

/// Converts a report of the members to the form that is read from a DCS, so that a change can be
/// planned and verified without one.
///
/// `status` is the chosen cluster of the report. If it was not found, the result is empty.
Result<std::vector<Cluster>> clusters_of_members(const StatusReport& report,
                                                 Result<ClusterStatus> status);

/// Adds the dynamic configuration as text from `GET /config`. If it cannot be read, the cluster
/// gets a problem.
void add_config(Cluster& cluster, std::string_view text);

}  // namespace patroni::change_rules
