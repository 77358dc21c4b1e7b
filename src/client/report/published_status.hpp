#pragma once

#include "codec/roster_types.hpp"

#include <patroni/status.hpp>

namespace patroni::report {

/// Replaces the verdict of each cluster whose members were not queried, because this user may not
/// reach their pods. Kubernetes then knows more than nothing: whether the pods run, what they have
/// published, and whether the leader renews its lock.
void set_verdicts_from_pods(const Census& discovery, WallTime now, StatusReport& report);

}  // namespace patroni::report
