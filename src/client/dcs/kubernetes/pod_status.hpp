#pragma once

#include <patroni/types/cluster.hpp>
#include <patroni/types/value.hpp>

#include <string>

namespace patroni::dcs::kubernetes {

/// For an object of ObjectTable.
Pod pod_of(const Value& object);

/// True if only an event can tell why the pod does not start, such as a volume that is not mounted.
bool needs_events(const Pod& pod);
/// Returns the reason and message of the latest event in a list; empty if there is none.
std::string latest_event(const Value& events);

}  // namespace patroni::dcs::kubernetes
