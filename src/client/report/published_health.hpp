// The health of a cluster by its keys alone, without a response of any member.
#pragma once

#include <patroni/status.hpp>

#include <vector>

namespace patroni::report {

/// The problems of the members, and why there is no leader.
std::vector<ClusterProblem> published_problems(const Cluster& cluster);

/// If the Service of the cluster misses the holder of the leader lock.
std::vector<ClusterProblem> service_problems(const Cluster& cluster);

Verdict published_verdict(const Cluster& cluster, bool has_problem);

/// `read_only`, if the dynamic configuration makes the writes to a primary fail.
std::vector<ClusterProblem> read_only_problems(const std::string& leader, const Value& config);

}  // namespace patroni::report
