#pragma once

#include <patroni/status.hpp>

namespace patroni::advice {

/// True if such a problem usually ends without the user, and nothing in this status keeps Patroni
/// from ending it. The age of the problem is not considered.
bool recovers_on_its_own(const ClusterStatus& cluster, const ClusterProblem& problem);

}  // namespace patroni::advice
