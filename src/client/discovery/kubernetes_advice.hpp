#pragma once

#include <patroni/seeds.hpp>
#include <patroni/types/discovery.hpp>

#include <string>

namespace patroni::discovery {

/// Returns the end of a message about a cluster that was not found, with the labels that were
/// used. Empty unless the source is Kubernetes and has `labels`.
std::string label_hint(const Seeds& seeds);

/// Returns which settings to check if only the pods of the cluster were found. Otherwise empty.
std::string missing_state_text(const Seeds& seeds, const Cluster& cluster);

}  // namespace patroni::discovery
