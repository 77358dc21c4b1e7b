#pragma once

#include "report/partners.hpp"

#include <patroni/status.hpp>

#include <span>
#include <vector>

namespace patroni::report {

/// Adds to `known` which of `others` follow `cluster` or are followed by it. Then sets the partners
/// of `cluster`, and adds `writable_partner` or `no_writable_site`. `others` may include it.
void compare_with_partners(ClusterStatus& cluster, const Partnership::Site& site,
                           std::span<const SeenCluster> others, std::vector<Partnership>& known);

/// True for the two problems that both partners have.
bool is_problem_of_partners(const ClusterProblem& problem);

/// True if the cluster has this problem together with its upstream.
bool is_shared_with_upstream(const ClusterStatus& cluster, const ClusterProblem& problem);

}  // namespace patroni::report
