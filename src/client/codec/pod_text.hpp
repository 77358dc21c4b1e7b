// Words for a pod with a `fault`.
#pragma once

#include <patroni/types/cluster.hpp>

#include <algorithm>
#include <optional>
#include <string>

namespace patroni::codec {

inline constexpr const char* k_enlarge_volume =
    "Enlarge its PersistentVolumeClaim, or the volume in the operator's resource";
inline constexpr const char* k_add_memory =
    "Raise the container's memory limit, or let PostgreSQL use less memory";

/// True if Kubernetes reports that Patroni's container is not running, or has lost its node.
inline bool is_down(const std::optional<Pod>& pod) {
    return pod && !pod->fault.empty() && pod->is_running != true;
}

inline bool is_being_deleted(const std::optional<Pod>& pod) {
    return pod && pod->state == "Terminating";
}

/// Continues the name of its member: "has a pod in CrashLoopBackOff: ...". Untrusted.
std::string pod_cause(const Pod& pod);
/// A sentence without a full stop.
std::string pod_remedy(const Pod& pod);
/// Both of them.
std::string pod_problem(const Pod& pod);

/// For a Cluster or a ClusterStatus.
template <class WithMembers>
bool has_pods(const WithMembers& cluster) {
    return std::ranges::any_of(cluster.members,
                               [](const auto& member) { return member.pod.has_value(); });
}

}  // namespace patroni::codec
