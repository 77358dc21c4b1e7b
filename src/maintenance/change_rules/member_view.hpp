#pragma once

#include <patroni/cluster.hpp>
#include <patroni/result.hpp>
#include <patroni/status.hpp>

#include <string_view>
#include <vector>

namespace patroni::change {

/// Converts a report of the members to the form that is read from a DCS, so that a change can be
/// planned and verified without one.
///
/// `scope`: only this cluster; empty: the only one that there is. Error `config` if several fit,
/// such as the groups of a Citus cluster.
Result<std::vector<Cluster>> clusters_of_members(const StatusReport& report,
                                                 std::string_view scope);

/// Adds the dynamic configuration as text from `GET /config`. If it cannot be read, the cluster
/// gets a problem.
void add_config(Cluster& cluster, std::string_view text);

}  // namespace patroni::change
