#pragma once

#include <patroni/discovery.hpp>
#include <patroni/status.hpp>

namespace patroni::topology {

/// Replaces the verdict of each cluster whose members were not queried, because this user may not
/// reach their pods. Kubernetes then knows more than nothing: whether the pods run, what they have
/// published, and whether the leader renews its lock.
void set_verdicts_from_pods(const Discovery& discovery, WallTime now, StatusReport& report);

}  // namespace patroni::topology
